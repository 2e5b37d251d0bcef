//go:build !race

package raftfsm_test

import (
	"fmt"
	"time"

	"pogod/internal/command"
	"pogod/queue"
)

// The moves, stagings and meetings of pauses by name and of replacing pushes.

func (g *generator) knowsControls() bool { return g.fsm.Level() >= 7 }

func (g *generator) control() []command.Command {
	if g.oneIn(3) {
		c := command.Command{Op: oneOf(g, command.Pause, command.Resume), Queue: g.queue(), Text: oneOf(g, "Mail", "Own")}
		if c.Op == command.Pause {
			c.Delay = g.delay()
		}
		return only(c)
	}

	push := g.push()
	o, _ := command.DecodeOptions(push[0].Options)
	o.UniqueKey, o.OnDuplicate = fmt.Sprint(g.below(3)), oneOf(g, command.Replace, command.Debounce)
	push[0].Options = o.Encode()
	return push
}

// stageControls pauses a name under an offer, a running job and waiting ones. The running one gets a successor, which
// is replaced, and goes from its predecessor into the pause.
func stageControls(g *generator) {
	s := newStage(g, queue.Definition{Limits: queue.Limits{GroupConcurrency: 2 * g.below(2)}})
	wild := command.Options{Name: "Wild", Group: g.group()}
	keyed := command.Options{Name: "Wild", UniqueKey: s.key, OnDuplicate: oneOf(g, command.Replace, command.Debounce)}
	running := s.start(pushWith(keyed))
	s.play(pushWith(wild))
	accept := s.offer()
	s.play(pushWith(wild))

	s.onQueue(command.Command{Op: command.Pause, Text: "Wild", Delay: 5000})
	s.play(accept)
	s.inAttempt(running, stepThatPushes(pushWith(keyed)))
	s.play(pushWith(keyed))
	s.inAttempt(running, command.Command{Op: oneOf(g, command.Ack, command.Fail)})
	s.tickAfter(0)

	s.tickAfter(5 * time.Second)
	s.onQueue(command.Command{Op: command.Resume, Text: "Wild"})
	s.reserve()
}

func (j *seenJob) isAsideFor(wait queue.Wait) bool {
	return j != nil && j.State == queue.IsDelayed && j.WaitsFor == wait
}

func offerMeetsPausedName(m *moment) bool {
	j := m.namedJob()
	return m.Op == command.Accept && j != nil && j.State == queue.IsReserved &&
		m.after.jobs[j.ID].isAsideFor(queue.ForNamePause)
}

func replacesSuccessor(m *moment) bool {
	return m.result.Replaced && m.before.jobs[m.result.Job].isAsideFor(queue.ForPredecessor)
}

func successorEntersPause(m *moment) bool {
	return m.Op == command.Tick && m.before.hasJob(func(j *seenJob) bool {
		return j.isAsideFor(queue.ForPredecessor) && m.after.jobs[j.ID].isAsideFor(queue.ForNamePause)
	})
}

func tickEndsPauseOfName(m *moment) bool {
	return m.Op == command.Tick && m.before.hasJob(func(j *seenJob) bool {
		after := m.after.jobs[j.ID]
		return j.isAsideFor(queue.ForNamePause) && after != nil && after.State == queue.IsReady
	})
}
