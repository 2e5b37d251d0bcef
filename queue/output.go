package queue

import "strings"

// MaxOutput is how much of what an attempt printed is kept with its job, in bytes: the
// last of it.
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

// text returns at most MaxOutput bytes as valid UTF-8, cut at the front, where it cuts no
// rune.
func (t *tail) text() string {
	if len(t.b) == 0 {
		return ""
	}
	// Twice: what replaces a byte that is not UTF-8 is longer than it.
	return lastBytes(strings.ToValidUTF8(lastBytes(string(t.b), MaxOutput), "\uFFFD"), MaxOutput)
}

// Printed takes what the attempt with that lease has printed. It is kept with the job
// when the attempt is settled or ends; what comes after that is not.
func (c *Client) Printed(lease uint64, text string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if a := c.attempts[lease]; a != nil {
		a.printed.write(text)
	}
}
