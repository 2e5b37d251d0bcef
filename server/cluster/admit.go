package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/unauthenticated"
	"pogod/raftfsm/proposer"
	"pogod/server/cluster/forming"
	"pogod/server/cluster/identity"
)

// maxMembers bounds a cluster: each member is connected to every other, and the leader sends each the whole log.
const maxMembers = 100

const (
	admitAgain  = 100 * time.Millisecond
	raftEnqueue = 5 * time.Second // how long raft may be too busy to take a change of the members
)

// errBarred is wrapped by the errors with which the leader refuses a node.
var errBarred = errors.New("this node cannot join")

// errCrowded is why the connection of a joining node was closed.
var errCrowded = fmt.Errorf("%d other nodes want to join at once, and this one was the slowest to send its token",
	joins)

// admission lets new nodes join. Any member checks the token (join), and asks the leader (admit), which adds the node
// without a vote (admitHere). A node with the shared secret first gets its token from serveCandidate.
type admission struct {
	*thisNode
	services  *Services
	table     *peerTable
	roster    *Roster
	port      *port
	forwarder *Forwarder
	identity  *identity.Identity
	tokens    *identity.Tokens
	key       *forming.Key
	advertise string
	joining   *unauthenticated.Crowd // the nodes that want to join
	asking    *unauthenticated.Crowd // those that look for their cluster
}

// join answers a node that wants to become a member.
func (ad *admission) join(k *conn) {
	defer func() { _ = k.Close() }()
	guest := ad.joining.Enter(k.NetConn())
	if !ad.pause(silence, ad.serving) {
		guest.Leave()
		return
	}

	known := false
	err := ad.identity.Admit(ad.ctx, k.Conn, ad.tokens,
		func(ctx context.Context, p identity.Peer) ([]identity.Peer, error) {
			known = guest.Leave()
			if !known {
				return nil, errCrowded
			}
			if err := ad.services.checkLevel(max(p.Level, 1)); err != nil {
				return nil, fmt.Errorf("%w: %w", errBarred, err)
			}
			p.Level = 0
			return ad.admit(ctx, p)
		})

	switch {
	case err == nil:
	case known || guest.Leave():
		ad.log.Warn("a node could not join", "from", k.RemoteAddr(), "error", err)
	default:
		ad.port.refused(k, errCrowded)
	}
}

// admit asks the leader to add a node that has shown a token. It returns the node and all earlier members, including
// any that it replaces.
func (ad *admission) admit(ctx context.Context, p identity.Peer) ([]identity.Peer, error) {
	before := slices.DeleteFunc(ad.table.present(), func(o identity.Peer) bool { return o.ID == p.ID })

	for p.Worker || !ad.awaitsFounder(p.ID) {
		err := ad.admitOnce(ctx, p)
		if err == nil {
			break
		}
		if errors.Is(err, errBarred) {
			return nil, err
		}
		if err := ad.roster.MajorityLost(); err != nil {
			return nil, err
		}
		// Admitting is idempotent, so any other error is worth another attempt.
		ad.pause(admitAgain, ctx.Done())
		if ctx.Err() != nil || ad.ctx.Err() != nil {
			return nil, fmt.Errorf("no leader accepted the node in time: "+
				"are a majority of the members up? The last attempt: %w", err)
		}
	}

	ad.table.learn(p)
	ad.log.Info("node joined", "node", p.ID, "address", p.Address, "worker", p.Worker)
	return append(before, p), nil
}

func (ad *admission) admitOnce(ctx context.Context, p identity.Peer) error {
	var request []byte
	switch {
	case p.Credential != "":
		request = appendBytes(appendPeer(newFrame(opAdmitDisposable, 128), p), p.Credential)
	case p.Worker:
		request = appendPeer(newFrame(opAdmitWorker, 64), p)
	default:
		request = appendPeer(newFrame(opAdmit, 64), p)
	}
	_, err := ad.forwarder.onLeader(ctx, request, func() (answer, error) { return answer{}, ad.admitHere(p) })
	return err
}

// admitHere adds a node to the group that this one leads, as a member without a vote.
func (ad *admission) admitHere(p identity.Peer) error {
	if !ad.roster.leads() {
		return fmt.Errorf("%w: this node does not lead", proposer.ErrNotSent)
	}
	f := ad.services.Raft.GetConfiguration()
	if err := f.Error(); err != nil {
		return err
	}

	id, address := raft.ServerID(p.ID), raftAddress(p)
	if ad.table.isRemoved(p.ID) {
		return fmt.Errorf("%w: node %s was removed, and can only return as a new node: "+
			"join with an empty data directory", errBarred, p.ID)
	}
	if err := ad.checkDisposable(p, f.Configuration().Servers); err != nil {
		return fmt.Errorf("%w: %w", errBarred, err)
	}
	if ad.table.isSpent(p.ID) {
		return fmt.Errorf("%w: the id %s is that of another member, so this data directory is a copy, as from an image: "+
			"join with an empty one", errBarred, p.ID)
	}
	old, err := ad.roster.succession().replacedBy(p, nil) // the member that gave the token has checked for rivals
	if err != nil {
		return fmt.Errorf("%w: %w", errBarred, err)
	}

	// A node whose answer was lost joins again, perhaps with the other kind of token.
	known := func(s raft.Server) bool { return s.ID == id && (s.Address == address || s.Suffrage == raft.Voter) }
	if !slices.ContainsFunc(f.Configuration().Servers, known) {
		if err := ad.services.Raft.AddNonvoter(id, address, f.Index(), raftEnqueue).Error(); err != nil {
			return err
		}
	}

	for _, o := range old {
		// Remove them before the new node votes: a group of four voters with one dead could not lose another.
		if err := ad.services.Raft.RemoveServer(raft.ServerID(o), 0, raftEnqueue).Error(); err != nil {
			return err
		}
		ad.table.remove(o)
		ad.log.Info("node removed: another one joined in its place", "node", o, "address", p.Address, "by", p.ID)
	}
	ad.table.learn(p)
	return nil
}

// checkDisposable returns why a node cannot join with its credential. A node chooses its own id, and must not get a
// certificate for that of another member.
func (ad *admission) checkDisposable(p identity.Peer, servers []raft.Server) error {
	i := slices.IndexFunc(servers, func(s raft.Server) bool { return string(s.ID) == p.ID })
	switch {
	case p.Credential == "":
		return nil
	case i >= 0 && (servers[i].Address != raftAddress(p) || ad.roster.connTo(p.ID) != nil):
		return fmt.Errorf("the id %s is that of another member", p.ID)
	case i < 0 && len(servers) >= maxMembers:
		return fmt.Errorf("the cluster has %d members, and takes no more worker nodes", len(servers))
	}
	return ad.checkCredential(p.Credential)
}

// checkCredential returns why no node may join with that credential. "" is none.
func (ad *admission) checkCredential(name string) error {
	if ad.port.isRevoked(name) {
		return fmt.Errorf(`the credential %q is revoked: make one with another name, by "pogod cluster credential"`,
			name)
	}
	return nil
}
