package status

import (
	"cmp"
	"fmt"
	"strings"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/internal/lists"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/server/admin"
)

// Schedules shows the schedules as this node has them, and waits for nothing.
func Schedules(state State) ([]admin.Schedule, error) {
	var all []cron.Status
	err := state.Schedules(func(s *cron.State, _ int64) { all = s.All() })
	return lists.Map(all, ScheduleDoc), err
}

// ScheduleDoc is a schedule as the API shows it.
func ScheduleDoc(s cron.Status) admin.Schedule {
	d := &s.Definition
	doc := admin.Schedule{
		Name: s.Name, Cron: d.Cron, At: d.At, Timezone: d.Timezone, Queue: d.Queue, Paused: s.Paused,
		NextAt: timeOrNil(s.Next), Refused: s.Refused, Fired: s.Fired, Missed: s.Missed,
		LastSlot: timeOrNil(s.Last), LastFiredAt: timeOrNil(s.FiredAt),
		LastMissed: timeOrNil(s.LastMissed), MissedReason: s.MissedReason,
		ID: s.ID, JitterMS: s.Delay().Milliseconds(), Skipped: s.Skipped,
		Failed: s.Failed, FailingSince: timeOrNil(s.FailingSince), Uncomputable: s.Uncomputable,
		BackfillFrom: timeOrNil(s.Unfilled),
	}

	if s.LastEnded.Outcome != cron.Open {
		doc.LastRun = new(RunDoc(s.LastEnded))
	}
	if d.Every > 0 {
		doc.Every = d.Every.String()
	}
	if !s.Last.IsZero() {
		doc.LastJob, doc.LateMS = s.Job.String(), s.Late().Milliseconds()
	}
	return doc
}

// RunDoc is a run as the API shows it.
func RunDoc(r cron.Run) admin.Run {
	return admin.Run{
		Slot: queuejson.Moment(r.Slot), Job: r.Job.String(), Outcome: r.Outcome.String(),
		StartedAt: queuejson.Moment(r.StartedAt), EndedAt: queuejson.Moment(r.EndedAt), DurationMS: r.Duration().Milliseconds(),
	}
}

// RunDetail adds the details from the run's job. in is the job's queue.
func RunDetail(r cron.Run, j *queue.Job, in string) admin.RunDetail {
	doc := admin.RunDetail{Run: RunDoc(r), Attempts: j.Attempts, Reason: j.Reason, Output: j.Output, CutOff: j.CutOff()}
	if n := len(j.History); n > 0 {
		doc.Node = j.History[n-1].Node
	}

	switch {
	case r.Outcome != cron.Open:
		if strings.HasPrefix(in, command.RunQueues) {
			doc.ExitCode = exitCode(r.Outcome, j.Reason)
		}
	case j.State == queue.IsReady || j.State == queue.IsDelayed:
		doc.Outcome = "waiting"
	default: // or it has ended since r was read
		doc.Outcome = "running"
		doc.StartedAt = queuejson.Moment(j.ReservedAt)
		doc.Node = cmp.Or(j.Node, doc.Node)
	}
	return doc
}

// exitCode parses the exit code from the reason that a program or a worker left. It returns nil if there was no exit.
func exitCode(outcome cron.Outcome, reason string) *int {
	code := 0
	if outcome == cron.OK {
		return &code
	}
	if outcome != cron.Failed {
		return nil
	}

	for _, form := range []string{"exit code %d", "exit(%d)"} {
		if _, err := fmt.Sscanf(reason, form, &code); err == nil {
			return &code
		}
	}
	return nil
}

// noteUncomputable names the first schedule that this node cannot compute. It returns "" if there is none.
func noteUncomputable(all []cron.Uncomputable) string {
	if len(all) == 0 {
		return ""
	}
	more := ""
	if len(all) > 1 {
		more = fmt.Sprintf(`. The same goes for %d more, which "pogod cron ls" names`, len(all)-1)
	}
	return fmt.Sprintf(`schedule %q does not fire while this node leads: %s%s. `+
		`Give this node the same tzdata and pogod as the others; `+
		`until then, "pogod cluster transfer" lets another lead`,
		all[0].Name, all[0].Why, more)
}
