package wshub

import (
	"errors"
	"io"
	"net"
	"testing"

	"golang.org/x/sys/unix"
)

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
