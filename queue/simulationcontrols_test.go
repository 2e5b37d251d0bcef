package queue_test

import (
	"bytes"
	"cmp"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"strconv"
	"testing"

	"pogod/internal/command"
	"pogod/internal/testseed"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// What pauses by name and replacing pushes promise holds in a long random log, judged without the model.
func TestControlsKeepTheirPromises(t *testing.T) {
	t.Parallel()
	for seed, limits := range []queue.Limits{{}, {Concurrency: 3}, {GroupConcurrency: 1}, {GroupConcurrency: 1}} {
		t.Run(fmt.Sprintf("seed=%d", seed), func(t *testing.T) {
			t.Parallel()
			a := &controlAudit{pausedUntil: map[string]int64{}, keys: map[string]*auditedKey{}}
			a.Machine = queuetest.NewMachine(t, filepath.Join(t.TempDir(), "first"))
			a.limits, a.random = limits, rand.New(rand.NewPCG(testseed.Or(0)+uint64(seed), 4))
			a.Budget = []int{queue.EntryBudget, 60}[seed%2]
			a.run(1200)
			a.finish()
			if n := a.Stats("q").Counters; n.Replaced < 20 || a.successors < 10 {
				t.Errorf("only %d successors: %+v", a.successors, n)
			}
			a.Commit()
			a.Close()

			second := queuetest.NewMachine(t, filepath.Join(t.TempDir(), "second"))
			second.Budget = a.Budget
			replay(t, second, a.log, a.answers, func() string { return pick(a.random, 200, "restart", 400, "crash") })
			if got, want := dump(t, second.Path), dump(t, a.Path); !bytes.Equal(got, want) {
				t.Errorf("the replicas differ:\n%s", firstDifference(got, want))
			}
		})
	}
}

// controlAudit gives each push a payload of its own: its key, and the number of its event.
type controlAudit struct {
	audit
	pausedUntil map[string]int64 // by name, without the jumps
	keys        map[string]*auditedKey
	successors  int
}

type auditedKey struct {
	last    int           // the event of its last push
	ran     int           // that of the payload which has begun last
	running command.JobID // the job that has begun, and has not ended
}

func (a *controlAudit) apply(c command.Command) {
	c.Queue = "q"
	a.do(event{command: &c})
}

func (a *controlAudit) run(events int) {
	a.begin()
	for intN := a.random.IntN; len(a.log) < events; {
		switch k := intN(100); {
		case k < 22:
			a.push()
		case k < 44:
			a.reserve()
		case k < 70:
			a.settle(oneOf(intN, command.Ack, command.Ack, command.Fail, command.Release, command.Postpone, command.Sleep))
		case k < 90:
			a.Now += int64(intN(100))
			a.do(event{command: &command.Command{Op: command.Tick}})
		case k < 98:
			a.pause()
		case k < 99:
			jump := int64(1+intN(1000)) * oneOf[int64](intN, -1, 1)
			a.jumped += jump
			a.do(event{set: jump})
		default:
			a.do(event{ended: a.session})
			a.newSession()
		}
	}
	a.Check()
}

func (a *controlAudit) pause() {
	var c command.Command
	someNamePause(&c, a.random.IntN)
	a.apply(c)
	delete(a.pausedUntil, c.Text)
	if c.Op == command.Pause {
		a.pausedUntil[c.Text] = a.Now - a.jumped + cmp.Or(int64(c.Delay), modelForever)
	}
}

func (a *controlAudit) push() {
	intN := a.random.IntN
	// Keys go out of use, so that many of them have a last payload.
	o := command.Options{
		UniqueKey: strconv.Itoa(len(a.log)/40 + intN(2)), OnDuplicate: oneOf(intN, command.Replace, command.Debounce),
		Name: oneOf(intN, "", "", "n", "m", "Order"), Group: a.someGroup(), Priority: oneOf(intN, 0, command.Some(9)),
	}
	if a.keys[o.UniqueKey] == nil {
		a.keys[o.UniqueKey] = &auditedKey{}
	}
	key, before := a.keys[o.UniqueKey], a.Stats("q").Counters.Enqueued
	key.last = len(a.log)

	payload := fmt.Appendln(nil, o.UniqueKey, key.last)
	a.apply(command.Command{Op: command.Push, Payload: payload, Options: o.Encode(), Delay: oneOf[uint64](intN, 0, 0, 50)})
	if key.running.Seq != 0 && a.Stats("q").Counters.Enqueued > before {
		a.successors++
	}
}

func (a *controlAudit) keyOf(d *queue.Delivery) (key *auditedKey, pushed int) {
	var name string
	_, err := fmt.Sscan(string(d.Payload), &name, &pushed)
	a.OK(err)
	return a.keys[name], pushed
}

func (a *controlAudit) reserve() {
	before := a.Counter
	a.apply(command.Command{Op: command.Reserve, Session: a.session, Count: uint64(1 + a.random.IntN(3))})
	for _, d := range a.Newer(a.session, before) {
		switch key, pushed := a.keyOf(&d); {
		case a.pausedUntil[d.Name] > a.Now-a.jumped:
			a.T.Fatalf("event %d: job %s is reserved while %s is paused", len(a.log), d.Job, d.Name)
		case key.running.Seq != 0 && key.running != d.Job:
			a.T.Fatalf("event %d: job %s starts before the end of %s", len(a.log), d.Job, key.running)
		case pushed < key.ran || key.running == d.Job && pushed != key.ran:
			a.T.Fatalf("event %d: job %s has the payload of event %d, after %d", len(a.log), d.Job, pushed, key.ran)
		default:
			key.running, key.ran = d.Job, pushed
		}
	}
}

func (a *controlAudit) settle(op command.Op) {
	held := a.State.Reserved(nil, a.session)
	if len(held) == 0 {
		return
	}
	d := oneOf(a.random.IntN, held...)
	c := queuetest.Settle(op, &d)

	switch key, _ := a.keyOf(&d); op {
	case command.Ack, command.Fail:
		key.running = command.JobID{}
	case command.Sleep:
		c.Step, c.Delay = "s", 100
	default:
		c.Delay = oneOf[uint64](a.random.IntN, 0, 100)
	}
	a.apply(*c)
}

// finish ends the pauses. Then no job may be left behind, and the last payload of each key must have run.
func (a *controlAudit) finish() {
	for _, name := range someJobNames {
		a.apply(command.Command{Op: command.Resume, Text: name})
	}
	clear(a.pausedUntil)

	for end := len(a.log) + 5000; ; a.Now += 100 {
		g := a.Stats("q").Gauges
		if g.Ready+g.Delayed+g.Reserved == 0 {
			break
		}
		if len(a.log) > end {
			a.T.Fatalf("jobs are stranded: %+v", g)
		}
		a.do(event{command: &command.Command{Op: command.Tick}})
		a.reserve()
		for range a.Stats("q").Gauges.Reserved {
			a.settle(command.Ack)
		}
	}

	for name, key := range a.keys {
		if key.ran != key.last {
			a.T.Fatalf("key %s has run the payload of event %d last, and not that of %d", name, key.ran, key.last)
		}
	}
}
