package queue_test

import (
	"math"
	"testing"
	"time"

	"pgregory.net/rapid"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// Among all commands, few random steps fill a group and meet its limits. Here most steps do.
func TestGroupsAndLimitsAgreeWithModel(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	rapid.Check(t, func(rt *rapid.T) {
		p := newPair(rt, dir, 2)
		defer p.close()
		p.names = []string{"a"}
		p.limit(rt)

		actions := map[string]func(*rapid.T){
			"": p.compare, "push": p.pushInGroups, "push2": p.pushInGroups, "push3": p.pushInGroups,
			"work": p.work, "work2": p.work, "work3": p.work, "reserve": p.reserve, "reserve2": p.reserve,
			"settle": p.settle, "postpone": p.postpone, "wait": p.wait, "wait2": p.wait, "tick": p.tick,
			"limit": p.limit, "override": p.override, "hold": p.hold, "pause": p.pause, "set": p.setTime,
			"delete": p.delete, "clear": p.clear, "listed": p.moveListed, "retry": p.onFailed,
			"session": p.replaceSession, "commit": p.commit, "restart": p.restart,
		}
		for range 3 {
			rt.Repeat(actions)
		}
		p.drain()
	})
}

// One name begins with another, and one has the byte that might end a name in a key.
var someGroups = []string{"g", "g", "gg", "g\x00", ""}

// someRates has an interval below a millisecond, and one that is no whole number of microseconds.
var someRates = []modelRate{{}, {}, {}, {10, 1000, 0}, {7, 1000, 3}, {2, 20_000, 2}, {5000, 1000, 0}}

func drawer(t *rapid.T) func(int) int {
	return func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "choice") }
}

func someCaps(intN func(int) int) modelCaps {
	return modelCaps{
		concurrency: oneOf[uint64](intN, 0, 0, 1, 3), groupConcurrency: oneOf[uint64](intN, 0, 1, 1, 2),
		rate: oneOf(intN, someRates...), groupRate: oneOf(intN, someRates...),
	}
}

func someOverride(intN func(int) int) modelOverride {
	c := someCaps(intN)
	return modelOverride{
		oneOf(intN, nil, &c.concurrency), oneOf(intN, nil, &c.groupConcurrency),
		oneOf(intN, nil, &c.rate), oneOf(intN, nil, &c.groupRate),
	}
}

func (r modelRate) real() queue.Rate {
	return queue.Rate{Count: uint64(r.count), Per: time.Duration(r.per) * time.Millisecond, Burst: uint64(r.burst)}
}

func (c modelCaps) real() queue.Limits {
	return queue.Limits{
		Concurrency: c.concurrency, GroupConcurrency: c.groupConcurrency,
		Rate: c.rate.real(), GroupRate: c.groupRate.real(),
	}
}

func (o modelOverride) command(name string, millis uint64) *command.Command {
	r := queue.Override{Concurrency: o.concurrency, GroupConcurrency: o.groupConcurrency}
	if o.rate != nil {
		r.Rate = new(o.rate.real())
	}
	if o.groupRate != nil {
		r.GroupRate = new(o.groupRate.real())
	}
	return &command.Command{Op: command.SetLimits, Queue: name, Payload: r.Encode(), Delay: millis}
}

// inGroups puts the jobs of a push into groups, some of them into one of their own.
func inGroups(c *command.Command, intN func(int) int) {
	shared, _ := command.DecodeOptions(c.Options)
	shared.Group = oneOf(intN, someGroups...)

	each := itemsOf(&command.Command{Items: c.Each})
	c.Options, c.Each = shared.Encode(), nil
	for _, item := range each {
		own, _ := command.DecodeOwn([]byte(item))
		own.Group = oneOf(intN, someGroups...)
		c.Each = tagged.Item(c.Each, own.Encode())
	}
}

func (p *pair) pushInGroups(t *rapid.T) {
	intN := drawer(t)
	for range 1 + intN(4) {
		o := command.Options{
			Priority: oneOf(intN, 0, 0, 0, command.Some(0), command.Some(9)),
			Expires:  oneOf(intN, 0, 0, 0, 0, 60*time.Millisecond),
		}
		c := &command.Command{
			Op: command.Push, Queue: p.name(t), Payload: []byte("x"), Options: o.Encode(),
			Delay: oneOf[uint64](intN, 0, 0, 0, 50),
		}
		if intN(8) == 7 {
			withOptions(c, intN)
		}
		inGroups(c, intN)
		p.apply(c)
	}
}

func (p *pair) limit(t *rapid.T) {
	l := modelLimits{timeout: 1000, attempts: 3, backoff: []int64{0, 200}, caps: someCaps(drawer(t))}
	p.define(modelDefinitions{queues: map[string]modelLimits{"a": l}})
}

func (p *pair) override(t *rapid.T) {
	intN := drawer(t)
	o := someOverride(intN)
	p.applySeen(o.command(p.name(t), oneOf[uint64](intN, 0, 50, 3000, 200_000)), observed{override: o})
}

// someHold makes c a pause for a time, or begins or ends the hold of a group.
func someHold(c *command.Command, intN func(int) int) {
	if c.Op, c.Key = command.Resume, oneOf(intN, someGroups...); intN(3) > 0 {
		c.Op, c.Delay = command.Pause, oneOf[uint64](intN, 1, 50, 3000)
	}
}

func (p *pair) hold(t *rapid.T) {
	c := &command.Command{Queue: p.name(t)}
	someHold(c, drawer(t))
	p.apply(c)
}

// somePostpone makes c a Postpone.
func somePostpone(c *command.Command, intN func(int) int) {
	c.Op, c.Delay, c.Output = command.Postpone, oneOf[uint64](intN, 0, 30, 30, 3000), oneOf(intN, "", "429")
	c.Holds = oneOf(intN, command.HoldsNothing, command.HoldsNothing, command.HoldsGroup, command.HoldsQueue)
}

// postpone names one of the last deliveries, which may have ended.
func (p *pair) postpone(t *rapid.T) {
	if len(p.handed) == 0 {
		t.Skip("none")
	}
	intN := drawer(t)
	c := queuetest.Settle(command.Postpone, &p.handed[max(0, len(p.handed)-1-intN(3))])
	somePostpone(c, intN)
	p.apply(c)
}

// work reserves some jobs and ends attempts, as a worker does.
func (p *pair) work(t *rapid.T) {
	intN := drawer(t)
	p.apply(&command.Command{
		Op: command.Reserve, Queue: p.name(t), Session: p.all[len(p.all)-1], Count: uint64(1 + intN(3)),
	})
	for range intN(3) {
		oneOf(intN, p.settle, p.settle, p.postponeIfAny)(t)
	}
}

func (p *pair) postponeIfAny(t *rapid.T) {
	if len(p.handed) > 0 {
		p.postpone(t)
	}
}

// wait lets time pass without a Tick, until a limit lets a job go or a millisecond less.
func (p *pair) wait(t *rapid.T) {
	if at := p.model.opensAt(p.model.queue("a")); at < math.MaxInt64 {
		p.m.Now = max(p.m.Now, at-int64(drawer(t)(2)))
		p.model.now = p.m.Now
	}
}

func (p *pair) replaceSession(t *rapid.T) {
	p.endSession(t)
	p.openSession(t)
}

// waitsOf lists what a queue may say that it waits for: the reason of any of its jobs, but that of a group only if
// all groups have one.
func (m *model) waitsOf(q *modelQueue) (reasons []string) {
	if len(m.in(q, isReady)) == 0 || m.next(q) != nil {
		return []string{""}
	}
	for _, g := range q.groups {
		switch j, reason := m.offer(q, g); {
		case j == nil:
		case reason == "":
			return []string{m.queueWaitsFor(q)}
		case m.hasNoRoom(q, g): // even if it is held as well
			reasons = append(reasons, m.firstWait(q, "group_concurrency"))
		default:
			reasons = append(reasons, m.firstWait(q, reason))
		}
	}
	return reasons
}

// unlimit ends all that holds jobs back.
func (p *pair) unlimit(q *modelQueue) {
	p.apply(&command.Command{Op: command.Resume, Queue: q.name})
	if p.m.Level < 2 {
		return
	}
	for _, g := range q.groups {
		p.apply(&command.Command{Op: command.Resume, Queue: q.name, Key: g.name})
	}
	o := modelOverride{concurrency: new(uint64), rate: &modelRate{}, groupRate: &modelRate{}}
	p.applySeen(o.command(q.name, modelDay), observed{override: o})
}
