package relay

import (
	"bytes"
	"testing"
)

// What the answer holds at its end is the session's to send.
func TestFlushAfterTheEndSendsNothing(t *testing.T) {
	t.Parallel()
	gone := make(chan struct{})
	a := &answer{gone: gone}
	a.end(Outcome{})
	unsent := bytes.Clone(a.buf)

	close(gone) // so that a flush would drop it, and need no connection
	a.Flush()
	if len(unsent) == 0 || !bytes.Equal(a.buf, unsent) {
		t.Errorf("%q has become %q", unsent, a.buf)
	}
}
