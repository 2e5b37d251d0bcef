package node

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"pogod/internal/datadir"
	"pogod/internal/wake"
	"pogod/raftfsm"
	"pogod/server/cluster"
	"pogod/server/cluster/forming"
	"pogod/server/cluster/identity"
	"pogod/server/config"
)

// askVotersEvery is how often a disposable node that has no leader asks whether it is still a member.
const askVotersEvery = 3 * time.Second

// findCluster refuses a start that its data directory and its [cluster] do not allow together. It makes an empty node
// with a secret or a credential a member, and waits for that until ctx ends.
func (n *node) findCluster(ctx context.Context) error {
	data := inspect(n.dir)
	as, err := data.decide(&n.cfg.Cluster)
	if err != nil {
		return err
	}
	n.misfit = data.misfit(&n.cfg.Cluster)
	if n.misfit != "" {
		n.log.Warn(n.misfit)
	}
	n.candidate, err = newCandidate(ctx, n.cfg, n.dir)
	if err != nil || as == asSingle || as == asMember {
		return err
	}

	if as == asReplacement {
		if err := identity.Dispose(n.dir); err != nil {
			return err
		}
	}
	if err := identity.Vacant(n.dir); err != nil {
		return err
	}
	if err := n.awaitRoom(ctx); err != nil {
		return err
	}
	return n.enterCluster(ctx)
}

func newCandidate(ctx context.Context, all *config.Config, dir *datadir.Dir) (c *forming.Candidate, err error) {
	cfg := all.Cluster
	c = &forming.Candidate{Dir: dir, Name: nodeName(all), Join: cfg.Join, Expect: cfg.BootstrapExpect}
	c.Address, err = forming.OwnAddress(ctx, cfg.Advertise, cfg.Join)
	switch {
	case err != nil:
	case cfg.Secret != "":
		c.Key, err = forming.NewKey(cfg.Secret)
	case cfg.Credential != "" && len(cfg.Join) == 0:
		err = errors.New("[cluster] credential needs [cluster] join, to find the voters")
	case cfg.Credential != "":
		c.Credential, err = forming.ParseCredential(cfg.Credential)
	}
	return c, err
}

func (n *node) enterCluster(ctx context.Context) error {
	ln, err := bind(n.cfg.Cluster.Listen, "[cluster] listen")
	if err != nil {
		return err
	}

	var step atomic.Pointer[string]
	step.Store(new("asking the nodes of [cluster] join"))
	defer n.showWaiting(ctx, "waiting", func() error {
		return errors.New("this node is in no cluster yet: " + *step.Load())
	})()

	members, err := n.candidate.Enter(ctx, ln, func(why string) { step.Store(&why) })
	if err != nil {
		return err
	}
	n.log.Info("this node is a member of a cluster now", "node", n.dir.NodeID(), "address", n.candidate.Address)
	return cluster.WritePeers(n.dir, members)
}

// isDisposable reports whether this node has joined with a credential, and has one to join again.
func (n *node) isDisposable() bool {
	return n.cfg.Cluster.Credential != "" && n.dir != nil && identity.IsDisposable(n.dir)
}

// errRemovedByPeer is why a member stops that another has removed.
var errRemovedByPeer = fmt.Errorf("%w: it was removed by another node. To return, it must join again as a new node",
	identity.ErrLeft)

// errOutside says that a disposable node is no member, though no peer has told it: its removal is forgotten, its
// credential is revoked, its certificate has expired, or the cluster was recovered.
var errOutside = fmt.Errorf("%w: the voters do not know it", identity.ErrLeft)

// errExpired is the errOutside that the node sees for itself. No voter renews such a certificate, or takes a new
// connection with it.
var errExpired = fmt.Errorf("%w, because its certificate has expired", errOutside)

// watchMembership checks that a disposable node is still a member, until ctx ends or it has called tell with an
// errOutside. It asks the voters only while isLed is false.
func (n *node) watchMembership(ctx context.Context, isLed func() bool, tell func(error)) {
	for ticks := time.Tick(askVotersEvery); wake.Wait(ctx, ticks); {
		expires, _ := n.cluster.Renewal.Certificate() // a note says why it is not renewed

		var why error
		switch {
		case time.Now().After(expires):
			why = errExpired
		case !isLed() && n.candidate.Outside(ctx):
			why = errOutside
		default:
			continue
		}
		tell(errors.Join(why, identity.MarkLeft(n.dir)))
		return
	}
}

// disposeDamaged lets the next start of a disposable node join anew, if this one has failed for its log.
func (n *node) disposeDamaged(err error) {
	if n.isDisposable() && (errors.Is(err, raftfsm.ErrLogLost) || errors.Is(err, raftfsm.ErrLogDamaged)) {
		n.warnIf(identity.MarkLeft(n.dir), "the damaged data was not given up")
	}
}
