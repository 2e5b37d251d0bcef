package queue

import (
	"errors"

	"pogod/internal/command"
	"pogod/internal/tagged"
)

// chores change the jobs of a family: they wake its parent, and cancel or retry its children. They also delete its
// records. That may be too much for one entry, so Ticks do it.
type chores struct {
	state    *State
	env      *Env
	families families
}

func (s *State) chores(env *Env) chores { return chores{s, env, s.queues.families(env.Tx)} }

// wakeParents is for the end of a command. It leaves to a Tick the parents that the entry cannot afford.
func (cs chores) wakeParents() error {
	complete := cs.families.set.complete
	cs.families.set.complete = nil
	for _, id := range complete {
		f, err := cs.families.find(id)
		switch {
		case err != nil || f == nil:
		case cs.env.Budget > 0:
			err = cs.wake(f)
		default:
			err = cs.families.putWithChore(f)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// wake makes the parent ready, if it waits for this family and no child is open.
func (cs chores) wake(f *Family) error {
	q := cs.state.queues.number(f.id.queue)
	if q == nil || f.Closed || f.Open() > 0 {
		return nil
	}
	r, err := q.find(cs.env.Tx, f.Parent, IsDelayed)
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
	for cs.families.set.chores > 0 && !a.Spent() && a.Moved < mostMoved {
		f, err := cs.families.first(choresBucket, nil)
		if err != nil || f == nil {
			return errors.Join(err, ErrInconsistent)
		}

		a.Moved++
		if f.swept < f.Total {
			err = cs.visitNextChild(f)
		} else {
			err = cs.finish(f)
		}
		if err != nil || cs.env.Budget <= leastBudget {
			return err
		}
	}
	return nil
}

func (cs chores) visitNextChild(f *Family) error {
	c, err := cs.families.getChild(f, f.swept)
	if err != nil {
		return err
	}
	cs.env.Budget -= int(c.size())
	f.swept++
	if err := cs.families.put(f); err != nil { // first, because the child's end changes the stored family
		return err
	}

	switch {
	case c.awaitsRetry:
		err = cs.retry(f, c)
	case f.recalls(c) && !f.cancelled:
		err = cs.recall(f, c)
	}
	if err == nil && f.cancelled {
		err = cs.cancel(f, c)
	}
	if err == nil {
		err = cs.stopSparing(c)
	}
	if err != nil || !f.dropped {
		return err
	}
	return cs.families.delete(childrenBucket, c.id.key())
}

// cancel deletes the job of an open or recalled child, and at a restart also of a failed one. Whether the job stays or
// not, the same happens to its own children.
func (cs chores) cancel(f *Family, c *Child) error {
	q := cs.state.queues.byName[c.Queue]
	if q == nil || c.State == ChildCompleted && !f.restarted {
		return nil
	}
	r, err := cs.state.lookUp(cs.env.Tx, q, c.Job)
	if r.Job == nil || r.State == IsCompleted && !f.restarted {
		return err
	}

	cs.env.allow(1).take(r.Job)
	passOn := families.cancel
	if f.restarted {
		passOn = families.restart
	}
	stays := r.State == IsCompleted || c.State == ChildFailed && !f.restarted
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
	if err := q.steps(env.Tx, r.Job).eachFamily(families.recall); err != nil {
		return err
	}
	if r.State == IsReserved {
		r.Stopping = true
		r.recalled = true
		s.rewrite(r.Job)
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

	f.change(c, ChildFailed, "", reasonNotRetried)
	return cs.families.putChanged(f, c)
}

func (cs chores) finish(f *Family) error {
	fs := cs.families
	f.hasChore = false
	f.cancelled = false // a child that is retried from now on may run
	f.restarted = false
	fs.set.chores--
	fs.set.dirty = true
	fs.tx.Scattered(1)
	if err := fs.delete(choresBucket, f.id.key()); err != nil {
		return err
	}
	if !f.dropped {
		return errors.Join(fs.put(f), cs.wake(f))
	}

	fs.set.count--
	if err := fs.delete(familiesBucket, f.id.key()); err != nil || cs.state.queues.number(f.id.queue) != nil {
		return err
	}
	return fs.dropOfQueue(f.id.queue)
}
