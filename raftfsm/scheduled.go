package raftfsm

import (
	"cmp"
	"strings"
	"time"

	"pogod/cron/scheduled"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// scheduledTasks registers package scheduled. It follows the two commands that resume a schedule.
var scheduledTasks = machine{
	level:    scheduled.Level,
	commands: []command.Op{command.ReportTasks},
	follows:  []command.Op{command.ResumeSchedule, command.Resume},
	open:     openScheduledTasks,
}

func openScheduledTasks(f *FSM) hooks {
	s := scheduled.NewState(scheduledWorld{f})
	f.cron.Tasks = s

	return hooks{
		apply: func(c *command.Command) (command.Result, error) {
			if c.Op == command.ReportTasks {
				return s.Apply(c), nil
			}
			s.Resumed(f.resumedBy(c))
			return command.Result{Code: command.Accepted}, nil
		},
		load: s.Load, flush: s.Flush, unwritten: s.Unwritten, due: s.Due,

		define: func(*command.Command) (command.Result, error) {
			s.Prune()
			return command.Result{Code: command.Accepted}, nil
		},
		endSession: func() error {
			s.SessionEnded()
			return nil
		},
		timeSet:    s.TimeMoved,
		beginEntry: func(_ command.Lag, _ uint64, gained int64) { s.TimeMoved(gained) },
	}
}

// resumedBy returns the id of the schedule whose runs a ResumeSchedule or a Resume lets go on, or "".
func (f *FSM) resumedBy(c *command.Command) string {
	if c.Op == command.ResumeSchedule {
		return f.cron.IDOfNumber(c.Number)
	}
	if id, hasRuns := strings.CutPrefix(c.Queue, command.RunQueues); hasRuns && c.Key == "" {
		return id
	}
	return ""
}

// endTasksOf tells the scheduled tasks that the job of a schedule has ended. Below their level there are none.
func (f *FSM) endTasksOf(j *queue.Job, how queue.Outcome) {
	slot, err := time.Parse(time.RFC3339, string(j.Payload))
	if err != nil { // it is no run of a program
		return
	}

	if how == queue.Acked {
		f.cron.Tasks.RunSucceeded(j.Schedule, slot.UnixMilli())
		return
	}
	why := scheduled.Text{Error: cmp.Or(j.CutOff(), j.Reason, "its run was stopped"), Output: j.Output}
	f.cron.Tasks.RunFailed(j.Schedule, slot.UnixMilli(), why)
}

// scheduledWorld implements scheduled.World. mu is held.
type scheduledWorld struct{ f *FSM }

func (w scheduledWorld) Now() int64                 { return w.f.now }
func (w scheduledWorld) Sender() uint64             { return w.f.batchSession }
func (w scheduledWorld) IsLive(session uint64) bool { return w.f.sessions.live(session) }

func (w scheduledWorld) HasRemoteSchedulers() bool {
	return w.f.Features().Follows(command.RemoteSchedulers)
}

func (w scheduledWorld) Schedule(id string) (name string, paused, ok bool) {
	name, paused, ok = w.f.cron.Describe(id)
	return name, paused || w.f.Paused(command.RunQueues+id), ok
}

func (w scheduledWorld) ScheduleID(name string) (id string, ok bool) { return w.f.cron.IDOfName(name) }

// SlotIsOver also looks at the jobs that run, because a schedule does not remember the retry of a run.
func (w scheduledWorld) SlotIsOver(id string, slot int64) bool {
	payload := time.UnixMilli(slot).UTC().Format(time.RFC3339)
	isRetry := func(j *queue.Job) bool { return j.Schedule == id && string(j.Payload) == payload }
	return w.f.cron.SlotIsOver(id, slot) && len(w.f.queue.ReservedJobs(isRetry)) == 0
}

// ViewScheduled implements scheduled.Reader.
func (f *FSM) ViewScheduled(g func(s *scheduled.State, tx *storage.Tx) error) error {
	return f.Inspect(func(_ *queue.Reader, tx *storage.Tx) error { return g(f.cron.Tasks, tx) })
}
