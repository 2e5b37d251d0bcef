package link

import (
	"bufio"
	"net"
	"os"
	"time"

	"golang.org/x/sys/unix"
)

// HTTP serves the connections of a node's socket that speak HTTP. Each call has its own goroutine.
type HTTP interface {
	// ServeConn answers requests until it reads the end of the connection, or closes it.
	ServeConn(c net.Conn)
	// Refuse says why no request is answered.
	Refuse(c net.Conn, why string)
}

// beginsHTTP tells the protocols apart. As the length of a frame, four characters are far over MaxFrame.
func beginsHTTP(r *bufio.Reader) bool {
	head, err := r.Peek(4)
	return err == nil && head[3] >= ' '
}

func (s *Server) serveHTTP(c *Conn, r *bufio.Reader, refusal error) {
	_ = c.nc.SetReadDeadline(time.Time{})
	if refusal != nil {
		s.cfg.HTTP.Refuse(c.nc, refusal.Error())
		return
	}
	s.cfg.HTTP.ServeConn(peeked{c.nc, r})
}

// peeked is a connection whose first bytes are in a buffer.
type peeked struct {
	*net.UnixConn
	r *bufio.Reader
}

func (p peeked) Read(b []byte) (int, error) { return p.r.Read(b) }

// backlog makes the kernel refuse new connections, and returns those that wait to be accepted.
func backlog(ln *net.UnixListener) (waiting []*net.UnixConn) {
	_ = WithDescriptor(ln, func(listener int) error { // an error ends the list
		if err := unix.Shutdown(listener, unix.SHUT_RD); err != nil {
			return err
		}

		for {
			fd, _, err := unix.Accept4(listener, unix.SOCK_CLOEXEC)
			if err != nil {
				return err
			}
			file := os.NewFile(uintptr(fd), "link")
			if c, err := net.FileConn(file); err == nil {
				waiting = append(waiting, c.(*net.UnixConn))
			}
			_ = file.Close() // c has a copy
		}
	})
	return waiting
}
