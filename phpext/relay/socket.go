package relay

import (
	"errors"
	"net"

	"golang.org/x/sys/unix"

	"pogod/internal/link"
)

// socket is a connection that Go's poller does not know. Its user waits in the kernel, so a request wakes the thread
// that runs it, and no other.
type socket struct{ fd int }

// detach turns a connection into a socket, and closes it.
func detach(conn *net.UnixConn) (s socket, err error) {
	defer func() { _ = conn.Close() }() // nothing was written
	err = link.WithDescriptor(conn, func(fd int) (err error) {
		s.fd, err = unix.FcntlInt(uintptr(fd), unix.F_DUPFD_CLOEXEC, 0)
		return err
	})
	return s, err
}

// forever is a time-out of poll.
const forever = -1

// poll reports whether one of the events has come within so many milliseconds. A signal ends the wait early.
func (s socket) poll(events int16, within int) bool {
	n, _ := unix.Poll([]unix.PollFd{{Fd: int32(s.fd), Events: events}}, within)
	return n > 0
}

// readable reports whether bytes or the end have arrived.
func (s socket) readable() bool { return s.poll(unix.POLLIN, 0) }

// receive waits for bytes, and the descriptors that come with them. It waits in poll, because a thread that waits
// in recvmsg also wakes whenever the other side reads.
func (s socket) receive(p, oob []byte) (n, oobn int, err error) {
	for {
		s.poll(unix.POLLIN, forever)
		n, oobn, _, _, err = unix.Recvmsg(s.fd, p, oob, unix.MSG_CMSG_CLOEXEC)
		if !isRetried(err) {
			return max(n, 0), oobn, err
		}
	}
}

// Write implements io.Writer.
func (s socket) Write(p []byte) (written int, err error) {
	for written < len(p) {
		n, err := unix.Write(s.fd, p[written:])
		switch {
		case err == nil:
			written += n
		case isRetried(err):
			s.poll(unix.POLLOUT, forever)
		default:
			return written, err
		}
	}
	return written, nil
}

func (s socket) close() { _ = unix.Close(s.fd) } // all was written

func isRetried(err error) bool { return errors.Is(err, unix.EAGAIN) || errors.Is(err, unix.EINTR) }
