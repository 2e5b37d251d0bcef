package workers

import (
	"os"
	"slices"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/workers/ahead"
	"pogod/workers/hosts"
)

// Runners of a host that is let go get no new jobs and are no credits; what runs there
// goes on. All runners of a bench are of this process.
func TestRunnersOfALeavingHost(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	s := b.state
	waits, runs := b.runner("mail"), b.runner("mail")
	d := b.deliver(runs, job("mail", "q", "x"))
	answer := waits.next()
	s.await(t, "a credit", func() bool { return s.free("mail") == 1 })
	b.runners.Leave(os.Getpid())
	if a := get(t, answer); a.code != 0 || a.err != nil {
		t.Errorf("%+v", a)
	}
	s.await(t, "no credit", func() bool { return s.free("mail") == 0 })
	s.settle(d.Lease)
	if a := get(t, runs.next()); a.code != 0 || a.err != nil {
		t.Errorf("%+v", a)
	}
	b.reconciled()
	_, free := s.creditsOf("mail")
	if now := s.seen(); len(now.ends)+len(now.interrupts)+len(now.gaveBack) != 0 || free != 0 {
		t.Errorf("%+v", now)
	}
	b.runners.Left(os.Getpid()) // the process id comes again
	b.deliver(runs, job("mail", "q", "y"))
}

// A job that was reserved for a runner that leaves meanwhile goes to another node,
// no attempt of it counted.
func TestReservedForALeavingHost(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	s := b.state
	answer := b.runner("mail").next()
	s.await(t, "a credit", func() bool { return s.free("mail") == 1 })
	b.runners.Leave(os.Getpid())
	get(t, answer)
	d := s.reserve(job("mail", "q", "x"))
	b.clock.await(t, ahead.MaxWait)
	b.clock.Advance(ahead.MaxWait)
	s.await(t, "it is given back", func() bool { return len(s.gaveBack) == 1 && s.gaveBack[0].Lease == d.Lease })
}

func TestScriptEndsAfterMaxJobs(t *testing.T) {
	t.Parallel()
	b := newBench(t, Worker{Name: "mail", Queues: []string{"q"}, Script: "worker.php", MaxJobs: 2})
	s := b.state
	k := b.runner("mail")
	for range 2 {
		d := b.deliver(k, job("mail", "q", "x"))
		s.mu.Lock()
		before := s.before[d.Lease]
		s.mu.Unlock()
		before() // it settles, and came back quickly the last time
		s.settle(d.Lease)
	}
	b.reconciled()
	if _, free := s.creditsOf("mail"); free != 0 {
		t.Error("a runner that is to leave counts as free")
	}
	if a := get(t, k.next()); a.code != 0 || a.err != nil {
		t.Errorf("%+v", a)
	}
	b.deliver(b.runner("mail"), job("mail", "q", "y")) // its successor
}

// stick lets an attempt run past its time-out, which interrupts it, and waits until its grace
// has begun.
func (b *bench) stick(grace time.Duration) (stuck *caller, lease uint64) {
	b.t.Helper()
	stuck = b.runner("mail")
	d := job("mail", "q", "x")
	d.Timeout = time.Second
	lease = b.deliver(stuck, d).Lease
	b.clock.await(b.t, time.Second)
	b.clock.Advance(time.Second)
	b.clock.await(b.t, grace)
	return stuck, lease
}

// An attempt that does not come back from its interrupt has its process killed after the
// grace, and has timed out.
func TestStuckAttempt(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	s := b.state
	stuck, lease := b.stick(killGrace)
	b.clock.Advance(killGrace - time.Millisecond)
	if now := s.seen(); len(now.killed)+len(now.ends) != 0 {
		t.Fatal("killed too early")
	}
	b.clock.Advance(time.Millisecond)
	s.await(t, "it is killed", func() bool { return slices.Equal(s.killed, []int{os.Getpid()}) })
	stuck.c.Close() // as the death of the process does it
	b.onlyEnd(lease, command.TimedOut, "timed out after 1s")
}

func TestInterruptedAttemptThatComesBack(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	stuck, lease := b.stick(killGrace)
	stuck.ended(lease, "interrupted")
	b.onlyEnd(lease, command.TimedOut, "timed out after 1s")
	b.clock.Advance(killGrace)
	b.reconciled()
	if now := b.state.seen(); len(now.killed) != 0 || len(now.ends) != 1 {
		t.Errorf("%+v", now)
	}
}

// PHP looks at an interrupt between two operations, so it has some time however short the
// grace is.
func TestGraceIsLongEnoughToComeBack(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	b.runners.Configure(b.runners.roster.workers(), 0)
	b.stick(hosts.MinGrace)
}

// A stuck attempt may lose its lease with the node's session. What comes
// of the old attempt then settles nothing, and is no reason to interrupt it again.
func TestStuckAttemptWhoseLeaseIsLost(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	s := b.state
	stuck, lease := b.stick(killGrace)
	s.apply(func() {
		s.settled[lease] = true // for End: it is not the attempt's any more
		s.dropLocked(lease)
	})
	b.reconciled()
	if now := s.seen(); len(now.interrupts) != 1 {
		t.Errorf("%+v", now.interrupts)
	}
	b.clock.Advance(killGrace)
	s.await(t, "it is killed", func() bool { return len(s.killed) == 1 })
	stuck.c.Close()
	s.await(t, "its end", func() bool { return !s.running[lease] })
	if now := s.seen(); len(now.ends) != 0 {
		t.Errorf("%+v", now.ends)
	}
}

func TestAStopDoesNotWaitForAnEndlessRun(t *testing.T) {
	t.Parallel()
	b := newBench(t, Worker{Name: "mail", Queues: []string{"q"}},
		Worker{Name: "listener", Queues: []string{"l"}, Endless: true})
	d := b.deliver(b.runner("mail"), job("mail", "q", "x"))
	b.deliver(b.runner("listener"), job("listener", "l", "x"))

	if got := b.runners.Unfinished(true); !slices.Equal(got, []string{"job " + d.Job.String() + " of q"}) {
		t.Errorf("%q", got)
	}
}
