package queuecmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/textfile"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

// What the commands do with the trail of a job: they run it again, correct it, and print what came before.

func rerunCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "rerun QUEUE ID",
		Short: "Run a completed or stopped job again",
		Long: `rerun replaces a completed or stopped job with a new job, and prints the new id. The job
does all its work again, also its steps and sleeps. It keeps only its signals. The old id
then leads to the new job.

A completed job keeps only the first 16 KiB of its payload. If it had more, it can run
again only with "pogod queue retry --payload-file". A job stays as it is while another job
has its unique key, or the queue is full.

rerun takes only the newest id of a job. So if you repeat the command, the job does not
run twice.`,
		Example: `  pogod queue rerun mail 1763849472123-57`,
	}

	return ask.Command(con, cmd, takesEndedJob, func(ctx context.Context, q *ask.Question, args []string) error {
		return replaceJob(ctx, q, args[0], args[1], onQueue(api.RerunJob, args[0], args[1]))
	})
}

// replaceJob is newJob for a call that may replace a completed job. Such a job loses its steps, unlike a failed one.
func replaceJob[B any](ctx context.Context, q *ask.Question, name, id string, c remote.Call[B, api.Pushed]) error {
	old := jobForMessage(ctx, q, name, id)
	if err := newJob(ctx, q, c); err != nil {
		return err
	}
	if old.State == queue.IsCompleted.String() && old.StepCount > 0 {
		fmt.Fprintln(q.Stderr, "the new job does all its steps and sleeps again, and keeps only its signals")
	}
	return nil
}

// correct retries a job with the payload in a file. "-" is standard input.
func correct(ctx context.Context, q *ask.Question, name, id, file string, fromStart bool) error {
	payload, err := readPayload(ctx, q, "--payload-file", file)
	if err != nil {
		return err
	}
	payload = asPayload(q, payload)
	if len(payload) == 0 { // as after a pipe that has failed; the job would lose its only payload
		return errors.New("--payload-file is empty, so the job was left as it is")
	}
	if isWideJSON(payload) {
		return fmt.Errorf("--payload-file %w", textfile.ErrEncoding)
	}

	body := map[string]any{}
	if fromStart {
		body["from_start"] = true
	}
	c := onQueue(api.CorrectJob, name, id)
	if c.Body, err = pushBody(payload, body); err != nil {
		return err
	}
	return replaceJob(ctx, q, name, id, c)
}

// earlierJobs prints the trail of a job for people, if it has one.
func earlierJobs(w io.Writer, j *api.JobWithTrail, now time.Time, p view.Paint) {
	if len(j.Trail) == 0 {
		return
	}

	var jobs, attempts [][]view.Cell
	for _, e := range j.Trail {
		then := "retried"
		if e.Corrected {
			then = "retried with a corrected payload"
		}
		jobs = append(jobs, []view.Cell{
			view.Plain(e.ID), view.Plain(view.Age(now, &e.EndedAt) + " ago"), view.Plain(e.Outcome),
			view.Count(e.Attempts, ""), view.Plain(then),
			view.Excerpt(e.Reason, 50),
		})
		for _, a := range e.History {
			attempts = append(attempts, append([]view.Cell{view.Plain(e.ID)}, attemptRow(&a, now)...))
		}
	}

	fmt.Fprintln(w)
	view.Table(w, p, []string{"EARLIER JOB", ">ENDED", "OUTCOME", ">ATTEMPTS", "THEN", "REASON"}, jobs)
	if j.TrailOmitted > 0 {
		p.Line(w, view.Dim, "%s before these: not kept", view.Counted(j.TrailOmitted, "job"))
	}
	if len(attempts) > 0 && !hasTimeLine(j) { // otherwise the time line has them
		fmt.Fprintln(w)
		view.Table(w, p, append([]string{"EARLIER JOB"}, attemptColumns...), attempts)
	}
}
