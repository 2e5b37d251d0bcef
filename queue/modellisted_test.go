package queue_test

import (
	"slices"

	"pgregory.net/rapid"

	"pogod/internal/command"
	"pogod/internal/tagged"
)

// moveListed is the model of PromoteMany and RetryMany.
func (m *model) moveListed(q *modelQueue, c *command.Command, o observed) command.Result {
	r, a := command.Result{Code: command.Accepted}, m.ration()
	for _, id := range itemsOf(c) {
		if a.spent() {
			break
		}
		jobs := m.in(q, placeOfListed(c.Op))
		i := slices.IndexFunc(jobs, func(j *modelJob) bool { return j.id.String() == id })

		switch {
		case i < 0 || !a.take(jobs[i]) || jobs[i].isAside():
		case jobs[i].awaits != nil && jobs[i].awaits.family != nil:
		case jobs[i].awaits != nil && jobs[i].awaits.kind == "signal" && c.SparesWaits:
		case c.To > 0 && o.seen.hasNews():
		case c.Op == command.PromoteMany:
			m.ready(jobs[i])
			r.Count++
		case m.rival(jobs[i]) != nil:
		case m.refusesRetry(jobs[i], c):
			r.Code = command.Full
			return r
		default:
			m.fresh(jobs[i], c, observed{job: command.JobID{Seq: o.first + r.Count}})
			r.Count++
		}
		r.Next++
	}
	return r
}

func placeOfListed(op command.Op) modelPlace {
	if op == command.PromoteMany {
		return isDelayed
	}
	return isFailed
}

// moveListed names some jobs that the command is for, and some of any kind. One may come twice.
func (p *pair) moveListed(t *rapid.T) {
	c := &command.Command{Queue: p.name(t)}
	c.Op = rapid.SampledFrom([]command.Op{command.PromoteMany, command.RetryMany}).Draw(t, "verb")
	c.FromStart = c.Op == command.RetryMany && p.fromStart(t)
	c.SparesWaits = c.Op == command.PromoteMany && p.m.Level > 6 && rapid.Bool().Draw(t, "spares waits")
	fitting := p.model.in(nil, placeOfListed(c.Op))

	for range min(len(p.ids), 4) {
		id := rapid.SampledFrom(p.ids).Draw(t, "job")
		if len(fitting) > 0 && rapid.IntRange(0, 3).Draw(t, "any id") > 0 {
			j := rapid.SampledFrom(fitting).Draw(t, "fitting")
			c.Queue, id = j.queue.name, j.id
		}
		c.Items = tagged.Item(c.Items, id.String())
	}
	p.apply(c)
}
