package command

import (
	"bytes"
	"strings"
	"testing"
)

func TestDescribe(t *testing.T) {
	t.Parallel()
	push, ack := encode(t, &Command{Op: Push, Queue: "mail"}), encode(t, &Command{Op: Ack, Queue: "mail"})
	entry := func(commands ...[]byte) []byte {
		return AppendEntry(nil, Entry{
			Batch:    AppendBatch(nil, Batch{Session: 7, Number: 9, Commands: bytes.Join(commands, nil)}),
			Commands: encode(t, &Command{Op: Tick}),
		})
	}
	flipped := entry(push, push)
	flipped[len(flipped)-1] ^= 1 // the length of the Tick
	for name, c := range map[string]struct {
		entry []byte
		held  string
		batch uint64
	}{
		"an unknown command": {
			entry(push, ack, push, []byte{200, 1, 2}), "push mail (2), ack mail, 3 bytes that cannot be read, tick", 9,
		},
		"a flipped bit": {flipped, "push mail (2), 2 bytes that cannot be read", 9},
		"nonsense":      {[]byte(strings.Repeat("x", 20)), "20 bytes that cannot be read", 0},
		"nothing":       {nil, "0 bytes that cannot be read", 0},
		"no batch":      {AppendEntry(nil, Entry{}), "nothing", 0},
	} {
		if batch, held := Describe(c.entry); held != c.held || batch.Number != c.batch {
			t.Errorf("%s: %q, batch %d", name, held, batch.Number)
		}
	}
	for op := range fieldsOf {
		if known[op].name == "" {
			t.Errorf("command %d has no name", op)
		}
	}
}
