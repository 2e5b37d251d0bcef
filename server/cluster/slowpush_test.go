package cluster

import (
	"context"
	"errors"
	"math"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm"
	"pogod/raftfsm/leader"
	"pogod/raftfsm/proposer"
	"pogod/server/cluster/identity"
)

// runWhole serves a node with a real log, state machine and leader, and returns its proposer
// when that has a session. The session lives as long as in a node.
func (n *node) runWhole() *proposer.Proposer {
	n.t.Helper()
	const ttl = 6 * time.Second
	n.listen()
	log := n.journal.log()
	g, err := raftfsm.Open(n.t.Context(), raftfsm.Config{
		Dir: n.dir, Clock: n.clock, Log: log, Transport: n.Transport(), Joins: n.cfg.Identity.Joined,
		Peers: n.DataFiles,
	})
	if err != nil {
		n.t.Fatal(err)
	}

	encoded, hash := (&queue.Definitions{AutoCreate: true}).Encode()
	l := leader.New(leader.Config{
		Raft: g.Raft, State: g.FSM, Clock: n.clock, Node: n.id, SessionTTL: ttl,
		Definitions: encoded, Hash: hash, Log: log,
	})
	p := proposer.New(proposer.Config{
		Node: n.id, NextOpening: n.dir.NextOpening, Submitter: n.Forwarder, Clock: n.clock, SessionTTL: ttl,
		Timeout: 40 * time.Second, Log: log,
	})
	n.Serve(plainServices(g.Raft, l, g.FSM.Applied, p.Nudge))
	n.t.Cleanup(func() {
		_ = p.Close(n.t.Context()) // which has ended: what is under way is of no interest
		l.Close()
		if err := errors.Join(g.Close(), n.Close()); err != nil {
			n.t.Error(err)
		}
	})

	eventually(n.t, "a session and queues", func() bool { return p.Session() != 0 && g.FSM.DefinitionsHash() != "" })
	return p
}

// A push that takes longer to reach the leader than a session lives is accepted. Its node keeps
// its session, and is never so unsure of it that it would interrupt the jobs that it runs.
func TestALargePushOverASlowLineKeepsItsSession(t *testing.T) {
	t.Parallel()
	a, b := newNode(t), newNode(t)
	if _, err := identity.Init(a.dir); err != nil {
		t.Fatal(err)
	}
	a.runWhole()
	token, _ := a.cfg.Tokens.IssueWorker() // no vote: the log does not wait for the slow line
	_, peers, err := identity.Join(t.Context(), b.dir, a.way.address(), token, b.way.address())
	if err = errors.Join(err, WritePeers(b.dir, peers)); err != nil {
		t.Fatal(err)
	}
	p := b.runWhole()
	session := p.Session()
	a.way.slow(2 << 20)
	b.way.slow(2 << 20)

	pushing, pushed := context.WithCancel(t.Context())
	var r command.Result
	go func() { // ended by the answer, or the proposer's time-out
		defer pushed()
		r, err = p.Propose(pushing, &command.Command{Op: command.Push, Queue: "q", Payload: make([]byte, 15<<20)})
	}()
	overdue := false
	for pushing.Err() == nil {
		select {
		case <-p.Confirmed():
		case <-pushing.Done():
		}
		overdue = overdue || p.Freshness(p.Session(), math.MaxUint64) == proposer.Overdue
	}

	if err != nil || r.Code != command.Accepted {
		t.Errorf("the push: code %d, %v", r.Code, err)
	}
	if overdue {
		t.Error("the session was overdue")
	}
	if p.Session() != session {
		t.Errorf("the leader ended %d sessions", a.journal.said("a node was silent"))
	}
}
