package api

import "time"

// The operations on scheduled tasks: what the scheduler of a framework runs inside the runs of a schedule.
var (
	ListScheduledTasks = get[ScheduledTaskList](v1+"/scheduled-tasks", Readers, Route{
		ID: "listScheduledTasks", Tag: "schedules", Summary: "List the scheduled tasks of Laravel and Symfony",
		Query: []Parameter{
			text("schedule", "Only those of this schedule."),
			text("match", "Only those whose name or detail contains this, in any case, or that have this id. At most "+
				"256 bytes."),
			number("limit", "The most tasks on a page. By default the list is whole.").between(1, 1000),
			number("offset", "How many tasks to skip.").with("minimum", 0).orElse(0),
		},
		Relayed: true, Problems: []int{400},
	})
	GetScheduledTask = get[ScheduledTaskHistory](v1+"/scheduled-tasks/{task}", Readers, Route{
		ID: "getScheduledTask", Tag: "schedules", Summary: "Get a scheduled task with its last runs",
		Relayed: true, Problems: []int{404},
	})
	ForgetScheduledTask = del[ForgottenTask](v1+"/scheduled-tasks/{task}", Operators, Route{
		ID: "forgetScheduledTask", Tag: "schedules", Summary: "Forget a scheduled task, its runs and its trouble",
		Description: "If the application still has the task, it comes back with the next list.",
		Relayed:     true, Problems: []int{404, 504},
	})
	ReportScheduledTasks = post[TaskReport, TaskReported](v1+"/schedules/{schedule}/tasks", Operators|App, Route{
		ID: "reportScheduledTasks", Tag: "schedules", Summary: "Report the scheduled tasks of a schedule, and their runs",
		Description: "The packages of Laravel and Symfony call this. A report may be " +
			"repeated, and counts once. Times are unix milliseconds. Text beyond its limit is cut.",
		Example: `{"tasks":[{"key":"a","name":"Prune","rule":"0 3 * * *","next":1798772400000}],` +
			`"runs":[{"key":"a","started_at":1798686000020,"ended_at":1798686000950,"outcome":"ok"}]}`,
		Routine: true, Poll: true, MaxBody: LongBody, Problems: []int{400, 404, 413, 504},
	})
	ReportRemoteTasks = post[TaskReport, TaskReported](v1+"/remote-schedulers/{scheduler}/tasks", Operators|App, Route{
		ID: "reportRemoteTasks", Tag: "schedules", Summary: "Report the tasks of a scheduler that pogod does not run",
		Description: "It works as the report of a schedule does. The tasks are listed " +
			"under the schedule remote/NAME. An empty list of tasks removes the scheduler.",
		Example: `{"tasks":[{"key":"a","name":"Prune","rule":"0 3 * * *","next":1798772400000}]}`,
		Routine: true, Poll: true, MaxBody: LongBody, Problems: []int{400, 413, 504},
	})
)

// ScheduledTask is a task of Laravel's scheduler, or a recurring message of Symfony's.
type ScheduledTask struct {
	ID       string     `json:"id"`
	Schedule string     `json:"schedule"` // the name of the schedule that runs it, or remote/NAME
	Name     string     `json:"name"`     // several may have the same
	Detail   string     `json:"detail"`   // such as its command; may be ""
	Rule     string     `json:"rule"`     // when it is due, in the framework's words
	Paused   bool       `json:"paused"`   // its schedule is, so it causes no notice
	NextAt   *time.Time `json:"next_at"`  // past while it is due; null: never, not known yet, or it is paused

	FailingSince *time.Time `json:"failing_since"` // null: no run has failed since the last success
	Problem      string     `json:"problem"`       // the first line of the last error since then
	StayedOutAt  *time.Time `json:"stayed_out_at"` // it is overdue: it was due then, and was neither run nor skipped
	HangingSince *time.Time `json:"hanging_since"` // a run that began then takes far too long; null: none does

	Runs       uint64     `json:"runs"`        // that have ended
	Failed     uint64     `json:"failed"`      // those of them that failed or were cut off
	LastRun    *TaskRun   `json:"last_run"`    // the last that has ended, unless a newer one runs; null: none
	SkippedAt  *time.Time `json:"skipped_at"`  // when the application last chose not to run it; null: never
	SkipReason string     `json:"skip_reason"` // why it did
}

// TaskRun is one run of a scheduled task.
type TaskRun struct {
	// With unknown, its end was not reported, and nothing says that it has failed.
	Outcome    string     `json:"outcome" schema:"enum: [running, ok, failed, cut_off, unknown]"`
	StartedAt  time.Time  `json:"started_at"`
	EndedAt    *time.Time `json:"ended_at"` // null: it runs
	DurationMS int64      `json:"duration_ms"`
}

// TaskRunDetail is a TaskRun with its text.
type TaskRunDetail struct {
	TaskRun
	Error  string `json:"error"`  // its first 2 KiB
	Output string `json:"output"` // its last 4 KiB
}

// ScheduledTaskList is the answer of ListScheduledTasks.
type ScheduledTaskList struct {
	Tasks []ScheduledTask `json:"tasks"` // those that fail, hang or are overdue first, then by name
	Total int             `json:"total"` // on all pages
	Full  bool            `json:"full"`  // the cluster has 10,000 tasks, and leaves out any further ones
}

// ScheduledTaskHistory is the answer of GetScheduledTask.
type ScheduledTaskHistory struct {
	Task ScheduledTask   `json:"task"`
	Runs []TaskRunDetail `json:"runs"` // the newest first: those that run, and 10 that have ended, with the last failure
}

// ForgottenTask is the answer of ForgetScheduledTask.
type ForgottenTask struct {
	ID string `json:"id"`
}

// TaskReport is the body of ReportScheduledTasks.
type TaskReport struct {
	// All that the application has, so others are removed. Without it, the list stays as it is.
	Tasks *[]ReportedTask `json:"tasks,omitempty"`
	Runs  []ReportedRun   `json:"runs,omitempty"` // in their order
	Skips []ReportedSkip  `json:"skips,omitempty"`
}

// ReportedTask is a task that the application has.
type ReportedTask struct {
	Key    string `json:"key"` // it tells the tasks of a schedule apart, and stays the same
	Name   string `json:"name"`
	Detail string `json:"detail,omitempty"`
	Rule   string `json:"rule,omitempty"`
	Next   int64  `json:"next,omitempty"` // when it is due; 0: never

	// Up to 8 keys that the task may have had, and that no other task has now. If its key is unknown, it continues the
	// task of the first known alias, and keeps that id. Its runs and skips must have the same aliases.
	Aliases []string `json:"aliases,omitempty"`
}

// ReportedRun is the beginning or the end of a run.
type ReportedRun struct {
	Key        string `json:"key"`
	Next       int64  `json:"next,omitempty"`       // when the task is due after this run; 0: never
	Slot       int64  `json:"slot,omitempty"`       // of the schedule's run, whose end cuts this one off
	Background bool   `json:"background,omitempty"` // it may outlive the schedule's run
	StartedAt  int64  `json:"started_at"`           // it tells the runs of a task apart
	EndedAt    int64  `json:"ended_at,omitempty"`
	Outcome    string `json:"outcome" schema:"enum: [running, ok, failed, cut_off, unknown]"`
	Error      string `json:"error,omitempty"`
	Output     string `json:"output,omitempty"`

	Aliases []string `json:"aliases,omitempty"` // of its task
}

// ReportedSkip says that a task was due, and that the application has chosen not to run it.
type ReportedSkip struct {
	Key    string `json:"key"`
	Next   int64  `json:"next,omitempty"` // when the task is due after this; 0: never
	At     int64  `json:"at"`
	Reason string `json:"reason,omitempty"`

	Aliases []string `json:"aliases,omitempty"` // of its task
}

// TaskReported is the answer of ReportScheduledTasks.
type TaskReported struct {
	LeftOut int `json:"left_out"` // tasks that found no room, and runs and skips of tasks that are not listed
}

// TroubledTasks names the scheduled tasks that fail, hang or are overdue, unless their schedule is paused.
type TroubledTasks struct {
	First []ScheduledTask `json:"first"` // at most ten, by name
	Total int             `json:"total"`
}
