package cluster

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"net"
	"time"

	"github.com/hashicorp/raft"

	"pogod/raftfsm"
	"pogod/raftfsm/leader"
	"pogod/raftfsm/proposer"
)

var (
	_ proposer.Submitter = (*Cluster)(nil)
	_ proposer.Overtaker = (*Cluster)(nil)
)

// watchLeader notes each change of the leader.
func (c *Cluster) watchLeader() {
	current := func() {
		_, id := c.services.Raft.LeaderWithID()
		c.setLeader(string(id))
	}
	current()

	for {
		select {
		case o := <-c.observed:
			if o, ok := o.Data.(raft.LeaderObservation); ok {
				c.setLeader(string(o.LeaderID))
			}
			if len(c.observed) == 0 {
				current() // raft drops observations when the channel is full
			}
		case <-c.connected:
			c.services.LeaderChanged()
		case <-c.ctx.Done():
			return
		}
	}
}

// setLeader notes the new leader. Requests that wait for the old one fail at once, so that they are sent again: the old
// leader may be gone, or cut off without knowing it.
//
// A large request that is on its way fails only when another node leads. Raft forgets a leader whose heartbeat is late,
// and a large request may itself delay the heartbeats. Each further copy would do the same, and none would be answered.
func (c *Cluster) setLeader(id string) {
	c.mu.Lock()
	former, last := c.leader, c.lastLeader
	c.leader, c.lastLeader = id, cmp.Or(id, last)
	var pc *peerConn
	if p := c.peers[last]; p != nil {
		pc = p.conn
	}
	c.mu.Unlock()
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
		c.cfg.Log.Warn("no leader is known: pushes wait for an election")
	case c.cfg.Identity.Node:
		c.cfg.Log.Info("this node leads")
	default:
		c.cfg.Log.Info("node leads", "node", id, "name", c.table.name(id))
	}
	c.services.LeaderChanged()
}

// route finds the leader: this node itself, or the peer behind pc. It fails with proposer.ErrNotSent.
func (c *Cluster) route() (local bool, pc *peerConn, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.routeLocked()
}

func (c *Cluster) routeLocked() (local bool, pc *peerConn, err error) {
	switch c.leader {
	case "":
		return false, nil, fmt.Errorf("%w: no leader is known", proposer.ErrNotSent)
	case c.cfg.Identity.Node:
		return true, nil, nil
	}
	if p := c.peers[c.leader]; p != nil && p.conn != nil {
		return false, p.conn, nil
	}
	return false, nil, fmt.Errorf("%w: the connection to node %s, which leads, is down", proposer.ErrNotSent, c.leader)
}

// leads reports whether this node leads, as raft last reported it.
func (c *Cluster) leads() bool { return c.leaderNow() == c.cfg.Identity.Node }

// onLeader calls here if this node leads. Otherwise it sends the request to the leader and waits for the answer.
func (c *Cluster) onLeader(ctx context.Context, request []byte, here func() (answer, error)) (answer, error) {
	local, pc, err := c.route()
	switch {
	case err != nil:
		return answer{}, err
	case local:
		return here()
	}
	return c.ask(pc, request).wait(ctx)
}

// ask sends a request to the leader. If the leader has changed since pc was chosen, setLeader has missed this request,
// so it fails here.
func (c *Cluster) ask(pc *peerConn, frame []byte) *request {
	r := pc.request(frame)
	if c.leaderNow() != pc.node {
		pc.failPending(errLeaderChanged)
	}
	return r
}

// Submit implements proposer.Submitter. It does not wait for the network.
func (c *Cluster) Submit(batch []byte, pushes []proposer.QueueCount) func() (*raftfsm.Outcome, error) {
	c.mu.Lock()
	local, pc, err := c.routeLocked()
	var credits *leader.Credits
	if err == nil {
		credits, c.credits = c.credits, nil
	}
	c.mu.Unlock()

	switch {
	case err != nil:
		return func() (*raftfsm.Outcome, error) { return nil, err }
	case local:
		if credits != nil {
			c.services.Leader.Offer(*credits)
		}
		return c.services.Leader.Submit(batch, pushes)
	}

	r := c.ask(pc, appendSubmit(newFrame(opSubmit, len(batch)+512), submit{batch, pushes, credits}))
	return func() (*raftfsm.Outcome, error) { return r.outcome(context.Background()) }
}

// Overtake implements proposer.Overtaker. It uses the connection that the leader has dialed, which carries no other
// batches. It fails while this node's own connection is down, because a node that cannot settle jobs must lose its
// session.
func (c *Cluster) Overtake(ctx context.Context, batch []byte) (*raftfsm.Outcome, error) {
	var other *peerConn
	if _, own, _ := c.route(); own != nil {
		other = c.connFrom(own.node)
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
func (c *Cluster) OpenSession(node string, number uint64) (uint64, error) {
	a, err := c.onLeader(context.Background(), appendUint(newFrame(opOpenSession, 16), number),
		func() (answer, error) { return valueAnswer(c.services.Leader.OpenSession(node, number)) })
	return a.value, err
}

// EndSession implements proposer.Submitter.
func (c *Cluster) EndSession(session uint64) error {
	_, err := c.onLeader(context.Background(), appendUint(newFrame(opEndSession, 16), session),
		func() (answer, error) { return answer{}, c.services.Leader.EndSession(session) })
	return err
}

// ReadIndex asks the leader for the index of an entry that covers everything that any node answered
// before the call.
func (c *Cluster) ReadIndex(ctx context.Context) (uint64, error) {
	a, err := c.onLeader(ctx, newFrame(opReadIndex, 0),
		func() (answer, error) { return valueAnswer(c.services.Leader.ReadIndex(ctx)) })
	return a.value, err
}

// ResetTime asks the leader, on whichever node it runs, to set cluster time back.
func (c *Cluster) ResetTime(ctx context.Context) (leader.Reset, error) {
	a, err := c.onLeader(ctx, newFrame(opResetTime, 0),
		func() (answer, error) { return resetAnswer(c.services.Leader.ResetTime(ctx)) })
	if err != nil {
		return leader.Reset{}, err
	}
	return leader.Reset{Back: time.Duration(a.value) * time.Millisecond, To: time.UnixMilli(a.time)}, nil
}

// Redefine implements Leader.
func (c *Cluster) Redefine(ctx context.Context, definitions []byte, hash, base string) error {
	_, err := c.onLeader(ctx, appendDefine(newFrame(opDefine, len(definitions)+64), define{definitions, hash, base}),
		func() (answer, error) { return answer{}, c.services.Leader.Redefine(ctx, definitions, hash, base) })
	return err
}

// handle serves one frame, on the goroutine that reads the connection. So batches reach the leader
// in the order of their arrival. Other goroutines wait for their outcomes.
func (c *Cluster) handle(pc *peerConn, f frame) error {
	body := fields{b: f.body}
	switch f.op {
	case opPing:
		if p := body.ping(); body.done() == nil {
			c.heard(pc.node, p.applied)
			reply := pong{ping{c.services.Applied(), p.sent}, c.cfg.Clock.Now(), c.services.LowSpace()}
			pc.post(appendPong(newFrame(opPong, 32), reply), 0)
		}
	case opPong:
		if p := body.pong(); body.done() == nil {
			c.heard(pc.node, p.applied)
			c.pong(pc, p)
		}
	case opPeers:
		if peers := body.peers(); body.done() == nil {
			c.hearFrom(pc.k, peers)
		}
	case opOffer:
		if cr := body.credits(); body.done() == nil {
			pc.offered = cr
			c.services.Leader.Offer(cr)
		}
	case opAnswer:
		pc.answered(f)
		return nil
	default:
		return c.answer(pc, f)
	}
	return body.done()
}

// beginRequest decodes a request and returns the part of its work that may wait. The result must not be called if the
// body is malformed.
func (c *Cluster) beginRequest(pc *peerConn, f frame, body *fields) func() (answer, error) {
	if !mayAsk(pc.k, f) {
		body.b = nil
		return func() (answer, error) { return answer{}, declined("%v: run it on a voter", errDisposable) }
	}

	lead := c.services.Leader
	switch f.op {
	case opSubmit:
		s := body.submit()
		if body.done() != nil {
			return nil
		}
		if s.credits != nil {
			pc.offered = *s.credits
			lead.Offer(*s.credits)
		}
		wait := lead.Submit(s.batch, s.pushes)
		return func() (answer, error) { return outcome(wait()) }

	case opOpenSession:
		number := body.uint(math.MaxUint64)
		return func() (answer, error) { return valueAnswer(lead.OpenSession(pc.node, number)) }
	case opEndSession:
		session := body.uint(math.MaxUint64)
		return func() (answer, error) { return answer{}, lead.EndSession(session) }
	case opReadIndex:
		return func() (answer, error) { return valueAnswer(lead.ReadIndex(c.ctx)) }
	case opResetTime:
		return func() (answer, error) { return resetAnswer(lead.ResetTime(c.ctx)) }
	case opDefine:
		d := body.define()
		return func() (answer, error) { return answer{}, lead.Redefine(c.ctx, d.definitions, d.hash, d.base) }

	case opAdmit, opAdmitWorker, opAdmitDisposable:
		p := body.peer()
		if p.Worker = f.op != opAdmit; f.op == opAdmitDisposable {
			p.Credential = string(body.bytes())
		}
		return func() (answer, error) { return answer{}, c.admitHere(p) }
	case opReload:
		return func() (answer, error) { return answer{}, c.services.Reload(c.ctx) }
	case opUnwanted:
		return c.beginUnwanted(body)
	case opReport:
		return c.answerReport
	case opPages:
		question := body.bytes()
		return func() (answer, error) { return c.answerPages(question) }
	case opInquire:
		question := body.bytes()
		return func() (answer, error) { return c.answerInquiry(question) }
	case opCompare:
		after, trusted := body.comparison()
		return func() (answer, error) { return c.compareHere(after, trusted) }
	case opDigest:
		entry := body.uint(math.MaxUint64)
		return func() (answer, error) { return answer{text: string(c.services.Digest(entry))}, nil }
	case opTransfer:
		node := string(body.bytes())
		return func() (answer, error) { return answer{}, c.transferHere(node) }
	case opRemove:
		r := body.removal()
		return func() (answer, error) { return answer{}, c.removeHere(r, r.Node == pc.node) }
	}

	// An unknown request comes from a newer node, and is declined. Any other unknown frame is malformed.
	if f.id == 0 {
		body.fail("op %d", f.op)
	}
	body.b = nil
	return func() (answer, error) {
		return answer{}, declined("node %s runs an older pogod, which does not know request %d: "+
			"upgrade it to the version of the other nodes first", c.cfg.Identity.Node, f.op)
	}
}

func valueAnswer(v uint64, err error) (answer, error) { return answer{value: v}, err }

func resetAnswer(r leader.Reset, err error) (answer, error) {
	return answer{value: uint64(r.Back.Milliseconds()), time: r.To.UnixMilli()}, err
}

// outcome is the answer to a batch.
func outcome(o *raftfsm.Outcome, err error) (answer, error) {
	if err == nil {
		err = o.Err
	}
	if err != nil {
		return answer{}, err
	}
	return answer{outcome: *o}, nil
}

// answer begins a request, and finishes it on its own goroutine. It blocks the reader while too many requests are
// running. A request that has begun must finish, so it begins only if Close will wait for it.
func (c *Cluster) answer(pc *peerConn, f frame) error {
	if !c.enter() {
		return net.ErrClosed
	}
	defer c.wg.Done() // until then Close waits, so goroutines may be added

	id, body := f.id, fields{b: f.body}
	work := c.beginRequest(pc, f, &body)
	if err := body.done(); err != nil {
		return err
	}

	select {
	case pc.slots <- struct{}{}:
	case <-pc.quit:
		c.wg.Go(func() { _, _ = work() }) // it must finish, though nobody reads the answer
		return errLost
	}
	c.wg.Go(func() { // ended by the entry's outcome: applied, or raft shut down
		a, err := work()
		if err != nil {
			a = failure(err)
		}
		pc.post(appendAnswer(newFrame(opAnswer, 256), a), id)
		<-pc.slots
	})
	return nil
}
