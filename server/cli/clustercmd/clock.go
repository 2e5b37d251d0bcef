package clustercmd

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

func clockCommand(con *console.Console) *cobra.Command {
	var reset bool
	cmd := &cobra.Command{
		Use:   "clock",
		Short: "Show cluster time and the nodes' clocks, or reset cluster time",
		Long: `clock shows cluster time, which decides when jobs are due, and the clock of each node.
Cluster time is the median of the voters' clocks, so one wrong clock does not matter. It
never goes back. It can get ahead of the clocks if the clock of a single node, or most
clocks of a cluster, were wrong for a while. It then runs at half speed until the clocks
have caught up.

--reset sets cluster time back to the clocks at once. Running jobs keep the time that
they have left. Delayed jobs keep their due time: a job that was delayed while cluster
time was a year ahead waits for a year.

When the clocks jump ahead, so does cluster time, and delayed jobs are due sooner. Leases
move with it. So do delays, expiries and keys that began while no majority of the clocks
agreed within a second; due_at and expires_at show that once their old time has come.

Of two voters, the earlier clock counts. Time also runs at half speed if the clocks of a
majority were not measured for a minute. After all nodes have started, the leader and
pushes wait up to two seconds for these clocks.`,
		Example: `  pogod cluster clock
  pogod cluster clock --json | jq '.nodes[] | {node, offset_ms}'
  pogod cluster clock --reset`,
	}

	cmd.Flags().BoolVar(&reset, "reset", false,
		"set cluster time back to the clocks, if it is ahead of them")

	return ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, _ []string) error {
		if reset {
			c := remote.To(api.ResetClock).Expecting("time")
			return ask.Show(ctx, q, c, func(r *api.ClockReset) error {
				back := time.Duration(r.BackMS) * time.Millisecond
				return con.Printf("cluster time was set back by %s, to %s\n", back, instant(&r.Time))
			})
		}
		return ask.Render(ctx, q, remote.To(api.GetClock), printClock)
	})
}

// instant prints a time to the millisecond.
func instant(t *time.Time) string {
	if t == nil {
		return "not known"
	}
	return t.UTC().Format("2006-01-02 15:04:05.000 UTC")
}

// printClock prints cluster time and the nodes' clocks for people.
func printClock(w io.Writer, c *api.Clock, _ time.Time, p view.Paint) {
	label := view.Labels(w, p, 6)
	at := instant(c.Time)
	if ahead := time.Duration(c.AheadMS) * time.Millisecond; ahead >= api.ClockOff {
		at += p.In(view.Yellow, fmt.Sprintf("  %s ahead of the clocks: it runs at half speed until they have caught up",
			ahead))
	}
	label("time", at)

	median := instant(c.Median) + ", of the voters' clocks"
	if c.Median == nil {
		median = p.In(view.Yellow, "not known: no recent measurement of a majority of the voters' clocks")
	}
	label("median", median)
	fmt.Fprintln(w)

	var rows [][]view.Cell
	for _, n := range c.Nodes {
		vote, measured := view.Plain("voter"), view.Plain("not recently")
		offset, err := view.Styled("-", view.Dim), view.Styled("-", view.Dim)
		if !n.Voter {
			vote = view.Styled("does not count", view.Dim)
		}
		if n.OffsetMS != nil {
			d := millis(*n.OffsetMS)
			offset = view.Plain(fmt.Sprintf("%+.3f s", d.Seconds()))
			if d.Abs()-millis(n.ErrorMS) > api.ClockOff {
				offset.Style = view.Red
			}
			err = view.Plain(fmt.Sprintf("%.3f s", millis(n.ErrorMS).Seconds()))
		}
		switch {
		case n.Self:
			err, measured = view.Plain("-"), view.Plain("this node")
		case n.AgeMS != nil:
			measured = view.Plain(fmt.Sprintf("%.1f s ago", (time.Duration(*n.AgeMS) * time.Millisecond).Seconds()))
		}
		rows = append(rows, []view.Cell{view.Plain(n.Node), vote, offset, err, measured})
	}
	view.Table(w, p, []string{"NODE", "CLOCK", ">OFF BY", ">PRECISE TO", "MEASURED"}, rows)
}

func millis(ms float64) time.Duration { return time.Duration(ms * float64(time.Millisecond)) }
