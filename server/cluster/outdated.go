package cluster

import (
	"encoding/binary"
	"errors"
	"fmt"
	"time"

	"pogod/internal/wake"
	"pogod/server/cluster/identity"
)

// reopenEvery is how often a running node takes a new opening number. So a copy of its directory or
// disk that is older than this has a lower number than the peers know.
const reopenEvery = time.Minute

// maxOpening is above every opening number. A pogod of the first format sends no number, and the first 8 bytes of its
// request, read as one, are greater: the last of them is part of a field's name or type.
const maxOpening = 1 << 56

var errOutdated = errors.New("the data directory of this node is an old copy")

// reopen takes a new number whenever a peer has accepted the present one, at most once in reopenEvery. It takes the
// first at once: a copy made before this start would begin with the same number as this start.
//
// Each rise is on disk before a peer hears it, so no crash makes a sound directory look old. A new address spreads
// with the first rise after a start. Sessions need a new number at every start, also without a peer, so node.json
// counts them apart from the announced one.
func (c *Cluster) reopen() {
	for wake.Wait(c.ctx, c.table.accepted) && c.ctx.Err() == nil && !c.table.isOutdated() {
		if number, err := c.cfg.Dir.AnnounceNext(); err != nil {
			c.cfg.Log.Debug("no new opening number", "error", err)
			wake.Signal(c.table.accepted) // the present one stays accepted
		} else {
			c.table.reopened(number)
		}
		c.pause(reopenEvery, nil)
	}
}

// watchOutdated waits until a peer knows a later opening of this node than the node itself. That means the directory
// was restored from an older copy: the node may have forgotten its votes and the entries that it acknowledged. It takes
// no part from then on, even after a restart.
func (c *Cluster) watchOutdated() {
	var later uint64
	select {
	case later = <-c.table.older:
	case <-c.ctx.Done():
		return
	}

	c.mu.Lock()
	for nc := range c.conns {
		_ = nc.Close()
	}
	c.mu.Unlock()

	if err := c.cfg.Dir.RefuseOlder(later); err != nil {
		c.whyOutdated <- fmt.Errorf("%w, and could not be marked as such: %w", errOutdated, err)
		return
	}
	c.whyOutdated <- c.cfg.Dir.Refused()
}

// Outdated returns a channel that gets the reason why this node must stop, when its peers reveal
// that its data directory is an old copy.
func (c *Cluster) Outdated() <-chan error { return c.whyOutdated }

// exchangeOpenings begins a connection of raft. Each side, the dialer first, sends the last opening number that it
// knows of the other (8 bytes, little-endian). A node that finds its own number lower refuses the connection, so it
// neither votes nor gets votes.
func (c *Cluster) exchangeOpenings(k *conn, dialed bool) error {
	if err := k.SetDeadline(time.Now().Add(dialFor)); err != nil {
		return err
	}
	say := func() error { return binary.Write(k, binary.LittleEndian, c.table.version(k.node)) }
	if err := inTurn(dialed, say, func() error { return c.hearOpening(k) }); err != nil {
		return err
	}
	return k.SetDeadline(time.Time{})
}

// hearOpening reads which opening of this node the other side knows. It fails with errOutdated.
func (c *Cluster) hearOpening(k *conn) error {
	own := identity.Peer{ID: c.cfg.Identity.Node, Address: c.cfg.Advertise, Name: c.cfg.Name}
	if err := binary.Read(k, binary.LittleEndian, &own.Version); err != nil {
		return err
	}

	if own.Version >= maxOpening && own.Version != removed {
		return identity.ErrFirstFormat
	}

	c.hearFrom(k, []identity.Peer{own}) // if that opening is later than this node's own, watchOutdated stops the node
	if c.table.isOutdated() {
		return errOutdated
	}
	return nil
}
