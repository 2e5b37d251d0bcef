package queue_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"pogod/internal/command"
	"pogod/queue"
)

// Here most jobs have a name that is paused at times, or a key whose job is replaced.
func TestControlsAgreeWithModel(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	rapid.Check(t, func(rt *rapid.T) {
		p := newPair(rt, dir, command.MaxLevel())
		defer p.close()
		p.names = []string{"a", "a", "a", "a", "a", "b", "made"}
		p.defineForSteps(rt)

		older := []func(*rapid.T){
			p.pushWith, p.pushInGroups, p.reserve, p.settle, p.postpone, p.handle, p.signal, p.runFamily, p.retryParent,
			p.offer, p.acceptAny, p.ackAndAccept, p.acceptAhead, p.ackLate, p.replaceRunning, p.override, p.hold,
			p.onFailed, p.runAgain, p.moveListed, p.delete, p.deleteMany, p.clear, p.emptyAndRemove, p.setTime,
			p.defineForSteps, p.changeBudget, p.replaceSession, p.commit, p.restart,
		}
		anyOlder := func(t *rapid.T) { older[rapid.Uint32().Draw(t, "older")%uint32(len(older))](t) }
		actions := map[string]func(*rapid.T){
			"": p.compare, "older": anyOlder, "older2": anyOlder, "older3": anyOlder, "older4": anyOlder,
			"work": p.work, "tick": p.tick, "tick2": p.tick,
		}
		maps.Copy(actions, p.controlActions())
		rt.Repeat(actions)
		p.drain()
	})
}

func (p *pair) controlActions() map[string]func(*rapid.T) {
	if p.m.Level < 7 {
		return nil
	}
	return map[string]func(*rapid.T){
		"name": p.pauseName, "named": p.pushNamed, "duplicate": p.pushDuplicate, "succeed": p.succeed,
		"offered": p.pauseOffer, "as seen": p.changeAsSeen,
	}
}

// These are also the names that the other actions give their jobs.
var someJobNames = []string{"n", "n", "m", "Order"}

// someNamePause makes c begin or end the pause of a name.
func someNamePause(c *command.Command, intN func(int) int) {
	if c.Op, c.Text = command.Resume, oneOf(intN, someJobNames...); intN(5) < 3 {
		c.Op, c.Delay = command.Pause, oneOf[uint64](intN, 0, 0, 50, 3000)
	}
}

// withOnDuplicate lets some of the pushes that have a unique key replace its job.
func withOnDuplicate(c *command.Command, intN func(int) int) {
	if o, _ := command.DecodeOptions(c.Options); o.UniqueKey != "" {
		o.OnDuplicate = oneOf(intN, command.KeepFirst, command.Replace, command.Debounce)
		c.Options = o.Encode()
	}
}

func (p *pair) pauseName(t *rapid.T) {
	c := &command.Command{Queue: p.name(t)}
	someNamePause(c, drawer(t))
	if drawer(t)(20) == 11 {
		c.Key = "g"
	}
	p.apply(c)
}

func (p *pair) someNamedPush(t *rapid.T, o command.Options) *command.Command {
	intN := drawer(t)
	o.Name, o.Group = oneOf(intN, "n", "m", "", "Order"), oneOf(intN, "", "", "g", "gg")
	o.Priority, o.Tags = oneOf(intN, 0, 0, command.Some(0), command.Some(9)), oneOf(intN, nil, []string{"t"})
	o.Expires = oneOf(intN, 0, 0, 0, 60*time.Millisecond)
	return &command.Command{
		Op: command.Push, Queue: p.name(t), Options: o.Encode(), Delay: oneOf[uint64](intN, 0, 0, 0, 50),
		Payload: []byte(oneOf(intN, "x", "y", "", "a payload of some length")),
		Origin:  oneOf(intN, command.Origin{}, command.Origin{Kind: command.FromAPI, Name: "shop"}).Encode(),
	}
}

func (p *pair) pushNamed(t *rapid.T) {
	for range 1 + drawer(t)(4) {
		p.apply(p.someNamedPush(t, command.Options{}))
	}
}

// pauseOffer pauses the name of a job between its offer and the Accept.
func (p *pair) pauseOffer(t *rapid.T) {
	push, before := p.someNamedPush(t, command.Options{}), len(p.handed)
	p.apply(push)
	p.apply(&command.Command{
		Op: command.Reserve, Queue: push.Queue, Session: p.all[len(p.all)-1], Worker: "offer/" + push.Queue, Count: 2,
	})

	for _, d := range p.handed[before:] {
		if d.Name != "" {
			p.apply(&command.Command{Op: command.Pause, Queue: d.Queue, Text: d.Name, Delay: 50})
		}
		p.accept(t, command.Command{Queue: d.Queue, Job: d.Job, Lease: d.Lease})
	}
}

func (p *pair) someDuplicate(t *rapid.T, key string) *command.Command {
	intN := drawer(t)
	return p.someNamedPush(t, command.Options{
		UniqueKey: key, OnDuplicate: oneOf(intN, command.Replace, command.Debounce),
		UniqueFor: oneOf(intN, 0, 0, 0, 40*time.Millisecond), IdempotencyKey: oneOf(intN, "", "", "", "", "i"),
	})
}

func (p *pair) pushDuplicate(t *rapid.T) {
	for range 1 + drawer(t)(2) {
		p.apply(p.someDuplicate(t, oneOf(drawer(t), "k", "k", "l")))
	}
}

// succeed gives a job that has begun a successor, and then does something to one of the two.
func (p *pair) succeed(t *rapid.T) {
	intN := drawer(t)
	first := p.someDuplicate(t, "k")
	p.apply(first)
	p.reserveJobs(first.Queue, 3)
	begun := slices.DeleteFunc(slices.Clone(p.model.jobs), func(j *modelJob) bool {
		return !j.hasKey || j.place >= isFailed || j.isReplaceable()
	})
	if len(begun) == 0 {
		return
	}

	old := oneOf(intN, begun...)
	name, key := old.queue.name, old.options.UniqueKey
	duplicate := p.someDuplicate(t, key)
	duplicate.Queue = name
	plain := &command.Command{Op: command.Push, Queue: name, Options: (&command.Options{UniqueKey: key}).Encode()}
	successor := p.apply(duplicate).Job
	for range intN(4) {
		step := old.command(command.KeepStep)
		step.Step = oneOf(intN, "s", "t")
		step.Pushes, _ = oneOf(intN, plain, duplicate).Append(nil)
		p.apply(oneOf(intN,
			duplicate, step, &command.Command{Op: command.Delete, Queue: name, Job: successor}, plain,
			old.command(command.Ack), old.command(command.Fail), old.command(command.Release),
			&command.Command{Op: command.Delete, Queue: name, Job: old.id},
			&command.Command{Op: command.Signal, Queue: name, Key: key, Step: "s", Payload: []byte("7")}))
	}
}

func (p *pair) compareControls(q *modelQueue, st queue.Stats) {
	var want []queue.NamePause
	for _, pause := range q.pauses {
		if jobs := len(p.model.asideFor(q, pause)); !pause.isOver {
			want = append(want, queue.NamePause{Name: pause.name, Until: pause.until, Jobs: uint64(jobs)})
		}
	}
	names := p.m.State.Table().PausedNames(q.name)
	if !slices.Equal(st.NamePauses, want) || !slices.Equal(names, q.pausedNames()) {
		p.Fatalf("%s has paused %v, and Table says %q; want %v", q.name, st.NamePauses, names, want)
	}
	if st.Counters.Replaced != q.replacements {
		p.Fatalf("%s has counted %d replacements, want %d", q.name, st.Counters.Replaced, q.replacements)
	}
}

func (p *pair) resumeNames() {
	for _, q := range p.model.queues {
		for _, name := range q.pausedNames() {
			p.apply(&command.Command{Op: command.Resume, Queue: q.name, Text: name})
		}
	}
}
