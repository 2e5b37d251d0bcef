package relay

import (
	"fmt"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/link"
)

// acceptWithin bounds an accept that finds nobody on a listener that blocks.
const acceptWithin = 50 * time.Millisecond

// Share makes a listener safe for several processes. Whether it blocks is one flag for all
// of them, and handing it to another program sets it for a moment: whoever is woken then,
// and finds that another process was quicker, would hang in accept, where no Close reaches
// it. So an accept ends by itself.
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
