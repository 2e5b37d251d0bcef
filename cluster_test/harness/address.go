package harness

import (
	"fmt"
	"testing"

	"golang.org/x/sys/unix"
)

// FreeAddress is one that nothing listens on, and that the kernel gives to nobody else until the test ends.
func FreeAddress(t *testing.T) string {
	t.Helper()
	address, err := keepAddress(t)
	if err != nil {
		t.Fatal(err)
	}
	return address
}

// keepAddress binds a socket to a free port, and does not listen. A server with SO_REUSEADDR can still listen there.
func keepAddress(t *testing.T) (string, error) {
	fd, err := unix.Socket(unix.AF_INET, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return "", err
	}
	t.Cleanup(func() { _ = unix.Close(fd) }) // nothing was written

	if err := unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_REUSEADDR, 1); err != nil {
		return "", err
	}
	if err := unix.Bind(fd, &unix.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}); err != nil {
		return "", err
	}

	bound, err := unix.Getsockname(fd)
	if err != nil {
		return "", err
	}
	return fmt.Sprint("127.0.0.1:", bound.(*unix.SockaddrInet4).Port), nil
}
