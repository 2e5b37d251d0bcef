package raftfsm_test

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/datadir"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/raftfsm"
	"pogod/raftfsm/leader"
	"pogod/raftfsm/proposer"
)

// node is a real node without its upper rooms: real raft, real log, real file.
type node struct {
	dir      *datadir.Dir
	group    *raftfsm.Group
	leader   *leader.Leader
	proposer *proposer.Proposer
	queue    *client.Client
}

var definitions = queue.Definitions{
	Default: queue.Definition{MaxPayloadBytes: command.MaxPayload, VisibilityTimeout: time.Minute, MaxAttempts: 3},
	Queues: map[string]queue.Definition{
		"q": {MaxPayloadBytes: command.MaxPayload, VisibilityTimeout: time.Minute, MaxAttempts: 3},
	},
}

func start(t testing.TB, path string) *node {
	t.Helper()
	n, err := tryStart(t, path)
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func tryStart(t testing.TB, path string) (*node, error) {
	t.Helper()
	return startWithClock(t, path, clock.System())
}

// startWithClock starts a node whose parts all use the clock c.
func startWithClock(t testing.TB, path string, c clock.Clock) (*node, error) {
	t.Helper()
	log := slog.New(slog.DiscardHandler)
	n := &node{}
	var err error
	if n.dir, err = datadir.Open(path); err != nil {
		return nil, err
	}
	if n.group, err = raftfsm.Open(t.Context(),
		raftfsm.Config{Dir: n.dir, Clock: c, Log: log}); err != nil {
		return nil, errors.Join(err, n.dir.Close())
	}
	encoded, hash := definitions.Encode()
	n.leader = leader.New(leader.Config{
		Raft: n.group.Raft, State: n.group.FSM, Clock: c, Definitions: encoded, Hash: hash, Log: log,
	})
	if err := n.leader.WaitReady(t.Context()); err != nil {
		t.Fatal(err)
	}
	n.proposer = proposer.New(proposer.Config{
		Node: n.dir.NodeID(), NextOpening: n.dir.NextOpening, Submitter: n.leader, Clock: c,
		Gather: time.Millisecond, Timeout: 10 * time.Second, Log: log,
	})
	n.queue = client.New(n.proposer, n.group.FSM)
	<-n.proposer.Confirmed()
	return n, nil
}

func (n *node) stop(t testing.TB) {
	t.Helper()
	if err := n.proposer.Close(context.Background()); err != nil {
		t.Error(err)
	}
	n.leader.Close()
	if err := errors.Join(n.group.Close(), n.dir.Close()); err != nil {
		t.Error(err)
	}
}

// stopFailed stops a node whose group has failed.
func (n *node) stopFailed(t *testing.T) {
	t.Helper()
	n.leader.Close()
	over, cancel := context.WithCancel(t.Context())
	cancel()
	_ = n.proposer.Close(over) // nobody applies its last batch
	_ = n.group.Close()
	if err := n.dir.Close(); err != nil {
		t.Fatal(err)
	}
}

func (n *node) push(t *testing.T, payload string) command.JobID {
	t.Helper()
	id, err := n.queue.Push(t.Context(), "q", []byte(payload), 0)
	if err != nil {
		t.Fatal(err)
	}
	return id
}

// reserve hands the session up to free jobs and returns them.
func (n *node) reserve(t *testing.T, free int) []queue.Delivery {
	t.Helper()
	_, applied := n.group.FSM.Reserved(nil, 0)
	changed := n.group.FSM.Watch()
	n.leader.SetCredits(leader.Credits{
		Session: n.proposer.Session(), Applied: applied,
		Workers: []leader.Worker{{Name: "p", Queues: []string{"q"}, Free: free}},
	})
	for {
		if d, _ := n.group.FSM.Reserved(nil, n.proposer.Session()); len(d) >= free {
			return d
		}
		select {
		case <-changed:
		case <-t.Context().Done():
			t.Fatal("no reservation came")
		}
	}
}

func (n *node) stats(t *testing.T) queue.Stats {
	t.Helper()
	all, err := n.queue.Stats(t.Context(), "q")
	if err != nil {
		t.Fatal(err)
	}
	return all[0]
}
