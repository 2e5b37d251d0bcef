package relay

import (
	"bytes"
	"context"
	"testing"
)

// What the answer holds at its end is the session's to send.
func TestFlushAfterTheEndSendsNothing(t *testing.T) {
	t.Parallel()
	ctx, gone := context.WithCancel(t.Context())
	a := &answer{to: &client{Context: ctx}}
	a.end(Outcome{})
	unsent := bytes.Clone(a.buf)

	gone() // so that a flush would drop it, and need no connection
	a.Flush()
	if len(unsent) == 0 || !bytes.Equal(a.buf, unsent) {
		t.Errorf("%q has become %q", unsent, a.buf)
	}
}
