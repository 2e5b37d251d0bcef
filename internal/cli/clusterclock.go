package cli

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/admin"
)

func (p *program) clusterClock() *cobra.Command {
	var reset bool
	cmd := &cobra.Command{
		Use:   "clock",
		Short: "Show cluster time and the nodes' clocks, or set the time back to them",
		Long: `clock asks a running node for cluster time, which says when jobs are due, and for the
clocks of the nodes: time is the median of the voters', so that one wrong clock does
not matter, and never goes back. While it is ahead of the clocks, because one was
wrong for a time on a node alone, or most were, it goes on at half speed until they
have caught up.

--reset sets it back to the clocks at once. Jobs that run may run on for as long as
before. Jobs that are delayed stay due at the time that they were due at: one that
was delayed while time was a year ahead waits for a year.`,
		Example: `  pogod cluster clock
  pogod cluster clock --json | jq '.nodes[] | {node, offset_ms}'
  pogod cluster clock --reset`,
	}

	cmd.Flags().BoolVar(&reset, "reset", false,
		"set cluster time back to the median of the clocks; refused when it is not ahead of it")

	return p.asking(cmd, nil, func(ctx context.Context, q *question, _ []string) error {
		if reset {
			c := posting(admin.ClockResetPath).expecting("time", anyValue)
			return show(ctx, q, c, func(r *admin.ClockReset) error {
				back := time.Duration(r.BackMS) * time.Millisecond
				return p.printf("cluster time was set back by %s, to %s\n", back, instant(&r.Time))
			})
		}
		return show(ctx, q, reading(admin.ClockPath), func(c *admin.Clock) error {
			showClock(p.Stdout, c, p.colours())
			return nil
		})
	})
}

// instant prints a time to the millisecond.
func instant(t *time.Time) string {
	if t == nil {
		return "not known"
	}
	return t.UTC().Format("2006-01-02 15:04:05.000 UTC")
}

func showClock(w io.Writer, c *admin.Clock, p paint) {
	label := labels(w, p, 6)
	at := instant(c.Time)
	if ahead := time.Duration(c.AheadMS) * time.Millisecond; ahead >= admin.ClockOff {
		at += p.the(yellow, fmt.Sprintf("  %s ahead of the clocks: it goes on at half speed until they have caught up",
			ahead))
	}
	label("time", at)

	median := instant(c.Median) + ", of the voters' clocks"
	if c.Median == nil {
		median = p.the(yellow, "not known: the clocks of a majority of the voters were not measured lately")
	}
	label("median", median)
	fmt.Fprintln(w)

	var rows [][]cell
	for _, n := range c.Nodes {
		vote, offset, err, measured := plain("voter"), cell{"-", dim}, plain("-"), plain("not lately")
		if !n.Voter {
			vote = cell{"does not count", dim}
		}
		if n.OffsetMS != nil {
			d := millis(*n.OffsetMS)
			offset = plain(fmt.Sprintf("%+.3f s", d.Seconds()))
			if d.Abs()-millis(n.ErrorMS) > admin.ClockOff {
				offset.style = red
			}
			err = plain(fmt.Sprintf("%.3f s", millis(n.ErrorMS).Seconds()))
		}
		switch {
		case n.Self:
			err, measured = plain("-"), plain("this node")
		case n.AgeMS != nil:
			measured = plain(fmt.Sprintf("%.1f s ago", (time.Duration(*n.AgeMS) * time.Millisecond).Seconds()))
		}
		rows = append(rows, []cell{plain(n.Node), vote, offset, err, measured})
	}
	table(w, p, []string{"NODE", "CLOCK", ">OFF BY", ">PRECISE TO", "MEASURED"}, rows)
}

func millis(ms float64) time.Duration { return time.Duration(ms * float64(time.Millisecond)) }
