package queue_test

import (
	"cmp"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// BenchmarkPausedBacklog pauses the name of 100,000 waiting jobs, or of as many as -backlog says. Other jobs must cycle
// as fast beside them as alone. It reports how long the pass and the return take, and their longest Tick and commit.
func BenchmarkPausedBacklog(b *testing.B) {
	backlog := uint64(cmp.Or(*benchBacklog, 100_000))
	b.Run("alone", func(b *testing.B) { newPauseBench(b).cycle(b) })
	b.Run("beside", func(b *testing.B) {
		p := newPauseBench(b)
		for range backlog {
			p.apply(benchPushOf("Wild"))
		}
		p.commit()

		pass := p.follow(command.Pause)
		if g := p.Stats("q").Gauges; g.Delayed != backlog || g.Ready > 0 {
			b.Fatalf("after the pass: %+v", g)
		}
		p.cycle(b)
		back := p.follow(command.Resume)
		if g := p.Stats("q").Gauges; g.Ready != backlog || g.Delayed > 0 {
			b.Fatalf("after the return: %+v", g)
		}

		for unit, d := range map[string]time.Duration{
			"pass-ms": pass, "return-ms": back, "longest-tick-ms": p.longestTick, "longest-commit-ms": p.longestCommit,
		} {
			b.ReportMetric(d.Seconds()*1000, unit)
		}
	})
}

type pauseBench struct {
	groupBench
	longestTick, longestCommit time.Duration
}

func newPauseBench(b *testing.B) *pauseBench {
	p := &pauseBench{}
	p.Machine = queuetest.MachineOf(b, queue.Definition{VisibilityTimeout: time.Minute})
	p.session = p.OpenSession()
	return p
}

func benchPushOf(name string) *command.Command {
	o := command.Options{Name: name}
	return &command.Command{Op: command.Push, Queue: "q", Payload: make([]byte, 100), Options: o.Encode()}
}

// follow applies a Pause or a Resume, and the Ticks that it needs. It returns how long that takes.
func (p *pauseBench) follow(op command.Op) time.Duration {
	timed := func(longest *time.Duration, f func()) {
		began := time.Now()
		f()
		*longest = max(*longest, time.Since(began))
	}

	began := time.Now()
	for c := (&command.Command{Op: op, Queue: "q", Text: "Wild"}); ; c = (&command.Command{Op: command.Tick}) {
		timed(&p.longestTick, func() { p.Apply(c) })
		isDone := p.State.NextDue() > p.Now
		if isDone || p.isCommitDue() {
			timed(&p.longestCommit, p.commit)
		}
		if isDone {
			return time.Since(began)
		}
	}
}

// cycle pushes, reserves and acks jobs of another name. One operation is one job.
func (p *pauseBench) cycle(b *testing.B) {
	push := benchPushOf("Mail")
	reserve := &command.Command{Op: command.Reserve, Queue: "q", Session: p.session, Count: benchBatch}
	var held []queue.Delivery
	b.ReportAllocs()
	for n := 1; b.Loop(); n++ {
		if p.apply(push); n%benchBatch > 0 {
			continue
		}
		p.apply(reserve)
		if held = p.State.Reserved(held[:0], p.session); len(held) != benchBatch {
			b.Fatalf("%d jobs were reserved", len(held))
		}
		for i := range held {
			p.apply(queuetest.Settle(command.Ack, &held[i]))
		}
	}

	for _, d := range p.Reserve("q", p.session, benchBatch) {
		p.apply(queuetest.Settle(command.Ack, &d))
	}
}
