package status

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/internal/lists"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuejson"
	"pogod/server/api"
)

// Schedules shows the schedules as this node has them, and waits for nothing.
func Schedules(state State) ([]api.Schedule, error) {
	var all []cron.Status
	err := state.Schedules(func(s *cron.State, _ int64) { all = s.All() })
	return lists.Map(all, ScheduleDoc), err
}

// ScheduleDoc is a schedule as the API shows it.
func ScheduleDoc(s cron.Status) api.Schedule {
	d := &s.Definition
	doc := api.Schedule{
		Name: s.Name, Cron: d.Cron, At: d.At, Timezone: d.Timezone, Queue: d.Queue, Paused: s.Paused,
		NextAt: timeOrNil(s.Next), Refused: s.Refused, Fired: s.Fired, Missed: s.Missed,
		LastSlot: timeOrNil(s.Last), LastFiredAt: timeOrNil(s.FiredAt),
		LastMissed: timeOrNil(s.LastMissed), MissedReason: s.MissedReason,
		ID: s.ID, JitterMS: s.Delay().Milliseconds(), Skipped: s.Skipped,
		Failed: s.Failed, FailingSince: timeOrNil(s.FailingSince), Uncomputable: s.Uncomputable,
		BackfillFrom: timeOrNil(s.Unfilled), Tasks: s.Tasks.Total, TroubledTasks: s.Tasks.Troubled,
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
func RunDoc(r cron.Run) api.Run {
	return api.Run{
		Slot: queuejson.Moment(r.Slot), Job: r.Job.String(), Outcome: r.Outcome.String(),
		StartedAt: queuejson.Moment(r.StartedAt), EndedAt: queuejson.Moment(r.EndedAt), DurationMS: r.Duration().Milliseconds(),
	}
}

// RunDetail adds the details from the run's job. in is the job's queue.
func RunDetail(r cron.Run, j *queue.Job, in string) api.RunDetail {
	doc := api.RunDetail{Run: RunDoc(r), Attempts: j.Attempts, Reason: j.Reason, Output: j.Output, CutOff: j.CutOff()}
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

// Timetable shows the schedules and their runs, with every change that this node has confirmed.
type Timetable struct {
	Cron *cron.Client
	Jobs *client.Client
}

// Schedules lists the schedules, sorted by name.
func (t Timetable) Schedules(ctx context.Context) ([]api.Schedule, error) {
	all, err := t.Cron.All(ctx)
	return lists.Map(all, ScheduleDoc), err
}

// History returns the last runs of a schedule, the newest first.
func (t Timetable) History(ctx context.Context, name string) (list []api.RunDetail, err error) {
	runs, in, err := t.Cron.History(ctx, name)
	if err != nil {
		return nil, err
	}

	for _, run := range runs {
		switch job, err := t.Jobs.Job(ctx, in, run.Job.String()); {
		case err == nil:
			list = append(list, RunDetail(run, job, in))
		case errors.Is(err, queue.ErrNoJob) || errors.Is(err, queue.ErrUnknownQueue):
			doc := RunDoc(run)
			doc.Outcome = cmp.Or(doc.Outcome, "deleted")
			list = append(list, api.RunDetail{Run: doc})
		default:
			return nil, err
		}
	}
	return list, nil
}
