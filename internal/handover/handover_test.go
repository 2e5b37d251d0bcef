package handover

import (
	"bytes"
	"io"
	"net"
	"net/netip"
	"os"
	"testing"
	"time"

	"go.uber.org/goleak"
	"golang.org/x/sys/unix"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// pair returns the two ends of a connection. A test that fails waits 20 seconds for them.
func pair(t *testing.T) (a, b *net.UnixConn) {
	t.Helper()
	fds, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
	must(t, err)
	end := func(fd int) *net.UnixConn {
		f := os.NewFile(uintptr(fd), "")
		defer f.Close()
		c, err := net.FileConn(f)
		must(t, err)
		t.Cleanup(func() { c.Close() })
		must(t, c.SetDeadline(time.Now().Add(20*time.Second)))
		return c.(*net.UnixConn)
	}
	return end(fds[0]), end(fds[1])
}

// What is taken, or refused, leaves no other descriptor open: both peers see the end.
func TestGive(t *testing.T) {
	for address, size := range map[string]int{"192.0.2.1": 0, "2001:db8::1": maxRead, "::1": maxRead + 1} {
		client, accepted := pair(t)
		to, from := pair(t)
		sent := Client{netip.MustParseAddr(address), bytes.Repeat([]byte("x"), size)}
		must(t, Give(to, sent, accepted))
		must(t, accepted.Close())

		conn, got, err := Take(from)
		if (err != nil) != (size > maxRead) {
			t.Fatalf("%d bytes: %v", size, err)
		}
		if err == nil {
			if got.Address != sent.Address || !bytes.Equal(got.Read, sent.Read) {
				t.Errorf("%s with %d bytes, want %s with %d", got.Address, len(got.Read), address, size)
			}
			must(t, conn.Close())
		}

		for _, c := range []net.Conn{client, to} {
			if _, err := io.ReadAll(c); os.IsTimeout(err) {
				t.Errorf("%d bytes: a descriptor is left", size)
			}
		}
	}
}

// A client that never reads holds nothing for good.
func TestCopyToWhoDoesNotRead(t *testing.T) {
	client, outer := net.Pipe() // which keeps nothing
	defer client.Close()
	inner, server := pair(t)
	go Copy(outer, inner, time.Millisecond) // ended by its patience

	_, err := io.WriteString(server, "event")
	must(t, err)
	_, err = io.ReadAll(server)
	must(t, err)
}

// The server's last words reach a client that goes on talking.
func TestCopyLastWords(t *testing.T) {
	client, outer := net.Pipe()
	inner, server := pair(t)
	_, err := io.WriteString(server, "close")
	must(t, err)
	must(t, server.Close())
	go Copy(outer, inner, Patience) // ended by the server's end

	for range 2 {
		_, err = io.WriteString(client, "ping")
		must(t, err)
	}
	if got, err := io.ReadAll(client); string(got) != "close" {
		t.Errorf("%q, %v", got, err)
	}
}
