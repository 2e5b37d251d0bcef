package workers

import (
	"slices"
	"testing"
	"time"

	"pogod/internal/command"
)

func TestConfigureWorkers(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	s := b.state
	waits, runs := b.runner("mail"), b.runner("mail")
	d := b.deliver(runs, job("mail", "q", "x"))
	waiting := waits.next()
	s.await(t, "a credit", func() bool { return s.free("mail") == 1 })
	b.runners.Configure([]Worker{{Name: "other", Queues: []string{"p"}, Script: "other.php"}}, killGrace)
	if a := get(t, waiting); a.code != 0 || a.err != nil {
		t.Errorf("the runner that waits: %+v", a)
	}
	s.await(t, "the new worker alone", func() bool { return len(s.credits.Workers) == 1 && s.free("other") == 0 })
	// What runs is ended as ever.
	if a := get(t, runs.next()); a.code != 0 || a.err != nil {
		t.Errorf("the runner that ran: %+v", a)
	}
	b.onlyEnd(d.Lease, command.Unsettled, "the handler in worker mail ended without ack, release or fail")
	b.deliver(b.runner("other"), job("other", "p", "y"))
	// Its queues can change while its runners wait.
	third := b.runner("other")
	answer := third.next()
	s.await(t, "a credit", func() bool { return s.free("other") == 1 })
	b.runners.Configure([]Worker{
		{Name: "other", Queues: []string{"p", "r"}, Script: "other.php", MaxJobs: 1},
	}, killGrace)
	s.await(t, "its queues", func() bool {
		return slices.Equal(s.credits.Workers[0].Queues, []string{"p", "r"}) && s.free("other") == 1
	})
	e := s.reserve(job("other", "r", "z"))
	if a := get(t, answer); a.lease != e.Lease {
		t.Errorf("%+v", a)
	}
	s.settle(e.Lease)
	if a := get(t, third.next()); a.code != 0 {
		t.Errorf("max_jobs is not 1: %+v", a)
	}
}

func TestConfigureKillGrace(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	b.runners.Configure(b.runners.roster.workers(), killGrace+11*time.Second)
	b.stick(killGrace + 11*time.Second)
}

func TestARemovedWorkerIsForgotten(t *testing.T) {
	t.Parallel()
	mail, other := Worker{Name: "mail", Queues: []string{"q"}}, Worker{Name: "other", Queues: []string{"p"}}
	b := newBench(t, mail, other)
	b.runner("mail").ended(0, "Parse error")
	b.runner("other").ended(0, "Parse error")

	b.runners.Configure([]Worker{other}, killGrace)
	b.runners.Configure([]Worker{mail, other}, killGrace)
	if st := b.runners.Status(); st[0].LastError != "" || st[1].LastError == "" {
		t.Errorf("%+v", st)
	}
}
