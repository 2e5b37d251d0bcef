package cli

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"pogod/server/api"
)

func (p *program) queue() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "queue",
		Short: "Show and manage the queues and jobs of a running node",
		Long: `These commands ask the admin endpoint of a running node. In a cluster you can ask any
node. A change applies to the whole cluster. A command shows that node's state, which
includes every change that the node has confirmed.

The filters --since and --before take an age, such as 7d, a past local time, such as
'2026-03-01 14:30', or "reload": the last reload or start of the node that you ask.
"previous-reload" is the one before that.`,
		Example: `  pogod queue ls
  pogod queue push mail '{"to":"ada@example.org"}'
  pogod queue failed mail
  pogod queue retry mail --all`,
	}

	return group(cmd, p.queueLs(), p.queueShow(), p.queuePeek(), p.queueFailed(), p.queueReasons(), p.queueSearch(),
		p.queuePush(), p.queueRetry(), p.queueRerun(), p.queueRun(), p.queuePause(), p.queueResume(), p.queueDrain(),
		queueSignal(p), queueStack(p), queueOutput(p), p.queueGroups(), p.queueLimit(),
		p.queueForget(), p.queuePurge(), p.queueClear(), p.queueDelete(), p.queueRemove())
}

func (p *program) queueLs() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "ls",
		Short: "List the queues",
		Long: `ls lists the queues that are declared or hold a job. It shows how many jobs are ready,
delayed, reserved by a worker, failed and acked, and how long the oldest ready job has
waited. A queue that delivers no job because of a pause, a hold or a limit says so.`,
		Example: `  pogod queue ls
  pogod queue ls --json | jq -r '.queues[] | select(.failed > 0) | .queue'`,
	}

	return p.asking(cmd, nil, func(ctx context.Context, q *question, _ []string) error {
		return show(ctx, q, To(api.ListQueues).Expecting("queues"), func(doc *api.QueueList) error {
			queues(q.Stdout, doc.Queues, q.now(), q.colours())
			return nil
		})
	})
}

func (p *program) queueForget() *cobra.Command {
	cmd := &cobra.Command{
		Use:     "forget QUEUE ID",
		Short:   "Delete a failed job",
		Long:    `forget permanently deletes one failed job.`,
		Example: `  pogod queue forget mail 1763849472123-57`,
	}

	return p.asking(cmd, []string{queueArg, jobArg}, func(ctx context.Context, q *question, args []string) error {
		return removed(ctx, q, onQueue(api.ForgetFailed, args[0], args[1]), "failed job", "deleted")
	})
}

func (p *program) queueDelete() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "delete QUEUE ID",
		Short: "Delete a job, or stop a running one",
		Long: `delete permanently deletes one ready, delayed or failed job. A running job is asked to
stop: PHP is interrupted as at a time-out, and the job is not tried again.

A job that sleeps or waits for a signal is delayed. If you delete it, its remaining steps
never run, and nothing undoes those that it has done.`,
		Example: `  pogod queue delete mail 1763849472123-57`,
	}

	return p.asking(cmd, []string{queueArg, anyJobArg}, func(ctx context.Context, q *question, args []string) error {
		done := "deleted"
		if j := q.glanceAt(ctx, args[0], args[1]); j.Awaits != nil {
			done += fmt.Sprintf(": its steps after %s will not run", awaited(j.Awaits))
		}
		return removed(ctx, q, onQueue(api.DeleteJob, args[0], args[1]), "job", done)
	})
}

func (p *program) queueRemove() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "remove QUEUE",
		Short: "Remove an unused queue",
		Long: `remove removes a queue that has no jobs, with its statistics, completed jobs and
idempotency keys. The queue must be one that a push created, or one that is no longer in
the configuration. A queue that a push created is created again by the next push. It is
also removed automatically after it has been empty for a day.`,
		Example: `  pogod queue remove sms
  pogod queue clear sms --yes && pogod queue purge sms --yes && pogod queue remove sms`,
	}

	return p.asking(cmd, []string{queueArg}, func(ctx context.Context, q *question, args []string) error {
		return change(ctx, q, onQueue(api.RemoveQueue, args[0]), clean(args[0])+" is removed")
	})
}

// fetchQueue returns a queue as the node sees it.
func (q *question) fetchQueue(ctx context.Context, name string) (*api.Queue, error) {
	doc, err := fetch(ctx, q.node, onQueue(api.GetQueue, name))
	return &doc, err
}

// removed makes a call whose answer is a number of jobs, and prints that.
func removed[B any](ctx context.Context, q *question, c Call[B, api.Removed], kind, what string) error {
	return show(ctx, q, c, func(r *api.Removed) error {
		if r.Stopping {
			what = "asked to stop"
		}
		return q.printf("%s\n", jobs(r.Count, kind, what))
	})
}

// jobs writes a count, such as "3 failed jobs deleted".
func jobs(n uint64, kind, what string) string { return counted(n, kind) + " " + what }

// onQueue returns the call of an operation on a queue, which is the first of the names.
func onQueue[B, A any](op api.Operation[B, A], names ...string) Call[B, A] {
	return To(op, names...).About("queue", names[0])
}
