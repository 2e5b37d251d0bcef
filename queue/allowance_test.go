package queue_test

import (
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
)

// What one entry moves is bounded in bytes, whoever moves it: a node that cannot hold a
// thousand large jobs at once would fail again at each start.
func TestLargeJobsAreMovedInSeveralEntries(t *testing.T) {
	t.Parallel()
	const jobs, size = 30, 1 << 20
	m := machineOf(t, queue.Definition{VisibilityTimeout: time.Minute, MaxAttempts: 1})
	payload := []byte(strings.Repeat("x", size))
	push := func(delay uint64) {
		for range jobs {
			m.apply(&command.Command{Op: command.Push, Queue: "q", Payload: payload, Delay: delay})
		}
		m.commit()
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
			if written := m.store.Written() + m.state.Unwritten(); written > 2*queue.EntryBudget {
				t.Fatalf("%s: %d bytes wait for the next commit", what, written)
			}
			m.commit()
		}
		if want := jobs/(queue.EntryBudget/size) + 1; entries != want {
			t.Errorf("%s: %d entries, not %d", what, entries, want)
		}
	}
	tick := func() uint64 { return m.apply(&command.Command{Op: command.Tick}).Count }
	gone := func() uint64 { return m.stats("q").Gauges.Reserved }

	push(50)
	m.now += 50
	moves("jobs that come due", tick)
	session := m.openSession()
	moves("a reservation", m.repeat(command.Command{Op: command.Reserve, Queue: "q", Session: session, Count: jobs}))
	before := gone()
	m.endSession(session)
	if n := before - gone(); n > queue.EntryBudget/size {
		t.Errorf("the end of a session moved %d", n)
	}
	for m.state.NextDue() <= m.now {
		if n := tick(); n == 0 || n > queue.EntryBudget/size {
			t.Fatalf("a tick freed %d jobs of a session that ended", n)
		}
		m.commit()
	}
	session = m.openSession()
	moves("a reservation", m.repeat(command.Command{Op: command.Reserve, Queue: "q", Session: session, Count: jobs}))
	m.now += time.Hour.Milliseconds()
	moves("leases that end", tick)
	moves("a retry of all", m.repeat(command.Command{Op: command.RetryAll, Queue: "q"}))
	moves("a clear", m.repeat(command.Command{Op: command.Clear, Queue: "q"}))

	push(0)
	session = m.openSession()
	moves("a reservation", m.repeat(command.Command{Op: command.Reserve, Queue: "q", Session: session, Count: jobs}))
	for _, d := range m.state.Reserved(nil, session) {
		m.apply(settle(command.Fail, &d))
		m.commit()
	}
	moves("a purge", m.repeat(command.Command{Op: command.PurgeFailed, Queue: "q"}))
	m.check()
}

// A command that comes behind others in its entry moves one job all the same: nobody starves.
func TestEachCommandMovesAJob(t *testing.T) {
	t.Parallel()
	m := machineOf(t, queue.Definition{VisibilityTimeout: time.Minute})
	session := m.openSession()
	for range 3 {
		m.push("q", "payload")
	}
	m.room = 0
	if got := m.reserve("q", session, 3); len(got) != 1 {
		t.Errorf("%d jobs were reserved", len(got))
	}
}

// A clock that is set moves leases, and writes none of their jobs again.
func TestMovedLeasesAreNotWrittenAgain(t *testing.T) {
	t.Parallel()
	m := machineOf(t, queue.Definition{VisibilityTimeout: time.Minute})
	session := m.openSession()
	m.push("q", strings.Repeat("x", 1<<20))
	before := m.reserve("q", session, 1)[0]
	m.commit()
	const back = -3_600_000
	m.state.MoveLeases(back)
	m.now += back
	if err := m.state.Flush(m.tx()); err != nil {
		t.Fatal(err)
	}
	if n := m.store.Written(); n > 1000 {
		t.Errorf("%d bytes were written", n)
	}
	m.restart()
	after := m.state.Reserved(nil, session)[0]
	if after.ReservedAt != before.ReservedAt+back || after.Timeout != before.Timeout ||
		m.state.NextDue() != m.now+65_000 {
		t.Errorf("%+v was %+v, and ends at %d", after, before, m.state.NextDue())
	}
}

// A replica that was restarted reads when something is due, and another one remembers it.
// Both do the same, whatever was deleted or set back in between.
func TestWhatIsDueFollowsFromTheState(t *testing.T) {
	t.Parallel()
	def := queue.Definition{VisibilityTimeout: time.Minute, RetainFailed: time.Second}
	remembers, restarted := machineOf(t, def), machineOf(t, def)
	var counts [2]uint64
	for i, m := range []*machine{remembers, restarted} {
		session := m.openSession()
		m.push("q", "a")
		m.push("q", "b")
		jobs := m.reserve("q", session, 2)
		m.apply(settle(command.Fail, &jobs[0]))
		m.setTime(-5000)
		m.apply(settle(command.Fail, &jobs[1])) // later, at an earlier time
		m.apply(&command.Command{Op: command.ForgetFailed, Queue: "q", Job: jobs[0].Job})
		if m == restarted {
			m.restart()
		}
		counts[i] = m.tick(m.now + 1000)
	}
	if counts != [2]uint64{1, 1} {
		t.Errorf("one deleted %d failed jobs, the restarted one %d", counts[0], counts[1])
	}
}

// repeat returns a function that applies c, each time from where the last one ended.
func (m *machine) repeat(c command.Command) func() uint64 {
	return func() uint64 {
		r := m.apply(&c)
		c.From, c.To = r.Next, r.To
		return r.Count
	}
}
