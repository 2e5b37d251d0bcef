package client

import (
	"pogod/internal/cut"
	"pogod/queue"
)

// MaxOutput is how many bytes from the end of an attempt's output are kept with its job. They travel
// in the command that ends the attempt; an Ack carries them only if completed jobs are kept. A job
// keeps only its last attempt's output, even if that is empty.
const MaxOutput = 8 << 10

// tail keeps the last MaxOutput bytes that were written to it. The zero value is empty
// and takes no space.
type tail struct {
	b []byte // the last 2*MaxOutput bytes at most
}

func (t *tail) write(text string) {
	if len(text) >= MaxOutput {
		t.b = append(t.b[:0], text[len(text)-MaxOutput:]...)
		return
	}
	if len(t.b)+len(text) > 2*MaxOutput {
		t.b = append(t.b[:0], t.b[len(t.b)-MaxOutput:]...)
	}
	t.b = append(t.b, text...)
}

// text returns at most the last MaxOutput bytes, as valid UTF-8. It cuts no rune.
func (t *tail) text() string {
	if len(t.b) == 0 {
		return ""
	}
	return cut.LastValid(string(t.b), MaxOutput)
}

// textFor is text for an attempt that ends with that reason. If it has none, the end of its output may say what went
// wrong, and nothing may displace that.
func (t *tail) textFor(reason string) string {
	if reason == "" {
		return t.text()
	}
	return cut.LastValid(queue.KeepingFailedStep(string(t.b)), MaxOutput)
}

// Printed receives output of the attempt with that lease. The output is stored with the job when
// the attempt is settled or ends. Later output is not stored.
func (as *Attempts) Printed(lease uint64, text string) {
	as.expect(lease)
	as.mu.Lock()
	defer as.mu.Unlock()
	if a := as.running[lease]; a != nil {
		a.printed.write(text)
	}
}
