package queue_test

import (
	"slices"
	"strings"

	"pogod/internal/command"
)

// The model of what an operator does to many jobs at once. How far such a command came is
// a step of the machine's counter; the model notes which turn that was.

func (m *model) clear(q *modelQueue, c *command.Command, o observed) command.Result {
	r := command.Result{Code: command.Accepted}
	a := m.ration()
	take := func(jobs []*modelJob) (more bool) {
		for _, j := range jobs {
			if !a.take(j) {
				return true
			}
			m.discard(j)
			r.Count++
		}
		return false
	}
	if c.From == 0 {
		if r.More = take(m.in(q, isDelayed)); r.More {
			return r
		}
		m.marks[o.next] = m.turn
	}
	step := max(c.From, o.next)
	standing := slices.DeleteFunc(m.in(q, isReady), func(j *modelJob) bool {
		return c.From != 0 && j.turn > m.marks[step]
	})
	slices.SortStableFunc(standing, byLane)
	if r.More = take(standing); r.More {
		r.Next = step
	}
	return r
}

func (m *model) deleteJob(q *modelQueue, c *command.Command) command.Result {
	for _, j := range m.jobs {
		if j.queue == q && j.id == c.Job && j.place != isCompleted {
			m.rationed.take(j)
			m.discard(j)
			return command.Result{Code: command.Accepted, Count: 1, Running: j.place == isReserved}
		}
	}
	return command.Result{Code: command.Accepted}
}

func (m *model) discard(j *modelJob) {
	if j.place < isFailed || m.level < 6 {
		j.cancelChildren()
	}
	switch j.place {
	case isReserved:
		j.stopping, j.recalled = true, false
		j.hasKey = j.hasKey && m.level < 5
		return
	case isFailed:
		j.queue.counters[purged]++
	case isReady, isDelayed:
		j.queue.counters[deleted]++
		m.withdraw(j)
		m.endChild(j, "cancelled", "", "")
	}
	m.drop(j)
}

func (m *model) deleteMany(q *modelQueue, c *command.Command, o observed) command.Result {
	r, a := command.Result{Code: command.Accepted}, m.ration()
	for _, id := range itemsOf(c) {
		if a.spent() {
			break
		}
		r.Next++
		for _, j := range slices.Clone(m.jobs) {
			isSpared := c.To > 0 && o.seen.hasNews()
			if j.queue == q && j.id.String() == id && c.States&(1<<j.place) != 0 && !isSpared && a.take(j) {
				m.discard(j)
				r.Count++
			}
		}
	}
	return r
}

func (m *model) retryAll(q *modelQueue, c *command.Command, o observed) command.Result {
	jobs := m.in(q, isFailed)
	slices.Reverse(jobs) // the oldest first
	r := command.Result{Code: command.Accepted, Next: c.From, To: c.To}
	if c.To == 0 {
		r.To = o.to
		m.marks[o.to] = m.turn
	}
	a, last, until := m.ration(), 0, m.marks[r.To]
	var found []*modelJob
	for _, j := range jobs {
		if c.From != 0 && j.turn <= m.marks[c.From] || j.turn > until {
			continue
		}
		if !a.take(j) {
			r.More = true
			break
		}
		r.Next, last = o.next, j.turn
		if strings.Contains(j.reason, c.Reason) && strings.Contains(j.payload, c.Text) && j.tagged(c.Tag) &&
			(c.Delay == 0 || j.endedAt+int64(c.Delay) <= m.now) && (m.level < 7 || !m.isHandled(j)) {
			found = append(found, j)
		}
	}
	if a.moved > 0 {
		m.marks[r.Next] = last
	}
	for _, j := range found {
		if m.rival(j) != nil {
			continue
		}
		if m.refusesRetry(j, c) {
			return command.Result{Code: command.Full, Count: r.Count}
		}
		m.fresh(j, c, observed{job: command.JobID{Seq: o.first + r.Count}})
		r.Count++
	}
	return r
}
