package admin

import (
	"context"
	"strings"
	"time"

	"pogod/internal/command"
)

// Schedules is what the endpoint needs from the schedules. Its methods are called from many
// goroutines at once. Their errors come from the packages cron and queue.
type Schedules interface {
	// Schedules lists the schedules, sorted by name.
	Schedules(ctx context.Context) ([]Schedule, error)
	// NextSlots returns at most n next slots of a schedule. A paused schedule has none.
	NextSlots(ctx context.Context, name string, n int) ([]time.Time, error)
	// RunSchedule pushes the job of a schedule now, and returns its id.
	RunSchedule(ctx context.Context, name string) (command.JobID, error)
	// Backfill pushes a job for each slot from one time to another, and returns their ids.
	Backfill(ctx context.Context, name string, from, to time.Time) ([]command.JobID, error)
	// MissedSlots returns the first slots that a schedule missed last and that have no job yet.
	MissedSlots(ctx context.Context, name string) (first []time.Time, more bool, err error)
	// BackfillMissed is Backfill for those slots alone. Repeating it pushes no job twice.
	BackfillMissed(ctx context.Context, name string, from, to time.Time) ([]command.JobID, error)
	// History returns the last runs of a schedule, the newest first.
	History(ctx context.Context, name string) ([]RunDetail, error)
	// PauseSchedule stops a schedule from pushing jobs, until ResumeSchedule.
	PauseSchedule(ctx context.Context, name string) error
	// ResumeSchedule ends a pause.
	ResumeSchedule(ctx context.Context, name string) error
}

// SchedulesPath is where the schedules are; SchedulePath makes the paths below it.
const SchedulesPath = "/api/v1/schedules" // GET

// SchedulePath returns a path below a schedule: next, missed or history (GET), run, backfill,
// backfill-missed, pause or resume (POST).
func SchedulePath(name, what string) string {
	return SchedulesPath + strings.TrimPrefix(QueuePath(name, what), QueuesPath)
}

// Schedule is one [[schedule]]. A slot is a time at which one of its jobs is due.
type Schedule struct {
	Name         string     `json:"name"`
	Cron         string     `json:"cron"`           // only one of cron, every and at is set
	Every        string     `json:"every"`          // such as "15m0s"
	At           string     `json:"at"`             //
	Timezone     string     `json:"timezone"`       //
	Queue        string     `json:"queue"`          // that its jobs are pushed to
	Paused       bool       `json:"paused"`         //
	NextAt       *time.Time `json:"next_at"`        // the next slot; null: there is none, or it is paused
	Refused      string     `json:"refused"`        // why the job of next_at was not pushed; "": it was not tried
	Fired        uint64     `json:"fired"`          // slots whose job was pushed
	Missed       uint64     `json:"missed"`         // slots that had none
	LastSlot     *time.Time `json:"last_slot"`      // whose job was pushed last; null: none was
	LastFiredAt  *time.Time `json:"last_fired_at"`  // when it was
	LastJob      string     `json:"last_job"`       // its id; "": none was
	LateMS       int64      `json:"late_ms"`        // how long after the slot, in milliseconds
	LastMissed   *time.Time `json:"last_missed_at"` // the slot, or the first of several; null: none was
	MissedReason string     `json:"missed_reason"`

	ID           string     `json:"id"`
	JitterMS     int64      `json:"jitter_ms"`     // how long after each slot its job is due
	Skipped      uint64     `json:"skipped"`       // slots without a job, for overlap or a unique key
	Failed       uint64     `json:"failed"`        // runs
	FailingSince *time.Time `json:"failing_since"` // null: no run has failed since the last success
	LastRun      *Run       `json:"last_run"`      // the last finished run; null: none

	Uncomputable string `json:"uncomputable"` // why this node cannot compute its slots; "": it can

	BackfillFrom *time.Time `json:"backfill_from"` // the first slot of GET .../missed; null: there is none
}

// Run is one job of a schedule. Everybody who may see /status may see it.
type Run struct {
	Slot       *time.Time `json:"slot"` // null: the history does not have the job
	Job        string     `json:"job"`
	Outcome    string     `json:"outcome"`    // waiting, running, ok, failed, stopped or deleted
	StartedAt  *time.Time `json:"started_at"` // of its last attempt
	EndedAt    *time.Time `json:"ended_at"`
	DurationMS int64      `json:"duration_ms"`
}

// RunDetail is a Run with the details of its job. They are empty if the queue no longer keeps the job.
type RunDetail struct {
	Run
	Node     string `json:"node"` // its id
	Attempts uint64 `json:"attempts"`
	ExitCode *int   `json:"exit_code"` // null: it did not exit, or is a job of a worker's queue
	Reason   string `json:"reason"`    // why the last failed attempt failed
	Output   string `json:"output"`    // the end of what its last attempt printed
	CutOff   string `json:"cut_off"`   // the stop, lost node, crash or time-out that ended an attempt; "": none did
}

// ScheduleHistory is the answer to GET .../history.
type ScheduleHistory struct {
	Schedule string      `json:"schedule"`
	Runs     []RunDetail `json:"runs"` // the newest first
}

// ScheduleList is the answer of SchedulesPath.
type ScheduleList struct {
	Schedules []Schedule `json:"schedules"` // sorted by name
}

// NextSlots is the answer to GET .../next.
type NextSlots struct {
	Schedule string      `json:"schedule"`
	Next     []time.Time `json:"next"` // in the schedule's zone; fewer than asked for when there are no more
}

// ScheduleRun is the answer to POST .../run.
type ScheduleRun struct {
	Schedule string `json:"schedule"`
	ID       string `json:"id"` // of the job that was pushed
}

// SchedulePaused is the answer to POST .../pause and .../resume.
type SchedulePaused struct {
	Schedule string `json:"schedule"`
	Paused   bool   `json:"paused"`
}

// defaultSlots is how many slots an answer has without ?limit=.
const defaultSlots = 10

// fewSchedules is how many schedules cost so little that each asker gets a list of their own, which is never old.
const fewSchedules = 30

func (s *Server) scheduleList(c *call) (any, error) {
	return s.show(c, view{version: changes.Load(), build: func() (_ any, good time.Duration, _ error) {
		all, err := s.service.Schedules(c.ctx)
		if len(all) > fewSchedules {
			good = freshFor
		}
		return ScheduleList{list(all)}, good, refused("the schedules", err)
	}})
}

func (s *Server) nextSlots(c *call) (any, error) {
	limit := uint64(defaultSlots)
	if err := c.readLimit(&limit); err != nil {
		return nil, err
	}
	next, err := s.service.NextSlots(c.ctx, c.name, int(limit))
	return NextSlots{c.name, list(next)}, refused(c.subject, err)
}

func (s *Server) history(c *call) (any, error) {
	runs, err := s.service.History(c.ctx, c.name)
	return ScheduleHistory{c.name, list(runs)}, refused(c.subject, err)
}

func (s *Server) runSchedule(c *call) (any, error) {
	id, err := s.service.RunSchedule(c.ctx, c.name)
	return ScheduleRun{c.name, id.String()}, refused(c.subject, err)
}

func (s *Server) pauseSchedule(c *call) (any, error) {
	return SchedulePaused{c.name, true}, refused(c.subject, s.service.PauseSchedule(c.ctx, c.name))
}

func (s *Server) resumeSchedule(c *call) (any, error) {
	return SchedulePaused{c.name, false}, refused(c.subject, s.service.ResumeSchedule(c.ctx, c.name))
}
