package cli

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"pogod/server/api"
)

func (p *program) queueRun() *cobra.Command {
	var all, dry, yes bool
	var which jobFilter
	cmd := &cobra.Command{
		Use:   "run QUEUE ID",
		Short: "Make delayed jobs ready now",
		Long: `run ends the delay of a job, or its wait for the next attempt. The job keeps its id, and
goes behind the ready jobs of its priority.

--all does that for all jobs that are delayed now, and prints how many. The flags filter
the jobs.

A job that sleeps or waits for a signal is delayed too. run ends its sleep early, or lets
its wait time out: the job goes on without the signal, and refuses it from then on. For
such jobs run asks first on a terminal, unless you give --yes. To wake a job with its
signal, use "pogod queue signal".`,
		Example: `  pogod queue run mail 1763849472123-57
  pogod queue run mail --all --error 'timed out'`,
	}

	p.asking(cmd, []string{queueArg, delayedJobArg}, func(ctx context.Context, q *question, args []string) error {
		which.state = "delayed"
		if all {
			return q.runAll(ctx, args[0], which, consent{yes, dry})
		}
		return q.runOne(ctx, args[0], args[1], consent{yes: yes})
	})

	cmd.Flags().BoolVar(&all, "all", false, "run all delayed jobs of the queue; give no ID")
	cmd.Flags().BoolVar(&dry, "dry-run", false, "with --all: only count the jobs, and change none")
	cmd.Flags().BoolVar(&yes, "yes", false, "do not ask for confirmation")
	which.contentFlags(cmd)
	which.timeFlags(cmd)
	needAll(cmd, "name", "name-contains", "tag", "group", "text", "error", "since", "before")

	cmd.Args = func(cmd *cobra.Command, args []string) error {
		switch {
		case all:
			return takes("run QUEUE --all", queueArg)(cmd, args)
		case which != (jobFilter{}) || dry:
			return usage("filters and --dry-run need --all: add it, and give no ID")
		}
		return takes(cmd.Use, queueArg, delayedJobArg)(cmd, args)
	}
	return cmd
}

const delayedJobArg = "the id of a delayed job"

// runOne makes one job ready.
func (q *question) runOne(ctx context.Context, name, id string, given consent) error {
	var effect string
	switch j := q.glanceAt(ctx, name, id); {
	case awaitsSignal(j.Awaits):
		effect = "this lets the wait for " + awaited(j.Awaits) + " time out: the job goes on without it"
	case j.Awaits != nil:
		effect = "this ends " + awaited(j.Awaits) + " early"
	}

	if err := q.warnOfRun(ctx, effect, given); err != nil {
		return err
	}
	return change(ctx, q, onQueue(api.RunJob, name, id), clean(id)+" is ready")
}

// runAll makes the chosen jobs of a queue ready.
func (q *question) runAll(ctx context.Context, name string, which jobFilter, given consent) error {
	m, err := q.countSuspended(ctx, name, which)
	if err != nil {
		return err
	}

	var effects []string
	if n := m.found.Sleeping; n > 0 {
		effects = append(effects, "ends "+counted(n, "sleep")+" early")
	}
	if n := m.found.AwaitingSignal; n > 0 {
		effects = append(effects, "lets "+counted(n, "wait")+" for a signal time out")
	}
	if len(effects) > 0 {
		if err := q.warnOfRun(ctx, "this "+strings.Join(effects, ", and "), given); err != nil {
			return err
		}
	}
	if given.dry {
		return q.dryRunOn(ctx, name, which, "made ready")
	}

	if until := m.until["delayed"]; until != "" { // so a job that began to wait after the count stays
		m.filter["until"] = until
	}
	return q.runChosen(ctx, name, which, m.filter)
}

// warnOfRun says what a run does to sleeps and waits, if anything, and asks on a terminal. That cannot be undone.
func (q *question) warnOfRun(ctx context.Context, effect string, given consent) error {
	if effect == "" {
		return nil
	}

	fmt.Fprintln(q.Stderr, effect)
	if given.yes || given.dry || !q.screen(q.Stderr) {
		return nil
	}
	return q.confirm(ctx, "go on?", "nothing was changed")
}

// runChosen makes the jobs of a filter ready, in as many requests as the node needs.
func (q *question) runChosen(ctx context.Context, name string, which jobFilter, filter map[string]string) error {
	progress := q.newLine()
	defer progress.end()
	done := api.Removed{Queue: name}
	for {
		c := To(api.RunJobs).Expecting("until").Sending(filter)
		some, err := fetch(ctx, q.node, c)
		if err != nil && done.Count > 0 {
			return fmt.Errorf("%s before this: %w", jobs(done.Count, which.kind(), "made ready"), err)
		}
		if err != nil {
			return err
		}

		if done.Count += some.Count; some.NextCursor == nil {
			progress.end()
			return q.report(done, "%s\n", jobs(done.Count, which.kind(), "made ready"))
		}
		some.Pin(filter)
		filter["cursor"] = *some.NextCursor
		progress.write("%s: %d made ready", clean(name), done.Count)
	}
}
