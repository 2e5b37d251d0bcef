// Package queuecmd has the commands below "pogod queue".
package queuecmd

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

// Command returns "pogod queue".
func Command(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "queue",
		Short: "Show and manage the queues and jobs of a running node",
		Long: `These commands ask the admin endpoint of a running node. In a cluster you can ask any
node. A change applies to the whole cluster. A command shows that node's state, which
includes every change that the node has confirmed.

The filters --since and --before take an age, such as 7d, a past local time, such as
'2026-03-01 14:30', or "reload": the last reload or start of the node that you ask.
"previous-reload" is the one before that. Both are refused where remote workers run.`,
		Example: `  pogod queue ls
  pogod queue push mail '{"to":"ada@example.org"}'
  pogod queue failed mail
  pogod queue retry mail --all`,
	}

	return console.Group(cmd, lsCommand(con), showCommand(con), peekCommand(con), failedCommand(con),
		reasonsCommand(con), searchCommand(con), forecastCommand(con), childrenCommand(con),
		pushCommand(con), retryCommand(con), rerunCommand(con), runCommand(con), pauseCommand(con), resumeCommand(con),
		drainCommand(con), workersCommand(con), awaitReleaseCommand(con), freeCommand(con),
		signalCommand(con), stackCommand(con), outputCommand(con), groupsCommand(con), limitCommand(con),
		forgetCommand(con), purgeCommand(con), clearCommand(con), deleteCommand(con), removeCommand(con))
}

func lsCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "ls",
		Short: "List the queues",
		Long: `ls lists the queues that are declared or hold a job. It shows how many jobs are ready,
delayed, reserved by a worker, failed and acked, and how long the oldest ready job has
waited. A queue that delivers no job because of a pause, a hold or a limit says so.
A second table lists the names that are paused. Their jobs count as delayed.
"pogod queue forecast" says when the ready jobs will be gone.`,
		Example: `  pogod queue ls
  pogod queue ls --json | jq -r '.queues[] | select(.failed > 0) | .queue'`,
	}

	return ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, _ []string) error {
		return ask.Show(ctx, q, remote.To(api.ListQueues).Expecting("queues"), func(doc *api.QueueList) error {
			PrintQueues(q.Stdout, doc.Queues, q.Now(), q.Colours())
			return nil
		})
	})
}

func forgetCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "forget QUEUE ID",
		Short:   "Delete a failed job",
		Long:    `forget permanently deletes one failed job. Its children that wait or run go on without it.`,
		Example: `  pogod queue forget mail 1763849472123-57`,
	}

	return ask.Command(con, cmd, takesFailedJob, func(ctx context.Context, q *ask.Question, args []string) error {
		return showRemoved(ctx, q, onQueue(api.ForgetFailed, args[0], args[1]), "failed job", "deleted")
	})
}

func deleteCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "delete QUEUE ID",
		Short: "Delete a job, or stop a running one",
		Long: `delete permanently deletes one ready, delayed or failed job. A running job is asked to
stop: PHP is interrupted as at a time-out, and the job is not tried again. A remote
worker hears of it only at its next touch or step, and may finish the job first. Under
"pogod work", its process is killed within seconds.

A job that sleeps or waits for a signal is delayed. If you delete it, its remaining steps
never run, and nothing undoes those that it has done. Deleting a parent cancels its
children that have not ended, and theirs. Those of a failed parent go on without it.`,
		Example: `  pogod queue delete mail 1763849472123-57`,
	}

	return ask.Command(con, cmd, takesAnyJob, func(ctx context.Context, q *ask.Question, args []string) error {
		before := jobForMessage(ctx, q, args[0], args[1])
		return ask.Show(ctx, q, onQueue(api.DeleteJob, args[0], args[1]), func(r *api.Removed) error {
			return q.Printf("%s\n", jobs(r.Count, "job", effectOfDelete(&before.ListedJob, r)+childrenOfDelete(&before)))
		})
	})
}

// effectOfDelete says what has become of a job, given how it was before.
func effectOfDelete(j *api.ListedJob, r *api.Removed) string {
	switch {
	case r.Stopping && isSupervised(j.Worker):
		return "asked to stop: its supervisor kills its process, unless the job ends first"
	case r.Stopping && j.LeaseEndsAt != nil:
		return "asked to stop: its remote worker hears of it only at its next touch or step, and may finish it first"
	case r.Stopping:
		return "asked to stop"
	case j.Awaits != nil:
		return fmt.Sprintf("deleted: its steps after %s will not run", awaited(j.Awaits))
	}
	return "deleted"
}

func removeCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "remove QUEUE",
		Short: "Remove an unused queue",
		Long: `remove removes a queue that has no jobs, with its statistics, completed jobs and
idempotency keys. The queue must be one that a push created, or one that is no longer in
the configuration. A queue that a push created is created again by the next push. It is
also removed automatically after it has been empty for a day, and keeps no job by age.`,
		Example: `  pogod queue remove sms
  pogod queue clear sms --yes && pogod queue purge sms --yes && pogod queue remove sms`,
	}

	return ask.Command(con, cmd, []ask.Arg{queueArg}, func(ctx context.Context, q *ask.Question, args []string) error {
		return ask.Change(ctx, q, onQueue(api.RemoveQueue, args[0]), terminal.Line(args[0])+" is removed")
	})
}

// fetchQueue returns a queue as the node sees it.
func fetchQueue(ctx context.Context, q *ask.Question, name string) (*api.Queue, error) {
	doc, err := remote.Fetch(ctx, q.Node, onQueue(api.GetQueue, name))
	return &doc, err
}

// showRemoved makes a call whose answer is a number of jobs, and prints that.
func showRemoved[B any](ctx context.Context, q *ask.Question, c remote.Call[B, api.Removed], kind, what string) error {
	return ask.Show(ctx, q, c, func(r *api.Removed) error {
		return q.Printf("%s\n", jobs(r.Count, kind, what))
	})
}

// jobs writes a count, such as "3 failed jobs deleted".
func jobs(n uint64, kind, what string) string { return view.Counted(n, kind) + " " + what }

// onQueue returns the call of an operation on a queue, which is the first of the names.
func onQueue[B, A any](op api.Operation[B, A], names ...string) remote.Call[B, A] {
	return remote.To(op, names...).About("queue", names[0])
}

// countdown returns a Call.Progress that shows how many jobs of a queue are left.
func countdown(
	ctx context.Context, q *ask.Question, name, what string, left func(*api.Queue) uint64,
) func(*console.Line) {
	return func(l *console.Line) {
		if doc, err := fetchQueue(ctx, q, name); err == nil {
			l.Write("%s: %d %s", terminal.Line(name), left(doc), what)
		}
	}
}

// PrintQueues prints a table of queues for people.
func PrintQueues(w io.Writer, list []api.Queue, now time.Time, p view.Paint) {
	if len(list) == 0 {
		p.Line(w, view.Dim, "no queue")
		return
	}

	var rows [][]view.Cell
	for _, q := range list {
		name := view.Plain(q.Queue)
		if !q.Ready {
			name = view.Styled(name.Text+" (not ready)", view.Yellow)
		}
		if why := whyHeldBack(&q, now); why != "" {
			name = view.Styled(name.Text+" ("+why+")", view.Yellow)
		}
		rows = append(rows, []view.Cell{
			name, view.Count(q.Pending, ""), view.Count(q.Delayed, ""), view.Count(q.Reserved, view.Green),
			view.Count(q.Failed, view.Red), view.Count(q.Acked, ""), view.Plain(view.Age(now, q.WaitingSince)),
		})
	}
	view.Table(w, p, []string{"QUEUE", ">READY", ">DELAYED", ">RESERVED", ">FAILED", ">ACKED", ">OLDEST"}, rows)
	printNamePauses(w, list, now, p)
}
