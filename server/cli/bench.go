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
	"pogod/internal/typed"
	"pogod/raftfsm/disk"
	"pogod/server/api"
	"pogod/server/status/bench"
)

const (
	shortestBench = 100 * time.Millisecond
	longestBench  = time.Hour
	mostCallers   = 1000
)

func (p *program) bench() *cobra.Command {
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

	p.asking(cmd, nil, func(ctx context.Context, q *question, _ []string) error {
		bytes, err := typed.Size(size)
		switch {
		case err != nil:
			return usage("--size %v", err)
		case bytes < 1 || bytes > command.MaxPayload:
			return usage("--size must be from 1 byte to %d MiB", command.MaxPayload>>20)
		case cfg.For < shortestBench || cfg.For > longestBench:
			return usage("--for must be from 100ms to 1h")
		case cfg.Callers < 1 || cfg.Callers > mostCallers:
			return usage("--callers must be from 1 to %d", mostCallers)
		case int64(cfg.Callers)*bytes > bench.MaxBytes:
			return usage("bench stores at most %d MiB: with --size %s, --callers must be at most %d",
				bench.MaxBytes>>20, size, bench.MaxBytes/bytes)
		case q.node.socket == "":
			return usage("bench needs the node's sockets: run it on the node's machine, without a URL or a token")
		}
		cfg.Size = int(bytes)
		return q.runBench(ctx, cfg)
	})

	cmd.Flags().DurationVar(&cfg.For, "for", 5*time.Second, "the `time` of each of the three measurements")
	cmd.Flags().IntVar(&cfg.Callers, "callers", 16, "the `number` of callers, each like one PHP process")
	cmd.Flags().StringVar(&size, "size", "256", "`bytes` of a payload, such as 512 or 4KiB")
	cmd.Flags().Lookup("json").Usage = "print a JSON document"
	return cmd
}

// runBench makes a queue, measures on it, and removes it.
func (q *question) runBench(ctx context.Context, cfg bench.Config) (err error) {
	// An interrupt must neither lose the queue's name nor prevent its removal.
	steady := context.WithoutCancel(ctx)
	cfg.BenchQueue, err = fetch(steady, q.node,
		To(api.CreateBenchQueue).Expecting("queue").Within(askTimeout))
	if notFound(err) {
		return errors.New("the node is older than this command: restart it with this version of pogod")
	} else if err != nil {
		return err
	}
	cfg.Nodes = func(ctx context.Context) ([]api.NodeView, error) {
		list, err := fetch(ctx, q.node, To(api.ReadBench))
		return list.Nodes, err
	}

	var result *bench.Result
	run := bench.New(cfg)
	err = q.while(func() (err error) {
		result, err = run.Measure(ctx)
		return err
	}, func(l *line) { l.write("%s", run.Progress()) })

	removal := To(api.RemoveQueue, cfg.Queue).Within(askTimeout)
	if _, err := ask(steady, q.node, removal.Request); err != nil && !notFound(err) {
		q.warn(fmt.Sprintf("queue %s may be left: a running node removes it in about a minute", clean(cfg.Queue)))
	}

	switch {
	case err != nil && ctx.Err() != nil:
		return errors.New("interrupted: there is no result")
	case err != nil:
		return err
	case q.asJSON:
		return q.print(result)
	}
	benchView(q.Stdout, result, q.colours())
	return nil
}

func notFound(err error) bool {
	r, is := errors.AsType[*refusal](err)
	return is && r.status == http.StatusNotFound
}

func benchView(w io.Writer, r *bench.Result, p paint) {
	p.line(w, dim, "callers: %d, payload: %s\n", r.Callers, disk.Size(int64(r.PayloadBytes)))

	row := func(name, rate string, t bench.Times) []cell {
		return []cell{plain(name), {rate, bold}, inMS(t.MedianMS), inMS(t.P99MS), inMS(t.LongestMS), count(t.Count, "")}
	}
	table(w, p, []string{"", ">PER SECOND", ">MEDIAN", ">99%", ">LONGEST", ">JOBS"}, [][]cell{
		row("push to handler", "-", r.ToHandler),
		row("pushes", fmt.Sprintf("%.0f", r.Pushes.PerSecond), r.Pushes.Times),
		row("cycles", fmt.Sprintf("%.0f", r.Cycles.PerSecond), r.Cycles.Times),
	})

	fmt.Fprintln(w)
	table(w, p, []string{"DURING", "NODE", ">SYNC", ">SYNCING", ">CORES BUSY", ">BY NODE", ">ROUND TRIP"},
		slices.Concat(usageRows("pushes", r.Pushes.Members), usageRows("cycles", r.Cycles.Members)))

	fmt.Fprintln(w)
	verdictLine(w, "Pushes", r.Pushes.Verdict, p)
	verdictLine(w, "Cycles", r.Cycles.Verdict, p)
}

func usageRows(during string, members []bench.Member) (rows [][]cell) {
	for _, m := range members {
		name, trip := strings.TrimSpace(m.Name+" "+m.ID), plain("-")
		if m.Leader && len(members) > 1 {
			name += " (leader)"
		}
		if m.RoundTripMS > 0 {
			trip = inMS(m.RoundTripMS)
		}

		figures := []cell{{"no figures", yellow}}
		if m.Measured {
			figures = []cell{
				inMS(m.SyncMS), plain(fmt.Sprintf("%.0f%%", 100*m.Syncing)),
				plain(fmt.Sprintf("%.1f of %d", m.Busy*float64(m.Cores), m.Cores)),
				plain(fmt.Sprintf("%.1f", m.NodeCores)), trip,
			}
		}
		rows = append(rows, append([]cell{plain(during), plain(name)}, figures...))
	}
	return rows
}

func verdictLine(w io.Writer, what string, v bench.Verdict, p paint) {
	limit := "are limited by the " + p.the(bold, string(v.Limit))
	if v.Limit == bench.Unknown {
		limit = "show no clear limit"
	}
	fmt.Fprintf(w, "%s %s: %s.\n", what, limit, clean(v.Reason))
}

func inMS(ms float64) cell { return plain(fmt.Sprintf("%.2f ms", ms)) }
