package cluster

import (
	"context"
	"errors"
	"fmt"

	"github.com/hashicorp/raft"

	"pogod/internal/wake"
	"pogod/raftfsm/disk"
)

// ErrDeclined is wrapped by the errors with which the leader declines a change of members or of
// leadership. Nothing was changed.
var ErrDeclined = errors.New("declined")

func declined(format string, args ...any) error {
	return fmt.Errorf("%w: "+format, append([]any{ErrDeclined}, args...)...)
}

// Transfer hands leadership to the member with that id, or to the best follower if it is "". It returns the new leader.
// It fails with ErrDeclined when that node cannot lead.
func (m *Membership) Transfer(ctx context.Context, node string) (leads string, err error) {
	former := m.roster.leaderNow()
	local, pc, err := m.forwarder.route()
	switch {
	case err != nil:
		return "", err
	case local:
		err = m.transferHere(node)
	default:
		_, err = m.forwarder.ask(pc, appendBytes(newFrame(opTransfer, 32), node)).wait(ctx)
	}
	if errors.Is(err, ErrDeclined) {
		return "", err
	}

	// The change of the leader may itself have failed the request, so only the result counts.
	for {
		if now := m.roster.leaderNow(); now != "" && (now == node || node == "" && now != former) {
			return now, nil
		}
		if ctx.Err() != nil || m.ctx.Err() != nil {
			return "", fmt.Errorf("leadership was not handed over in time: %w", errors.Join(err, ctx.Err()))
		}
		m.pause(admitAgain, ctx.Done())
	}
}

// transferHere hands over the leadership that this node holds.
func (m *Membership) transferHere(node string) error {
	f := m.services.Raft.GetConfiguration()
	if err := f.Error(); err != nil {
		return err
	}
	if node == m.self {
		if m.roster.leads() {
			return nil // nothing to do
		}
		return errors.New("this node does not lead")
	}

	to, err := m.successor(node, f.Configuration().Servers)
	if err != nil {
		return err
	}
	return m.handTo(to.id)
}

// handTo hands leadership to a node that successor has chosen.
//
// After a failed transfer raft may still wait for that member. A second transfer to it would then hang, and leave a
// leader that takes no entries. So the member is not chosen again until it has applied a later entry.
func (m *Membership) handTo(to string) error {
	err := m.services.Group.Transfer(to)
	missed := uint64(0)
	if err != nil {
		missed = m.services.Raft.LastIndex()
		err = fmt.Errorf("leadership did not go to node %s: %w", to, err)
	}

	m.mu.Lock()
	defer m.mu.Unlock()
	if p := m.roster.peers[to]; p != nil {
		p.missed = missed
	}
	return err
}

// successor chooses the next leader: the node with that id if it can lead. For "" it takes the voter that is up and has
// applied the most. See fitness.
func (m *Membership) successor(node string, servers []raft.Server) (best fitness, _ error) {
	own, now := m.services.Applied(), m.clock.Now()
	m.mu.Lock()
	defer m.mu.Unlock()

	var stuck string      // a voter that has missed its last transfer
	var known, votes bool // of the node that was asked for
	for _, s := range servers {
		id := string(s.ID)
		if node == id {
			known, votes = true, s.Suffrage == raft.Voter
		}
		p := m.roster.peers[id]
		if p == nil || s.Suffrage != raft.Voter || node != "" && node != id || !p.upToDate(own, now) {
			continue
		}
		if p.missed > 0 && p.applied <= p.missed {
			stuck = id
			continue
		}
		if f := m.fitness(p); best.id == "" || f.isBetterThan(best) {
			best = f
		}
	}

	switch {
	case best.id != "":
		return best, nil
	case stuck != "": // this may be temporary
		return fitness{}, fmt.Errorf("node %s did not take over leadership when it was last asked, "+
			"and has applied no entry since", stuck)
	case node == "":
		return fitness{}, declined("no other voter is up and near the end of the log: `pogod cluster members` shows them")
	case !known:
		return fitness{}, declined("node %s is not a member: `pogod cluster members` lists their ids", node)
	case !votes:
		return fitness{}, declined("node %s has no vote, so it cannot lead", node)
	}
	return fitness{}, declined("node %s is down or lags behind the log, so it cannot lead now", node)
}

// HandOver hands leadership to the voter that should lead next. It does nothing if none is known to be up to date.
func (m *Membership) HandOver() (hasSuccessor bool, err error) {
	if !wake.Closed(m.serving) {
		return false, nil
	}
	next, err := m.successor("", m.roster.list().servers)
	switch {
	case errors.Is(err, ErrDeclined):
		return false, nil
	case err != nil: // it has missed its last transfer, and raft must not choose it either
		return true, err
	}
	return true, m.handTo(next.id)
}

// fitness says how well a voter would lead. What matters most comes first.
type fitness struct {
	id       string
	differs  bool // its state is known to
	lowSpace bool
	disk     *disk.Latency // nil: not known
	applied  uint64
}

// fitness needs mu.
func (m *Membership) fitness(p *peer) fitness {
	return fitness{p.id, m.services.Differs != nil && m.services.Differs(p.id), p.lowSpace, p.disk, p.applied}
}

func (f fitness) isBetterThan(other fitness) bool {
	switch {
	case f.differs != other.differs:
		return other.differs
	case f.lowSpace != other.lowSpace:
		return other.lowSpace
	case f.disk != nil && other.disk != nil && max(f.disk.Worst(), other.disk.Worst()) >= disk.SlowSync/muchSlower:
		return f.disk.Worst() < other.disk.Worst()
	}
	return f.applied > other.applied
}
