package queue_test

import (
	"cmp"
	"slices"

	"pogod/internal/command"
)

// The model of when a family changes its jobs: a parent wakes with the command if that has room, and Ticks do the rest.

type modelChore struct {
	wantsTick bool
	unvisited []*modelChild
	cancelled bool
	restarted bool
	dropped   bool
}

func (f *modelFamily) visitAll() { f.wantsTick, f.unvisited = true, f.children }

func (f *modelFamily) drop() {
	if !f.dropped {
		f.dropped = true
		f.visitAll()
	}
}

func (j *modelJob) dropFamilies() {
	for _, f := range j.families() {
		f.drop()
	}
}

// dropFamilyOf drops the oldest family of a queue, if that was removed.
func (m *model) dropFamilyOf(q *modelQueue) {
	i := slices.IndexFunc(m.families, func(f *modelFamily) bool { return f.parent.queue == q })
	if i >= 0 && !slices.Contains(m.queues, q) {
		m.families[i].drop()
	}
}

func (m *model) wakeParents() {
	for _, f := range m.toWake {
		if m.rationed.room > 0 {
			m.wake(f)
		} else {
			f.wantsTick = true
		}
	}
	m.toWake = nil
}

func (m *model) wake(f *modelFamily) {
	for _, j := range m.jobs {
		if j.awaits != nil && j.awaits.family == f && f.count("open") == 0 {
			m.rationed.room -= j.weight()
			m.ready(j)
		}
	}
}

// nextChore returns the family that a Tick comes to first, or nil.
func (m *model) nextChore() *modelFamily {
	all := slices.DeleteFunc(slices.Clone(m.families), func(f *modelFamily) bool { return !f.wantsTick })
	if len(all) == 0 {
		return nil
	}
	return slices.MinFunc(all, func(a, b *modelFamily) int {
		return cmp.Or(cmp.Compare(a.parent.queue.number, b.parent.queue.number), cmp.Compare(a.number, b.number))
	})
}

// doChores takes half of a Tick. Each child counts like a job, and so does each family.
func (m *model) doChores(r *ration, o observed) {
	half := r.room / 2
	for range r.jobs / 2 {
		f := m.nextChore()
		if f == nil || !r.take(&modelJob{}) {
			return
		}

		switch {
		case len(f.unvisited) > 0:
			c := f.unvisited[0]
			f.unvisited = f.unvisited[1:]
			m.visit(c, o)
		case f.dropped:
			m.families = slices.DeleteFunc(m.families, func(other *modelFamily) bool { return other == f })
			m.dropFamilyOf(f.parent.queue)
		default:
			f.wantsTick, f.cancelled, f.restarted = false, false, false
			m.wake(f)
		}
		if r.room <= half {
			return
		}
	}
}

func (m *model) visit(c *modelChild, o observed) {
	m.rationed.room -= c.bytes()
	switch {
	case c.toRetry:
		m.retryChild(c, o)
	case c.toCancel && !c.job.stopping && !c.family.cancelled:
		m.rationed.room -= c.job.weight()
		m.recall(c.job)
	}
	if c.family.cancelled && slices.Contains(m.jobs, c.job) {
		m.cancelChild(c)
	}
	if m.hasFailedJob(c) && c.job.isSpared && !m.isNeeded(c.job) {
		m.rationed.room -= c.job.weight()
		m.stopSparing(c.job)
	}
	c.erased = c.family.dropped
}

func (m *model) cancelChild(c *modelChild) {
	j, restarts := c.job, c.family.restarted
	if j.place == isCompleted && !restarts {
		return
	}

	m.rationed.room -= j.weight()
	j.cancelChildren()
	if restarts {
		j.restartChildren()
	}
	if j.place != isCompleted && (c.state != "failed" || restarts) {
		m.discard(j)
	}
}

func (m *model) recall(j *modelJob) {
	if len(j.steps) == 0 {
		m.discard(j)
		return
	}
	for _, f := range j.families() {
		if f.count("open") > 0 {
			f.close()
		}
	}

	j.recalled = true
	if j.place == isReserved {
		j.stopping = true
	} else {
		m.fail(j, modelRecalled)
	}
}

func (m *model) retryChild(c *modelChild, o observed) {
	j := c.job
	if !c.toCancel && slices.Contains(m.jobs, j) {
		m.rationed.room -= j.weight()
		o.job.Seq = cmp.Or(o.successor(j), m.last+1) // the same Tick may have cancelled it
		m.retry(j.queue, &command.Command{Job: j.id}, o)
	}
	if c.toRetry {
		m.endChild(j, "failed", "", "it was not retried: it is gone, its queue is full, or another job has its unique key")
	}
}
