package unauthenticated

import (
	"net"
	"slices"
	"sync"
)

// Crowd holds the connections that are not authenticated yet. When it is full, it closes the oldest one of the network
// that has the most. So a client that authenticates at once gets in, however many others stay silent.
type Crowd struct {
	most int

	mu  sync.Mutex // guards the following
	all []*Guest   // the oldest first
}

// Guest is one connection in a Crowd.
type Guest struct {
	of   *Crowd
	conn net.Conn
	from Network
}

// NewCrowd returns a Crowd that holds up to most connections.
func NewCrowd(most int) *Crowd { return &Crowd{most: most} }

// Enter adds a connection, and closes another if there are too many.
func (c *Crowd) Enter(conn net.Conn) *Guest {
	g := &Guest{of: c, conn: conn, from: NetworkOf(conn.RemoteAddr())}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.all = append(c.all, g)
	if len(c.all) > c.most {
		c.closeOne()
	}
	return g
}

// closeOne closes the oldest from the network that has the most. mu is held.
func (c *Crowd) closeOne() {
	count := map[Network]int{}
	most := 0
	for _, g := range c.all {
		count[g.from]++
		most = max(most, count[g.from])
	}
	i := slices.IndexFunc(c.all, func(g *Guest) bool { return count[g.from] == most })
	_ = c.all[i].conn.Close() // whoever serves it sees the error
	c.all = slices.Delete(c.all, i, i+1)
}

// Leave removes the connection from the crowd, after it has authenticated or closed. It returns
// false if the crowd had already closed it to make room.
func (g *Guest) Leave() bool {
	c := g.of
	c.mu.Lock()
	defer c.mu.Unlock()
	i := slices.Index(c.all, g)
	if i < 0 {
		return false
	}
	c.all = slices.Delete(c.all, i, i+1)
	return true
}
