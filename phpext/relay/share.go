package relay

import (
	"fmt"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/link"
)

// acceptWithin limits how long an accept on a blocking listener waits for a connection.
const acceptWithin = 50 * time.Millisecond

// Share makes a listener safe for several processes. They all share its blocking flag, and passing
// it to another program sets that flag for a moment. A process that wakes then, and loses the
// connection to another process, would hang in accept, where Close cannot stop it. So Share gives
// accept a time-out.
func Share(ln syscall.Conn) error {
	within := unix.NsecToTimeval(acceptWithin.Nanoseconds())
	err := link.WithDescriptor(ln, func(fd int) error {
		if err := unix.SetsockoptTimeval(fd, unix.SOL_SOCKET, unix.SO_RCVTIMEO, &within); err != nil {
			return err
		}
		return unix.SetNonblock(fd, true)
	})
	if err != nil {
		return fmt.Errorf("share a listener: %w", err)
	}
	return nil
}
