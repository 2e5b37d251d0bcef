package cluster

import (
	"bufio"
	"errors"
	"fmt"
	"math"
	"slices"

	"pogod/server/cluster/identity"
)

// How a peer connection begins. It is also where a node learns that it is removed, outdated or a clone.

// meet exchanges hellos with the process that holds the other node's id, and returns its hello if both are members.
//
// It asks for the other side's access at three moments, and no answer holds for the next: the list of members may
// change while it waits for the hello, and the table in that hello may change it again.
func (c *connector) meet(k *conn, r *bufio.Reader) (hello, error) {
	h, err := greet(k, r, hello{c.services.Applied(), c.services.ownLevel(c.holdLevel), c.tableFor(k)})
	if o, objected := errors.AsType[objection](err); objected {
		c.heed(k, o)
	}
	if err != nil {
		return h, c.logMalformed(k, err)
	}
	if err := c.services.checkLevel(h.level); err != nil {
		return h, fmt.Errorf("node %s is refused: %w", k.node, err)
	}
	c.port.noteGreeted(k)

	// An outsider is heard too: it may be a member that this node has yet to learn of, or has lost by a rollback. But a
	// disposable node must not put itself on a provisional list.
	if k.credential == "" || c.port.access().check(k) == nil {
		c.table.hearFrom(k, h.table)
	}
	switch {
	case c.table.isRemoved(c.self):
		return h, errRemoved
	case c.table.isOutdated():
		return h, errOutdated
	}
	return h, c.port.access().grant(k)
}

// tableFor returns the peer table for a hello. An outsider gets only what it says about the two nodes.
func (c *connector) tableFor(k *conn) []identity.Peer {
	peers := c.table.all()
	if c.port.access().check(k) == nil {
		return peers
	}
	return slices.DeleteFunc(peers, func(p identity.Peer) bool { return p.ID != k.node && p.ID != c.self })
}

// objection is the answer to the hello of a second holder.
type objection struct {
	clone   bool   // it is the younger of the two
	opening uint64 // the last that the objecting node knows of that id
}

func (objection) Error() string { return "it is connected to another process with this node's id" }

func appendObjection(b []byte, o objection) []byte {
	return appendUint(appendBool(b, o.clone), o.opening)
}

func (f *fields) objection() objection { return objection{f.uint(1) == 1, f.uint(math.MaxUint64)} }

// turnAway tells a second holder that has dialed why it is refused. Its own hello is not believed.
func (c *connector) turnAway(k *conn, r *bufio.Reader, why error) {
	if k.dialed {
		return
	}

	if _, err := readFrame(r); err == nil {
		b := appendObjection(newFrame(opObjection, 16), objection{errors.Is(why, errClone), c.table.version(k.node)})
		seal(b, 0)
		_, _ = paced{k}.Write(b) // otherwise it dials again
	}
}

// heed stops this node if an objection shows that it must. It ignores the objection of a disposable node, and that of a
// member at an unexpected address, which may be a clone itself.
func (c *connector) heed(k *conn, o objection) {
	known := c.table.address(k.node)
	switch {
	case k.credential != "", known != "" && known != k.address:
	case o.clone:
		c.table.markClone()
	case o.opening != removed:
		c.table.learn(identity.Peer{ID: c.self, Version: o.opening})
	}
}

// greet exchanges hellos. The dialer speaks first. A hello of another version is answered too, so
// that both sides can report what is wrong. It fails with an objection if that is the answer.
func greet(k *conn, r *bufio.Reader, own hello) (hello, error) {
	b := appendHello(newFrame(opHello, 1024), own)
	seal(b, 0)
	say := func() error { _, err := paced{k}.Write(b); return err }

	var f frame
	hear := func() (err error) { f, err = readFrame(r); return err }
	if err := inTurn(k.dialed, say, hear); err != nil {
		return hello{}, err
	}

	switch {
	case f.op == opHello:
		return decodeHello(f.body)
	case f.op == opObjection && k.dialed:
		body := fields{b: f.body}
		o := body.objection()
		if err := body.done(); err != nil {
			return hello{}, err
		}
		return hello{}, o
	}
	return hello{}, fmt.Errorf("%w: op %d instead of a hello", errMalformed, f.op)
}

// inTurn makes one exchange, in which the side that dialed speaks first.
func inTurn(dialed bool, say, hear func() error) error {
	first, second := hear, say
	if dialed {
		first, second = say, hear
	}
	if err := first(); err != nil {
		return err
	}
	return second()
}
