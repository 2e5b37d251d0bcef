package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/command"
	"pogod/internal/parse"
	"pogod/internal/terminal"
	"pogod/raftfsm/disk"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/bench"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

const (
	shortestBench = 100 * time.Millisecond
	longestBench  = time.Hour
	mostCallers   = 1000
)

func benchCommand(con *console.Console) *cobra.Command {
	var cfg bench.Config
	var size string
	cmd := &cobra.Command{
		Use:   "bench",
		Short: "Measure the running node, and say what limits it",
		Long: `bench calls the running node as PHP does, but runs no PHP. Run it on the node's machine,
as the node's user. In a cluster any member will do. It measures, one after the other:

  push to handler   from a push until a waiting caller has the job, one job at a time
  pushes            all callers push, and each waits until its job is durable
  cycles            all callers push a job, reserve one and ack it

It then says what limits each rate: the disk, the network or the processor. That follows
from the members' syncs, round trips and processor use, which it shows too. Callers share
syncs and round trips, so more of them get more done until the processor is the limit.

The load is real: it slows the application, and other work lowers the result.

Each run has a queue of its own, pogod-bench-ID, to which [queue] does not apply. It
holds at most 20,000 jobs or 16 MiB of payloads, raises no notice, and is left out of
the history. bench removes it, also after an error or Ctrl-C. If bench is killed, the
node does so in about a minute.`,
		Example: `  pogod bench
  pogod bench --for 1m --callers 64 --size 4KiB
  pogod bench --json | jq .pushes.per_second`,
	}

	ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, _ []string) error {
		bytes, err := parse.Size(size)
		switch {
		case err != nil:
			return console.Usage("--size %v", err)
		case bytes < 1 || bytes > command.MaxPayload:
			return console.Usage("--size must be from 1 byte to %d MiB", command.MaxPayload>>20)
		case cfg.For < shortestBench || cfg.For > longestBench:
			return console.Usage("--for must be from 100ms to 1h")
		case cfg.Callers < 1 || cfg.Callers > mostCallers:
			return console.Usage("--callers must be from 1 to %d", mostCallers)
		case int64(cfg.Callers)*bytes > api.MaxBenchBytes:
			return console.Usage("bench stores at most %d MiB: with --size %s, --callers must be at most %d",
				api.MaxBenchBytes>>20, size, api.MaxBenchBytes/bytes)
		case q.Node.Socket == "":
			return console.Usage(
				"bench needs the node's sockets: run it on the node's machine, without a URL or a token")
		}
		cfg.Size = int(bytes)
		return runBench(ctx, q, cfg)
	})

	cmd.Flags().DurationVar(&cfg.For, "for", 5*time.Second, "the `time` of each of the three measurements")
	cmd.Flags().IntVar(&cfg.Callers, "callers", 16, "the `number` of callers, each like one PHP process")
	cmd.Flags().StringVar(&size, "size", "256", "`bytes` of a payload, such as 512 or 4KiB")
	cmd.Flags().Lookup("json").Usage = "print a JSON document"
	return cmd
}

// runBench makes a queue, measures on it, and removes it.
func runBench(ctx context.Context, q *ask.Question, cfg bench.Config) (err error) {
	// An interrupt must neither lose the queue's name nor prevent its removal.
	steady := context.WithoutCancel(ctx)
	cfg.BenchQueue, err = remote.Fetch(steady, q.Node,
		remote.To(api.CreateBenchQueue).Expecting("queue").Within(remote.ShortTimeout))
	if err != nil {
		return err
	}
	cfg.Nodes = func(ctx context.Context) ([]api.NodeView, error) {
		list, err := remote.Fetch(ctx, q.Node, remote.To(api.ReadBench))
		return list.Nodes, err
	}

	var result *bench.Result
	run := bench.New(cfg)
	err = q.While(func() (err error) {
		result, err = run.Measure(ctx)
		return err
	}, func(l *console.Line) { l.Write("%s", run.Progress()) })

	removal := remote.To(api.RemoveQueue, cfg.Queue).Within(remote.ShortTimeout)
	_, left := remote.FetchJSON(steady, q.Node, removal.Request)
	if left != nil && remote.StatusOf(left) != http.StatusNotFound {
		q.Warn(fmt.Sprintf("queue %s may be left: a running node removes it in about a minute",
			terminal.Line(cfg.Queue)))
	}

	switch {
	case err != nil && ctx.Err() != nil:
		return errors.New("interrupted: there is no result")
	case err != nil:
		return err
	case q.JSON:
		return q.PrintJSON(result)
	}
	benchView(q.Stdout, result, q.Colours())
	return nil
}

func benchView(w io.Writer, r *bench.Result, p view.Paint) {
	p.Line(w, view.Dim, "callers: %d, payload: %s\n", r.Callers, disk.Size(int64(r.PayloadBytes)))

	row := func(name, rate string, t bench.Times) []view.Cell {
		return []view.Cell{
			view.Plain(name), view.Styled(rate, view.Bold), inMS(t.MedianMS), inMS(t.P99MS), inMS(t.LongestMS),
			view.Count(t.Count, ""),
		}
	}
	view.Table(w, p, []string{"", ">PER SECOND", ">MEDIAN", ">99%", ">LONGEST", ">JOBS"}, [][]view.Cell{
		row("push to handler", "-", r.ToHandler),
		row("pushes", fmt.Sprintf("%.0f", r.Pushes.PerSecond), r.Pushes.Times),
		row("cycles", fmt.Sprintf("%.0f", r.Cycles.PerSecond), r.Cycles.Times),
	})

	fmt.Fprintln(w)
	view.Table(w, p, []string{"DURING", "NODE", ">SYNC", ">SYNCING", ">CORES BUSY", ">BY NODE", ">ROUND TRIP"},
		slices.Concat(usageRows("pushes", r.Pushes.Members), usageRows("cycles", r.Cycles.Members)))

	fmt.Fprintln(w)
	verdictLine(w, "Pushes", r.Pushes.Verdict, p)
	verdictLine(w, "Cycles", r.Cycles.Verdict, p)
}

func usageRows(during string, members []bench.Member) (rows [][]view.Cell) {
	for _, m := range members {
		name, trip := strings.TrimSpace(m.Name+" "+m.ID), view.Plain("-")
		if m.Leader && len(members) > 1 {
			name += " (leader)"
		}
		if m.RoundTripMS > 0 {
			trip = inMS(m.RoundTripMS)
		}

		figures := []view.Cell{view.Styled("no figures", view.Yellow)}
		if m.Measured {
			figures = []view.Cell{
				inMS(m.SyncMS), view.Plain(fmt.Sprintf("%.0f%%", 100*m.Syncing)),
				view.Plain(fmt.Sprintf("%.1f of %d", m.Busy*float64(m.Cores), m.Cores)),
				view.Plain(fmt.Sprintf("%.1f", m.NodeCores)), trip,
			}
		}
		rows = append(rows, append([]view.Cell{view.Plain(during), view.Plain(name)}, figures...))
	}
	return rows
}

func verdictLine(w io.Writer, what string, v bench.Verdict, p view.Paint) {
	limit := "are limited by the " + p.In(view.Bold, string(v.Limit))
	if v.Limit == bench.Unknown {
		limit = "show no clear limit"
	}
	fmt.Fprintf(w, "%s %s: %s.\n", what, limit, terminal.Line(v.Reason))
}

func inMS(ms float64) view.Cell { return view.Plain(fmt.Sprintf("%.2f ms", ms)) }
