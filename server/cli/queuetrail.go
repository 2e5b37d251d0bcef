package cli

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
)

// What the commands do with the trail of a job: they run it again, correct it, and print what came before.

const rerunArg = "the id of a completed or stopped job"

func (p *program) queueRerun() *cobra.Command {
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

	return p.asking(cmd, []string{queueArg, rerunArg}, func(ctx context.Context, q *question, args []string) error {
		return replaceJob(ctx, q, args[0], args[1], onQueue(api.RerunJob, args[0], args[1]))
	})
}

// replaceJob is newJob for a call that may replace a completed job. Such a job loses its steps, unlike a failed one.
func replaceJob[B any](ctx context.Context, q *question, name, id string, c Call[B, api.Pushed]) error {
	old := q.glanceAt(ctx, name, id)
	if err := newJob(ctx, q, c); err != nil {
		return err
	}
	if old.State == queue.IsCompleted.String() && old.StepCount > 0 {
		fmt.Fprintln(q.Stderr, "the new job does all its steps and sleeps again, and keeps only its signals")
	}
	return nil
}

// correct retries a job with the payload in a file. "-" is standard input. body has the other members of the request.
func (q *question) correct(ctx context.Context, name, id, file string, body map[string]any) error {
	payload, err := q.readPayload(ctx, "--payload-file", file)
	if err != nil {
		return err
	}
	payload = q.asPayload(payload)
	if len(payload) == 0 { // as after a pipe that has failed; the job would lose its only payload
		return errors.New("--payload-file is empty, so the job was left as it is")
	}
	if isWideJSON(payload) {
		return fmt.Errorf("--payload-file %w", textfile.ErrEncoding)
	}

	c := onQueue(api.CorrectJob, name, id)
	if c.Body, err = pushBody(payload, body); err != nil {
		return err
	}
	return replaceJob(ctx, q, name, id, c)
}

// earlierJobs prints the trail of a job for people, if it has one.
func earlierJobs(w io.Writer, j *api.JobWithTrail, now time.Time, p paint) {
	if len(j.Trail) == 0 {
		return
	}

	var jobs, attempts [][]cell
	for _, e := range j.Trail {
		then := "retried"
		if e.Corrected {
			then = "retried with a corrected payload"
		}
		jobs = append(jobs, []cell{
			plain(e.ID), plain(age(now, &e.EndedAt) + " ago"), plain(e.Outcome), count(e.Attempts, ""), plain(then),
			excerpt(e.Reason, 50),
		})
		for _, a := range e.History {
			attempts = append(attempts, append([]cell{plain(e.ID)}, attemptRow(&a, now)...))
		}
	}

	fmt.Fprintln(w)
	table(w, p, []string{"EARLIER JOB", ">ENDED", "OUTCOME", ">ATTEMPTS", "THEN", "REASON"}, jobs)
	if j.TrailOmitted > 0 {
		p.line(w, dim, "%s before these: not kept", counted(j.TrailOmitted, "job"))
	}
	if len(attempts) > 0 && len(j.Steps) == 0 { // otherwise the time line has them
		fmt.Fprintln(w)
		table(w, p, append([]string{"EARLIER JOB"}, attemptColumns...), attempts)
	}
}
