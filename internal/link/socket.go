//go:build !race

package link

import (
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"
)

// These calls never block, so Go's scheduler need not hear of them. They also skip the kernel's layer for files.

// receiveNow reads what a socket has, into b, which is not empty.
func receiveNow(fd uintptr, b []byte) (int, error) { return transfer(unix.SYS_RECVFROM, fd, b) }

// sendAtOnce writes as much of b, which is not empty, as a socket takes.
func sendAtOnce(fd uintptr, b []byte) (int, error) { return transfer(unix.SYS_SENDTO, fd, b) }

func transfer(call, fd uintptr, b []byte) (int, error) {
	const flags = unix.MSG_DONTWAIT | unix.MSG_NOSIGNAL
	n, _, errno := syscall.RawSyscall6(call, fd, uintptr(unsafe.Pointer(&b[0])), uintptr(len(b)), flags, 0, 0)
	if errno != 0 {
		return 0, errno
	}
	return int(n), nil
}
