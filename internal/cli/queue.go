package cli

import (
	"context"

	"github.com/spf13/cobra"

	"pogod/internal/admin"
)

func (p *program) queue() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "queue",
		Short: "Show the queues of a running node, push, pause and clear them, and deal with failed jobs",
		Long: `These commands ask the admin endpoint of a running node. In a cluster any node will
do: what is changed is changed for all, and what is shown is that node's state,
with all that it answered before.`,
		Example: `  pogod queue ls
  pogod queue push mail '{"to":"ada@example.org"}'
  pogod queue failed mail
  pogod queue retry mail --all`,
	}

	return group(cmd, p.queueLs(), p.queueShow(), p.queuePeek(), p.queueFailed(), p.queueReasons(),
		p.queuePush(), p.queueRetry(), p.queuePause(), p.queueResume(), p.queueDrain(),
		p.queueForget(), p.queuePurge(), p.queueClear(), p.queueDelete(), p.queueRemove())
}

func (p *program) queueLs() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "ls",
		Short: "List the queues",
		Long: `ls lists the queues that are declared or hold a job: how many jobs are ready, not due
yet, with a worker, failed and acked, and since when the oldest ready one waits.`,
		Example: `  pogod queue ls
  pogod queue ls --json | jq -r '.queues[] | select(.failed > 0) | .queue'`,
	}

	return p.asking(cmd, nil, func(ctx context.Context, q *question, _ []string) error {
		return show(ctx, q, reading(admin.QueuesPath).expecting("queues", anyValue), func(doc *admin.QueueList) error {
			queues(q.Stdout, doc.Queues, q.now(), q.colours())
			return nil
		})
	})
}

func (p *program) queuePause() *cobra.Command {
	return p.pausing(&cobra.Command{
		Use:   "pause QUEUE",
		Short: "Hand out no more jobs of a queue",
		Long: `pause has nothing more handed to workers from a queue, on any node, until it is
resumed. Jobs that run go on, pushes are accepted, delayed jobs become ready. It
stays paused through restarts.`,
		Example: `  pogod queue pause mail`,
	}, "paused")
}

func (p *program) queueResume() *cobra.Command {
	return p.pausing(&cobra.Command{
		Use:     "resume QUEUE",
		Short:   "Hand out the jobs of a paused queue again",
		Long:    `resume ends a pause. A queue that is not paused stays as it is.`,
		Example: `  pogod queue resume mail`,
	}, "resumed")
}

// pausing completes pause or resume. The command's name is also the end of its path.
func (p *program) pausing(cmd *cobra.Command, done string) *cobra.Command {
	return p.asking(cmd, []string{queueArg}, func(ctx context.Context, q *question, args []string) error {
		return q.change(ctx, onQueue(posting, args[0], cmd.Name()), clean(args[0])+" is "+done)
	})
}

func (p *program) queueForget() *cobra.Command {
	cmd := &cobra.Command{
		Use:     "forget QUEUE ID",
		Short:   "Delete a failed job",
		Long:    `forget deletes one failed job, for good.`,
		Example: `  pogod queue forget mail 1763849472123-57`,
	}

	return p.asking(cmd, []string{queueArg, jobArg}, func(ctx context.Context, q *question, args []string) error {
		return q.removed(ctx, onQueue(deleting, args[0], "failed", args[1]), "failed job", "deleted")
	})
}

func (p *program) queueDelete() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "delete QUEUE ID",
		Short: "Delete a job, or stop one that runs",
		Long: `delete deletes one job that is ready, delayed or failed, for good. One that a worker
has is asked to stop: PHP is interrupted as at a time-out, and the job is not tried
again.`,
		Example: `  pogod queue delete mail 1763849472123-57`,
	}

	return p.asking(cmd, []string{queueArg, anyJobArg}, func(ctx context.Context, q *question, args []string) error {
		return q.removed(ctx, onQueue(deleting, args[0], "jobs", args[1]), "job", "deleted")
	})
}

func (p *program) queueRemove() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "remove QUEUE",
		Short: "Remove a queue that nobody needs",
		Long: `remove removes a queue without jobs, with its figures: one that a push made, and that the
next one would make again, or one that was taken out of the configuration. Those that a
push made go by themselves when they were empty for a day. Its completed jobs and its
idempotency keys go with it.`,
		Example: `  pogod queue remove sms
  pogod queue clear sms --yes && pogod queue purge sms --yes && pogod queue remove sms`,
	}

	return p.asking(cmd, []string{queueArg}, func(ctx context.Context, q *question, args []string) error {
		return q.change(ctx, onQueue(deleting, args[0]), clean(args[0])+" is removed")
	})
}

// fetchQueue returns a queue as the node sees it.
func (q *question) fetchQueue(ctx context.Context, name string) (*admin.Queue, error) {
	return fetch[*admin.Queue](ctx, q.node, onQueue(reading, name))
}

// removed makes a call whose answer is a number of jobs, and prints that.
func (q *question) removed(ctx context.Context, c call, kind, what string) error {
	return show(ctx, q, c, func(r *admin.Removed) error {
		if r.Stopping {
			what = "asked to stop"
		}
		return q.printf("%s\n", jobs(r.Count, kind, what))
	})
}

// jobs writes a count, such as "3 failed jobs deleted".
func jobs(n uint64, kind, what string) string { return counted(n, kind) + " " + what }
