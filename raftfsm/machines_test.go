package raftfsm_test

import (
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/raftfsm"
	"pogod/storage"
)

// locks returns the names of the toy's locks in the data file; stored is false if the file has nothing of the toy.
func (n *node) locks(t *testing.T) (names string, stored bool) {
	t.Helper()
	var all []string
	if err := n.group.FSM.View(func(tx *storage.Tx) error {
		b, err := tx.Bucket(raftfsm.LocksBucket)
		if stored = b != nil; err != nil {
			return err
		}
		return tx.Each(raftfsm.LocksBucket, func(name, _ []byte) error {
			all = append(all, string(name))
			return nil
		})
	}); err != nil {
		t.Fatal(err)
	}
	return strings.Join(all, " "), stored
}

// A third state machine is registered in toy_test.go, and nowhere else.
func TestAFurtherStateMachineIsOneRegistration(t *testing.T) {
	raftfsm.RegisterLocks(t)
	path := t.TempDir()
	n := start(t, path)
	take := func(name string, session uint64, d time.Duration, want command.Code) {
		t.Helper()
		c := &command.Command{Op: raftfsm.TakeLock, Queue: name, Lease: session, Delay: uint64(d.Milliseconds())}
		if r, err := n.proposer.Propose(t.Context(), c); err != nil || r.Code != want {
			t.Errorf("lock %s: %+v, %v", name, r, err)
		}
	}
	held := func(when, want string) {
		t.Helper()
		if got, _ := n.locks(t); got != want {
			t.Errorf("%s the locks are %q, not %q", when, got, want)
		}
	}

	n.push(t, "a job")
	if _, stored := n.locks(t); stored {
		t.Error("it has stored something below its feature level")
	}
	if err := n.leader.Raise(command.MaxLevel()); err != nil {
		t.Fatal(err)
	}

	other, err := n.leader.OpenSession("other", 1)
	if err != nil {
		t.Fatal(err)
	}
	take("mine", n.proposer.Session(), time.Hour, command.Accepted)
	take("mine", other, time.Hour, command.Failure)
	take("theirs", other, time.Hour, command.Accepted)

	changed := n.group.FSM.Watch()
	take("short", other, time.Millisecond, command.Accepted)
	for names, _ := n.locks(t); names != "mine theirs"; names, _ = n.locks(t) {
		select {
		case <-changed:
		case <-time.After(patience):
			t.Fatal("the leader has proposed no Tick:", names)
		}
	}

	n.stop(t)
	n = start(t, path)
	held("after the end of a session and a restart", "theirs")
	take("theirs", n.proposer.Session(), time.Hour, command.Failure)

	_, backup := takeBackup(t, n)
	n.stop(t)
	path = t.TempDir()
	if err := restoreTo(t, path, backup); err != nil {
		t.Fatal(err)
	}
	n = start(t, path)
	defer n.stop(t)
	held("in a rebased file", "")
	if ready := n.group.FSM.Ready("q"); ready != 1 {
		t.Errorf("%d jobs are ready", ready)
	}
}
