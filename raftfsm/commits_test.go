package raftfsm_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/testseed"
	"pogod/queue"
)

func TestACommitThatIsNearlyDueFollowsAnEntryAtOnce(t *testing.T) {
	t.Parallel()
	a := newApplier(t, filepath.Join(t.TempDir(), "state"))
	defer func() { _ = a.fsm.Close() }()
	expect := func(isCommitted bool, when string) {
		t.Helper()
		a.clock.Advance(0)
		if applied, committed := a.fsm.Indexes(); (applied == committed) != isCommitted {
			t.Errorf("%s, entry %d is applied, and %d is committed", when, applied, committed)
		}
	}

	definitions, hash := (&queue.Definitions{AutoCreate: true}).Encode()
	a.leader(command.Command{Op: command.Define, Definitions: definitions, Hash: hash})
	session := a.leader(command.Command{Op: command.OpenSession, Node: "n", Number: 1}).Session
	a.clock.Advance(80 * time.Millisecond)
	a.batch(session, 1, 0, "a")
	expect(false, "long before the commit")

	a.clock.Advance(10 * time.Millisecond)
	a.leader(command.Command{Op: command.Reserve, Queue: "q", Session: session, Count: 1})
	expect(false, "while a job is to be delivered")
	a.batch(session, 2, 1, "b")
	expect(true, "after a push")

	a.batch(session, 3, 2, make([]string, 4000)...)
	expect(true, "after many commands")

	halfPortion := slices.Repeat([]string{strings.Repeat("x", 2048)}, 400)
	a.batch(session, 4, 3, halfPortion...)
	expect(false, "after half a portion")
	a.batch(session, 5, 4, halfPortion...)
	expect(true, "after a portion")
	a.batch(session, 6, 5, make([]string, 1000)...)
	expect(false, "after more commands, but small ones")
}

func TestACommitWaitsLongerForScatteredPages(t *testing.T) {
	t.Parallel()
	a := newApplier(t, filepath.Join(t.TempDir(), "state"))
	defer func() { _ = a.fsm.Close() }()
	definitions, hash := (&queue.Definitions{AutoCreate: true}).Encode()
	a.leader(command.Command{Op: command.Define, Definitions: definitions, Hash: hash})

	random := testseed.Rand(1)
	push := func(jobs int) {
		for range jobs {
			options := command.Options{Tags: []string{fmt.Sprintf("%0100d", random.Uint64())}}
			a.leader(command.Command{Op: command.Push, Queue: "q", Payload: []byte("job"), Options: options.Encode()})
		}
	}
	// The jobs come until the commit does, or for a minute.
	waitWith := func(jobsAStep int) (waited time.Duration) {
		const step = 50 * time.Millisecond
		a.clock.Advance(time.Minute)
		_, before := a.fsm.Indexes()
		push(1)
		for committed := before; committed == before && waited < time.Minute; _, committed = a.fsm.Indexes() {
			push(jobsAStep)
			a.clock.Advance(step)
			waited += step
		}
		return waited
	}

	push(10_000)
	if waited := waitWith(0); waited > 200*time.Millisecond {
		t.Errorf("one job has waited for %s", waited)
	}
	if waited := waitWith(4); waited < 4*time.Second || waited > 5100*time.Millisecond {
		t.Errorf("scattered tags have waited for %s", waited)
	}
}
