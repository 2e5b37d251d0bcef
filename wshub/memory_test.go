package wshub

import (
	"errors"
	"io"
	"net"
	"strings"
	"testing"

	"golang.org/x/sys/unix"
)

func TestAPublishThatFindsNothingQueuedMayTakeMore(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{MaxPendingBytes: 400, MaxLoneBytes: 4000})
	c := connect(t, addr)
	c.Join("a")
	data := func(bytes int) string { return `"` + strings.Repeat("x", bytes) + `"` }

	h.queued.Add(1)
	behindAnother := publish(h, "a", data(1000))
	h.queued.Add(-1)
	if tooLarge := publish(h, "a", data(4000)); !errors.Is(behindAnother, ErrHubFull) || !errors.Is(tooLarge, ErrHubFull) {
		t.Error(behindAnother, tooLarge)
	}

	must(t, publish(h, "a", data(1000)))
	if got := c.Next(); got.Channel != "a" {
		t.Error(got)
	}
}

func TestTheKernelKeepsLittleForARelayedSocket(t *testing.T) {
	t.Parallel()
	h, _ := newHub(t, Config{})
	client, outer := net.Pipe() // which keeps nothing
	fd, err := h.bridge(outer)
	must(t, err)

	kept := 0
	for err == nil {
		var n int
		n, err = unix.Write(fd, make([]byte, 50_000))
		kept += max(n, 0)
	}
	if !errors.Is(err, unix.EAGAIN) || kept > 5*relayBytes {
		t.Error(kept, err)
	}

	must(t, unix.Close(fd))
	if got, err := io.ReadAll(client); len(got) != kept {
		t.Error(len(got), err)
	}
}
