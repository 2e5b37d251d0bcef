package queuecmd

import (
	"cmp"
	"context"
	"io"
	"net/url"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/jobdata"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

func searchCommand(con *console.Console) *cobra.Command {
	var which jobFilter
	var name console.OnceFlag
	cmd := &cobra.Command{
		Use:   "search [TEXT]",
		Short: "Find jobs in all queues, or in one",
		Long: `search lists the jobs that have TEXT in their name, group, tags, payload or reason,
in any case. If TEXT is an id, it finds that job, or its newest retry. 'order: 1234' finds a
member of a payload in JSON or in PHP's serialized form, at any depth. It also finds that
id in order_id, in an object or model, and in a tag such as order:1234. Failed jobs come
first, then reserved, ready, delayed and completed ones. Below them, it says how far back
the completed jobs reach.

It reads jobs until it has found --limit of them. If you interrupt it, it lists those
that it has found so far.

It does not matter whether JSON has escaped the text, but a search in one field is
exact. Ids and whole tags are looked up, and anything else is read job by job. The runs
of a schedule with a queue of its own are found only by id or queue.

A mail of Laravel or Symfony has the tag to:ADDRESS for each recipient, up
to 16 tags in all. An encrypted mail has none. In Laravel, addresses from envelope(),
build() and routeNotificationForMail() are missed.

A time without a zone is local in a command, and UTC in the API. "reload" is the last
reload or start of the node that answers. "previous-reload" is the one before, whose
time is exact only to the second once the node has restarted.`,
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

	ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, args []string) error {
		query := which.query()
		if len(args) > 0 {
			query.Set("q", args[0])
		}
		remote.SetGiven(query, "queue", name)
		if cmd.Flags().Changed("cursor") {
			query.Set("cursor", *cursor)
		}
		return printSearch(ctx, q, query, *limit)
	})

	cmd.Args = ask.OrNone(ask.Takes("search 'timed out'", ask.Arg{Name: "one text"}))
	return cmd
}

// printSearch prints up to limit jobs. After an error it prints those that it has found before.
func printSearch(ctx context.Context, q *ask.Question, query url.Values, limit int) error {
	found, err := searchJobs(ctx, q, query, limit)
	switch {
	case err != nil && found.NextCursor == nil:
		return err
	case q.JSON:
		return cmp.Or(q.PrintJSON(found), err)
	}
	foundJobs(q.Stdout, &found, q.Now(), q.Colours())
	return err
}

// searchJobs asks until it has limit jobs, or there are no more. With an error it returns what it has found before.
func searchJobs(ctx context.Context, q *ask.Question, query url.Values, limit int) (all api.FoundJobs, err error) {
	progress := q.NewLine()
	defer progress.End()

	all.Jobs = []api.FoundJob{}
	for {
		query.Set("limit", strconv.Itoa(limit-len(all.Jobs)))
		c := remote.To(api.SearchJobs).With(query.Encode()).Expecting("jobs")
		page, err := remote.Fetch(ctx, q.Node, c)
		if err != nil {
			return all, err
		}

		all.Jobs, all.Scanned = append(all.Jobs, page.Jobs...), all.Scanned+page.Scanned
		all.Total, all.NextCursor = page.Total, page.NextCursor
		all.Reach = page.Reach
		if page.NextCursor == nil || len(all.Jobs) >= limit {
			return all, nil
		}
		query.Set("cursor", *page.NextCursor)
		progress.Write("%d found in %d of %d jobs", len(all.Jobs), all.Scanned, all.Total)
	}
}

// foundJobs prints the result of a search for people.
func foundJobs(w io.Writer, found *api.FoundJobs, now time.Time, p view.Paint) {
	type job = api.FoundJob
	list := view.Columns[job]{Of: found.Jobs, None: "no job found"}
	list.Add("JOB", func(j *job) view.Cell { return view.Plain(j.ID) })
	list.Add("QUEUE", func(j *job) view.Cell { return view.Plain(j.Queue) })
	list.Add("STATE", func(j *job) view.Cell { return view.Plain(api.StateWord(j.State, j.Stopped)) })
	list.AddText("NAME", view.NameWidth, func(j *job) string { return j.Name })
	list.AddText("GROUP", view.GroupWidth, func(j *job) string { return j.Group })
	list.Add(">PUSHED", func(j *job) view.Cell { return view.Plain(view.Age(now, &j.PushedAt) + " ago") })
	list.AddText(">ENDED", view.NameWidth, func(j *job) string {
		if j.EndedAt == nil {
			return ""
		}
		return view.Age(now, j.EndedAt) + " ago"
	})
	list.AddText("WAITS FOR", view.NameWidth, func(j *job) string { return string(j.WaitsFor) })
	list.AddText("AWAITS", view.NameWidth, func(j *job) string { return awaited(j.Awaits) })
	list.AddText("CHILDREN", 60, func(j *job) string { return tallyOf(j.Children) })
	list.AddText("PARENT", 80, func(j *job) string { return parentOf(j.Parent) })
	list.AddText("REASON", 50, func(j *job) string { return j.Reason })
	list.Add("PAYLOAD", func(j *job) view.Cell { return view.Excerpt(jobdata.Summary(j.Payload, j.Tags), 50) })

	list.Print(w, p)
	if found.Reach != nil {
		printReach(w, found.Reach, now, p)
	}
	if found.NextCursor != nil {
		p.Line(w, view.Dim, "there may be more: add --cursor %s", terminal.Line(*found.NextCursor))
	}
}

func printReach(w io.Writer, reach *api.SearchReach, now time.Time, p view.Paint) {
	if reach.Total == 0 {
		p.Line(w, view.Dim, "completed jobs are found only while they are kept")
	}
	for _, q := range reach.Queues {
		how := "are not kept"
		if q.Since != nil {
			how = "reach back " + view.Age(now, q.Since) + "; older ones may be gone"
		}
		p.Line(w, view.Dim, "%s: completed jobs %s", terminal.Line(q.Queue), how)
	}
	if more := reach.Total - len(reach.Queues); more > 0 {
		p.Line(w, view.Dim, "and %s with at least that reach", view.Counted(uint64(more), "more queue"))
	}
}
