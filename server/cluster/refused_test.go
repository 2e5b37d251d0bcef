package cluster

import (
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm"
	"pogod/raftfsm/leader"
	"pogod/raftfsm/proposer"
)

// withLog gives a node a real log, state machine and leader.
func (n *node) withLog() *raftfsm.Group {
	t, log := n.t, slog.New(slog.DiscardHandler)
	t.Helper()
	group, err := raftfsm.Open(t.Context(), raftfsm.Config{Dir: n.dir, Clock: n.clock, Log: log})
	if err != nil {
		t.Fatal(err)
	}
	d := queue.Definitions{Queues: map[string]queue.Definition{"q": {VisibilityTimeout: time.Minute}}}
	encoded, hash := d.Encode()
	l := leader.New(leader.Config{
		Raft: group.Raft, State: group.FSM, Clock: n.clock, Definitions: encoded, Hash: hash, Log: log,
	})
	t.Cleanup(func() {
		l.Close()
		if err := group.Close(); err != nil {
			t.Error(err)
		}
	})
	if err := l.WaitReady(t.Context()); err != nil {
		t.Fatal(err)
	}
	n.real = l
	return group
}

// Batches that no node could apply come over a connection: the leader refuses them, its log has nothing
// of them, and what comes behind them is accepted.
func TestBatchesThatNodesWouldStopAtComeOverALink(t *testing.T) {
	t.Parallel()
	a := newNode(t)
	group := a.withLog()
	a.found()
	b := newNode(t).join(a)
	connected(t, a, b)
	b.lead(a.id)
	get(t, b.changed, "who leads")

	push, err := (&command.Command{Op: command.Push, Queue: "q", Payload: []byte("x")}).Append(nil)
	if err != nil {
		t.Fatal(err)
	}
	flipped := command.AppendBatch(nil, command.Batch{Session: 1, Number: 1, Commands: push})
	flipped[len(flipped)-1] ^= 1
	last := group.Raft.LastIndex()
	if _, err := b.Forwarder.Submit(flipped, nil)(); !errors.Is(err, proposer.ErrNotSent) ||
		!strings.Contains(err.Error(), command.ErrDamaged.Error()) {
		t.Error("a flipped bit:", err)
	}
	unknown := command.AppendBatch(nil, command.Batch{Session: 1, Number: 1, Commands: append(push, 200, 0)})
	if _, err := b.Forwarder.Submit(unknown, nil)(); !errors.Is(err, proposer.ErrBatchRefused) ||
		!strings.Contains(err.Error(), "command 200") {
		t.Error("an unknown command:", err)
	}
	if now := group.Raft.LastIndex(); now != last {
		t.Errorf("the log went on from %d to %d", last, now)
	}

	p := proposer.New(proposer.Config{
		Node: b.id, NextOpening: b.dir.NextOpening, Submitter: b.Forwarder, Clock: clock.System(), Timeout: patience,
		Log: slog.New(slog.DiscardHandler),
	})
	if r, err := p.Propose(t.Context(), &command.Command{Op: command.Push, Queue: "q"}); err != nil ||
		r.Code != command.Accepted {
		t.Errorf("%+v %v", r, err)
	}
	if err := p.Close(t.Context()); err != nil {
		t.Error(err)
	}
}
