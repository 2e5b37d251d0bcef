package queue

import (
	"errors"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue/internal/families"
)

// chores change the jobs of a family: they wake its parent, and cancel or retry its children. They also delete its
// records. That may be too much for one entry, so Ticks do it.
type chores struct {
	state    *State
	env      *Env
	families families.Store
}

func (s *State) chores(env *Env) chores { return chores{s, env, s.families.In(env.Tx)} }

// wakeParents is for the end of a command. It leaves to a Tick the parents that the entry cannot afford.
func (cs chores) wakeParents() error {
	for _, id := range cs.state.families.TakeComplete() {
		f, err := cs.families.Find(id)
		switch {
		case err != nil || f == nil:
		case cs.env.Budget > 0:
			err = cs.wake(f)
		default:
			err = cs.families.AddChore(f)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// wake makes the parent ready, if it waits for this family and no child is open.
func (cs chores) wake(f *Family) error {
	q := cs.state.queues.number(f.ID().Queue)
	if q == nil || f.Closed || f.Open() > 0 {
		return nil
	}
	r, err := q.records.find(cs.env.Tx, f.Parent, IsDelayed)
	if r.Job == nil || r.Awaits != (StepKey{ChildrenStep, f.Step}) {
		return err
	}

	cs.env.allow(1).take(r.Job)
	cs.env.Tx.Scattered(1)
	return q.endDelayNow(cs.env, r)
}

// do takes up to half of a Tick's allowance, so that the queues are not kept waiting.
func (cs chores) do(a *allowance) error {
	mostMoved, leastBudget := a.Moved+a.Records/2, cs.env.Budget/2
	for cs.state.families.HasChores() && !a.Spent() && a.Moved < mostMoved {
		a.Moved++
		if err := cs.doNext(); err != nil || cs.env.Budget <= leastBudget {
			return err
		}
	}
	return nil
}

// doNext visits one child, or ends a chore.
func (cs chores) doNext() error {
	f, err := cs.families.NextChore()
	if err != nil {
		return err
	}
	c, err := cs.families.NextChild(f)
	switch {
	case err != nil:
		return err
	case c == nil:
		return cs.finish(f)
	}
	return cs.visit(f, c)
}

func (cs chores) visit(f *Family, c *Child) (err error) {
	cs.env.Budget -= int(c.Size())
	switch {
	case c.AwaitsRetry():
		err = cs.retry(f, c)
	case f.Recalls(c) && !f.IsCancelled():
		err = cs.recall(f, c)
	}
	if err == nil && f.IsCancelled() {
		err = cs.cancel(f, c)
	}
	if err == nil {
		err = cs.stopSparing(c)
	}
	if err != nil {
		return err
	}
	return cs.families.Visited(f, c)
}

// cancel deletes the job of an open or recalled child, and at a restart also of a failed one. Whether the job stays or
// not, the same happens to its own children.
func (cs chores) cancel(f *Family, c *Child) error {
	q := cs.state.queues.byName[c.Queue]
	if q == nil || c.State == ChildCompleted && !f.IsRestarted() {
		return nil
	}
	r, err := cs.state.lookUp(cs.env.Tx, q, c.Job)
	if r.Job == nil || r.State == IsCompleted && !f.IsRestarted() {
		return err
	}

	cs.env.allow(1).take(r.Job)
	passOn := families.Store.Cancel
	if f.IsRestarted() {
		passOn = families.Store.Restart
	}
	stays := r.State == IsCompleted || c.State == ChildFailed && !f.IsRestarted()
	if err := q.steps(cs.env.Tx, r.Job).eachFamily(passOn); err != nil || stays {
		return err
	}
	return cs.state.delete(cs.env, q, r)
}

// recall ends an open child after a time-out. One with steps becomes a failed job, whose retry goes on after them.
func (cs chores) recall(f *Family, c *Child) error {
	s, env := cs.state, cs.env
	q := s.queues.byName[c.Queue] // a queue with an open job is not removed
	r, err := s.lookUp(env.Tx, q, c.Job)
	if r.Job == nil || r.Stopping {
		return err
	}
	if r.Kept.Count == 0 {
		return cs.cancel(f, c)
	}

	env.allow(1).take(r.Job)
	if err := q.steps(env.Tx, r.Job).eachFamily(families.Store.Recall); err != nil {
		return err
	}
	if r.State == IsReserved {
		r.Stopping = true
		r.recalled = true
		s.leases.rewrite(r.Job)
		return nil
	}
	env.Tx.Scattered(1)
	return errors.Join(q.remove(env.Tx, r), s.failRecalled(env, q, r.Job))
}

// retry replaces the failed job of a child, which so keeps its steps and its own children.
func (cs chores) retry(f *Family, c *Child) error {
	if q := cs.state.queues.byName[c.Queue]; q != nil && !f.Closed {
		r, err := cs.state.retryMany(cs.env, q, &command.Command{Items: tagged.Item(nil, c.Job.String())})
		if err != nil || r.Count > 0 {
			return err
		}
	}

	return cs.families.NotRetried(f, c, reasonNotRetried)
}

func (cs chores) finish(f *Family) error {
	switch err := cs.families.FinishChore(f); {
	case err != nil:
		return err
	case !f.IsDropped():
		return cs.wake(f)
	case cs.state.queues.number(f.ID().Queue) == nil:
		return cs.families.DropOfQueue(f.ID().Queue)
	}
	return nil
}

// stopSparing applies the limits of failed jobs to a child, if it was spared and is no longer needed.
func (cs chores) stopSparing(c *Child) error {
	env, q := cs.env, cs.state.queues.byName[c.Queue]
	if q == nil || !q.retention.sparesAny() || !c.EndedBadly() {
		return nil
	}
	r, err := q.records.find(env.Tx, c.Job, IsFailed)
	if r.Job == nil || !q.retention.isSpared(r) {
		return err
	}
	if isNeeded, err := cs.state.isNeeded(env.Tx, r.Job); err != nil || isNeeded {
		return err
	}

	env.allow(1).take(r.Job)
	q.changed()
	if goes, err := q.retention.unspare(env, r); err != nil || !goes {
		return err
	}
	q.counters.Trimmed++
	return errors.Join(q.remove(env.Tx, r), q.erase(env.Tx, r.Job))
}
