//go:build php

package phpext

import (
	"strings"
	"testing"

	"pogod/internal/link"
)

// The node lacks Pause and Reserve, and a field of Release. Nothing of these is sent, and the connection stays.
func TestCallsThatTheNodeLacks(t *testing.T) {
	n := newNode(t)
	n.stop()
	defer rawListener(t, n.path, func(c rawConn) {
		c.readFrame()
		noPools, calls := "\x00\x00\x00\x00", string([]byte{4, 0, 0, 0, byte(link.Ack), 2, byte(link.Release), 2})
		c.answer(1, noPools+calls+"\x05\x00\x00\x00later")

		if op := link.Op(c.readFrame()[0]); op != link.Ack {
			t.Errorf("operation %d was sent", op)
		}
		c.answer(1, "")
	})()

	got := run(t, php(t, n.path, "-r", `
		set_error_handler(function (int $level, string $message) { echo "[$message] "; });
		echo pogo_queue_pause('q'), "\n", pogo_queue_release('q', 'd'), "\n", pogo_queue_reserve(['q'], 3600), "\n";
		echo pogo_queue_ack('q', 'd');`))

	want := strings.ReplaceAll(`[pogo_queue_pause(): WHY] {"ok":false,"code":2,"message":"WHY","node_older":true}
[pogo_queue_release(): WHY] 2
[pogo_queue_reserve(): WHY] null
1`, "WHY", "the node is older than this pogo extension, and does not know this call or one of its arguments: "+
		"upgrade pogod, and restart it")
	if got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
