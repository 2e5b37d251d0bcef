package statuscmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"math"
	"net/url"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
	"pogod/server/history"
)

// HistoryCommand returns "pogod history".
func HistoryCommand(con *console.Console) *cobra.Command {
	var queue, name, route string
	var ofPages bool
	cmd := &cobra.Command{
		Use:   "history",
		Short: "Plot the jobs or pages of the last hour, day or week",
		Long: `history plots how many jobs were pushed, completed, failed and released, how many were
ready, and how long they waited and ran. It covers the whole cluster, without the runs of
schedules. A dot means that the node has no record of that time. Only the 200 busiest
queues and names have a history of their own, and the rest count as "other".

Dead letters, notices and webhooks are pushed by pogod itself. They show only in the plots
of their own queues, and among the ready jobs.

Percentiles come from histograms: they are usually within a few percent, and at worst
off by half. Times above 3.5 hours share a bucket.

A point covers 10 seconds in the last hour, 10 minutes in the last day, and an hour in
the last week.

Each node records the whole cluster by itself, outside the log, in at most 64 MiB. It
marks its own starts and reloads. It saves the file "history" in its data directory at a
stop, and every 1 to 15 minutes, depending on its size. A plot has a hole for what the
node has missed. The file is not in backups, and a damaged one is replaced.

--pages plots the pages instead. Each node records only its own, in the file
"history-pages", so those of a node that does not answer are missing.`,
		Example: `  pogod history
  pogod history --queue mail --range day
  pogod history --pages --route '/orders/{order}'
  pogod history --name 'App\Jobs\SendMail' --json | jq '.failed | add'`,
	}
	cmd.Flags().StringVar(&queue, "queue", "", "only the jobs of this `queue`")
	cmd.Flags().StringVar(&name, "name", "", "only the jobs with this `name`, in all queues")
	cmd.Flags().BoolVar(&ofPages, "pages", false, "plot pages instead of jobs")
	cmd.Flags().StringVar(&route, "route", "", "only the pages of this `route`; it implies --pages")
	within := rangeFlag(cmd)

	ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, _ []string) error {
		query := url.Values{"range": {within.String()}}
		switch {
		case (ofPages || route != "") && queue+name != "":
			return console.Usage("--queue and --name select jobs, so they do not go with --pages or --route")
		case ofPages || route != "":
			setRoute(query, route)
			asked := remote.To(api.GetPageHistory).With(query.Encode()).Expecting("step")
			return ask.Render(ctx, q, asked, pagePlots)
		case queue != "" && name != "":
			return console.Usage("give --queue or --name, not both: a name is counted over all queues")
		}
		remote.SetGiven(query, "queue", queue)
		remote.SetGiven(query, "name", name)
		return ask.Render(ctx, q, remote.To(api.GetHistory).With(query.Encode()).Expecting("step"), plots)
	})
	return cmd
}

// NamesCommand returns "pogod names".
func NamesCommand(con *console.Console) *cobra.Command {
	var byQueue bool
	var limit int
	cmd := &cobra.Command{
		Use:   "names",
		Short: "Count the jobs of each name, with their wait and run times",
		Long: `names lists the kinds of jobs in the cluster, the busiest first. Jobs without a name are
listed under their queue. WAIT is the time from when a job was ready until it started, so
a delay does not count. Half of the attempts took at most P50, and 95% at most P95.

Below the table, it lists those that are slower since the node's last reload or start.
Their median run time has risen by at least half and 10 ms, and by more than chance
explains. Each side needs 10 attempts: within the last hour, or else the day or the week.

Dead letters, notices and webhooks show only with --queues, and are not in the total.`,
		Example: `  pogod names
  pogod names --queues --range week
  pogod names --json | jq '.rows[] | select(.failed > 0)'`,
	}
	cmd.Flags().BoolVar(&byQueue, "queues", false, "list queues instead of names")
	cmd.Flags().IntVar(&limit, "limit", 50, "list at most this `number`, and add up the rest")
	within := rangeFlag(cmd)

	return ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, _ []string) error {
		if limit < 1 {
			return console.Usage("--limit must be at least 1")
		}
		op, heading := api.GetHistoryByName, "NAME"
		if byQueue {
			op, heading = api.GetHistoryByQueue, "QUEUE"
		}

		query := url.Values{"range": {within.String()}, "limit": {strconv.Itoa(min(limit, history.MaxRows))}}
		return ask.Show(ctx, q, remote.To(op).With(query.Encode()).Expecting("total"), func(t *history.Table) error {
			busiest(q.Stdout, t, heading, q.Colours())
			return nil
		})
	})
}

// rangeValue is the flag --range.
type rangeValue struct{ history.Range }

func rangeFlag(cmd *cobra.Command) *rangeValue {
	r := &rangeValue{}
	cmd.Flags().Var(r, "range", "how far to look back: hour, day or week")
	return r
}

func (*rangeValue) Type() string { return "range" }

func (r *rangeValue) Set(text string) (err error) {
	r.Range, err = history.ParseRange(text)
	return err
}

// plotWidth is the most characters that a plot has.
const plotWidth = 60

// plots prints a history for people.
func plots(w io.Writer, doc *history.Plot, _ time.Time, p view.Paint) {
	if !doc.Tracked {
		p.Line(w, view.Dim, "no history: it has had no job, or is not among the %d busiest", history.MaxRows)
		return
	}

	rows := newPlotRows(len(doc.Pushed))
	rows.counts("pushed", doc.Pushed, "")
	rows.counts("completed", doc.Done, "")
	rows.counts("failed", doc.Failed, view.Red)
	rows.counts("released", doc.Released, view.Yellow)
	if slices.ContainsFunc(doc.Postponed, func(n *uint64) bool { return n != nil && *n > 0 }) {
		rows.counts("postponed", doc.Postponed, "")
	}
	if waiting := condense(doc.Waiting, rows.steps, larger); highest(waiting) != nil {
		rows.add("most ready", view.Count(*highest(waiting), ""), bars(waiting))
	}
	rows.times("worst wait p95", doc.WaitP95)
	rows.times("worst run p95", doc.RunP95)
	rows.print(w, p, doc.From, doc.Step)
}

// plotRows are plots of one line each.
type plotRows struct {
	steps int // that one character stands for
	rows  [][]view.Cell
}

func newPlotRows(steps int) *plotRows { return &plotRows{steps: max((steps+plotWidth-1)/plotWidth, 1)} }

func (r *plotRows) add(what string, figure view.Cell, plot string) {
	r.rows = append(r.rows, []view.Cell{view.Plain(what), figure, view.Plain(plot)})
}

func (r *plotRows) counts(what string, values []*uint64, s view.Style) {
	all := condense(values, r.steps, func(a, b uint64) uint64 { return a + b })
	var sum uint64
	for _, n := range all {
		sum += *cmp.Or(n, new(uint64))
	}
	r.add(what, view.Count(sum, s), bars(all))
}

func (r *plotRows) times(what string, values []*float64) {
	all := condense(values, r.steps, larger)
	r.add(what, seconds(highest(all)), bars(all))
}

// print takes the beginning of the first step and the length of a step, in seconds.
func (r *plotRows) print(w io.Writer, p view.Paint, first, step int64) {
	each := view.Span(time.Duration(step*int64(r.steps)) * time.Second)
	scale := fmt.Sprintf("since %s, %s a character", time.Unix(first, 0).UTC().Format(time.RFC3339), each)
	view.Table(w, p, []string{"", ">", scale}, r.rows)
}

func larger[N uint64 | float64](a, b N) N { return max(a, b) }

// condense joins every n values into one, which is nil if all of them are.
func condense[N uint64 | float64](values []*N, n int, join func(a, b N) N) (joined []*N) {
	for part := range slices.Chunk(values, max(n, 1)) {
		var all *N
		for _, v := range part {
			if v != nil {
				all = new(join(*cmp.Or(all, new(N)), *v))
			}
		}
		joined = append(joined, all)
	}
	return joined
}

// highest is nil if all values are.
func highest[N uint64 | float64](values []*N) *N {
	return cmp.Or(condense(values, len(values), larger)...)
}

// bars draws values as one line. Only 0 gets the lowest bar, and nil gets a dot.
func bars[N uint64 | float64](values []*N) string {
	heights, top := []rune("▁▂▃▄▅▆▇█"), highest(values)
	var line []rune
	for _, v := range values {
		switch {
		case v == nil:
			line = append(line, '·')
		case *v <= 0:
			line = append(line, heights[0])
		default:
			line = append(line, heights[int(math.Ceil(float64(*v)/float64(*top)*float64(len(heights)-1)))])
		}
	}
	return string(line)
}

// seconds is a time with about three digits; "-" for nil.
func seconds(s *float64) view.Cell {
	if s == nil {
		return view.Styled("-", view.Dim)
	}

	d := time.Duration(math.Round(*s*1000)) * time.Millisecond
	switch {
	case d >= time.Minute:
		d = d.Round(time.Second)
	case d >= time.Second:
		d = d.Round(100 * time.Millisecond)
	}
	return view.Plain(d.String())
}

// busiest prints the rows of a table for people.
func busiest(w io.Writer, t *history.Table, heading string, p view.Paint) {
	if len(t.Rows) == 0 && t.Other == nil {
		p.Line(w, view.Dim, "no job in this time")
		return
	}

	var rows [][]view.Cell
	add := func(label view.Cell, r *history.Row) {
		rows = append(rows, []view.Cell{
			label, view.Count(r.Pushed, ""), view.Count(r.Done, ""), view.Count(r.Failed, view.Red),
			view.Count(r.Released, view.Yellow),
			seconds(r.WaitP50), seconds(r.WaitP95), seconds(r.RunP50), seconds(r.RunP95),
		})
	}
	labelOf := func(name, queue string) view.Cell {
		if name == "" && heading == "NAME" {
			name = "(no name, in " + queue + ")"
		}
		return view.Excerpt(cmp.Or(name, queue), 80)
	}
	for _, r := range t.Rows {
		add(labelOf(r.Name, r.Queue), &r)
	}
	if t.Other != nil {
		add(view.Styled("(other)", view.Dim), t.Other)
	}
	add(view.Styled("(total)", view.Dim), &t.Total)

	header := []string{
		heading, ">PUSHED", ">COMPLETED", ">FAILED", ">RELEASED", ">WAIT P50", ">P95", ">RUN P50", ">P95",
	}
	view.Table(w, p, header, rows)

	for _, s := range t.Slower {
		p.Line(w, view.Yellow, "%s is slower since the reload: its run p50 went from %s to %s",
			labelOf(s.Name, s.Queue).Text, seconds(&s.Before).Text, seconds(&s.After).Text)
	}
}
