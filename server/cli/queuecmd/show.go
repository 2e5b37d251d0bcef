package queuecmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/command"
	"pogod/internal/terminal"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/raftfsm/disk"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/jobdata"
	"pogod/server/cli/view"
)

// How much of a job is printed: columns of a payload or a result, and lines and columns of its own data.
const longestValue, mostDataLines, dataWidth = 2000, 40, 200

func showCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "show QUEUE [JOB]",
		Short: "Show a queue with its statistics, or a job with its history",
		Long: `show prints what is in a queue now, and what has happened to its jobs since the queue
was created. "pogod queue ls" lists the names of the queues.

With the id of a job, it prints that job's name, origin, state, progress, options, payload,
result, output, first error and last ten attempts. Each error has the line of your own code,
if PHP could tell it. Of a job of Laravel or Symfony it prints the job's own data, and --json
has the whole payload. A completed job can be shown while it is kept.
With the id of a job that was retried, it prints the newest job, and the jobs and attempts
before it. The output has a framework's log only if that is turned on: see
"pogod help docs/progress.md".

A job with steps has a time line in place of the list of attempts. It also has the steps
with their results and the jobs that they pushed, the sleeps, and the signals with their
senders. Results are cut to one line. --json shows them in full. A child names its parent,
and a parent counts its children and lists the first that have failed.

The counters of --json add up: enqueued = pending + delayed + reserved + acked +
failed_total + deleted, and failed_total = failed + purged + retried + trimmed. In a queue
that is older than the last three, they cover only the time since the upgrade.

An attempt is acked, released or failed if its handler ended it that way. Otherwise
its outcome is one of these:

- unsettled: it ended without an ack, a release or a fail.
- error: it threw, exited or ran out of memory.
- timed_out: it ran past its time-out.
- crashed: it ended its process.
- interrupted: it lost its node or its script on the command line, its supervisor stopped
  it or fell silent, or an operator freed the job. It is not counted.
- postponed: its handler put it back, or began a sleep or a wait. That spends no
  attempt, so it has no number. Only the last of several is listed.
- stopped: the job was deleted while it ran.`,
		Example: `  pogod queue show mail
  pogod queue show mail --json | jq .pending
  pogod queue show mail 1763849472123-57`,
	}

	ask.Command(con, cmd, takesAnyJob, func(ctx context.Context, q *ask.Question, args []string) error {
		if len(args) == 2 {
			return showJob(ctx, q, args[0], args[1])
		}

		err := ask.Render(ctx, q, onQueue(api.GetQueue, args[0]), printQueue)
		if _, isID := command.ParseJobID(args[0]); isID && err != nil {
			err = fmt.Errorf("%w\nif that is the id of a job, \"pogod queue search %s\" finds its queue", err, args[0])
		}
		return err
	})

	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if len(args) > 1 {
			return ask.Takes(cmd.Use, takesAnyJob...)(cmd, args)
		}
		return ask.Takes(cmd.Use, queueArg)(cmd, args)
	}
	return cmd
}

// printQueue prints a queue for people.
func printQueue(w io.Writer, q *api.Queue, now time.Time, p view.Paint) {
	label := view.Labels(w, p, 8)
	name := p.In(view.Bold, terminal.Line(q.Queue))
	if !q.Ready {
		name += p.In(view.Yellow, " (not ready)")
	}
	if q.Paused || q.HeldUntil != nil {
		name += p.In(view.Yellow, " ("+whyHeldBack(q, now)+": no job starts)")
	}
	label("queue", name)

	ready := fmt.Sprintf("%d ready", q.Pending)
	if q.WaitingSince != nil {
		ready += fmt.Sprintf(" (the next one since %s)", view.Age(now, q.WaitingSince))
	}
	failed := fmt.Sprintf("%d failed", q.Failed)
	if q.Failed > 0 {
		failed = p.In(view.Red, failed)
	}
	label("now", fmt.Sprintf("%s, %d delayed, %d reserved, %s", ready, q.Delayed, q.Reserved, failed))
	namePauseLines(label, q, now, p)
	limitLines(label, q, now)

	label("so far", fmt.Sprintf("%d pushed, %d reserved, %d acked, %d released, %d failed",
		q.Enqueued, q.ReservedTotal, q.Acked, q.Released, q.FailedTotal))
	if q.Postponed > 0 {
		label("", fmt.Sprintf("%d postponed", q.Postponed))
	}
	if q.Replaced > 0 {
		label("", fmt.Sprintf("%d replaced by a later push", q.Replaced))
	}
	if q.Completed+q.IdempotencyKeys > 0 {
		label("kept", fmt.Sprintf("%d completed, %d idempotency keys", q.Completed, q.IdempotencyKeys))
	}
	if q.Expired+q.Duplicates > 0 {
		label("not run", fmt.Sprintf("%d expired, %d duplicates", q.Expired, q.Duplicates))
	}
	if q.Trimmed > 0 {
		label("trimmed", jobs(q.Trimmed, "failed job", "deleted because of the queue's max_failed or retain_failed"))
	}
	if q.Deleted+q.Purged+q.Retried > 0 {
		label("operated", fmt.Sprintf("%d deleted or stopped, %d failed ones deleted, %d retried",
			q.Deleted, q.Purged, q.Retried))
	}
	label("refused", fmt.Sprintf("%d full, %d too large, %d while shutting down, %d for problems of the node",
		q.DroppedFull, q.DroppedPayloadTooLarge, q.DroppedShutdown, q.BackendErrors))

	limit := "no limit of its own"
	if q.MaxPayloadBytes > 0 {
		limit = "at most " + disk.Size(int64(q.MaxPayloadBytes))
	}
	label("payload", limit)
}

// limitLines prints what a queue waits for, its limits and its groups, as far as it has any.
func limitLines(label func(name, text string), q *api.Queue, now time.Time) {
	if q.WaitsFor != "" {
		label("waits", "for "+waitOf(q.WaitsFor))
	}

	var limits []string
	for _, l := range limitsOf(q.Limits) {
		if l.value != "" {
			limits = append(limits, l.name+" "+l.value)
		}
	}
	switch text := strings.Join(limits, ", "); {
	case q.OverrideUntil != nil:
		label("limits",
			fmt.Sprintf("%s (an override ends in %s)", cmp.Or(text, "none"), view.Age(*q.OverrideUntil, &now)))
	case text != "":
		label("limits", text)
	}

	if q.Groups > 0 {
		label("groups", strconv.FormatUint(q.Groups, 10))
	}
}

func showJob(ctx context.Context, q *ask.Question, name, id string) error {
	c := onQueue(api.GetJob, name, id).Expecting("id")
	return ask.Show(ctx, q, c, func(job *api.JobWithTrail) error {
		named := q.NodeNames(ctx)
		job.ReservedBy = named(job.ReservedBy)
		nameNodes(job.History, named)
		for _, earlier := range job.Trail {
			nameNodes(earlier.History, named)
		}

		if job.ID != id {
			q.Colours().Line(q.Stdout, view.Yellow, "%s was retried: this is its newest job", terminal.Line(id))
		}
		printJob(q.Stdout, job, q.Now(), q.Colours())
		printFailedChildren(ctx, q, job)
		printSoFar(ctx, q, &job.ListedJob)
		earlierJobs(q.Stdout, job, q.Now(), q.Colours())
		printErrors(q.Stdout, job, q.Colours())
		return nil
	})
}

func nameNodes(attempts []queuejson.AttemptStatus, named func(id string) string) {
	for i, a := range attempts {
		attempts[i].Node = named(a.Node)
	}
}

// printJob prints a job for people.
func printJob(w io.Writer, job *api.JobWithTrail, now time.Time, p view.Paint) {
	j := &job.ListedJob
	label := func(name, text string) { // nothing for an empty text
		for line := range strings.Lines(text) {
			view.Labels(w, p, 8)(name, terminal.Line(strings.TrimSuffix(line, "\n")))
			name = ""
		}
	}

	label("job", j.ID+" of queue "+j.Queue)
	label("name", j.Name)
	label("group", j.Group)
	label("origin", view.OriginOf(j.Origin))
	if j.OriginalID != j.ID {
		label("retry of", j.OriginalID)
	}
	label("state", stateOf(j, now))
	label("progress", progressOf(j))
	label("waits", jobWait(j))
	label("waits", suspension(j, now))
	familyLines(label, job)
	label("a retry", whereRetryGoesOn(job))
	label("node", j.ReservedBy)
	label("lease", leaseOf(j, now))
	label("pushed", fmt.Sprintf("%s ago, at %s", view.Age(now, &j.PushedAt), j.PushedAt.Format(time.RFC3339)))
	label("options", optionsOf(j))
	label("tags", strings.Join(j.Tags, ", "))
	payloadLines(label, j)
	label("result", terminal.Cut(jobdata.Result(job.Result), longestValue))
	label("reason", j.Reason)
	output := lastOutput(j)
	label("output", output)
	if output == "" && j.EndedAt != nil && j.Attempts > 0 {
		label("output", nothingLogged)
	}

	if hasTimeLine(job) {
		printTimeLine(w, job, now, p)
		return
	}

	var rows [][]view.Cell
	for _, a := range j.History {
		rows = append(rows, attemptRow(&a, now))
	}
	if len(rows) > 0 {
		fmt.Fprintln(w)
		view.Table(w, p, attemptColumns, rows)
	}
}

// payloadLines prints a job's own data if a framework has wrapped it, and else its payload.
func payloadLines(label func(name, text string), j *api.ListedJob) {
	size := disk.Size(int64(j.PayloadBytes))
	data, ok := jobdata.Of(j.Payload)
	if !ok {
		shown := terminal.Cut(j.Payload, longestValue)
		label("payload", shown)
		if uint64(len(shown)) != j.PayloadBytes {
			label("", "("+size+" in all)")
		}
		return
	}

	name := "data"
	for _, line := range data[:min(len(data), mostDataLines)] {
		label(name, terminal.Cut(terminal.Line(line), dataWidth))
		name = ""
	}
	if len(data) > mostDataLines {
		label("", fmt.Sprintf("and %d more", len(data)-mostDataLines))
	}
	label("payload", size+": --json shows it")
}

// hasTimeLine reports whether a job has steps. If its first one has thrown, only an attempt tells of that.
func hasTimeLine(job *api.JobWithTrail) bool {
	namesStep := func(a queuejson.AttemptStatus) bool { return a.FailedStep != "" }
	return len(job.Steps) > 0 || slices.ContainsFunc(job.History, namesStep)
}

var attemptColumns = []string{">ATTEMPT", ">STARTED", ">TOOK", "NODE", "WORKER", "OUTCOME", "REASON", "LAST LINE"}

func attemptRow(a *queuejson.AttemptStatus, now time.Time) []view.Cell {
	number := view.Count(a.Attempt, "")
	if wasPostponed(a) {
		number = view.Plain("-")
	}
	return []view.Cell{
		number, view.Plain(view.Age(now, &a.StartedAt) + " ago"),
		view.Plain(a.EndedAt.Sub(a.StartedAt).String()),
		view.Plain(view.Dash(a.Node)), view.Plain(a.Worker), view.Plain(a.Outcome),
		view.Excerpt(a.Reason, attemptReasonWidth), view.Excerpt(view.LastLine(a.Output), 40),
	}
}

// stateOf describes a job's state, with its time.
func stateOf(j *api.ListedJob, now time.Time) string {
	if j.Stopped {
		return stateTime(j, now) + ": it was deleted while it ran, and did not finish"
	}
	return strings.TrimSuffix(j.State+", "+stateTime(j, now), ", ")
}

// stateTime describes when a job entered its state, or when it is due. It returns "" for a ready job.
func stateTime(j *api.ListedJob, now time.Time) string {
	switch {
	case waitsForever(j):
		return "no time-out"
	case j.DueAt != nil:
		return "in " + view.Age(*j.DueAt, &now)
	case j.ReservedAt != nil && j.Stopping:
		return view.Age(now, j.ReservedAt) + " ago, asked to stop"
	case queue.IsOffer(j.Worker):
		return view.Age(now, j.ReservedAt) + " ago, offered to a remote worker"
	case j.ReservedAt != nil:
		return view.Age(now, j.ReservedAt) + " ago, by " + terminal.Line(j.Worker)
	case j.Stopped:
		return "stopped " + view.Age(now, j.EndedAt) + " ago"
	case j.EndedAt != nil:
		return view.Age(now, j.EndedAt) + " ago"
	}
	return ""
}

// leaseOf says until when a remote worker may hold a job. It returns "" for any other job.
func leaseOf(j *api.ListedJob, now time.Time) string {
	if j.LeaseEndsAt == nil {
		return ""
	}
	return fmt.Sprintf("ends in %s; if %s has vanished: pogod queue free %s %s",
		view.Age(*j.LeaseEndsAt, &now), j.Worker, terminal.ShellWord(j.Queue), j.ID)
}

func optionsOf(j *api.ListedJob) string {
	text := fmt.Sprint("priority ", j.Priority)
	if j.MaxAttempts != nil {
		text += fmt.Sprint(", max_attempts ", *j.MaxAttempts)
	}
	if j.MaxCrashes != nil {
		text += fmt.Sprint(", max_crashes ", *j.MaxCrashes)
	}
	if len(j.Backoff) > 0 {
		text += fmt.Sprintf(", backoff %v s", j.Backoff)
	}
	if j.Timeout > 0 {
		text += fmt.Sprintf(", timeout %v s", j.Timeout)
	}
	if j.ExpiresAt != nil {
		text += ", expires at " + j.ExpiresAt.Format(time.RFC3339)
	}

	if j.UniqueKey != "" {
		text += fmt.Sprintf(", unique_key %q", j.UniqueKey)
	}
	if j.UniqueFor > 0 {
		text += fmt.Sprintf(" for %v s", j.UniqueFor)
	}
	return text
}

// lastOutput goes back to an attempt that has any. Laravel fails a crashed job in a further attempt, which is silent.
func lastOutput(j *api.ListedJob) string {
	if j.Output != "" || j.EndedAt == nil {
		return j.Output
	}
	for _, a := range slices.Backward(j.History) {
		if a.Output != "" {
			return fmt.Sprintf("of attempt %d:\n%s", a.Attempt, a.Output)
		}
	}
	return ""
}
