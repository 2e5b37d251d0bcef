package cluster

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"pogod/server/cluster/identity"
)

// sends is how many data files are sent at once. A further request is refused, and its sender asks another node.
const sends = 2

var errNoState = errors.New("no member has sent its data file")

// Fetch implements raftfsm.Peers. It asks one member after the other for its data file until take accepts one, and
// otherwise returns all their errors. It works before Serve.
func (c *Cluster) Fetch(ctx context.Context, take func(node string, r io.Reader) error) error {
	err := errNoState
	for _, p := range c.othersAndSeeds() {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		one := c.fetchFrom(ctx, p, take)
		if one == nil {
			return nil
		}
		if !errors.Is(one, errSelf) {
			c.askIfRemoved(p)
			err = fmt.Errorf("%w; at %s: %w", err, p.Address, one)
		}
	}
	return err
}

// askIfRemoved learns from a member's hello whether this node was removed, because it would then wait for a data file
// for ever. It announces the lowest feature level, so that the level does not rise for a node that does not serve.
func (c *Cluster) askIfRemoved(p identity.Peer) {
	k, err := c.dial(p.Address, p.ID, identity.ProtoPeer, dialFor)
	if err != nil {
		return
	}
	defer func() { _ = k.Close() }()

	h, err := greet(k, bufio.NewReader(paced{k}), hello{level: 1}, true)
	if err != nil || k.credential != "" {
		return
	}
	for _, known := range h.table {
		if known.ID == c.cfg.Identity.Node && known.Version == removed {
			c.table.learn(known)
		}
	}
}

// othersAndSeeds returns the known nodes but this one and the addresses of [cluster] join, the likeliest first.
func (c *Cluster) othersAndSeeds() []identity.Peer {
	own := c.cfg.Identity.Node
	all := slices.DeleteFunc(c.table.present(), func(p identity.Peer) bool { return p.ID == own })
	for _, address := range c.cfg.Seeds {
		all = append(all, identity.Peer{Address: address})
	}
	if c.Disposable() { // most of its peers may be like it, or dead
		slices.Reverse(all)
	}
	return all
}

func (c *Cluster) fetchFrom(ctx context.Context, p identity.Peer, take func(node string, r io.Reader) error) error {
	probe, cancel := context.WithTimeout(ctx, dialFor)
	defer cancel()
	if err := identity.CheckFormat(probe, p.Address); err != nil {
		return err
	}
	return c.readFrom(ctx, p, identity.ProtoState, take)
}

// readFrom lets take read what another node writes on a connection of that protocol.
func (c *Cluster) readFrom(
	ctx context.Context, p identity.Peer, proto string, take func(node string, r io.Reader) error,
) error {
	k, err := c.dial(p.Address, p.ID, proto, dialFor)
	if err != nil {
		return err
	}
	defer func() { _ = k.Close() }()
	if k.node == c.cfg.Identity.Node {
		return errSelf
	}
	if k.credential != "" {
		return errDisposable
	}
	defer context.AfterFunc(ctx, func() { _ = k.Close() })()
	return take(k.node, paced{k})
}

// sendState sends the data file to a member that has asked for it.
func (c *Cluster) sendState(k *conn) {
	defer func() { _ = k.Close() }()
	if c.services.SendState == nil {
		return
	}

	select {
	case c.sending <- struct{}{}:
		defer func() { <-c.sending }()
	default:
		return
	}

	if err := c.services.SendState(k.node, paced{k}); err != nil && c.ctx.Err() == nil {
		c.cfg.Log.Warn("the data file was not sent", "node", k.node, "error", err)
		return
	}
	_ = k.CloseWrite() // the other side reads the remaining bytes, and then EOF
}
