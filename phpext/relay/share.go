package relay

import (
	"cmp"
	"fmt"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// acceptWithin bounds an accept that finds nobody on a listener that blocks.
const acceptWithin = 50 * time.Millisecond

// Share makes a listener safe for several processes. Whether it blocks is one flag for all
// of them, and handing it to another program sets it for a moment: whoever is woken then,
// and finds that another process was quicker, would hang in accept, where no Close reaches
// it. So an accept ends by itself.
func Share(ln syscall.Conn) error {
	raw, err := ln.SyscallConn()
	if err != nil {
		return err
	}

	within := unix.NsecToTimeval(acceptWithin.Nanoseconds())
	var failed error
	err = raw.Control(func(fd uintptr) {
		if failed = unix.SetsockoptTimeval(int(fd), unix.SOL_SOCKET, unix.SO_RCVTIMEO, &within); failed == nil {
			failed = unix.SetNonblock(int(fd), true)
		}
	})
	if err := cmp.Or(err, failed); err != nil {
		return fmt.Errorf("share a listener: %w", err)
	}
	return nil
}
