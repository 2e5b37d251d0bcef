package cli

import (
	"context"
	"encoding/json"

	"github.com/spf13/cobra"

	"pogod/server/api"
)

func (p *program) queueRetry() *cobra.Command {
	var all, dry, yes, fromStart bool
	var which jobFilter
	var payloadFile onceFlag
	cmd := &cobra.Command{
		Use:   "retry QUEUE ID",
		Short: "Retry failed jobs as new jobs",
		Long: `retry replaces a failed job with a new job, and prints the new id. The new job is ready
at once, and has all its attempts again. A job stays failed while another job has its
unique key. The old id leads to the new job in "pogod queue show" and "pogod queue search".
retry itself takes only the newest id, so the job does not run twice if you repeat it.

A job with steps keeps their results, and goes on at the step that failed. With
--from-start it does all its steps, sleeps and waits again, and keeps only its signals.

--payload-file gives the new job a corrected payload: all bytes of the file, including a
final newline. They must be UTF-8, or UTF-16 with a byte order mark. JSON loses such a
mark. That needs the role admin, and also works for a completed or stopped job, which
always does its steps again.

--all retries all jobs that have failed so far, the oldest first, and prints how many.
Jobs that fail again meanwhile are not retried twice. The flags filter the jobs. If the
queue becomes full, retry stops, and you can run it again later.

--all-queues takes the failed jobs of all queues. With it, or with --reason, --since,
--search, --name-contains or --all --from-start, retry on a terminal shows the jobs and
asks first.`,
		Example: `  pogod queue retry mail 1763849472123-57
  pogod queue retry mail 1763849472123-57 --payload-file corrected.json
  pogod queue retry orders 1763849472123-58 --from-start
  pogod queue retry mail --all
  pogod queue retry mail --all --error 'timed out' --before 1h --dry-run
  pogod queue retry --all-queues --since reload`,
	}

	p.asking(cmd, []string{queueArg, jobArg}, func(ctx context.Context, q *question, args []string) error {
		which.state = "failed"
		switch {
		case which.needsSearch() && payloadFile != "":
			return usage("--payload-file is for one job: give its queue and ID, and no filter")
		case fromStart && (all || which.needsSearch()):
			return orWithoutRestart(q.node, q.changeMany(ctx, args, which, restartingJobs, consent{yes, dry}))
		case fromStart:
			return orWithoutRestart(q.node, q.restart(ctx, args[0], args[1], string(payloadFile)))
		case which.needsSearch():
			return q.changeMany(ctx, args, which, retryingJobs, consent{yes, dry})
		case all && dry:
			return q.dryRunOn(ctx, args[0], which, "retried")
		case all:
			return q.retryAll(ctx, args[0], which)
		case payloadFile != "":
			return q.correct(ctx, args[0], args[1], string(payloadFile), map[string]any{})
		}
		return newJob(ctx, q, onQueue(api.RetryFailed, args[0], args[1]))
	})

	cmd.Flags().BoolVar(&all, "all", false, "retry all failed jobs of the queue; give no ID")
	cmd.Flags().BoolVar(&dry, "dry-run", false, "with --all: only count the jobs, and retry none")
	cmd.Flags().Var(&payloadFile, "payload-file", "retry with the payload in this `file`; -: standard input")
	cmd.Flags().BoolVar(&fromStart, "from-start", false, "do the steps again that the jobs have done")
	cmd.Flags().BoolVar(&yes, "yes", false, "do not ask for confirmation")
	which.flags(cmd)
	which.searchFlag(cmd)
	cmd.Flags().Lookup("error").Value = retryErrorFlag{&which.reason}
	needAll(cmd, "name", "tag", "group", "text", "error", "before", "since", "reason", "name-contains", "search")

	cmd.Args = func(cmd *cobra.Command, args []string) error {
		switch chosen := which != (jobFilter{}) || cmd.Flags().Changed("before") || dry; {
		case all && payloadFile != "":
			return usage("--payload-file is for one job: give its ID, and leave out --all")
		case all:
			return takes("retry QUEUE --all", queueArg)(cmd, args)
		case chosen:
			return usage("filters and --dry-run need --all: add it, and give no ID")
		}
		return takes(cmd.Use, queueArg, jobArg)(cmd, args)
	}
	return which.orAllQueues(cmd)
}

// restart retries one job from the start, with a corrected payload if there is a file.
func (q *question) restart(ctx context.Context, name, id, payloadFile string) error {
	if payloadFile != "" {
		return q.correct(ctx, name, id, payloadFile, map[string]any{"from_start": true})
	}
	return newJob(ctx, q, onQueue(api.RestartFailed, name, id))
}

func orWithoutRestart(node *target, err error) error {
	return orBeforeSteps(node, err, "leave out --from-start, because there every retry is from the start")
}

// retryAll retries failed jobs of a queue, all in one request.
func (q *question) retryAll(ctx context.Context, name string, which jobFilter) (err error) {
	c := onQueue(api.RetryAllFailed, name)
	c.Progress = q.countdown(ctx, name, "failed jobs left", which.among)

	body := struct {
		api.Retry
		Before any `json:"before,omitempty"` // seconds, or a time
	}{Retry: api.Retry{
		Name: string(which.name), Tag: string(which.tag), Text: string(which.text), Error: string(which.reason),
		Group: string(which.group),
	}}
	if !which.before.at.IsZero() {
		body.Before = which.before.String()
	} else if which.before.age > 0 {
		body.Before = which.before.age.Seconds()
	}

	if c.Body, err = json.Marshal(body); err != nil {
		return err
	}
	return removed(ctx, q, c, "failed job", "retried")
}
