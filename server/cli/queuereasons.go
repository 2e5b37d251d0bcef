package cli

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
)

// reasonWidth is how much of a reason a list of groups shows: all, because a status may stand at its end.
const reasonWidth = 2 * reason.MaxLine

func (p *program) queueReasons() *cobra.Command {
	var which jobFilter
	cmd := &cobra.Command{
		Use:   "reasons QUEUE",
		Short: "Count the failed jobs of a queue, or of all, by reason",
		Long: `reasons groups failed jobs by the first line of their reason, the most frequent first.
Reasons form one group if they differ only in numbers, ids, addresses, times, quoted
values or SQL. Statuses and error codes keep them apart. ` + reason.Varies + ` stands for what differs.

To select a group's jobs in failed, retry or purge, pass its KEY to --reason. With
--dry-run, retry and purge show the group's messages, names and queues.`,
		Example: `  pogod queue reasons mail
  pogod queue reasons --all-queues --since reload
  pogod queue reasons mail --before 24h --json | jq '.reasons[0]'`,
	}

	return which.orAllQueues(p.choosing(cmd, &which, func(ctx context.Context, q *question, args []string) error {
		if which.allQueues {
			return q.allReasons(ctx, which.query())
		}
		query := which.query().Encode()
		return render(ctx, q, onQueue(api.ListReasons, args[0]).With(query), reasons)
	}))
}

func reasons(w io.Writer, doc *api.FailedReasons, now time.Time, p paint) {
	if len(doc.Reasons) == 0 {
		p.line(w, dim, "no failed job")
		return
	}

	type group = api.FailedReason
	list := columns[group]{of: doc.Reasons}
	list.add(">JOBS", func(r *group) cell { return count(r.Count, red) })
	list.add(">FIRST", func(r *group) cell { return plain(age(now, &r.OldestAt) + " ago") })
	list.add(">LAST", func(r *group) cell { return plain(age(now, &r.NewestAt) + " ago") })
	list.addText("NEWEST", nameWidth, func(r *group) string { return r.NewestID })
	list.addText("KEY", nameWidth, func(r *group) string { return r.Key })
	list.add("REASON", func(r *group) cell { return excerpt(cmp.Or(r.Label, r.Reason), reasonWidth) })
	table(w, p, list.header, list.rows)
}

// allReasons prints the groups of all queues. A node counts only while it is asked, so it may ask many times.
func (q *question) allReasons(ctx context.Context, filter url.Values) error {
	doc, err := q.countReasons(ctx, filter)
	if err != nil {
		return err
	}
	if q.asJSON {
		return q.print(doc)
	}

	var shown api.FailedReasons
	for _, r := range doc.Reasons {
		shown.Reasons = append(shown.Reasons, api.FailedReason{
			Key: r.Key, Label: r.Label, Reason: r.Reason, Count: r.Count, OldestAt: r.OldestAt, NewestAt: r.NewestAt,
		})
	}
	reasons(q.Stdout, &shown, q.now(), q.colours())
	if doc.Other > 0 {
		q.colours().line(q.Stdout, dim, "and %s with rarer reasons", counted(doc.Other, "job"))
	}
	if !doc.Complete {
		q.colours().line(q.Stdout, dim, "the node has not counted all failed jobs yet")
	}
	return nil
}

// countReasons asks until the count is complete, or until it has gone on for askTimeout.
func (q *question) countReasons(ctx context.Context, filter url.Values) (api.JobReasons, error) {
	const pause = 20 * time.Millisecond
	c := To(api.ListAllReasons).With(filter.Encode()).Expecting("reasons")
	for began := time.Now(); ; {
		doc, err := fetch(ctx, q.node, c)
		if err != nil || doc.Complete || time.Since(began) > askTimeout {
			return doc, err
		}
		if !wake.Wait(ctx, time.After(pause)) {
			return doc, ctx.Err()
		}
	}
}
