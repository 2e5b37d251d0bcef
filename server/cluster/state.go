package cluster

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"

	"pogod/server/cluster/identity"
)

// sends is how many data files are sent at once. A further request is refused, and its sender asks another node.
const sends = 2

var errNoState = errors.New("no member has sent its data file")

// DataFiles gets a data file for a node that has no usable one, and sends this node's to others.
type DataFiles struct {
	*thisNode
	services *Services
	table    *peerTable
	port     *port
	logEnd   func() []byte // see Config.LogEnd
	sending  chan struct{} // the data files that are being sent
}

// Fetch implements raftfsm.Peers. It asks one member after the other for its data file until take accepts one, and
// otherwise returns all their errors. It works before Serve.
func (d *DataFiles) Fetch(ctx context.Context, take func(node string, r io.Reader) error) error {
	err := errNoState
	for _, p := range d.port.othersAndSeeds() {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		one := d.fetchFrom(ctx, p, take)
		if one == nil {
			return nil
		}
		if !errors.Is(one, errSelf) {
			d.askIfRemoved(p)
			err = fmt.Errorf("%w; at %s: %w", err, p.Address, one)
		}
	}
	return err
}

// askIfRemoved learns from a member's hello whether this node was removed, because it would then wait for a data file
// for ever. It announces the lowest feature level, so that the level does not rise for a node that does not serve.
func (d *DataFiles) askIfRemoved(p identity.Peer) {
	k, err := d.port.dial(p.Address, p.ID, identity.ProtoPeer, dialFor)
	if err != nil {
		return
	}
	defer func() { _ = k.Close() }()

	h, err := greet(k, bufio.NewReader(paced{k}), hello{level: 1})
	if err != nil || k.credential != "" {
		return
	}
	for _, known := range h.table {
		if known.ID == d.self && known.Version == removed {
			d.table.learn(known)
		}
	}
}

func (d *DataFiles) fetchFrom(ctx context.Context, p identity.Peer, take func(node string, r io.Reader) error) error {
	probe, cancel := context.WithTimeout(ctx, dialFor)
	defer cancel()
	if err := identity.CheckFormat(probe, p.Address); err != nil {
		return err
	}
	return d.port.readFrom(ctx, p, identity.ProtoState, take)
}

// sendState sends the data file to a member that has asked for it.
func (d *DataFiles) sendState(k *conn) {
	defer func() { _ = k.Close() }()
	if d.services.SendState == nil {
		return
	}

	select {
	case d.sending <- struct{}{}:
		defer func() { <-d.sending }()
	default:
		return
	}

	if err := d.services.SendState(k.node, paced{k}); err != nil && d.ctx.Err() == nil {
		d.log.Warn("the data file was not sent", "node", k.node, "error", err)
		return
	}
	_ = k.CloseWrite() // the other side reads the remaining bytes, and then EOF
}
