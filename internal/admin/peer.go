package admin

import (
	"net"
	"os/user"
	"strconv"

	"golang.org/x/sys/unix"
)

// peer asks the kernel for the user at the other end of a connection to the unix socket.
func peer(c *conn) string {
	u, ok := c.Conn.(*net.UnixConn)
	if !ok {
		return "unknown"
	}

	raw, err := u.SyscallConn()
	if err != nil {
		return "unknown"
	}
	var cred *unix.Ucred
	read := func(fd uintptr) { cred, err = unix.GetsockoptUcred(int(fd), unix.SOL_SOCKET, unix.SO_PEERCRED) }
	if raw.Control(read) != nil || err != nil {
		return "unknown"
	}

	id := strconv.FormatUint(uint64(cred.Uid), 10)
	if known, err := user.LookupId(id); err == nil {
		return known.Username
	}
	return "user " + id
}
