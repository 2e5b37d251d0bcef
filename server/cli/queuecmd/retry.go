package queuecmd

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
)

func retryCommand(con *console.Console) *cobra.Command {
	var all, dry, yes, fromStart bool
	var which jobFilter
	var payloadFile console.OnceFlag
	cmd := &cobra.Command{
		Use:   "retry QUEUE ID",
		Short: "Retry failed jobs as new jobs",
		Long: `retry replaces a failed job with a new job, and prints the new id. The new job is ready
at once, and has all its attempts again. A job stays failed while another job has its
unique key. The old id leads to the new job in "pogod queue show" and "pogod queue search".
retry itself takes only the newest id, so the job does not run twice if you repeat it.

A job with steps keeps their results, and goes on at the step that failed. With
--from-start it does all its steps, sleeps and waits again, and keeps only its signals.
A parent runs its failed and cancelled children again. With --from-start it drops its
failed children, and pushes all of them anew.

--payload-file gives the new job a corrected payload: all bytes of the file, including a
final newline. They must be UTF-8, or UTF-16 with a byte order mark. JSON loses such a
mark. That needs the role admin, and also works for a completed or stopped job, which
always does its steps again.

--all retries all jobs that have failed so far, the oldest first, and prints how many.
Jobs that fail again meanwhile are not retried twice. The flags filter the jobs. If the
queue becomes full, retry stops, and you can run it again later. It leaves out a child
whose parent has gone on without it, or is gone.

--all-queues takes the failed jobs of all queues. With it, or with --reason, --since,
--search, --name-contains or --all --from-start, retry on a terminal shows the jobs and
asks first.

` + wideHelp + `

A job keeps its first id, the last 100 jobs that it has replaced, their first error and
their last 20 attempts, in less than 90 KiB. A retry of a failed job may take the queue
beyond max_bytes. The payload of a schedule's own run cannot be corrected.`,
		Example: `  pogod queue retry mail 1763849472123-57
  pogod queue retry mail 1763849472123-57 --payload-file corrected.json
  pogod queue retry orders 1763849472123-58 --from-start
  pogod queue retry mail --all
  pogod queue retry mail --all --error 'timed out' --before 1h --dry-run
  pogod queue retry --all-queues --since reload`,
	}

	ask.Command(con, cmd, takesFailedJob, func(ctx context.Context, q *ask.Question, args []string) error {
		which.state = "failed"
		switch {
		case which.needsSearch() && payloadFile != "":
			return console.Usage("--payload-file is for one job: give its queue and ID, and no filter")
		case payloadFile != "":
			return correct(ctx, q, args[0], args[1], string(payloadFile), fromStart)
		case fromStart && (all || which.needsSearch()):
			return changeMany(ctx, q, args, which, restartingJobs, consent{yes, dry})
		case fromStart:
			return newJob(ctx, q, onQueue(api.RestartFailed, args[0], args[1]))
		case which.needsSearch():
			return changeMany(ctx, q, args, which, retryingJobs, consent{yes, dry})
		case all && dry:
			return dryRunOn(ctx, q, args[0], which, "retried")
		case all:
			return retryAll(ctx, q, args[0], which)
		}
		return retryOne(ctx, q, args[0], args[1])
	})

	cmd.Flags().BoolVar(&all, "all", false, "retry all failed jobs of the queue; give no ID")
	cmd.Flags().BoolVar(&dry, "dry-run", false, "with --all: only count the jobs, and retry none")
	cmd.Flags().Var(&payloadFile, "payload-file", "retry with the payload in this `file`; -: standard input")
	cmd.Flags().BoolVar(&fromStart, "from-start", false, "do the steps again that the jobs have done")
	cmd.Flags().BoolVar(&yes, "yes", false, "do not ask for confirmation")
	which.flags(cmd)
	which.searchFlags(cmd)
	needAll(cmd, "name", "tag", "group", "text", "error", "before", "since", "reason", "name-contains", "search")

	cmd.Args = func(cmd *cobra.Command, args []string) error {
		switch chosen := which != (jobFilter{}) || cmd.Flags().Changed("before") || dry; {
		case all && payloadFile != "":
			return console.Usage("--payload-file is for one job: give its ID, and leave out --all")
		case all:
			return ask.Takes("retry QUEUE --all", queueArg)(cmd, args)
		case chosen:
			return console.Usage("filters and --dry-run need --all: add it, and give no ID")
		}
		return ask.Takes(cmd.Use, takesFailedJob...)(cmd, args)
	}
	return which.orAllQueues(cmd)
}

// retryOne retries one job, and says what that does to its children.
func retryOne(ctx context.Context, q *ask.Question, name, id string) error {
	before := jobForMessage(ctx, q, name, id)
	if err := newJob(ctx, q, onQueue(api.RetryFailed, name, id)); err != nil {
		return err
	}
	if effect := childrenOfRetry(&before); effect != "" {
		fmt.Fprintln(q.Stderr, "the new job", effect)
	}
	if before.Parent != nil {
		fmt.Fprintln(q.Stderr, "if its parent has failed, retry that too:", terminal.Line(parentOf(before.Parent)))
	}
	return nil
}

// retryAll retries failed jobs of a queue, all in one request.
func retryAll(ctx context.Context, q *ask.Question, name string, which jobFilter) error {
	c := onQueue(api.RetryAllFailed, name)
	c.Progress = countdown(ctx, q, name, "failed jobs left", which.among)

	body := struct {
		api.Retry
		Before any `json:"before,omitempty"` // seconds, or a time
	}{Retry: api.Retry{
		Name: string(which.name), Tag: string(which.tag), Text: string(which.text), Error: string(which.reason),
		Group: string(which.group),
	}}
	if !which.before.At.IsZero() {
		body.Before = which.before.String()
	} else if which.before.Age > 0 {
		body.Before = which.before.Age.Seconds()
	}

	return showRemoved(ctx, q, c.SendingAny(body), "failed job", "retried")
}
