package queuecmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/view"
)

func limitCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "limit QUEUE",
		Short: "Show the limits of a queue, or override them for a time",
		Long: `Without flags, limit shows the limits of a queue. They count for the whole cluster.

With flags, it overrides those limits for the time of --for. The others are as
configured, because an override replaces the one before it. It survives reloads and
restarts. --reset ends it early. To change a limit for good, change the configuration.

A rate is written like 10/s, 100/m, 1000/h, 5000/d, 5/10s or '100/m burst 20'. With
--group-concurrency 1, the jobs of each group run in order.`,
		Example: `  pogod queue limit mail
  pogod queue limit mail --rate 10/s --concurrency 5 --for 1h
  pogod queue limit mail --group-rate 0 --for 10m
  pogod queue limit mail --reset`,
	}

	var limits limitFlags
	limits.add(cmd)
	return ask.Command(con, cmd, []ask.Arg{queueArg}, func(ctx context.Context, q *ask.Question, args []string) error {
		return limits.run(ctx, q, cmd, args[0])
	})
}

// limitFlags are the flags of "queue limit".
type limitFlags struct {
	concurrency, groupConcurrency int
	rate, groupRate               console.OnceFlag
	lasts                         time.Duration
	reset                         bool
}

func (l *limitFlags) add(cmd *cobra.Command) {
	f := cmd.Flags()
	f.IntVar(&l.concurrency, "concurrency", 0, "the most `jobs` that run at a time; 0: no limit")
	f.IntVar(&l.groupConcurrency, "group-concurrency", 0, "the most `jobs` of a group that run at a time; 0: no limit")
	f.Var(&l.rate, "rate", "the `rate` at which jobs may start; 0: no limit")
	f.Var(&l.groupRate, "group-rate", "the `rate` at which the jobs of a group may start; 0: no limit")
	f.DurationVar(&l.lasts, "for", 0, "the `time` until the override ends, such as 10m or 2d")
	f.BoolVar(&l.reset, "reset", false, "end the override now")
}

// run does what the flags ask for, and prints the limits.
func (l *limitFlags) run(ctx context.Context, q *ask.Question, cmd *cobra.Command, name string) error {
	body, timed := l.given(cmd), cmd.Flags().Changed("for")
	switch {
	case l.reset && (timed || len(body) > 0):
		return console.Usage("--reset takes no limit and no --for")
	case l.reset:
		return ask.Render(ctx, q, onQueue(api.EndOverride, name), queueLimits)
	case len(body) == 0 && timed:
		return console.Usage("--for needs a limit: add --concurrency, --rate, --group-concurrency or --group-rate")
	case len(body) == 0:
		return ask.Render(ctx, q, onQueue(api.GetQueue, name), queueLimits)
	case l.lasts <= 0:
		return console.Usage("an override needs an end: add --for with a time above 0, such as 1h")
	}

	body["for"] = l.lasts.Seconds()
	return ask.Render(ctx, q, onQueue(api.OverrideLimits, name).SendingAny(body), queueLimits)
}

// given returns the limits that were set on the command line. The node checks them.
func (l *limitFlags) given(cmd *cobra.Command) map[string]any {
	return changedOnly(cmd, map[string]any{
		"concurrency": l.concurrency, "group_concurrency": l.groupConcurrency,
		"rate": l.rate, "group_rate": l.groupRate,
	})
}

// limit is one limit of a queue. Its value is "" if there is none.
type limit struct{ name, value string }

func limitsOf(l queuejson.LimitsStatus) []limit {
	number := func(n uint64) string {
		if n == 0 {
			return ""
		}
		return strconv.FormatUint(n, 10)
	}
	return []limit{
		{"concurrency", number(l.Concurrency)},
		{"rate", terminal.Line(l.Rate)},
		{"group_concurrency", number(l.GroupConcurrency)},
		{"group_rate", terminal.Line(l.GroupRate)},
	}
}

// queueLimits prints the limits of a queue for people.
func queueLimits(w io.Writer, q *api.Queue, now time.Time, p view.Paint) {
	var rows [][]view.Cell
	configured := limitsOf(q.ConfiguredLimits)
	for i, l := range limitsOf(q.Limits) {
		inForce := view.Plain(cmp.Or(l.value, "none"))
		if l != configured[i] {
			inForce.Style = view.Yellow
		}
		rows = append(rows, []view.Cell{view.Plain(l.name), inForce, view.Plain(cmp.Or(configured[i].value, "none"))})
	}
	view.Table(w, p, []string{"LIMIT", "IN FORCE", "CONFIGURED"}, rows)

	if q.OverrideUntil != nil {
		p.Line(w, view.Yellow, "the override ends in %s, at %s",
			view.Age(*q.OverrideUntil, &now), q.OverrideUntil.Format(time.RFC3339))
	}
	if q.WaitsFor != "" {
		fmt.Fprintf(w, "the ready jobs wait for %s\n", waitOf(q.WaitsFor))
	}
}

// waitOf describes what a ready job waits for, to follow "waits for".
func waitOf(w queue.Wait) string {
	switch w {
	case queue.ForPause:
		return "the end of the pause"
	case queue.ForHold:
		return "the end of the queue's hold"
	case queue.ForGroupHold:
		return "the end of a group's hold"
	}
	return "the limit " + terminal.Line(string(w))
}

// jobWait says what a job waits for, to follow "waits". It returns "" if that is only its time or its turn.
func jobWait(j *api.ListedJob) string {
	switch {
	case j.WaitsFor == queue.ForNamePause:
		return fmt.Sprintf(`for the end of its name's pause: "%s" ends it`, resumeLine(j.Queue, j.Name))
	case j.WaitsFor == queue.ForPredecessor:
		return "for the end of job " + terminal.Line(j.Predecessor) + ", which had its unique key"
	case j.WaitsFor != "":
		return "for " + waitOf(j.WaitsFor)
	case j.Predecessor != "":
		return "for its delay, and does not start before job " + terminal.Line(j.Predecessor) + " has ended"
	}
	return ""
}

// whyHeldBack says in a few words why a queue delivers no job now. It returns "" if nothing holds it back.
func whyHeldBack(q *api.Queue, now time.Time) string {
	switch {
	case q.Paused && q.PausedUntil != nil:
		return "paused for " + view.Age(*q.PausedUntil, &now)
	case q.Paused:
		return "paused"
	case q.HeldUntil != nil:
		return "held for " + view.Age(*q.HeldUntil, &now)
	case q.WaitsFor != "":
		return "waits for " + terminal.Line(string(q.WaitsFor))
	}
	return ""
}
