package admin

import (
	"math"

	"golang.org/x/sys/unix"

	"pogod/server/api"
	"pogod/server/call"
)

// Thousands of php-fpm processes, which may all have one address, must not shut out anybody else. So each kind of
// client has its own limits, with one rule: so many connections are kept open, so many more are closed after their
// answer, and the rest is refused.

// kind is a kind of client.
type kind int

const (
	operators kind = iota
	applications
	remoteWorkers

	kinds = iota
)

func (k kind) String() string { return [kinds]string{"operators", "applications", "remote workers"}[k] }

const (
	maxKept      = 4096
	maxPassing   = 1024
	maxOperators = 512 // in each of their rooms; 50 browsers open 300

	// memoryPerKept is how much memory a node must have for each kept connection of an application.
	memoryPerKept = 512 << 10
)

// keepHeader tells Pogod\Client that a connection may outlive its page. Idle pages could shut everybody out of a node
// that does not send it.
const keepHeader = "Pogod-Keep"

// room counts connections.
type room struct{ used, size int }

// rooms has, for each kind, the connections that stay open, and those that are closed after their answer.
type rooms [kinds]struct{ kept, passing room }

// newRooms returns those of a node that may use so many bytes, and open so many files.
func newRooms(memory int64, files int) rooms {
	return rooms{
		operators:     {kept: room{size: maxOperators}, passing: room{size: maxOperators}},
		remoteWorkers: {kept: room{size: maxKept}, passing: room{size: maxPassing}},
		applications: {
			kept:    room{size: min(maxKept, files/4, int(memory/memoryPerKept))},
			passing: room{size: min(maxPassing, files/3)}, // with 1,024 files, still more than may wait for locks
		},
	}
}

func openFiles() int {
	files := unix.Rlimit{Cur: 1024}
	_ = unix.Getrlimit(unix.RLIMIT_NOFILE, &files) // an error leaves the usual limit
	return int(min(files.Cur, math.MaxInt32))
}

// findRoom applies the rule to the connection of a request.
func (c *incoming) findRoom(role api.Role) error {
	conn, k := connOf(c.HTTP), c.kindOf(role)
	all := &conn.of.rooms

	// A job makes its own calls on the connection of its worker.
	if conn.isIn(&all[remoteWorkers].kept) || conn.enter(&all[k].kept) {
		if k == applications {
			c.HTTP.Response.Header.Set(keepHeader, "yes")
		}
		return nil
	}

	// A poll would stay for long, and a worker that has a job must find room to settle it.
	c.HTTP.SetConnectionClose()
	if c.Route != api.PollOffer.Route && conn.enter(&all[k].passing) {
		return nil
	}
	return call.NotNow(1, "%s have too many connections to this node: try again, or try another node", k)
}

// kindOf does not go by the role alone, because an application may have an operator's token.
func (c *incoming) kindOf(role api.Role) kind {
	mayCall := c.Route != nil && c.Route.Roles.Has(role)
	switch {
	case mayCall && c.Route.OfWorker:
		return remoteWorkers
	case mayCall && c.Route.Routine, role == api.RoleApp, string(c.HTTP.UserAgent()) == phpClient:
		return applications
	}
	return operators
}

func (c *conn) isIn(r *room) bool {
	c.of.mu.Lock()
	defer c.of.mu.Unlock()
	return c.room == r
}

// enter moves the connection to a room, unless that is full. It reports whether the connection is there now.
func (c *conn) enter(r *room) bool {
	c.of.mu.Lock()
	defer c.of.mu.Unlock()
	if c.room != r && r.used < r.size {
		c.leave()
		c.room = r
		r.used++
	}
	return c.room == r
}

// leave takes the connection out of its room, or from among the strangers. of.mu is held.
func (c *conn) leave() {
	if c.room == nil {
		c.guest.Leave()
		return
	}
	c.room.used--
	c.room = nil
}
