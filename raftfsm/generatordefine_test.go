//go:build !race

package raftfsm_test

import (
	"fmt"
	"time"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm"
)

// The definitions of queues and schedules.

// onceQueue is nearly always idle.
const onceQueue = "once"

var (
	declaredQueues  = []string{"a", "b", "c"}
	pushedQueues    = []string{"a", "b", "c", "d"} // only a push makes d
	generatedQueues = []string{"a", "b", "c", "d", onceQueue, command.RunQueues + "s0", command.RunQueues + "s1"}
	comparedQueues  = append([]string{stageQueue}, generatedQueues...)
)

func (g *generator) define() []command.Command {
	if g.oneIn(2) { // the same as at other times, so that not everything changes
		g.draw(g.seed + 1)
	}
	return g.defineWithin(g.definitions())
}

func (g *generator) defineWithin(d queue.Definitions) []command.Command {
	d = raftfsm.DefinitionsWithin(d, g.fsm.Features())
	encoded, hash := d.Encode()
	return only(command.Command{Op: command.Define, Definitions: encoded, Hash: hash})
}

func (g *generator) definitions() queue.Definitions {
	d := queue.Definitions{
		Default: g.queueDefinition(), AutoCreate: !g.oneIn(4),
		Queues: map[string]queue.Definition{}, Schedules: map[string]string{},
	}
	for _, name := range declaredQueues {
		if !g.oneIn(5) {
			d.Queues[name] = g.queueDefinition()
		}
	}

	for i := range 2 {
		id := fmt.Sprint("s", i)
		schedule := g.scheduleDefinition(id)
		if err := cron.Check(map[string]string{id: schedule.Encode()}); err != nil {
			panic(fmt.Sprintf("the generator has made %s: %v", describeFields(schedule), err))
		}
		if !g.oneIn(6) && g.has("schedules") {
			d.Schedules[id] = schedule.Encode()
		}
	}
	return d
}

func (g *generator) queueDefinition() queue.Definition {
	d := queue.Definition{
		MaxAttempts:        g.below(4),
		MaxCrashes:         g.below(3),
		VisibilityTimeout:  g.secondsBelow(20) + time.Second,
		Backoff:            someOf(g, g.secondsBelow(4), g.secondsBelow(4)),
		MaxFailed:          g.below(3) * 2,
		RetainFailed:       g.secondsBelow(3) * 10,
		MaxCompleted:       g.below(3) * 2,
		MaxCompletedBytes:  g.below(3) * 1000,
		RetainCompleted:    g.secondsBelow(3) * 10,
		MaxIdempotencyKeys: g.below(2) * 4,
		Source:             queue.Source(g.below(3)),
		Limits:             g.limits(),
	}
	if g.sometimes("full queues", 3) && g.crowd == noCrowd {
		d.MaxMessages = g.below(3) * 6
		d.MaxBytes = g.below(2) * 900
		d.MaxPayloadBytes = g.below(2) * 150
	}
	if g.has("notices") {
		d.FailedTo = oneOf(g, "", "a", "b", "d")
	}
	return d
}

func (g *generator) limits() (l queue.Limits) {
	if g.sometimes("concurrency", 3) {
		l.Concurrency = g.below(4)
	}
	if g.has("group concurrency") {
		l.GroupConcurrency = g.below(3)
	}
	if g.sometimes("rates", 4) {
		l.Rate = g.rate()
	}
	if g.sometimes("group rates", 3) {
		l.GroupRate = g.rate()
	}
	return l
}

func (g *generator) rate() queue.Rate {
	return oneOf(g,
		queue.Rate{Count: 1, Per: time.Second},
		queue.Rate{Count: 5, Per: 10 * time.Second, Burst: 3},
		queue.Rate{Count: 1000, Per: time.Second, Burst: 100},
		weekly,
		queue.Rate{Count: 2, Per: 14 * 24 * time.Hour, Burst: 2})
}

func (g *generator) scheduleDefinition(id string) cron.Definition {
	d := cron.Definition{
		Queue:   command.RunQueues + id,
		Payload: cron.Slot,
		Name:    oneOf(g, "", "name of "+id),
		CatchUp: cron.CatchUp(g.below(3)),
		Window:  g.secondsBelow(3) * 30,
		Overlap: cron.Overlap(g.below(4)),
		Jitter:  g.secondsBelow(3),
		Options: string(g.options(command.Push)),
	}
	if g.oneIn(3) {
		d.Queue = oneOf(g, pushedQueues...)
	}

	switch g.below(6) {
	case 0:
		d.Cron = "* * * * *"
		d.Timezone = oneOf(g, "", "UTC")
		d.Exclude = oneOf(g, "", "2023-11-15")
	case 1:
		d.At, d.Timezone = "2023-11-14 22:14", "UTC"
	default:
		d.Every = oneOf(g, 3*time.Second, 7*time.Second)
	}
	return d
}
