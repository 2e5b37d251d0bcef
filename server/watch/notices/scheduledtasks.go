package notices

import (
	"fmt"
	"strings"
	"time"

	"pogod/cron/scheduled"
	"pogod/internal/cut"
	"pogod/internal/terminal"
)

// maxTaskName limits, in bytes, what a notice takes of a task's name. With more, a ledger could outgrow its job.
const maxTaskName = 100

// beforeTaskID is in a subject between the task's name and its id, because several tasks may have one name.
const beforeTaskID = " #"

// troubledTask finds the trouble of a scheduled task. To hang, to fail and to be overdue are one incident, which lasts
// until the task runs well. The text leaves out the error, which may quote the application's data.
func troubledTask(t *scheduled.Status, now time.Time) finding {
	name := cut.First(terminal.Line(t.Name), maxTaskName)
	what := "has failed, and not succeeded since"
	since := time.UnixMilli(t.FailingSince)
	switch {
	case t.HangingSince != 0:
		since = time.UnixMilli(t.HangingSince)
		what = fmt.Sprintf("hangs: a run began at %s UTC, and has not ended", since.UTC().Format(time.DateTime))
	case t.FailingSince == 0:
		since = time.UnixMilli(t.StayedOut)
		what = fmt.Sprintf("is overdue: it was due at %s UTC, and has not run", since.UTC().Format(time.DateTime))
	}

	return finding{
		topic: topic{ScheduledTaskTrouble, name + beforeTaskID + t.ID}, since: earlier(since, now),
		begins: true, lasts: true,
		text: func() string {
			return fmt.Sprintf("The scheduled task %s of schedule %s %s.", quoted(name), quoted(t.Schedule), what)
		},
	}
}

// taskID returns the id of the task that a subject names.
func taskID(subject string) string { return subject[strings.LastIndex(subject, "#")+1:] }
