package cli

import (
	"errors"
	"net"
	"strconv"
	"syscall"

	"pogod/internal/terminal"
	"pogod/server/cli/remote"
	"pogod/server/config"
)

// ports are free addresses in place of those that are in use. "": the configured one is free.
type ports struct{ web, admin, websocket string }

func freePorts(c *config.Config) ports {
	free := ports{web: insteadOf(c.Web.Listen), admin: insteadOf(c.Admin.Listen)}
	if c.File == "" || len(c.Websocket.Apps) > 0 { // a file that is yet to be written may have an app
		free.websocket = insteadOf(c.Websocket.Listen)
	}
	return free
}

// insteadOf returns a free address if this one is in use, and otherwise "". It goes in steps of ten,
// so that the ports of one node keep their last digits, and never meet.
func insteadOf(address string) string {
	host, number, _ := net.SplitHostPort(address) // the configuration has checked it
	port, _ := strconv.Atoi(number)
	if !inUse(address) {
		return ""
	}

	for port += 10; port < 1<<16; port += 10 {
		if other := net.JoinHostPort(host, strconv.Itoa(port)); !inUse(other) {
			return other
		}
	}
	return ""
}

func inUse(address string) bool {
	ln, err := net.Listen("tcp", address)
	if err == nil {
		_ = ln.Close() // nobody connected
	}
	return errors.Is(err, syscall.EADDRINUSE)
}

// variables returns the words that give a command these ports, each with a space after it.
func (p ports) variables() (words string) {
	for _, v := range [][2]string{
		{"POGOD_WEB_LISTEN", p.web}, {"POGOD_ADMIN_LISTEN", p.admin}, {"POGOD_WEBSOCKET_LISTEN", p.websocket},
	} {
		if v[1] != "" {
			words += v[0] + "=" + terminal.ShellWord(v[1]) + " "
		}
	}
	return words
}

// answers reports whether a process listens on a unix socket.
func answers(socket string) bool {
	c, err := net.DialTimeout("unix", socket, remote.ShortTimeout)
	if err == nil {
		_ = c.Close() // nothing was sent
	}
	return err == nil
}
