//go:build !race

package raftfsm_test

import (
	"bytes"
	"fmt"
	"math"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
)

// The moves that concern steps, sleeps and signals. Some have values that no client sends but the codec accepts.

func (g *generator) stepName() string {
	if g.oneIn(12) {
		return oneOf(g, "", "\x00\xff", strings.Repeat("n", queue.MaxStepName+1), strings.Repeat("n", 40_000))
	}
	return oneOf(g, "s", "s", "t")
}

// held returns the deliveries of all nodes.
func (g *generator) held() (all []queue.Delivery) {
	for _, session := range g.sessions {
		all, _ = g.fsm.Reserved(all, session)
	}
	return append(all, g.fsm.Remote()...)
}

// handle is what a handler with steps does in one attempt. It may go on after its attempt has ended.
func (g *generator) handle() (commands []command.Command) {
	held := g.held()
	if len(held) == 0 {
		return nil
	}

	d := oneOf(g, held...)
	for range 1 + g.below(3) {
		c := oneOf(g, g.keepStep, g.keepStep, g.suspend, g.settlement)()
		c.Queue, c.Job = d.Queue, d.Job
		c.Lease = d.Lease
		commands = append(commands, c)

		if g.oneIn(3) {
			commands = append(commands, g.signalTo(knownJob{d.Queue, d.Job}))
		}
		if c.Op == command.Fail {
			commands = append(commands, g.retry(knownJob{d.Queue, d.Job}))
		}
	}
	return commands
}

func (g *generator) keepStep() command.Command {
	c := command.Command{Op: command.KeepStep, Step: g.stepName(), Payload: g.payload()}
	for range g.below(4) {
		push := oneOf(g, g.push, g.push, g.push, g.pushMany, g.pushMany, g.oddPush)()[0]
		c.Pushes = append(c.Pushes, encodeWithin(push, command.At(command.MaxLevel()))...)
	}
	return c
}

func (g *generator) oddPush() []command.Command {
	one := tagged.Item(nil, "j")
	own := tagged.Item(nil, g.ownOptions().Encode())
	return only(oneOf(g,
		command.Command{Op: command.Push},
		command.Command{Op: command.Push, Queue: strings.Repeat("q", 2000)},
		command.Command{Op: command.Push, Queue: g.queue(), Delay: math.MaxInt64},
		command.Command{Op: command.PushMany, Queue: g.queue()},
		command.Command{Op: command.PushMany, Queue: g.queue(), Each: own},
		command.Command{Op: command.PushMany, Queue: g.queue(), Items: one, Each: bytes.Repeat(own, 2)},
		command.Command{Op: command.PushMany, Queue: g.queue(), Items: one, Options: g.options(command.Push)},
		command.Command{Op: command.PushMany, Queue: g.queue(), Items: bytes.Repeat(one, 25)},
	))
}

func (g *generator) suspend() command.Command {
	return command.Command{
		Op: oneOf(g, command.Sleep, command.WaitFor), Step: g.stepName(), Output: oneOf(g, "", "out"),
		Progress: oneOf(g, "", `{"done":2}`),
		Delay:    oneOf(g, g.delay(), g.delay(), math.MaxInt64),
	}
}

func (g *generator) signal() []command.Command { return only(g.signalTo(g.recentJob())) }

func (g *generator) signalTo(job knownJob) command.Command {
	c := command.Command{
		Op: command.Signal, Queue: job.queue, Job: job.id, Step: g.stepName(), Payload: g.payload(), Origin: g.origin(),
	}
	if g.oneIn(3) {
		c.Key = oneOf(g, "0", "1", "2", strings.Repeat("k", 40_000))
	}
	return c
}

// retry is for a job that has just failed.
func (g *generator) retry(job knownJob) command.Command {
	return oneOf(g,
		command.Command{Op: command.RetryFailed, Queue: job.queue, Job: job.id, FromStart: g.oneIn(2)},
		command.Command{Op: command.Correct, Queue: job.queue, Job: job.id, FromStart: g.oneIn(2)},
		command.Command{
			Op: command.RetryMany, Queue: job.queue, Items: tagged.Item(nil, job.id.String()), FromStart: g.oneIn(2),
		})
}

// signalByKey lets a job with a unique key wait, and sends the signal to that key.
func (g *generator) signalByKey() {
	const key = "order"
	g.enter(command.NoLag, 0, []command.Command{
		{Op: command.Push, Queue: "a", Options: (&command.Options{UniqueKey: key}).Encode()},
		{Op: command.Reserve, Queue: "a", Session: g.sessions[0], Count: 8},
	})

	var commands []command.Command
	for _, d := range g.held() {
		commands = append(commands, command.Command{
			Op: command.WaitFor, Queue: d.Queue, Job: d.Job, Lease: d.Lease, Step: "s", Delay: g.delay(),
		})
	}
	g.enter(g.lag(), 0, commands)

	g.passTime()
	signal := command.Command{Op: command.Signal, Queue: "a", Key: key, Step: "s", Payload: []byte("1")}
	g.enter(command.NoLag, 0, append(g.tick(), signal))
}

// gatherSteps takes one job past the limit of steps, and others past that of their bytes. Together they weigh more
// than one entry moves. Then they end their attempts in one entry, most with an ack. The last one is deleted
// and given back, when the entry has spent its budget.
func (g *generator) gatherSteps() {
	const jobs = 14
	if !g.knows(command.KeepStep) {
		return
	}
	d := g.definitions()
	d.Queues["a"] = queue.Definition{MaxCompleted: g.below(3), VisibilityTimeout: time.Minute}
	g.enter(command.NoLag, 0, g.defineWithin(d))
	g.enter(command.NoLag, 0, []command.Command{
		{Op: command.PushMany, Queue: "a", Items: bytes.Repeat(tagged.Item(nil, "j"), jobs)},
		{Op: command.Reserve, Queue: "a", Session: g.sessions[0], Count: jobs},
	})

	var steps, ends []command.Command
	for i, d := range g.held() {
		c := command.Command{Op: command.KeepStep, Queue: d.Queue, Job: d.Job, Lease: d.Lease}
		results := [][]byte{make([]byte, queue.MaxStepBytes-2), []byte("over")}
		if i == 0 {
			results = make([][]byte, queue.MaxSteps+1)
		}
		for n, result := range results {
			c.Step, c.Payload = fmt.Sprint(n), result
			steps = append(steps, c)
		}

		end := command.Command{Op: command.Ack}
		if i < 3 {
			end = oneOf(g, end, g.settlement(), g.suspend())
		}
		if i == jobs-1 {
			ends = append(ends, command.Command{Op: command.Delete, Queue: d.Queue, Job: d.Job})
			end = command.Command{Op: command.Release, Cause: command.Unstarted}
		}
		end.Queue, end.Job = d.Queue, d.Job
		end.Lease = d.Lease
		ends = append(ends, end)
	}
	g.enter(command.NoLag, 0, steps)
	g.enter(command.NoLag, 0, ends)
}
