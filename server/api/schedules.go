package api

import "time"

// The operations on schedules.
var (
	ListSchedules = get[ScheduleList](v1+"/schedules", Readers, Route{
		ID: "listSchedules", Tag: "schedules", Summary: "List the schedules",
		Relayed: true,
	})
	ListUpcomingSlots = get[Upcoming](v1+"/schedules/upcoming", Readers, Route{
		ID: "listUpcomingSlots", Tag: "schedules", Summary: "Show when each schedule has slots in the next 24 hours",
		Description: "It says in which quarters of an hour each schedule is due, and how often in all. The node " +
			"counts about 50,000 slots, an equal share for each schedule. If a schedule has more, its count is too " +
			"low and more is true, but its quarters are still right.",
		Relayed: true,
	})
	ListNextSlots = get[NextSlots](v1+"/schedules/{schedule}/next", Readers, Route{
		ID: "listNextSlots", Tag: "schedules", Summary: "List the next slots",
		Query:   []Parameter{limit("How many slots.", 10)},
		Relayed: true, Problems: []int{400, 404},
	})
	ListRuns = get[ScheduleHistory](v1+"/schedules/{schedule}/history", Readers, Route{
		ID: "listRuns", Tag: "schedules", Summary: "List the last runs, the newest first",
		Relayed: true, Problems: []int{404},
	})
	RunSchedule = post[Empty, ScheduleRun](v1+"/schedules/{schedule}/run", Operators, Route{
		ID: "runSchedule", Tag: "schedules", Summary: "Push the job of a schedule now",
		Relayed: true, Problems: []int{404, 409, 504, 507},
	})
	BackfillSchedule = post[Empty, Backfilled](v1+"/schedules/{schedule}/backfill", Operators, Route{
		ID: "backfillSchedule", Tag: "schedules", Summary: "Push a job for each slot in a past range",
		Query:    slotRange,
		Problems: []int{400, 404, 409, 504, 507},
	})
	ListMissedSlots = get[MissedSlots](v1+"/schedules/{schedule}/missed", Readers, Route{
		ID: "listMissedSlots", Tag: "schedules", Summary: "List the slots that were missed last and have no job yet",
		Relayed: true, Problems: []int{404},
	})
	BackfillMissedSlots = post[Empty, Backfilled](v1+"/schedules/{schedule}/backfill-missed", Operators, Route{
		ID: "backfillMissedSlots", Tag: "schedules", Summary: "Push a job for each missed slot in a range",
		Description: "No slot gets a second job, so the request may be repeated. Missed slots before the range are " +
			"given up.",
		Query:   slotRange,
		Relayed: true, Problems: []int{400, 404, 409, 504, 507},
	})
	PauseSchedule = post[Empty, SchedulePaused](v1+"/schedules/{schedule}/pause", Operators, Route{
		ID: "pauseSchedule", Tag: "schedules", Summary: "Stop pushing jobs",
		Relayed: true, Problems: []int{404, 504},
	})
	ResumeSchedule = post[Empty, SchedulePaused](v1+"/schedules/{schedule}/resume", Operators, Route{
		ID: "resumeSchedule", Tag: "schedules", Summary: "Push jobs again",
		Relayed: true, Problems: []int{404, 504},
	})
)

var slotRange = []Parameter{
	text("from", "A time or a date. Without a zone it is in the schedule's.").required("2025-01-01T00:00:00Z"),
	text("to", "Likewise. A date includes all of its day.").required("2025-01-02T00:00:00Z"),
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

	BackfillFrom *time.Time `json:"backfill_from"` // the first missed slot that has no job yet; null: there is none

	Tasks         int `json:"tasks"`          // the scheduled tasks that its runs have reported
	TroubledTasks int `json:"troubled_tasks"` // those of them that fail, hang or are overdue; 0 while it is paused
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

// ScheduleList is the answer of ListSchedules.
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

// Backfilled is the answer to POST .../backfill.
type Backfilled struct {
	Schedule string   `json:"schedule"`
	IDs      []string `json:"ids"` // of the jobs, in the order of their slots
}

// MissedSlots has the slots that were missed last.
type MissedSlots struct {
	Schedule string      `json:"schedule"`
	Slots    []time.Time `json:"slots"` // the first 1,000 that have no job yet, in the schedule's zone
	More     bool        `json:"more"`  // there are later ones, which need another back-fill
}

// Upcoming is the answer of ListUpcomingSlots: 24 hours, from the start of this quarter of an hour on.
type Upcoming struct {
	From      int64           `json:"from"` // unix seconds
	Step      int             `json:"step"` // seconds
	Schedules []UpcomingSlots `json:"schedules"`
}

// UpcomingSlots says when a schedule has slots.
type UpcomingSlots struct {
	Name     string `json:"name"`
	Count    int    `json:"count"`
	More     bool   `json:"more"`     // count is a lower bound
	Quarters string `json:"quarters"` // a character for each step: 1 if it has a slot, else 0
}
