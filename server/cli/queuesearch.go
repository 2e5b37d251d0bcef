package cli

import (
	"cmp"
	"context"
	"io"
	"net/url"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"pogod/server/api"
)

func (p *program) queueSearch() *cobra.Command {
	var which jobFilter
	var name onceFlag
	cmd := &cobra.Command{
		Use:   "search [TEXT]",
		Short: "Find jobs in all queues, or in one",
		Long: `search lists the jobs that have TEXT in their name, group, tags, payload or reason,
in any case. If TEXT is an id, it finds that job, or its newest retry. 'order: 1234' finds a
member of a payload in JSON or in PHP's serialized form, at any depth. Failed jobs come
first, then reserved, ready, delayed and completed ones.

It reads jobs until it has found --limit of them. If you interrupt it, it lists those
that it has found so far.

It does not matter whether JSON has escaped the text, but a search in one field is
exact. Ids and whole tags are looked up, and anything else is read job by job. The runs
of a schedule with a queue of its own are found only by id or queue.`,
		Example: `  pogod queue search ada@example.org
  pogod queue search 1763849472123-57
  pogod queue search 'order: 1234' --since 2h
  pogod queue search 'timed out' --queue mail --state failed
  pogod queue search --name 'App\Jobs\SendInvoice' --json | jq -r '.jobs[].id'`,
	}

	which.stateFlag(cmd)
	which.flags(cmd)
	cmd.Flags().Var(&name, "queue", "only jobs of this `queue`")
	limit, cursor := pageFlags(cmd)

	p.asking(cmd, nil, func(ctx context.Context, q *question, args []string) error {
		query := which.query()
		if len(args) > 0 {
			query.Set("q", args[0])
		}
		if name != "" {
			query.Set("queue", string(name))
		}
		if cmd.Flags().Changed("cursor") {
			query.Set("cursor", *cursor)
		}
		return q.printSearch(ctx, query, *limit)
	})

	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return nil
		}
		return takes("search 'timed out'", "one text")(cmd, args)
	}
	return cmd
}

// printSearch prints up to limit jobs. After an error it prints those that it has found before.
func (q *question) printSearch(ctx context.Context, query url.Values, limit int) error {
	found, err := q.search(ctx, query, limit)
	switch {
	case err != nil && found.NextCursor == nil:
		return err
	case q.asJSON:
		return cmp.Or(q.print(found), err)
	}
	foundJobs(q.Stdout, &found, q.now(), q.colours())
	return err
}

// search asks until it has limit jobs, or there are no more. With an error it returns what it has found before.
func (q *question) search(ctx context.Context, query url.Values, limit int) (all api.FoundJobs, err error) {
	progress := q.newLine()
	defer progress.end()

	all.Jobs = []api.FoundJob{}
	for {
		query.Set("limit", strconv.Itoa(limit-len(all.Jobs)))
		c := To(api.SearchJobs).With(query.Encode()).Expecting("jobs")
		page, err := fetch(ctx, q.node, c)
		if err != nil {
			return all, err
		}

		all.Jobs, all.Scanned = append(all.Jobs, page.Jobs...), all.Scanned+page.Scanned
		all.Total, all.NextCursor = page.Total, page.NextCursor
		if page.NextCursor == nil || len(all.Jobs) >= limit {
			return all, nil
		}
		query.Set("cursor", *page.NextCursor)
		progress.write("%d found in %d of %d jobs", len(all.Jobs), all.Scanned, all.Total)
	}
}

// foundJobs prints the result of a search for people.
func foundJobs(w io.Writer, found *api.FoundJobs, now time.Time, p paint) {
	type job = api.FoundJob
	list := columns[job]{of: found.Jobs}
	list.add("JOB", func(j *job) cell { return plain(j.ID) })
	list.add("QUEUE", func(j *job) cell { return plain(j.Queue) })
	list.add("STATE", func(j *job) cell { return plain(api.StateWord(j.State, j.Stopped)) })
	list.addText("NAME", nameWidth, func(j *job) string { return j.Name })
	list.addText("GROUP", groupWidth, func(j *job) string { return j.Group })
	list.add(">PUSHED", func(j *job) cell { return plain(age(now, &j.PushedAt) + " ago") })
	list.addText(">ENDED", nameWidth, func(j *job) string {
		if j.EndedAt == nil {
			return ""
		}
		return age(now, j.EndedAt) + " ago"
	})
	list.addText("AWAITS", nameWidth, func(j *job) string { return awaited(j.Awaits) })
	list.addText("REASON", 50, func(j *job) string { return j.Reason })
	list.add("PAYLOAD", func(j *job) cell { return excerpt(j.Payload, 50) })

	if len(found.Jobs) == 0 {
		p.line(w, dim, "no job found")
	} else {
		table(w, p, list.header, list.rows)
	}
	if found.NextCursor != nil {
		p.line(w, dim, "there may be more: add --cursor %s", clean(*found.NextCursor))
	}
}
