package queue_test

import (
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// What one entry moves is bounded in bytes, whoever moves it: a node that cannot hold a
// thousand large jobs at once would fail again at each start.
func TestLargeJobsAreMovedInSeveralEntries(t *testing.T) {
	t.Parallel()
	const jobs, size = 30, 1 << 20
	m := queuetest.MachineOf(t, queue.Definition{VisibilityTimeout: time.Minute, MaxAttempts: 1})
	payload := []byte(strings.Repeat("x", size))
	push := func(delay uint64) {
		for range jobs {
			m.Apply(&command.Command{Op: command.Push, Queue: "q", Payload: payload, Delay: delay})
		}
		m.Commit()
	}
	// moves repeats what an entry does until it has moved all.
	moves := func(what string, once func() (moved uint64)) {
		t.Helper()
		entries := 0
		for left := uint64(jobs); left > 0; entries++ {
			n := once()
			if n == 0 || n > queue.EntryBudget/size {
				t.Fatalf("%s: an entry moved %d of %d large jobs", what, n, left)
			}
			left -= n
			if written := m.Store.Written() + m.State.Unwritten(); written > 2*queue.EntryBudget {
				t.Fatalf("%s: %d bytes wait for the next commit", what, written)
			}
			m.Commit()
		}
		if want := jobs/(queue.EntryBudget/size) + 1; entries != want {
			t.Errorf("%s: %d entries, not %d", what, entries, want)
		}
	}
	tick := func() uint64 { return m.Apply(&command.Command{Op: command.Tick}).Count }
	gone := func() uint64 { return m.Stats("q").Gauges.Reserved }

	push(50)
	m.Now += 50
	moves("jobs that come due", tick)
	session := m.OpenSession()
	moves("a reservation", repeat(m, command.Command{Op: command.Reserve, Queue: "q", Session: session, Count: jobs}))
	before := gone()
	m.EndSession(session)
	if n := before - gone(); n > queue.EntryBudget/size {
		t.Errorf("the end of a session moved %d", n)
	}
	for m.State.NextDue() <= m.Now {
		if n := tick(); n == 0 || n > queue.EntryBudget/size {
			t.Fatalf("a tick freed %d jobs of a session that ended", n)
		}
		m.Commit()
	}
	session = m.OpenSession()
	moves("a reservation", repeat(m, command.Command{Op: command.Reserve, Queue: "q", Session: session, Count: jobs}))
	m.Now += time.Hour.Milliseconds()
	moves("leases that end", tick)
	moves("a retry of all", repeat(m, command.Command{Op: command.RetryAll, Queue: "q"}))
	moves("a clear", repeat(m, command.Command{Op: command.Clear, Queue: "q"}))

	push(0)
	session = m.OpenSession()
	moves("a reservation", repeat(m, command.Command{Op: command.Reserve, Queue: "q", Session: session, Count: jobs}))
	for _, d := range m.State.Reserved(nil, session) {
		m.Apply(queuetest.Settle(command.Fail, &d))
		m.Commit()
	}
	moves("a purge", repeat(m, command.Command{Op: command.PurgeFailed, Queue: "q"}))
	m.Check()
}

// A command that comes behind others in its entry moves one job all the same: nobody starves.
func TestEachCommandMovesAJob(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{VisibilityTimeout: time.Minute})
	session := m.OpenSession()
	for range 3 {
		m.Push("q", "payload")
	}
	m.Budget = 0
	if got := m.Reserve("q", session, 3); len(got) != 1 {
		t.Errorf("%d jobs were reserved", len(got))
	}
}

// A clock that is set moves leases, and writes none of their jobs again.
func TestMovedLeasesAreNotWrittenAgain(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{VisibilityTimeout: time.Minute})
	session := m.OpenSession()
	m.Push("q", strings.Repeat("x", 1<<20))
	before := m.Reserve("q", session, 1)[0]
	m.Commit()
	const back = -3_600_000
	m.State.MoveLeases(back)
	m.Now += back
	if err := m.State.Flush(m.Tx()); err != nil {
		t.Fatal(err)
	}
	if n := m.Store.Written(); n > 1000 {
		t.Errorf("%d bytes were written", n)
	}
	m.Restart()
	after := m.State.Reserved(nil, session)[0]
	if after.ReservedAt != before.ReservedAt+back || after.Timeout != before.Timeout ||
		m.State.NextDue() != m.Now+65_000 {
		t.Errorf("%+v was %+v, and ends at %d", after, before, m.State.NextDue())
	}
}

// A replica that was restarted reads when something is due, and another one remembers it.
// Both do the same, whatever was deleted or set back in between.
func TestWhatIsDueFollowsFromTheState(t *testing.T) {
	t.Parallel()
	def := queue.Definition{VisibilityTimeout: time.Minute, RetainFailed: time.Second}
	remembers, restarted := queuetest.MachineOf(t, def), queuetest.MachineOf(t, def)
	var counts [2]uint64
	for i, m := range []*queuetest.Machine{remembers, restarted} {
		session := m.OpenSession()
		m.Push("q", "a")
		m.Push("q", "b")
		jobs := m.Reserve("q", session, 2)
		m.Apply(queuetest.Settle(command.Fail, &jobs[0]))
		m.SetTime(-5000)
		m.Apply(queuetest.Settle(command.Fail, &jobs[1])) // later, at an earlier time
		m.Apply(&command.Command{Op: command.ForgetFailed, Queue: "q", Job: jobs[0].Job})
		if m == restarted {
			m.Restart()
		}
		counts[i] = m.Tick(m.Now + 1000)
	}
	if counts != [2]uint64{1, 1} {
		t.Errorf("one deleted %d failed jobs, the restarted one %d", counts[0], counts[1])
	}
}

// repeat returns a function that applies c, each time from where the last one ended.
func repeat(m *queuetest.Machine, c command.Command) func() uint64 {
	return func() uint64 {
		r := m.Apply(&c)
		c.From, c.To = r.Next, r.To
		return r.Count
	}
}
