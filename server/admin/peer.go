package admin

import (
	"net"
	"os/user"
	"strconv"
	"syscall"

	"pogod/internal/link"
)

// peer asks the kernel for the user at the other end of a connection to the unix socket.
func peer(c net.Conn) string {
	if tracked, ok := c.(*conn); ok {
		c = tracked.Conn
	}
	socket, ok := c.(syscall.Conn)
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
