package queue_test

import (
	"fmt"
	"slices"

	"pgregory.net/rapid"

	"pogod/internal/command"
	"pogod/queue"
)

// The model of trails. A job simply points to all that it has replaced, and what is kept of them is worked out when
// somebody looks.

// runAgain is the model of Rerun and Correct. No payload of the model is long enough to be cut.
func (m *model) runAgain(q *modelQueue, c *command.Command, o observed) command.Result {
	ended := m.in(q, isCompleted)
	if c.Op == command.Correct {
		ended = append(ended, m.in(q, isFailed)...)
	}
	i := slices.IndexFunc(ended, func(j *modelJob) bool { return j.id == c.Job })
	if i < 0 {
		return command.Result{Code: command.Failure}
	}

	old := *ended[i]
	if c.Op == command.Correct {
		old.payload, old.corrected = string(c.Payload), true
	}
	switch other := m.rival(&old); {
	case old.corrected && q.limits.payload > 0 && uint64(len(old.payload)) > q.limits.payload:
		return command.Result{Code: command.TooLarge}
	case other != nil:
		return command.Result{Code: command.Failure, Duplicate: true, Job: other.id}
	case m.refusesRetry(ended[i], c):
		return command.Result{Code: command.Full}
	}
	*ended[i] = old
	return command.Result{Code: command.Accepted, Job: m.fresh(ended[i], c, o).id}
}

func (m *model) trails(q *modelQueue) (n uint64) {
	for _, j := range m.jobs {
		if j.queue == q && len(j.replaced) > 0 {
			n++
		}
	}
	return n
}

type modelEarlier struct {
	ID              command.JobID // exported, so that it is printed as an id
	endedAt         int64
	outcome, reason string
	attempts        uint64
	history         []modelAttempt
	corrected       bool
}

// trail has the earlier jobs with their last 20 attempts. A retry from level 7 on also keeps their first error.
func (j *modelJob) trail() (all []modelEarlier) {
	for _, old := range j.replaced {
		e := modelEarlier{old.id, old.endedAt, "failed", old.reason, old.attempts, old.history, old.corrected}
		if old.place == isCompleted {
			e.outcome, e.reason = old.history[len(old.history)-1].outcome, ""
		}
		all = append(all, e)

		tooMany, sparesError := -20, old.retriedLevel > 6
		for _, e := range all {
			tooMany += len(e.history)
		}
		for i, e := range all {
			all[i].history = nil
			for _, a := range e.history {
				if tooMany--; tooMany < 0 || sparesError && a.isError() {
					all[i].history = append(all[i].history, a)
				}
				sparesError = sparesError && !a.isError()
			}
		}
	}
	return all
}

func (j *modelJob) trailWeight() (n int) {
	for _, e := range j.trail() {
		n += 4096 + len(e.reason)
		for _, a := range e.history {
			n += len(a.reason) + len(a.output) + len(a.ownLine)
		}
	}
	return n
}

// runAgain names a job that has ended, or any id that there ever was.
func (p *pair) runAgain(t *rapid.T) {
	c := &command.Command{Queue: p.name(t)}
	ended := append(p.model.in(nil, isCompleted), p.model.in(nil, isFailed)...)
	if len(ended) > 0 && rapid.IntRange(0, 4).Draw(t, "any id") > 0 {
		j := rapid.SampledFrom(ended).Draw(t, "ended")
		c.Queue, c.Job = j.queue.name, j.id
	} else if len(p.ids) > 0 {
		c.Job = rapid.SampledFrom(p.ids).Draw(t, "job")
	}

	c.Op = rapid.SampledFrom([]command.Op{command.Rerun, command.Correct}).Draw(t, "verb")
	if c.Op == command.Correct {
		c.Payload = []byte(rapid.SampledFrom([]string{"", "y", "a corrected payload"}).Draw(t, "payload"))
		c.FromStart = p.fromStart(t)
	}
	p.apply(c)
}

// chain ends and retries the first job of a queue several times, which few random steps come to.
func (p *pair) chain(t *rapid.T) {
	name, session := rapid.SampledFrom([]string{"a", "b"}).Draw(t, "queue"), p.all[len(p.all)-1]
	for range 3 {
		before := len(p.handed)
		p.apply(&command.Command{Op: command.Reserve, Queue: name, Session: session, Count: 1})
		for _, d := range p.handed[before:] {
			ops := rapid.SampledFrom([][2]command.Op{
				{command.Fail, command.RetryFailed}, {command.Ack, command.Rerun},
			}).Draw(t, "verbs")
			p.apply(&command.Command{Op: ops[0], Queue: name, Job: d.Job, Lease: d.Lease, Output: "out"})
			p.apply(&command.Command{Op: ops[1], Queue: name, Job: d.Job})
		}
	}
}

// compareTrail demands that each id that a job has had leads to it, and to its trail.
func (p *pair) compareTrail(w *modelJob) {
	for _, asked := range append([]*modelJob{w}, w.replaced...) {
		j, trail, err := p.m.State.Follow(p.m.Tx(), w.queue.name, asked.id, p.m.Now)
		p.m.OK(err)
		if got, want := fmt.Sprint(j.ID, trail.Earlier), fmt.Sprint(w.id, w.trail()); got != want {
			p.Fatalf("%s leads to %s, want %s", asked.id, got, want)
		}

		stopped := j.State == queue.IsCompleted && w.history[len(w.history)-1].outcome == "stopped"
		corrected := slices.ContainsFunc(w.replaced, func(old *modelJob) bool { return old.corrected })
		if j.Stopped != stopped || trail.Corrected != corrected {
			p.Fatalf("%s is stopped: %v, corrected: %v", j.ID, j.Stopped, trail.Corrected)
		}
	}
}
