package admin

import (
	"context"
	"errors"
	"net/url"
	"strings"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/cron"
	"pogod/internal/command"
)

// Schedules is what the endpoint needs of the schedules. A Source that has any is one. Its
// methods are called from many goroutines at once; their errors are those of package cron, and of
// package queue.
type Schedules interface {
	// Schedules lists the schedules, sorted by name.
	Schedules(ctx context.Context) ([]Schedule, error)
	// NextSlots returns the next slots of a schedule, n at most; none of one that is paused.
	NextSlots(ctx context.Context, name string, n int) ([]time.Time, error)
	// RunSchedule pushes the job of a schedule now, and returns its id.
	RunSchedule(ctx context.Context, name string) (command.JobID, error)
	// Backfill pushes a job for each slot from one time to another, and returns their ids.
	Backfill(ctx context.Context, name string, from, to time.Time) ([]command.JobID, error)
	// History returns the last runs of a schedule, the newest first.
	History(ctx context.Context, name string) ([]RunDetail, error)
	// PauseSchedule has it push nothing, until ResumeSchedule.
	PauseSchedule(ctx context.Context, name string) error
	// ResumeSchedule ends a pause.
	ResumeSchedule(ctx context.Context, name string) error
}

// SchedulesPath is where the schedules are; SchedulePath makes the paths below it.
const SchedulesPath = "/api/v1/schedules" // GET

// SchedulePath returns the path of what can be asked of a schedule: next or history (GET), run,
// backfill, pause or resume (POST).
func SchedulePath(name, what string) string {
	return SchedulesPath + strings.TrimPrefix(QueuePath(name, what), QueuesPath)
}

// Schedule is one [[schedule]]. A slot is a time at which a job of it is due.
type Schedule struct {
	Name         string     `json:"name"`
	Cron         string     `json:"cron"`           // one of cron, every and at says when; "" are the others
	Every        string     `json:"every"`          // as "15m0s"
	At           string     `json:"at"`             //
	Timezone     string     `json:"timezone"`       //
	Queue        string     `json:"queue"`          // that its jobs are pushed to
	Paused       bool       `json:"paused"`         //
	NextAt       *time.Time `json:"next_at"`        // the next slot; null: there is none, or it is paused
	Refused      string     `json:"refused"`        // why the job of next_at could not be pushed so far; "": it was not tried
	Fired        uint64     `json:"fired"`          // slots whose job was pushed
	Missed       uint64     `json:"missed"`         // slots that had none
	LastSlot     *time.Time `json:"last_slot"`      // whose job was pushed last; null: none was
	LastFiredAt  *time.Time `json:"last_fired_at"`  // when it was
	LastJob      string     `json:"last_job"`       // its id; "": none was
	LateMS       int64      `json:"late_ms"`        // how long behind the slot, in milliseconds
	LastMissed   *time.Time `json:"last_missed_at"` // the slot, or the first of several; null: none was
	MissedReason string     `json:"missed_reason"`

	ID           string     `json:"id"`
	JitterMS     int64      `json:"jitter_ms"`     // how long after each slot its job is due
	Skipped      uint64     `json:"skipped"`       // slots without a job, for overlap or a unique key
	Failed       uint64     `json:"failed"`        // runs
	FailingSince *time.Time `json:"failing_since"` // null: no run has failed since the last that went well
	LastRun      *Run       `json:"last_run"`      // that has ended; null: none has
}

// Run is one job of a schedule. Everybody may see it who may see /status.
type Run struct {
	Slot       *time.Time `json:"slot"` // null: the history does not have the job
	Job        string     `json:"job"`
	Outcome    string     `json:"outcome"`    // waiting, running, ok, failed, stopped or deleted
	StartedAt  *time.Time `json:"started_at"` // of its last attempt
	EndedAt    *time.Time `json:"ended_at"`
	DurationMS int64      `json:"duration_ms"`
}

// RunDetail is a Run with what its job knows. That is empty when the queue keeps the job no longer.
type RunDetail struct {
	Run
	Node     string `json:"node"` // its id
	Attempts uint64 `json:"attempts"`
	ExitCode *int   `json:"exit_code"` // null: it did not exit, or is a job of a worker's queue
	Reason   string `json:"reason"`    // why an attempt last went wrong
	Output   string `json:"output"`    // the end of what its last attempt printed
}

// ScheduleHistory is the answer to GET .../history.
type ScheduleHistory struct {
	Schedule string      `json:"schedule"`
	Runs     []RunDetail `json:"runs"` // the newest first
}

// Backfilled is the answer to POST .../backfill.
type Backfilled struct {
	Schedule string   `json:"schedule"`
	IDs      []string `json:"ids"` // of the jobs, in the order of their slots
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

// How many slots an answer has.
const (
	slotsOf  = 10
	maxSlots = 1000
)

// ofSchedules returns what answers a request below SchedulesPath, as ofQueues does.
func (s *Server) ofSchedules(ctx *fasthttp.RequestCtx) (answer func(*fasthttp.RequestCtx), allow string) {
	rest, found := strings.CutPrefix(string(ctx.URI().PathOriginal()), SchedulesPath)
	if !found || s.schedules == nil {
		return nil, ""
	}
	if rest == "" {
		return s.scheduleList, "GET, HEAD"
	}
	parts := strings.Split(rest, "/")
	if len(parts) != 3 || parts[0] != "" {
		return nil, ""
	}
	name, err := url.PathUnescape(parts[1])
	if err != nil || name == "" {
		return nil, ""
	}
	switch parts[2] {
	case "next":
		return func(ctx *fasthttp.RequestCtx) { s.nextSlots(ctx, name) }, "GET, HEAD"
	case "history":
		return func(ctx *fasthttp.RequestCtx) { s.history(ctx, name) }, "GET, HEAD"
	case "backfill":
		return func(ctx *fasthttp.RequestCtx) { s.backfill(ctx, name) }, "POST"
	case "run":
		return func(ctx *fasthttp.RequestCtx) { s.runSchedule(ctx, name) }, "POST"
	case "pause":
		return func(ctx *fasthttp.RequestCtx) { s.pauseSchedule(ctx, name, true, s.schedules.PauseSchedule) }, "POST"
	case "resume":
		return func(ctx *fasthttp.RequestCtx) { s.pauseSchedule(ctx, name, false, s.schedules.ResumeSchedule) }, "POST"
	}
	return nil, ""
}

func (s *Server) scheduleList(ctx *fasthttp.RequestCtx) {
	bounded, cancel := context.WithTimeout(s.ctx, statusTimeout)
	defer cancel()
	all, err := s.schedules.Schedules(bounded)
	if err != nil {
		refuse(ctx, "the schedules", err)
		return
	}
	write(ctx, ScheduleList{list(all)})
}

func (s *Server) nextSlots(ctx *fasthttp.RequestCtx, name string) {
	limit := uint64(slotsOf)
	if !number(ctx, "limit", "a number from 1 to 1000", maxSlots, &limit) {
		return
	}
	bounded, cancel := context.WithTimeout(s.ctx, statusTimeout)
	defer cancel()
	next, err := s.schedules.NextSlots(bounded, name, int(limit))
	if err != nil {
		refuseSchedule(ctx, name, err)
		return
	}
	write(ctx, NextSlots{name, list(next)})
}

func (s *Server) history(ctx *fasthttp.RequestCtx, name string) {
	bounded, cancel := context.WithTimeout(s.ctx, statusTimeout)
	defer cancel()
	runs, err := s.schedules.History(bounded, name)
	if err != nil {
		refuseSchedule(ctx, name, err)
		return
	}
	write(ctx, ScheduleHistory{name, list(runs)})
}

func (s *Server) backfill(ctx *fasthttp.RequestCtx, name string) {
	if !permitted(ctx) {
		return
	}
	from, badFrom := time.Parse(time.RFC3339, string(ctx.QueryArgs().Peek("from")))
	to, badTo := time.Parse(time.RFC3339, string(ctx.QueryArgs().Peek("to")))
	if badFrom != nil || badTo != nil || to.Before(from) || to.After(time.Now()) {
		const must = "from and to must be times that are past, the earlier first, as 2026-12-24T09:00:00Z"
		problem(ctx, fasthttp.StatusBadRequest, must, nil)
		return
	}

	bounded, cancel := context.WithTimeout(s.ctx, changeTimeout)
	defer cancel()
	jobs, err := s.schedules.Backfill(bounded, name, from, to)
	if err != nil {
		refuseSchedule(ctx, name, err)
		return
	}

	ids := make([]string, len(jobs))
	for i, job := range jobs {
		ids[i] = job.String()
	}
	write(ctx, Backfilled{name, ids})
}

func (s *Server) runSchedule(ctx *fasthttp.RequestCtx, name string) {
	if !permitted(ctx) {
		return
	}
	bounded, cancel := context.WithTimeout(s.ctx, changeTimeout)
	defer cancel()
	id, err := s.schedules.RunSchedule(bounded, name)
	if err != nil {
		refuseSchedule(ctx, name, err)
		return
	}
	write(ctx, ScheduleRun{name, id.String()})
}

func (s *Server) pauseSchedule(ctx *fasthttp.RequestCtx, name string, paused bool, change func(ctx context.Context, name string) error) {
	if !permitted(ctx) {
		return
	}
	bounded, cancel := context.WithTimeout(s.ctx, changeTimeout)
	defer cancel()
	if err := change(bounded, name); err != nil {
		refuseSchedule(ctx, name, err)
		return
	}
	write(ctx, SchedulePaused{name, paused})
}

// refuseSchedule answers an error of Schedules.
func refuseSchedule(ctx *fasthttp.RequestCtx, name string, err error) {
	what := "schedule " + name
	switch {
	case errors.Is(err, cron.ErrUnknown):
		problem(ctx, fasthttp.StatusNotFound, what+": "+err.Error(), nil)
	case errors.Is(err, cron.ErrRange):
		problem(ctx, fasthttp.StatusBadRequest, what+": "+err.Error(), nil)
	case errors.Is(err, cron.ErrChanged) || errors.Is(err, cron.ErrRefused):
		problem(ctx, fasthttp.StatusConflict, what+": "+err.Error(), nil)
	default:
		refuse(ctx, what, err)
	}
}
