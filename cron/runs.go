package cron

import (
	"cmp"
	"slices"
	"time"

	"pogod/internal/command"
)

// Outcome says how a run has ended. Numbers are append-only.
type Outcome uint8

// The outcomes.
const (
	Open    Outcome = iota // it waits or runs, or was deleted while it waited
	OK                     // its job was acked
	Failed                 // its job failed, and has no attempt left
	Stopped                // its job was deleted while it ran
)

var outcomeNames = map[Outcome]string{OK: "ok", Failed: "failed", Stopped: "stopped"}

// String returns the name used in JSON, "" for Open.
func (o Outcome) String() string { return outcomeNames[o] }

// Run is what a schedule remembers of one of its jobs. The job has the rest, while its queue keeps it.
type Run struct {
	Slot      int64 // unix milliseconds, like the other times
	Job       command.JobID
	StartedAt int64 // of the attempt that ended it; 0: none did
	EndedAt   int64
	Outcome   Outcome
}

// Duration is how long the run's last attempt took.
func (r Run) Duration() time.Duration {
	return time.Duration(r.EndedAt-cmp.Or(r.StartedAt, r.EndedAt)) * time.Millisecond
}

// keptRuns is how many runs a schedule remembers. All are written again with each slot.
const keptRuns = 20

// push pushes a job for a slot, and remembers it.
func (x *schedule) push(env *Env, slot int64) (command.Result, error) {
	r, err := env.Queues.Push(x.id, &x.def, x.def.payload(slot))
	if err == nil && r.Code == command.Accepted && !r.Duplicate {
		x.runs = slices.Delete(x.runs, 0, max(len(x.runs)+1-keptRuns, 0))
		x.runs = append(x.runs, Run{Slot: slot, Job: r.Job})
	}
	return r, err
}

// runOnce pushes the job of a manual run. It does not affect the slots or the overlap rule.
func (s *State) runOnce(env *Env, x *schedule, c *command.Command) (command.Result, error) {
	if c.Queue != x.def.Queue {
		return command.Result{Code: command.Failure}, nil
	}
	defer s.changed(x)
	if fills(c) {
		return x.fill(env, int64(c.From), int64(c.To))
	}
	return x.push(env, cmp.Or(int64(c.From), env.Now/1000*1000))
}

// Ended notes the end of a job of the schedule with that id. run.Slot may be unset.
func (s *State) Ended(id string, run Run) {
	x := s.byID[id]
	if x == nil {
		return
	}
	if i := slices.IndexFunc(x.runs, func(r Run) bool { return r.Job == run.Job }); i >= 0 {
		run.Slot = x.runs[i].Slot
		x.runs[i] = run
	}
	x.lastEnded = run

	switch run.Outcome {
	case OK:
		x.failingSince = 0
	case Failed:
		x.failed++
		x.failingSince = cmp.Or(x.failingSince, run.EndedAt)
	}
	s.changed(x)
}
