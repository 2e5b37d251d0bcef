package cluster

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"pogod/raftfsm"
	"pogod/raftfsm/leader"
	"pogod/raftfsm/proposer"
)

var (
	_ proposer.Submitter = (*Forwarder)(nil)
	_ proposer.Overtaker = (*Forwarder)(nil)
	_ proposer.Turns     = (*Forwarder)(nil)
)

// observations bounds the queue of leader changes. If more come at once, watchLeader asks raft for
// the current leader.
const observations = 64

// Forwarder implements Leader. It takes each request to the node that leads, which may be this one.
type Forwarder struct {
	*thisNode
	services  *Services
	table     *peerTable
	roster    *Roster
	turns     *turns
	observed  chan raft.Observation
	crediting sync.Mutex // keeps credits in their order; taken before mu

	// Guarded by mu:
	lastLeader string          // the leader, or the one before it while none is known
	credits    *leader.Credits // they wait to be sent with the next batch
	sent       sentCredits
}

// watchLeader notes each change of the leader.
func (f *Forwarder) watchLeader() {
	current := func() {
		_, id := f.services.Raft.LeaderWithID()
		f.setLeader(string(id))
	}
	current()

	for {
		select {
		case o := <-f.observed:
			if o, ok := o.Data.(raft.LeaderObservation); ok {
				f.setLeader(string(o.LeaderID))
			}
			if len(f.observed) == 0 {
				current() // raft drops observations when the channel is full
			}
		case <-f.roster.connected:
			f.services.LeaderChanged()
		case <-f.ctx.Done():
			return
		}
	}
}

// setLeader notes the new leader. Requests that wait for the old one fail at once, so that they are sent again: the old
// leader may be gone, or cut off without knowing it.
//
// A large request that is on its way fails only when another node leads. Raft forgets a leader whose heartbeat is late,
// and a large request may itself delay the heartbeats. Each further copy would do the same, and none would be answered.
func (f *Forwarder) setLeader(id string) {
	f.mu.Lock()
	former, last := f.roster.leader, f.lastLeader
	f.roster.leader, f.lastLeader = id, cmp.Or(id, last)
	var pc *peerConn
	if p := f.roster.peers[last]; p != nil {
		pc = p.conn
	}
	f.mu.Unlock()
	if former == id {
		return
	}

	switch {
	case pc == nil || id == last:
	case id == "":
		pc.failPendingExcept(errLeaderChanged, (*request).largeAndBegun)
	default:
		pc.failPending(errLeaderChanged)
	}

	switch id {
	case "":
		f.log.Warn("no leader is known: pushes wait for an election")
	case f.self:
		f.log.Info("this node leads")
	default:
		f.log.Info("node leads", "node", id, "name", f.table.name(id))
	}
	f.services.LeaderChanged()
}

// route finds the leader: this node itself, or the peer behind pc. It fails with proposer.ErrNotSent.
func (f *Forwarder) route() (local bool, pc *peerConn, err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.routeLocked()
}

func (f *Forwarder) routeLocked() (local bool, pc *peerConn, err error) {
	switch f.roster.leader {
	case "":
		return false, nil, fmt.Errorf("%w: no leader is known", proposer.ErrNotSent)
	case f.self:
		return true, nil, nil
	}
	if p := f.roster.peers[f.roster.leader]; p != nil && p.conn != nil {
		return false, p.conn, nil
	}
	return false, nil, fmt.Errorf("%w: the connection to node %s, which leads, is down",
		proposer.ErrNotSent, f.roster.leader)
}

// onLeader calls here if this node leads. Otherwise it sends the request to the leader and waits for the answer.
func (f *Forwarder) onLeader(ctx context.Context, request []byte, here func() (answer, error)) (answer, error) {
	local, pc, err := f.route()
	switch {
	case err != nil:
		return answer{}, err
	case local:
		return here()
	}
	return f.ask(pc, request).wait(ctx)
}

// ask sends a request to the leader. If the leader has changed since pc was chosen, setLeader has missed this request,
// so it fails here.
func (f *Forwarder) ask(pc *peerConn, frame []byte, rest ...[]byte) *request {
	r := pc.request(frame, rest...)
	if f.roster.leaderNow() != pc.node {
		pc.failPending(errLeaderChanged)
	}
	return r
}

// Submit implements proposer.Submitter. It does not wait for the network.
func (f *Forwarder) Submit(batch []byte, pushes []proposer.QueueCount) func() (*raftfsm.Outcome, error) {
	f.mu.Lock()
	local, pc, err := f.routeLocked()
	var credits *leader.Credits
	if err == nil {
		credits, f.credits = f.credits, nil
	}
	f.mu.Unlock()

	switch {
	case err != nil:
		return func() (*raftfsm.Outcome, error) { return nil, err }
	case local:
		if credits != nil {
			f.services.Leader.SetCredits(*credits)
		}
		return f.services.Leader.Submit(batch, pushes)
	}

	before, after := submit{batch, pushes, credits}.around(newFrame(opSubmit, 512))
	r := f.ask(pc, before, batch, after)
	return func() (*raftfsm.Outcome, error) { return r.outcome(context.Background()) }
}

// Overtake implements proposer.Overtaker. It uses the connection that the leader has dialed, which carries no other
// batches. It fails while this node's own connection is down, because a node that cannot settle jobs must lose its
// session.
func (f *Forwarder) Overtake(ctx context.Context, batch []byte) (*raftfsm.Outcome, error) {
	var other *peerConn
	if _, own, _ := f.route(); own != nil {
		other = f.roster.connFrom(own.node)
	}
	if other == nil {
		return nil, fmt.Errorf("%w: there is no second connection to a leader", proposer.ErrNotSent)
	}

	return other.request(appendSubmit(newFrame(opSubmit, 64), submit{batch: batch})).outcome(ctx)
}

// outcome waits for the answer to a batch.
func (r *request) outcome(ctx context.Context) (*raftfsm.Outcome, error) {
	a, err := r.wait(ctx)
	if err != nil {
		return nil, err
	}
	return &a.outcome, nil
}

// OpenSession implements proposer.Submitter. node is not sent: the leader reads it from the certificate.
func (f *Forwarder) OpenSession(node string, number uint64) (uint64, error) {
	a, err := f.onLeader(context.Background(), appendUint(newFrame(opOpenSession, 16), number),
		func() (answer, error) { return valueAnswer(f.services.Leader.OpenSession(node, number)) })
	return a.value, err
}

// EndSession implements proposer.Submitter.
func (f *Forwarder) EndSession(session uint64) error {
	_, err := f.onLeader(context.Background(), appendUint(newFrame(opEndSession, 16), session),
		func() (answer, error) { return answer{}, f.services.Leader.EndSession(session) })
	return err
}

// ReadIndex asks the leader for the index of an entry that covers everything that any node answered
// before the call.
func (f *Forwarder) ReadIndex(ctx context.Context) (uint64, error) {
	a, err := f.onLeader(ctx, newFrame(opReadIndex, 0),
		func() (answer, error) { return valueAnswer(f.services.Leader.ReadIndex(ctx)) })
	return a.value, err
}

// ResetTime asks the leader, on whichever node it runs, to set cluster time back.
func (f *Forwarder) ResetTime(ctx context.Context) (leader.Reset, error) {
	a, err := f.onLeader(ctx, newFrame(opResetTime, 0),
		func() (answer, error) { return resetAnswer(f.services.Leader.ResetTime(ctx)) })
	if err != nil {
		return leader.Reset{}, err
	}
	return leader.Reset{Back: time.Duration(a.value) * time.Millisecond, To: time.UnixMilli(a.time)}, nil
}

// Redefine implements Leader.
func (f *Forwarder) Redefine(ctx context.Context, definitions []byte, hash, base string) error {
	_, err := f.onLeader(ctx, appendDefine(newFrame(opDefine, len(definitions)+64), define{definitions, hash, base}),
		func() (answer, error) { return answer{}, f.services.Leader.Redefine(ctx, definitions, hash, base) })
	return err
}

// AskToCompare asks the leader for a comparison of the members' states at a later entry than after. If no majority
// agrees, the state of the trusted node is to count; "" is none. It does not wait for the comparison.
func (f *Forwarder) AskToCompare(ctx context.Context, after uint64, trusted string) error {
	request := appendBytes(appendUint(newFrame(opCompare, 64), after), trusted)
	_, err := f.onLeader(ctx, request, func() (answer, error) { return f.services.compareHere(after, trusted) })
	return err
}
