package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/hashicorp/raft"
)

// removed is the version of a removed peer. It is the greatest, so no older entry can undo the removal.
const removed = math.MaxUint64

// Membership removes members, and hands leadership over. Any node may ask, and the leader decides.
type Membership struct {
	*thisNode
	services  *Services
	table     *peerTable
	roster    *Roster
	forwarder *Forwarder
}

// Removal says which node to remove, and how.
type Removal struct {
	Node  string // the id; "": this node
	Check bool   // only find out whether it would be declined
	Force bool   // remove it even if it is up and did not ask, or if no other node may fail afterwards
}

// Remove demotes a node and takes it out of raft's configuration. From then on no member talks to it. Remove is
// idempotent, and retries until ctx ends. It fails with ErrDeclined if the other members could not continue without the
// node.
//
// A removed node learns of its removal from the hello of the next member that it dials.
func (m *Membership) Remove(ctx context.Context, r Removal) error {
	own := r.Node == "" || r.Node == m.self
	if own {
		r.Node = m.self
	}

	for {
		err := m.removeOnce(ctx, r, own)
		if err == nil || errors.Is(err, ErrDeclined) {
			return err
		}
		if own && !r.Check && m.table.isRemoved(r.Node) {
			return nil // the answer was lost: members close the connections of a removed node
		}
		m.pause(admitAgain, ctx.Done())
		if ctx.Err() != nil || m.ctx.Err() != nil {
			return fmt.Errorf("node %s was not removed in time: are a majority of the members up? The last attempt: %w",
				r.Node, err)
		}
	}
}

func (m *Membership) removeOnce(ctx context.Context, r Removal, own bool) error {
	_, err := m.forwarder.onLeader(ctx, appendRemoval(newFrame(opRemove, 32), r), func() (answer, error) {
		if own && !r.Check { // a leader does not remove itself: its successor does, at the next attempt
			return answer{}, cmp.Or(m.transferHere(""), errors.New("another node must become the leader first"))
		}
		return answer{}, m.removeHere(r, own)
	})
	return err
}

func appendRemoval(b []byte, r Removal) []byte {
	return appendBool(appendBool(appendBytes(b, r.Node), r.Check), r.Force)
}

func (f *fields) removal() Removal {
	return Removal{Node: string(f.bytes()), Check: f.uint(1) == 1, Force: f.uint(1) == 1}
}

// removeHere removes a node from the group that this node leads. own means that the node asked for its own removal.
func (m *Membership) removeHere(r Removal, own bool) error {
	if !m.roster.leads() {
		return errors.New("this node does not lead")
	}
	f := m.services.Raft.GetConfiguration()
	if err := f.Error(); err != nil {
		return err
	}
	servers := f.Configuration().Servers
	i := slices.IndexFunc(servers, func(s raft.Server) bool { return string(s.ID) == r.Node })

	if i < 0 && m.table.isRemoved(r.Node) {
		return nil
	}
	if err := m.removable(r, own, servers); err != nil || r.Check {
		return err
	}

	s, prev := servers[i], f.Index()
	if s.Suffrage == raft.Voter {
		// While it still gets entries, it must learn that it may not stand for election.
		d := m.services.Raft.DemoteVoter(s.ID, prev, raftEnqueue)
		if err := d.Error(); err != nil {
			return err
		}
		prev = d.Index()
	}
	if err := m.services.Raft.RemoveServer(s.ID, prev, raftEnqueue).Error(); err != nil {
		return err
	}

	m.log.Info("node removed", "node", r.Node, "address", m.table.address(r.Node))
	if credentialAt(s.Address) != "" {
		m.table.removeForNow(r.Node)
	} else {
		m.table.remove(r.Node)
	}
	return nil
}

// removable returns why a node cannot be removed, or nil. A majority of the remaining voters must
// be up.
func (m *Membership) removable(r Removal, own bool, servers []raft.Server) error {
	now := m.clock.Now()
	m.mu.Lock()
	defer m.mu.Unlock()

	known, voter, voters, up := false, false, 0, 0
	for _, s := range servers {
		id := string(s.ID)
		if id == r.Node {
			known, voter = true, s.Suffrage == raft.Voter
			continue
		}
		if s.Suffrage != raft.Voter {
			continue
		}
		voters++
		if p := m.roster.peers[id]; id == m.self || p != nil && p.conn != nil && now.Sub(p.heard) <= silence {
			up++
		}
	}

	p := m.roster.peers[r.Node]
	switch {
	case !known:
		return declined("node %s is not a member: `pogod cluster members` lists their ids", r.Node)
	case voters == 0:
		return declined("it is the last node with a vote, and has all jobs: to shut the cluster down, stop this node")
	case voter && up <= voters/2:
		return declined("of the %d remaining voters, %d would be up, and the cluster would stop: "+
			"start the other voters first, or remove the dead ones", voters, up)
	case !own && !r.Force && r.Node == m.self:
		return declined("node %s leads: run `pogod cluster leave` on it", r.Node)
	case !own && !r.Force && p != nil && p.conn != nil:
		return declined("node %s is up: run `pogod cluster leave` on it, so that its jobs can finish; "+
			"--force cuts it off", r.Node)
	case own && voter && !r.Force && up < voters && up-1 <= voters/2:
		return declined("of the %d remaining voters, only %d would be up, and if one more dies the cluster "+
			"stops: remove the dead voters first, or take the risk with --force", voters, up)
	}
	return nil
}
