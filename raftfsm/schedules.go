package raftfsm

import (
	"cmp"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/queue"
)

// schedules registers package cron. It needs no Tick, because the leader plans the slots (leader/slots.go).
var schedules = machine{
	level: 1,
	commands: []command.Op{
		command.Fire, command.Skip, command.PauseSchedule, command.ResumeSchedule, command.RunSchedule,
	},
	pushes: []command.Op{command.RunSchedule},
	open:   openSchedules,
}

func openSchedules(f *FSM) hooks {
	s := cron.NewState()
	f.cron = s

	return hooks{
		apply: func(c *command.Command) (command.Result, error) { return s.Apply(f.cronEnv(), c) },
		load:  s.Load, flush: s.Flush,

		define: func(c *command.Command) (command.Result, error) {
			d, err := queue.DecodeDefinitions(c.Definitions)
			if err != nil {
				return command.Result{}, err
			}
			return command.Result{Code: command.Accepted}, s.Define(f.cronEnv(), d.Schedules)
		},
		timeSet: func(by int64) {
			if by < 0 {
				s.SetBack(f.cronEnv())
			}
		},
	}
}

// cronEnv is the environment of a schedule's command. The schedule's job is pushed in the same entry.
func (f *FSM) cronEnv() *cron.Env {
	return &cron.Env{
		Now: f.now, Counter: &f.counter, Queues: scheduleQueues{f}, KeepsGaps: f.env.Features.Follows(command.GapsKept),
	}
}

// scheduleQueues implements cron.Queues.
type scheduleQueues struct{ f *FSM }

func (s scheduleQueues) Push(id string, d *cron.Definition, payload []byte) (command.Result, error) {
	return s.f.queue.PushScheduled(&s.f.env, queue.Scheduled{
		Schedule: id, Name: cmp.Or(d.Name, id), Queue: d.Queue, Serial: d.Overlap != cron.OverlapAllow,
		Payload: payload, Options: []byte(d.Options),
	})
}

func (s scheduleQueues) Progress(name string, job command.JobID) (waits, runs bool, err error) {
	return s.f.queue.Progress(s.f.env.Tx, name, job)
}

func (s scheduleQueues) MakeWay(d *cron.Definition, job command.JobID) error {
	return s.f.queue.MakeWay(&s.f.env, d.Queue, job, []byte(d.Options))
}

func (s scheduleQueues) DelayReplacement(name string, job command.JobID) error {
	return s.f.queue.DelayReplacement(&s.f.env, name, job)
}

func (s scheduleQueues) DropRuns(name string) error { return s.f.queue.DropRuns(&s.f.env, name) }

var runOutcomes = map[queue.Outcome]cron.Outcome{
	queue.Acked: cron.OK, queue.Failed: cron.Failed, queue.Stopped: cron.Stopped,
}

// runEnded tells a schedule that its job has ended.
func (f *FSM) runEnded(j *queue.Job, how queue.Outcome, startedAt int64) {
	f.cron.Ended(j.Schedule, cron.Run{Job: j.ID, StartedAt: startedAt, EndedAt: f.now, Outcome: runOutcomes[how]})
	f.endTasksOf(j, how)
}

// Schedules calls g with the schedules and the cluster time in unix milliseconds. g must be quick:
// nothing is applied while it runs.
func (f *FSM) Schedules(g func(s *cron.State, now int64)) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if err := f.unreadable(); err != nil {
		return err
	}
	g(f.cron, f.now)
	return nil
}

// NextSlot returns when a schedule is due next, in unix milliseconds, or cron.Never, without
// waiting for the lock.
func (f *FSM) NextSlot() int64 { return f.cron.Next() }

// DueSlots returns schedules that are due by a time, see cron.State.Due.
func (f *FSM) DueSlots(now int64, limit int) []cron.Due {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.cron.Due(now, limit)
}
