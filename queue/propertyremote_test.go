package queue_test

import (
	"maps"
	"testing"

	"pgregory.net/rapid"

	"pogod/internal/command"
	"pogod/queue"
)

// Here most jobs go to remote workers, and meet limits, groups, steps, lost nodes and restarts.
func TestRemoteWorkersAgreeWithModel(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	rapid.Check(t, func(rt *rapid.T) {
		p := newPair(rt, dir, command.MaxLevel())
		defer p.close()
		p.names = []string{"a", "a", "a", "b"}
		p.defineForSteps(rt)

		actions := map[string]func(*rapid.T){
			"": p.compare, "with": p.pushWith, "groups": p.pushInGroups, "settle": p.settle, "postpone": p.postpone,
			"offer2": p.offer, "offer3": p.offer, "handle": p.handle, "override": p.override, "delete": p.delete,
			"tick": p.tick, "set": p.setTime, "session": p.replaceSession, "commit": p.commit, "restart": p.restart,
			"pause": p.pause, "hold": p.hold,
		}
		maps.Copy(actions, p.remoteActions())
		rt.Repeat(actions)
		p.drain()
	})
}

func (p *pair) remoteActions() map[string]func(*rapid.T) {
	if p.m.Level < 4 {
		return nil
	}
	return map[string]func(*rapid.T){
		"offer": p.offer, "accept": p.acceptAny, "outage": p.outage, "late": p.ackLate, "replace": p.replaceRunning,
		"next": p.ackAndAccept, "ahead": p.acceptAhead,
	}
}

const (
	jobOfLaravel = `"displayName":"maxTries":"maxExceptions":`
	supervised   = "pod/work-1/1"
)

// offer makes offers, of which most are accepted at once.
func (p *pair) offer(t *rapid.T) {
	name, before := p.name(t), len(p.handed)
	p.apply(&command.Command{Op: command.Push, Queue: name, Payload: []byte(oneOf(drawer(t), "x", jobOfLaravel))})
	p.apply(&command.Command{
		Op: command.Reserve, Queue: name, Session: p.all[len(p.all)-1], Worker: "offer/" + name, Count: 2,
	})

	for _, d := range p.handed[before:] {
		if drawer(t)(3) < 2 {
			p.accept(t, command.Command{Queue: d.Queue, Job: d.Job, Lease: d.Lease})
		}
	}
}

// acceptAny names a recent lease, which may be accepted already, stale, or no offer.
func (p *pair) acceptAny(t *rapid.T) {
	if len(p.handed) == 0 {
		t.Skip("nothing was reserved")
	}
	d := rapid.SampledFrom(p.handed[max(len(p.handed)-4, 0):]).Draw(t, "handed")
	p.accept(t, command.Command{Queue: d.Queue, Job: d.Job, Lease: d.Lease})
}

func (p *pair) accept(t *rapid.T, c command.Command) {
	c.Op = command.Accept
	c.Worker = oneOf(drawer(t), supervised, supervised, supervised, "other")
	c.Delay = oneOf[uint64](drawer(t), 0, 0, 40, 200_000, modelYear, modelYear)
	c.Renews = p.m.Level > 6 && drawer(t)(3) > 0
	p.apply(&c)
}

// ackAndAccept lets a worker go from job to job. It may lose an answer, or give a job back.
func (p *pair) ackAndAccept(t *rapid.T) {
	if p.m.Level < 5 {
		t.Skip("no ack accepts a job")
	}
	p.pushInGroups(t)
	p.offer(t)

	for _, j := range p.model.in(nil, isReserved) {
		ack := command.Command{
			Op: command.Ack, Queue: j.queue.name, Job: j.id, Lease: j.lease, Worker: supervised,
			Key:   queue.JoinNames([]string{"none", p.name(t), p.name(t)}),
			Delay: oneOf[uint64](drawer(t), 200_000, 200_000, 0, 40, modelYear), Renews: p.m.Level > 6 && drawer(t)(3) > 0,
		}
		r := p.apply(&ack)
		next, err := p.m.State.Remote().Find(r.Job, r.NewLease())
		if err != nil {
			continue
		}

		switch drawer(t)(3) {
		case 0:
			p.apply(next.Release(command.Unstarted, ""))
		case 1:
			p.apply(&ack)
			p.accept(t, command.Command{Queue: next.Queue, Job: next.Job, Lease: ack.Lease})
		}
	}
}

// acceptAhead fills a tray. Some of its jobs go back, and some are done.
func (p *pair) acceptAhead(t *rapid.T) {
	if p.m.Level < 7 {
		t.Skip("there are no trays")
	}
	for range drawer(t)(5) {
		oneOf(drawer(t), p.push, p.push, p.push, p.pushWith)(t)
	}

	r := p.apply(&command.Command{
		Op: command.AcceptAhead, Key: queue.JoinNames([]string{"none", p.name(t), p.name(t)}), Worker: supervised,
		Count: uint64(drawer(t)(6)), Delay: oneOf[uint64](drawer(t), 0, 40, modelYear), Renews: drawer(t)(2) > 0,
	})
	for _, d := range p.m.State.Remote().Ahead(r) {
		switch drawer(t)(3) {
		case 0:
			p.apply(d.Release(command.Unstarted, ""))
		case 1:
			p.apply(&command.Command{Op: command.Ack, Queue: d.Queue, Job: d.Job, Lease: d.Lease})
		}
	}
}

// outage lets time pass, and applies the Tick of a new leader.
func (p *pair) outage(t *rapid.T) {
	found := p.m.Now
	p.m.Now += oneOf[int64](drawer(t), 100_000, 15_500, 3000)
	p.model.now = p.m.Now
	p.apply(&command.Command{Op: command.Tick, Time: found, Delay: oneOf[uint64](drawer(t), 30_000, 1)})
}

// ackLate lets a lease run out, and acks it after something else has happened.
func (p *pair) ackLate(t *rapid.T) {
	j := p.someReserved(t)
	ack := &command.Command{Op: command.Ack, Queue: j.queue.name, Job: j.id, Lease: j.lease, Output: "late"}
	p.reportBefore(t, ack)
	p.m.Now = max(p.m.Now, j.deadline)
	p.model.now = p.m.Now
	p.apply(&command.Command{Op: command.Tick})

	for range drawer(t)(3) {
		oneOf(drawer(t), p.offer, p.offer, p.reserve, p.settle, p.tick, p.restart)(t)
	}
	p.apply(ack)
}

// replaceRunning does what the slot of a schedule does.
func (p *pair) replaceRunning(t *rapid.T) {
	old := p.someReserved(t)
	name := old.queue.name
	p.apply(&command.Command{Op: command.Delete, Queue: name, Job: old.id})

	options := old.options
	options.OnDuplicate = command.KeepFirst // as for each job of a schedule
	r := p.apply(&command.Command{Op: command.Push, Queue: name, Options: options.Encode()})
	if r.Code == command.Accepted && !r.Duplicate {
		p.m.OK(p.m.State.DelayReplacement(p.m.Env(), name, r.Job))
		p.model.delayReplacement(p.model.jobs[len(p.model.jobs)-1])
	}
}

func (p *pair) someReserved(t *rapid.T) *modelJob {
	held := p.model.in(nil, isReserved)
	if len(held) == 0 {
		t.Skip("nothing is reserved")
	}
	return oneOf(drawer(t), held...)
}
