package queuecmd

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/internal/wake"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

func drainCommand(con *console.Console) *cobra.Command {
	var timeout time.Duration
	cmd := &cobra.Command{
		Use:   "drain QUEUE",
		Short: "Wait until a queue is empty",
		Long: `drain waits until a queue has no ready, delayed or reserved job in the whole cluster.
Failed jobs do not count. It changes nothing, so first stop whatever pushes to the
queue. With --timeout it fails if the queue is not empty in time. It also fails for a
queue that has jobs and is paused without an end, which would never become empty. So it
does if jobs wait for such a pause of their name.

Jobs that sleep or wait for a signal are delayed, so drain waits for them, perhaps for
days. It says at first how many there are. A deployment need not wait for them.`,
		Example: `  pogod queue drain mail
  pogod queue drain mail --timeout 10m && pogod queue pause mail`,
	}

	ask.Command(con, cmd, []ask.Arg{queueArg}, func(ctx context.Context, q *ask.Question, args []string) error {
		if timeout < 0 {
			return console.Usage("--timeout must not be negative")
		}
		return drain(ctx, q, args[0], timeout)
	})

	cmd.Flags().DurationVar(&timeout, "timeout", 0, "the longest `time` to wait, such as 90s or 10m; 0: no limit")
	cmd.Flags().Lookup("json").Usage = "print the queue at the end, as show does"
	return cmd
}

// drain waits until a queue is empty. After its first answer, the node may go down and come back.
func drain(ctx context.Context, q *ask.Question, name string, timeout time.Duration) error {
	ticks, stop := q.Tick()
	defer stop()
	begin, line := q.Now(), q.NewLine()
	defer line.End()

	var last *api.Queue
	for {
		doc, err := fetchConfirmed(ctx, q, name)
		switch {
		case ctx.Err() != nil:
			return errors.New("interrupted: the queue is not empty")
		case err != nil && (last == nil || remote.IsFinal(err)):
			return err
		case err != nil:
			line.Write("%v", err)
		case left(doc) == 0:
			line.End()
			return q.Report(doc, "%s is empty: %d acked, %d failed so far\n",
				terminal.Line(doc.Queue), doc.Acked, doc.FailedTotal)
		default:
			if err := endlessPause(doc); err != nil {
				return err
			}
			if last == nil && doc.Delayed > 0 {
				counting, cancel := context.WithTimeout(ctx, remote.ShortTimeout)
				noteHalfDone(counting, q, name, jobFilter{})
				cancel()
			}
			last = doc
			now, label := q.Now(), terminal.Line(name)
			if why := whyHeldBack(doc, now); why != "" {
				label += " (" + why + ")"
			}
			line.Write("%s: %d ready, %d delayed, %d reserved, after %s",
				label, doc.Pending, doc.Delayed, doc.Reserved, now.Sub(begin).Round(time.Second))
		}

		if timeout > 0 && q.Now().Sub(begin) >= timeout {
			return fmt.Errorf("queue %s is not empty after %s: %d ready, %d delayed, %d reserved",
				terminal.Line(name), timeout, last.Pending, last.Delayed, last.Reserved)
		}
		wake.Wait(ctx, ticks) // the next round sees an interrupt
	}
}

// endlessPause returns an error if a queue has jobs that wait for a pause without an end.
func endlessPause(d *api.Queue) error {
	if d.Paused && d.PausedUntil == nil {
		return fmt.Errorf(`queue %s is paused and will not become empty: "pogod queue resume %[1]s" `+
			`delivers its %d jobs, "pogod queue clear %[1]s" deletes those that wait`, terminal.Line(d.Queue), left(d))
	}
	for _, p := range d.PausedNames {
		if p.Until == nil && p.Jobs > 0 {
			return fmt.Errorf(`queue %s has %s with a paused name, and will not become empty: "%s" ends the pause, `+
				`"pogod queue clear %s --name %s" deletes its jobs`, terminal.Line(d.Queue),
				view.Counted(p.Jobs, "job"), resumeLine(d.Queue, p.Name), typedAs(d.Queue), typedAs(p.Name))
		}
	}
	return nil
}

func left(d *api.Queue) uint64 { return d.Pending + d.Delayed + d.Reserved }

// fetchConfirmed returns a queue. If this node sees it empty, a consistent read confirms that.
func fetchConfirmed(ctx context.Context, q *ask.Question, name string) (*api.Queue, error) {
	doc, err := fetchQueue(ctx, q, name)
	if err != nil || left(doc) > 0 {
		return doc, err
	}

	all, err := remote.Fetch(ctx, q.Node, remote.To(api.GetStatus).With("consistent=1"))
	if err != nil {
		return nil, err
	}
	for i := range all.Queues {
		if all.Queues[i].Queue == name {
			return &all.Queues[i], nil
		}
	}
	return doc, nil // no longer declared, and empty
}
