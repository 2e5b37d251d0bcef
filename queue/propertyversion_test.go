package queue_test

import (
	"slices"

	"pgregory.net/rapid"

	"pogod/internal/command"
	"pogod/internal/tagged"
)

// modelSight is what a version stands for.
type modelSight struct {
	job          *modelJob
	place        modelPlace
	kind, wait   string
	replacements int
	attempts     uint64
}

func sightOf(j *modelJob) modelSight {
	s := modelSight{job: j, place: j.place, replacements: j.replacements, attempts: j.attempts}
	if j.awaits != nil {
		s.kind, s.wait = j.awaits.kind, j.awaits.name
	}
	return s
}

func (s *modelSight) isOutdated() bool { return *s != sightOf(s.job) }

// hasNews is true only for a payload: no job begins a wait within changeAsSeen.
func (s *modelSight) hasNews() bool { return s.job.replacements > s.replacements }

// changeAsSeen looks at a job, lets something happen that may change it, and sends a command for what it has seen.
func (p *pair) changeAsSeen(t *rapid.T) {
	intN := drawer(t)
	p.pushDuplicate(t)
	jobs := slices.DeleteFunc(slices.Clone(p.model.jobs), func(j *modelJob) bool {
		return j.place >= isFailed || !j.hasKey && j.awaits == nil && intN(4) > 0
	})
	if len(jobs) == 0 {
		return
	}

	j := oneOf(intN, jobs...)
	name, items := j.queue.name, tagged.Item(nil, j.id.String())
	shown, err := p.m.State.Job(p.m.Tx(), name, j.id, p.m.Now)
	p.m.OK(err)
	seen, counter, version := sightOf(j), p.m.Counter, shown.Version()
	for range intN(3) {
		switch intN(3) {
		case 0:
			push := p.someDuplicate(t, oneOf(intN, "k", "l"))
			push.Queue = name
			p.apply(push)
		case 1:
			p.apply(&command.Command{Op: command.PromoteMany, Queue: name, Items: items})
		default:
			p.reserveJobs(name, 3)
		}
	}

	c := oneOf(intN,
		&command.Command{Op: command.Delete, Job: j.id, Version: version},
		&command.Command{Op: command.DeleteMany, Items: items, States: 31, To: counter},
		&command.Command{Op: command.PromoteMany, Items: items, Job: j.id, Version: version},
		&command.Command{Op: command.PromoteMany, Items: items, To: counter},
		&command.Command{Op: command.Signal, Job: j.id, Step: "s", Payload: []byte("7"), Version: version})
	c.Queue = name
	p.applySeen(c, observed{seen: &seen})
}
