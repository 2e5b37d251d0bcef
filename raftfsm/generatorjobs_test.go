//go:build !race

package raftfsm_test

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
)

// The moves that concern jobs and queues.

func (g *generator) queue() string {
	if g.has("one busy queue") {
		return oneOf(g, "a", "a", "a", "d", command.RunQueues+"s0")
	}
	return oneOf(g, generatedQueues...)
}

func (g *generator) group() string {
	if !g.has("groups") {
		return ""
	}
	return oneOf(g, "", "g", "h", "i")
}

func (g *generator) payload() []byte {
	unit, count := oneOf(g, "y", "z\n"), g.random.IntN(100)
	if count == 99 { // just so large that it is not shelved, or twice that
		count = queue.LargePayload
	}
	if count >= 30 && count%3 == 0 { // a job of Laravel, with one of a few UUIDs
		return fmt.Appendf(nil, `{"job":"%s","uuid":"%d"}`, strings.Repeat("y", count-20), count%4)
	}
	return []byte(strings.Repeat(unit, count))
}

func (g *generator) origin() string {
	job := command.Origin{Kind: command.FromJob, Name: "n", Queue: "a", Job: command.JobID{Millis: 5, Seq: 6}}
	job.Taker = "t"
	return oneOf(g, "", job.Encode())
}

// recentJob may no longer exist.
func (g *generator) recentJob() knownJob {
	if len(g.jobs) == 0 {
		return knownJob{queue: "a"}
	}
	return oneOf(g, g.jobs[max(len(g.jobs)-12, 0):]...)
}

// options are those of a Push or a PushMany.
func (g *generator) options(op command.Op) []byte {
	if g.oneIn(6) {
		return nil
	}

	o := command.Options{Group: g.group(), Name: oneOf(g, "", "Mail")}
	o.AtMostOnce = g.sometimes("at most once", 3)
	o.FailureNotice = g.sometimes("failure notices", 3)
	if g.sometimes("priorities", 2) {
		o.Priority = command.Some(oneOf[uint64](g, 0, 4, 9))
	}
	if g.sometimes("own tries", 2) {
		o.MaxAttempts = command.Optional(g.below(4))
		o.MaxCrashes = command.Optional(g.below(3))
		o.Timeout = g.secondsBelow(5)
		o.Backoff = someOf(g, g.secondsBelow(2), g.secondsBelow(3))
	}
	if g.sometimes("expiries", 2) {
		o.Expires = g.secondsBelow(30)
	}
	if g.sometimes("unique keys", 3) && op == command.Push {
		o.UniqueKey, o.UniqueFor = fmt.Sprint(g.below(3)), g.secondsBelow(3)*5
	}
	if g.sometimes("idempotency keys", 4) {
		o.IdempotencyKey = fmt.Sprint(g.below(9))
	}
	if g.has("tags") {
		o.Tags = someOf(g, "x", "y")
	}
	return o.Encode()
}

func (g *generator) ownOptions() command.Own {
	return command.Own{
		Name:        oneOf(g, "", "Own"),
		Group:       g.group(),
		Tags:        someOf(g, "y", "w"),
		Timeout:     g.secondsBelow(3),
		Delay:       command.Optional(g.below(3)),
		MaxAttempts: command.Optional(g.below(3)),
		MaxCrashes:  command.Optional(g.below(3)),
		Backoff:     someOf(g, time.Second),
	}
}

func (g *generator) push() []command.Command {
	return only(command.Command{
		Op: command.Push, Queue: g.queue(), Payload: g.payload(), Delay: g.delay(), Options: g.options(command.Push),
		Origin: g.origin(),
	})
}

func (g *generator) pushMany() []command.Command {
	c := command.Command{
		Op: command.PushMany, Queue: g.queue(), Delay: g.delay(), Options: g.options(command.PushMany),
		Origin: g.origin(),
	}
	hasEach := g.oneIn(2)
	for range 1 + g.below(4) {
		c.Items = tagged.Item(c.Items, g.payload())
		if hasEach {
			c.Each = tagged.Item(c.Each, g.ownOptions().Encode())
		}
	}
	return only(c)
}

// reserve prefers a queue that has jobs.
func (g *generator) reserve() []command.Command {
	name := g.queue()
	isEmpty := func(name string) bool { return g.fsm.Queues().Ready(name) == 0 }
	if ready := slices.DeleteFunc(slices.Clone(generatedQueues), isEmpty); len(ready) > 0 && g.oneIn(2) {
		name = oneOf(g, ready...)
	}
	return only(command.Command{
		Op: command.Reserve, Queue: name, Session: oneOf(g, g.sessions[:]...), Worker: "w",
		Count: oneOf[uint64](g, 1, 1, 2, 4, command.MaxRecords),
	})
}

func (g *generator) settle() []command.Command {
	held := g.held()
	if len(held) == 0 {
		return nil
	}

	d := oneOf(g, held...)
	c := g.settlement()
	c.Queue, c.Job = d.Queue, d.Job
	c.Lease = d.Lease
	if g.oneIn(8) { // the job is deleted while it runs
		return []command.Command{{Op: command.Delete, Queue: d.Queue, Job: d.Job}, c}
	}
	if c.Op == command.Fail && g.oneIn(4) {
		return []command.Command{c, {Op: oneOf(g, command.RetryFailed, command.ForgetFailed), Queue: d.Queue, Job: d.Job}}
	}
	if (c.Op == command.Ack || c.Op == command.Fail) && g.oneIn(3) {
		return []command.Command{c, g.runAgain(knownJob{d.Queue, d.Job})}
	}
	return only(c)
}

// runAgain is for a job that may have ended.
func (g *generator) runAgain(job knownJob) command.Command {
	c := command.Command{Op: oneOf(g, command.Rerun, command.Correct), Queue: job.queue, Job: job.id}
	if c.Op == command.Correct {
		c.Payload, c.FromStart = g.payload(), g.oneIn(2)
	}
	return c
}

// settlement does not name its delivery yet.
func (g *generator) settlement() command.Command {
	op := oneOf(g, command.Ack, command.Fail, command.Touch, command.Release, command.Release, command.Postpone)
	if op == command.Touch {
		if g.fsm.Features().RenewsLeases() && g.oneIn(3) {
			return command.Command{Op: op, Delay: aYear, Renews: true}
		}
		return command.Command{Op: op, Delay: g.delay()}
	}

	c := command.Command{Op: op, Output: oneOf(g, "", "out"), Progress: oneOf(g, "", `{"done":1}`)}
	if g.oneIn(8) {
		c.Op, c.Time = command.Report, oneOf[int64](g, 1, 1<<62)
		return c
	}
	if op == command.Ack && g.oneIn(2) {
		c.Result = g.payload()
	}
	if op == command.Postpone {
		c.Delay, c.Holds = g.delay(), command.Holds(g.below(3))
	}
	if op == command.Release {
		c.Delay, c.Cause = g.delay(), command.Cause(g.below(7))
	}
	if op == command.Release || op == command.Fail {
		c.Reason, c.Step = oneOf(g, "", "broke in /app/Job.php:7"), oneOf(g, "", "charge")
		if g.sometimes("new payloads", 3) {
			c.Payload = g.payload()
		}
	}
	return c
}

// changeJobs is an operator's command for one job, or for a list of jobs.
func (g *generator) changeJobs() []command.Command {
	job := g.recentJob()
	if g.oneIn(6) {
		return only(g.runAgain(job))
	}
	if g.oneIn(2) {
		op := oneOf(g, command.Delete, command.RetryFailed, command.RetryFailed, command.ForgetFailed)
		return only(command.Command{Op: op, Queue: job.queue, Job: job.id})
	}

	c := command.Command{Op: oneOf(g, command.DeleteMany, command.PromoteMany, command.RetryMany), Queue: job.queue}
	for range 1 + g.below(8) {
		c.Items = tagged.Item(c.Items, g.recentJob().id.String())
	}
	if c.Op == command.DeleteMany {
		c.States = g.below(32)
	}
	c.SparesWaits = c.Op == command.PromoteMany && g.oneIn(2)
	return only(c)
}

// changeQueue is an operator's command for a whole queue.
func (g *generator) changeQueue() []command.Command {
	c := command.Command{Queue: g.queue()}
	c.Op = oneOf(g, command.Clear, command.RetryAll, command.RetryAll, command.PurgeFailed, command.RemoveQueue,
		command.Count)

	switch {
	case c.Op == command.Clear:
		c.From = oneOf(g, 0, g.recentJob().id.Seq)
	case c.Op == command.RemoveQueue:
		c.Queue = oneOf(g, generatedQueues...)
	case c.Op == command.Count:
		c.TooLarge = g.below(3)
		c.Shutdown = g.below(3)
		c.Backend = g.below(3)
	case c.Op == command.RetryAll && g.oneIn(2):
		c.Reason = oneOf(g, "", "broke")
		c.Tag = oneOf(g, "", "x")
		c.Text = oneOf(g, "", "y")
		c.Delay = g.delay()
		c.From = oneOf(g, 0, g.recentJob().id.Seq)
		c.To = oneOf(g, 0, g.recentJob().id.Seq)
	}
	return only(c)
}

func (g *generator) pause() []command.Command {
	c := command.Command{Op: oneOf(g, command.Pause, command.Resume, command.Resume), Queue: g.queue(), Key: g.group()}
	if c.Op == command.Pause {
		c.Delay = g.delay()
	}
	return only(c)
}

func (g *generator) override() []command.Command {
	o := queue.Override{
		Concurrency:      oneOf(g, nil, new(g.below(3))),
		GroupConcurrency: oneOf(g, nil, new(g.below(3))),
		Rate:             oneOf(g, nil, new(g.rate()), &queue.Rate{}),
		GroupRate:        oneOf(g, nil, new(g.rate()), &queue.Rate{}),
	}
	return only(command.Command{Op: command.SetLimits, Queue: g.queue(), Payload: o.Encode(), Delay: g.delay()})
}
