package cluster

import (
	"errors"
	"fmt"
	"time"

	"pogod/internal/datadir"
	"pogod/internal/wake"
	"pogod/server/cluster/identity"
)

// reopenEvery is how often a running node takes a new opening number. So a copy of its directory or
// disk that is older than this has a lower number than the peers know.
const reopenEvery = time.Minute

var errOutdated = errors.New("the data directory of this node is an old copy")

// objectionsWithin is the longest time that a starting node waits for others to say that it is a clone. They know
// it after their next ping.
const objectionsWithin = 3 * pingEvery

// lastSearchAfter bounds the pauses between the searches for an original, which double.
const lastSearchAfter = 5 * time.Minute

// evidence is how a node has learned that its data directory is a copy.
type evidence struct {
	opening uint64 // a peer knows this one, which is later than the node's own
	clone   bool   // an older process runs with its id
}

// copyCheck stops this node if its data directory is an old copy or a clone. It raises the opening number, which
// reveals such copies.
type copyCheck struct {
	*thisNode
	table       *peerTable
	roster      *Roster
	port        *port
	connector   *connector
	dir         *datadir.Dir
	former      string     // the address at which this node last ran; "": none
	whyOutdated chan error // holds the reason why this node must not take part
}

// reopen takes a new number whenever a peer has accepted the present one, at most once in reopenEvery. It takes the
// first at once: a copy made before this start would begin with the same number as this start.
//
// Each rise is on disk before a peer hears it, so no crash makes a sound directory look old. A new address spreads
// with the first rise after a start. Sessions need a new number at every start, also without a peer, so node.json
// counts them apart from the announced one.
func (c *copyCheck) reopen() {
	c.awaitObjections()
	for wake.Wait(c.ctx, c.table.accepted) && c.ctx.Err() == nil && !c.table.isOutdated() {
		if number, err := c.dir.AnnounceNext(); err != nil {
			c.log.Debug("no new opening number", "error", err)
			wake.Signal(c.table.accepted) // the present one stays accepted
		} else {
			c.table.reopened(number)
		}
		c.pause(reopenEvery, nil)
	}
}

// awaitObjections returns when this node has dialed each member once, and its own last address, where its original
// would be. A clone must not raise its opening earlier. A member that has no connection to the original would accept
// the new number, and the original would then look like the old copy.
func (c *copyCheck) awaitObjections() {
	done := make(chan struct{})
	c.spawn(func() { // ended by the dials, or by Close
		answered := c.findOriginal()
		for node := range c.roster.Others() {
			wake.Wait(c.ctx, c.connector.peer(node).tried)
		}
		close(done)

		// The network of a cloned machine may come up after its programs.
		for pause := minPause; !answered && pause < lastSearchAfter && c.ctx.Err() == nil; pause *= 2 {
			c.pause(pause, nil)
			answered = c.findOriginal()
		}
	})
	c.pause(objectionsWithin, done)
}

// findOriginal dials the address at which this node last ran, and reports whether a node has answered. Anywhere else,
// another holder of its id says nothing about which of the two is the clone.
//
// At most starts the node reaches itself. It must dial all the same: a clone has the configuration of its original, so
// an unchanged address may lead to the other machine, and only the handshake shows which process answers.
func (c *copyCheck) findOriginal() (answered bool) {
	if c.former == "" {
		return true
	}
	began := c.clock.Mono()
	k, err := c.port.dial(c.former, "", identity.ProtoPeer, dialFor)
	if err != nil {
		return errors.Is(err, identity.ErrForeign) || identity.LacksProtocol(err)
	}

	_ = k.Close()
	other := k.process
	other.since -= c.clock.Mono() - began // a slow handshake must not make the original look younger
	if k.node == c.self && c.port.ownProcess().isCloneOf(other) {
		c.table.markClone()
	}
	return true
}

// watchOutdated waits until this node learns that its directory is a copy: restored from an older one, or cloned from
// that of a running node. It may have forgotten its votes and the entries that it acknowledged. It takes no part from
// then on, even after a restart.
func (c *copyCheck) watchOutdated() {
	var e evidence
	select {
	case e = <-c.table.older:
	case <-c.ctx.Done():
		return
	}
	c.port.closeConns()

	refuse := c.dir.RefuseClone
	if !e.clone {
		refuse = func() error { return c.dir.RefuseOlder(e.opening) }
	}
	if err := refuse(); err != nil {
		c.whyOutdated <- fmt.Errorf("%w, and could not be marked as such: %w", errOutdated, err)
		return
	}
	c.whyOutdated <- c.dir.Refused()
}
