package queuecmd

import (
	"cmp"
	"context"
	"io"
	"net/url"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/wake"
	"pogod/queue/reason"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

// reasonWidth is how much of a reason a list of groups shows: all, because a status may stand at its end.
const reasonWidth = 2 * reason.MaxLine

func reasonsCommand(con *console.Console) *cobra.Command {
	var which jobFilter
	cmd := &cobra.Command{
		Use:   "reasons QUEUE",
		Short: "Count the failed jobs of a queue, or of all, by reason",
		Long: `reasons groups failed jobs by the first line of their reason, the most frequent first.
Reasons form one group if they differ only in numbers, ids, addresses, times, quoted
values or SQL. Statuses and error codes keep them apart. ` + reason.Varies + ` stands for what differs.

To select a group's jobs in failed, retry or purge, pass its KEY to --reason. With
--dry-run, retry and purge show the group's messages, names and queues.

Only the first 512 bytes of a reason's words are compared. The list has the 200 largest
groups. The log has no line for a job that failed because its node died, for one that
expired while the cluster was down, or for a schedule's expired run. So count failures
with the metrics.`,
		Example: `  pogod queue reasons mail
  pogod queue reasons --all-queues --since reload
  pogod queue reasons mail --before 24h --json | jq '.reasons[0]'`,
	}

	choosing(con, cmd, &which, func(ctx context.Context, q *ask.Question, args []string) error {
		if which.allQueues {
			return allReasons(ctx, q, which.query())
		}
		query := which.query().Encode()
		return ask.Render(ctx, q, onQueue(api.ListReasons, args[0]).With(query), reasons)
	})
	return which.orAllQueues(cmd)
}

func reasons(w io.Writer, doc *api.FailedReasons, now time.Time, p view.Paint) {
	type group = api.FailedReason
	list := view.Columns[group]{Of: doc.Reasons, None: "no failed job"}
	list.Add(">JOBS", func(r *group) view.Cell { return view.Count(r.Count, view.Red) })
	list.Add(">FIRST", func(r *group) view.Cell { return view.Plain(view.Age(now, &r.OldestAt) + " ago") })
	list.Add(">LAST", func(r *group) view.Cell { return view.Plain(view.Age(now, &r.NewestAt) + " ago") })
	list.AddText("NEWEST", view.NameWidth, func(r *group) string { return r.NewestID })
	list.AddText("KEY", view.NameWidth, func(r *group) string { return r.Key })
	list.Add("REASON", func(r *group) view.Cell { return view.Excerpt(cmp.Or(r.Label, r.Reason), reasonWidth) })
	list.Print(w, p)
}

// allReasons prints the groups of all queues. A node counts only while it is asked, so it may ask many times.
func allReasons(ctx context.Context, q *ask.Question, filter url.Values) error {
	doc, err := countReasons(ctx, q, filter)
	if err != nil {
		return err
	}
	if q.JSON {
		return q.PrintJSON(doc)
	}

	var shown api.FailedReasons
	for _, r := range doc.Reasons {
		shown.Reasons = append(shown.Reasons, api.FailedReason{
			Key: r.Key, Label: r.Label, Reason: r.Reason, Count: r.Count, OldestAt: r.OldestAt, NewestAt: r.NewestAt,
		})
	}
	reasons(q.Stdout, &shown, q.Now(), q.Colours())
	if doc.Other > 0 {
		q.Colours().Line(q.Stdout, view.Dim, "and %s with rarer reasons", view.Counted(doc.Other, "job"))
	}
	if !doc.Complete {
		q.Colours().Line(q.Stdout, view.Dim, "the node has not counted all failed jobs yet")
	}
	return nil
}

// countReasons asks until the count is complete, or until it has gone on for remote.ShortTimeout.
func countReasons(ctx context.Context, q *ask.Question, filter url.Values) (api.JobReasons, error) {
	const pause = 20 * time.Millisecond
	c := remote.To(api.ListAllReasons).With(filter.Encode()).Expecting("reasons")
	for began := time.Now(); ; {
		doc, err := remote.Fetch(ctx, q.Node, c)
		if err != nil || doc.Complete || time.Since(began) > remote.ShortTimeout {
			return doc, err
		}
		if !wake.Wait(ctx, time.After(pause)) {
			return doc, ctx.Err()
		}
	}
}
