package queue_test

import (
	"slices"

	"pgregory.net/rapid"

	"pogod/internal/command"
)

// The model of the errors that a history keeps.

// modelThrown is the only reason that has an own line, and that is longer than what an attempt keeps.
var modelThrown = thrownAt(7)

func (a modelAttempt) isError() bool {
	return a.outcome == "released" && a.reason != "" ||
		slices.Contains([]string{"failed", "unsettled", "error", "timed_out", "crashed"}, a.outcome)
}

// remember adds an attempt to the last ten. From level 7 on, the first error stays before them.
func (m *model) remember(j *modelJob, a modelAttempt) {
	if a.reason == modelThrown {
		a.reason = a.reason[:1024]
		if m.level > 6 {
			a.ownLine = "/app/Job.php:7"
		}
	}

	all := append(slices.Clone(j.history), a)
	first := slices.IndexFunc(all, modelAttempt.isError)
	j.history = nil
	for i, one := range all {
		if i >= len(all)-10 || i == first && m.level > 6 {
			j.history = append(j.history, one)
		}
	}
}

func (j *modelJob) lastTen() []modelAttempt { return j.history[max(len(j.history)-10, 0):] }

// manyTries overflows a history, and often a trail, which few random steps come to.
func (p *pair) manyTries(t *rapid.T) {
	name, session := rapid.SampledFrom([]string{"a", "b"}).Draw(t, "queue"), p.all[len(p.all)-1]
	first := command.Options{Priority: command.Some(command.MaxPriority), MaxAttempts: command.Some(0)}
	p.apply(&command.Command{Op: command.Push, Queue: name, Payload: []byte("x"), Options: first.Encode()})

	for range rapid.SampledFrom([]int{12, 36}).Draw(t, "tries") {
		before := len(p.handed)
		p.apply(&command.Command{Op: command.Reserve, Queue: name, Session: session, Count: 1})
		if len(p.handed) == before {
			return
		}

		d := p.handed[before]
		c := rapid.SampledFrom([]command.Command{
			{Op: command.Release, Reason: modelThrown},
			{Op: command.Release},
			{Op: command.Release, Reason: "boom"},
			{Op: command.Release, Cause: command.Interrupted, Reason: "lost"},
		}).Draw(t, "end")
		if d.Attempts == 12 {
			c = command.Command{Op: command.Fail, Reason: "boom"}
		}
		c.Queue, c.Job, c.Lease = name, d.Job, d.Lease
		p.apply(&c)
		if c.Op == command.Fail {
			p.apply(&command.Command{Op: command.RetryFailed, Queue: name, Job: d.Job})
		}
	}
	p.compareFiled()
}
