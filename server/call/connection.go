package call

import (
	"errors"
	"net"
	"os/user"
	"strconv"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/link"
)

// socket returns the call's connection without what wraps it, such as TLS.
func (c *Call) socket() (syscall.Conn, bool) {
	conn := c.HTTP.Conn()
	for {
		wrapper, wraps := conn.(interface{ NetConn() net.Conn })
		if !wraps {
			socket, ok := conn.(syscall.Conn)
			return socket, ok
		}
		conn = wrapper.NetConn()
	}
}

// SocketUser asks the kernel for the user at the other end of a connection to the unix socket.
func (c *Call) SocketUser() string {
	socket, ok := c.socket()
	if !ok {
		return "unknown"
	}
	cred, err := link.Credentials(socket)
	if err != nil {
		return "unknown"
	}

	id := strconv.FormatUint(uint64(cred.Uid), 10)
	if known, err := user.LookupId(id); err == nil {
		return known.Username
	}
	return "user " + id
}

// WatchEvery is how often a call that waits looks whether it still has a reason to wait.
const WatchEvery = 100 * time.Millisecond

// HasHungUp asks the kernel whether the client has closed the connection. fasthttp notices that only at its next read.
//
// TCP does not tell a client that has gone from one that has only stopped sending, so both count. On a unix socket
// only the first does: a node that stops ends the reading itself, and still answers.
func (c *Call) HasHungUp() bool {
	socket, ok := c.socket()
	if !ok {
		return false
	}

	asked := []unix.PollFd{{Events: unix.POLLRDHUP}}
	if c.HTTP.LocalAddr().Network() == "unix" {
		asked[0].Events = unix.POLLHUP
	}
	closed := link.WithDescriptor(socket, func(fd int) error {
		asked[0].Fd = int32(fd)
		for _, err := unix.Poll(asked, 0); errors.Is(err, unix.EINTR); {
			_, err = unix.Poll(asked, 0)
		}
		return nil
	})
	return closed != nil || asked[0].Revents != 0
}

// WriteTimeout is how long a client may take to receive an answer.
const WriteTimeout = 10 * time.Second
