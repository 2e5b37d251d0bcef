package queuecmd

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

func runCommand(con *console.Console) *cobra.Command {
	var all, dry, yes, timeOut bool
	var which jobFilter
	cmd := &cobra.Command{
		Use:   "run QUEUE ID",
		Short: "Make delayed jobs ready now",
		Long: `run ends the delay of a job, or its wait for the next attempt. The job keeps its id, and
goes behind the ready jobs of its priority.

--all does that for all jobs that are delayed now, and prints how many. The flags filter
the jobs.

A job that sleeps or waits for a signal is delayed too. run ends its sleep early. Its wait
times out if you give its ID, or --time-out-waits: the job goes on without the signal, and
refuses it from then on. For such jobs run asks first on a terminal, unless you give --yes.
To wake a job with its signal, use "pogod queue signal". A job that waits for its children
goes on waiting. So does one that waits for its predecessor, or whose name is paused.`,
		Example: `  pogod queue run mail 1763849472123-57
  pogod queue run mail --all --error 'timed out'`,
	}

	ask.Command(con, cmd, takesDelayedJob, func(ctx context.Context, q *ask.Question, args []string) error {
		which.state = "delayed"
		if all {
			return runAll(ctx, q, args[0], which, api.EarlyRun{TimeOutWaits: timeOut}, consent{yes, dry})
		}
		return runOne(ctx, q, args[0], args[1], consent{yes: yes})
	})

	cmd.Flags().BoolVar(&all, "all", false, "run all delayed jobs of the queue; give no ID")
	cmd.Flags().BoolVar(&dry, "dry-run", false, "with --all: only count the jobs, and change none")
	cmd.Flags().BoolVar(&yes, "yes", false, "do not ask for confirmation")
	cmd.Flags().BoolVar(&timeOut, "time-out-waits", false, "with --all: also let the waits for signals time out")
	which.contentFlags(cmd)
	which.timeFlags(cmd)
	needAll(cmd, "name", "name-contains", "tag", "group", "text", "error", "since", "before")

	cmd.Args = func(cmd *cobra.Command, args []string) error {
		switch {
		case all:
			return ask.Takes("run QUEUE --all", queueArg)(cmd, args)
		case timeOut:
			return console.Usage("--time-out-waits needs --all: add it, and give no ID")
		case which != (jobFilter{}) || dry:
			return console.Usage("filters and --dry-run need --all: add it, and give no ID")
		}
		return ask.Takes(cmd.Use, takesDelayedJob...)(cmd, args)
	}
	return cmd
}

// runOne makes one job ready.
func runOne(ctx context.Context, q *ask.Question, name, id string, given consent) error {
	var effect string
	var how api.EarlyRun // a wait that begins after this look goes on
	switch j := jobForMessage(ctx, q, name, id); {
	case awaitsChildren(j.Awaits): // the node refuses, and says why
	case awaitsSignal(j.Awaits):
		how = api.EarlyRun{TimeOutWaits: true, Version: j.Version}
		effect = "this lets the wait for " + awaited(j.Awaits) + " time out: the job goes on without it"
	case j.Awaits != nil:
		how.Version = j.Version
		effect = "this ends " + awaited(j.Awaits) + " early"
	}

	if err := warnOfRun(ctx, q, effect, given); err != nil {
		return err
	}
	return ask.Show(ctx, q, onQueue(api.RunJob, name, id).Sending(how), func(*api.Pushed) error {
		if j := jobForMessage(ctx, q, name, id); j.State == queue.IsDelayed.String() && j.WaitsFor != "" {
			return q.Printf("%s is due, but waits %s\n", terminal.Line(id), jobWait(&j.ListedJob))
		}
		return q.Printf("%s is ready\n", terminal.Line(id))
	})
}

// runAll makes the chosen jobs of a queue ready.
func runAll(ctx context.Context, q *ask.Question, name string, which jobFilter, how api.EarlyRun, given consent) error {
	m, err := countSuspended(ctx, q, name, which)
	if err != nil {
		return err
	}

	left := m.found.AwaitingChildren
	if left > 0 {
		fmt.Fprintf(q.Stderr, "this leaves %s waiting for children\n", view.Counted(left, "job"))
	}
	if n := m.found.SetAside; n > 0 {
		fmt.Fprintf(q.Stderr, "this leaves %s waiting for a paused name or a predecessor\n", view.Counted(n, "job"))
		left += n
	}
	if n := m.found.AwaitingSignal; n > 0 && !how.TimeOutWaits {
		fmt.Fprintf(q.Stderr, "this leaves %s waiting for a signal\n", view.Counted(n, "job"))
		left += n
	}

	var effects []string
	if n := m.found.Sleeping; n > 0 {
		effects = append(effects, "ends "+view.Counted(n, "sleep")+" early")
	}
	if n := m.found.AwaitingSignal; n > 0 && how.TimeOutWaits {
		effects = append(effects, "lets "+view.Counted(n, "wait")+" for a signal time out")
	}
	if len(effects) > 0 {
		if err := warnOfRun(ctx, q, "this "+strings.Join(effects, ", and "), given); err != nil {
			return err
		}
	}
	if given.dry && left > 0 {
		n := m.found.Count - left
		return dryRun(q, name, n, jobs(n, which.kind(), "would be made ready"))
	}
	if given.dry {
		return dryRunOn(ctx, q, name, which, "made ready")
	}

	if until := m.until["delayed"]; until != "" { // so a job that began to wait after the count stays
		m.filter["until"] = until
	}
	// It is also sent if it is false, so that a node which would end the waits refuses the request.
	m.filter[api.TimeOutWaits] = strconv.FormatBool(how.TimeOutWaits)
	return runChosen(ctx, q, name, which, m.filter)
}

// warnOfRun says what a run does to sleeps and waits, if anything, and asks on a terminal. That cannot be undone.
func warnOfRun(ctx context.Context, q *ask.Question, effect string, given consent) error {
	if effect == "" {
		return nil
	}

	fmt.Fprintln(q.Stderr, effect)
	return q.ConfirmUnless(ctx, given.yes || given.dry, "go on?", "nothing was changed")
}

// runChosen makes the jobs of a filter ready, in as many requests as the node needs.
func runChosen(ctx context.Context, q *ask.Question, name string, which jobFilter, filter map[string]string) error {
	progress := q.NewLine()
	defer progress.End()
	done := api.Removed{Queue: name}
	for {
		c := remote.To(api.RunJobs).Expecting("until").Sending(filter)
		some, err := remote.Fetch(ctx, q.Node, c)
		if err != nil && done.Count > 0 {
			return fmt.Errorf("%s before this: %w", jobs(done.Count, which.kind(), "made ready"), err)
		}
		if err != nil {
			return err
		}

		done.Count += some.Count
		if some.NextCursor == nil {
			progress.End()
			return q.Report(done, "%s\n", jobs(done.Count, which.kind(), "made ready"))
		}
		some.Pin(filter)
		filter["cursor"] = *some.NextCursor
		progress.Write("%s: %d made ready", terminal.Line(name), done.Count)
	}
}
