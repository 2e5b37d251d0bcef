package raftfsm_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"pogod/internal/command"
)

// write has an entry written that the leader would not let in.
func (n *node) write(t *testing.T, e command.Entry) {
	t.Helper()
	if err := n.group.Raft.Apply(command.AppendEntry(nil, e), 0).Error(); err != nil {
		t.Fatal(err)
	}
}

// abandon ends a node whose state machine has stopped.
func (n *node) abandon(t *testing.T) {
	t.Helper()
	<-n.group.Failed()
	over, cancel := context.WithCancel(t.Context())
	cancel()
	_ = n.proposer.Close(over) // nobody applies its last batch
	n.leader.Close()
	_ = n.group.Close()
	if err := n.dir.Close(); err != nil {
		t.Fatal(err)
	}
}

// An entry that nobody can apply stops a node at each start. Recover goes on without it, with
// all that stands behind it, and says what it held.
func TestRecoverLeavesOutWhatNobodyCanApply(t *testing.T) {
	t.Parallel()
	path := t.TempDir()
	n := start(t, path)
	session, last := n.proposer.Session(), n.push(t, "before")
	batch := func(number uint64, commands []byte) command.Entry {
		return command.Entry{
			Time:  last.Millis,
			Batch: command.AppendBatch(nil, command.Batch{Session: session, Number: number, Commands: commands}),
		}
	}
	n.write(t, batch(2, append(pushOf(t, "lost"), 200, 0)))
	n.write(t, batch(3, pushOf(t, "behind it")))
	n.write(t, batch(4, []byte{byte(command.Push), 200}))
	n.write(t, batch(4, pushOf(t, "sent again")))
	n.write(t, batch(5, pushOf(t, "behind that")))
	term := n.group.Raft.CurrentTerm()
	n.abandon(t)
	if err := n.group.Err(); !errors.Is(err, command.ErrUnknown) ||
		!strings.Contains(err.Error(), "`pogod cluster recover --help`") {
		t.Error(err)
	}

	dry, err := recoverAt(t, path, true)
	if err != nil {
		t.Fatal(err)
	}
	r, err := recoverAt(t, path, false)
	if err != nil || r.LogLost != nil || len(r.LeftOut) != 2 ||
		len(dry.LeftOut) != 2 || r.Index != r.LeftOut[1].Index+2 || r.Term != term {
		t.Fatalf("%+v, and dry %+v: %v", r, dry, err)
	}
	if l := r.LeftOut[0]; !errors.Is(l.Why, command.ErrUnknown) || l.Held != "push q, 2 bytes that cannot be read" {
		t.Errorf("%+v", l)
	}
	if l := r.LeftOut[1]; !errors.Is(l.Why, command.ErrMalformed) || l.Held != "2 bytes that cannot be read" {
		t.Errorf("%+v", l)
	}

	n = start(t, path)
	defer n.stop(t)
	if ready := n.stats(t).Gauges.Ready; ready != 4 {
		t.Fatalf("%d jobs, want 4", ready)
	}
	var got []string
	for _, d := range n.reserve(t, 4) {
		got = append(got, string(d.Payload))
		if d.Job.Seq > last.Seq && d.Job.Seq < last.Seq+1<<40 {
			t.Errorf("job %v may have the id of another", d.Job)
		}
	}
	if text := strings.Join(got, ", "); text != "before, behind it, sent again, behind that" {
		t.Error(text)
	}
}

// Several entries in a row that nobody can apply, as a newer version writes them: what stands
// behind them is kept, or said to be missing.
func TestRecoverLeavesOutSeveralInARow(t *testing.T) {
	t.Parallel()
	path := t.TempDir()
	n := start(t, path)
	session, last := n.proposer.Session(), n.push(t, "before")
	batch := func(session, number uint64, commands []byte) command.Entry {
		return command.Entry{
			Time:  last.Millis,
			Batch: command.AppendBatch(nil, command.Batch{Session: session, Number: number, Commands: commands}),
		}
	}
	n.write(t, batch(session, 2, []byte{200, 0}))
	n.write(t, batch(session, 3, []byte{200, 0}))
	n.write(t, batch(session, 4, pushOf(t, "behind them")))
	n.write(t, batch(last.Seq+1, 1, pushOf(t, "of a session that was opened by one of them")))
	n.abandon(t)

	r, err := recoverAt(t, path, false)
	if err != nil || len(r.LeftOut) != 3 || r.LeftOut[2].Held != "push q" {
		t.Fatalf("%+v: %v", r, err)
	}
	n = start(t, path)
	defer n.stop(t)
	if ready := n.stats(t).Gauges.Ready; ready != 2 {
		t.Errorf("%d jobs, want 2", ready)
	}
}
