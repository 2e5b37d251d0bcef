package queuecmd

import (
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/cli/console"
	"pogod/server/cli/jobdata"
	"pogod/server/cli/view"
)

func peekCommand(con *console.Console) *cobra.Command {
	var which jobFilter
	cmd := &cobra.Command{
		Use:   "peek QUEUE",
		Short: "List the ready jobs of a queue, or those of another state",
		Long: `peek lists the jobs that wait for a worker, in the order of delivery. But jobs with a
group come last in their priority, whatever the turns and the order of groups. peek reserves
nothing, and names the limit, hold or pause that a job waits for. Payloads are cut to one
line. Of Laravel's and Symfony's, it has the job's own data. --json shows them in full.

--state lists other jobs: delayed (the next due first), reserved (the oldest first),
failed or completed (the newest first). Among the delayed jobs are those that sleep or wait,
with what they await. Last come those that have no due time: they wait for their predecessor,
which had their unique key, or for the end of their name's pause. A job that has reported
progress is listed with it.

Each page says how to get the next one. Pages are smaller when jobs are large.`,
		Example: `  pogod queue peek mail
  pogod queue peek mail --state delayed
  pogod queue peek mail --state completed --tag user:7
  pogod queue peek mail --limit 1 --json | jq -r '.jobs[0].payload'`,
	}

	which.stateFlag(cmd)
	return paging(con, cmd, &which, api.ListJobs, printJobs)
}

// printJobs prints a page for people. It leaves out columns that no job needs.
func printJobs(w io.Writer, page *api.JobPage, now time.Time, p view.Paint) {
	if len(page.Jobs) == 0 {
		p.Line(w, view.Dim, "no %s job", terminal.Line(page.State))
		return
	}

	type job = api.ListedJob
	list := view.Columns[job]{Of: page.Jobs}
	list.Add("JOB", func(j *job) view.Cell { return view.Plain(j.ID) })
	list.AddText("NAME", view.NameWidth, func(j *job) string { return j.Name })
	list.AddText("GROUP", view.GroupWidth, func(j *job) string { return j.Group })
	list.Add(">PUSHED", func(j *job) view.Cell { return view.Plain(view.Age(now, &j.PushedAt) + " ago") })
	if page.State != "ready" {
		name := strings.ToUpper(strings.Replace(terminal.Line(page.State), "delayed", "due", 1))
		list.Add(">"+name, func(j *job) view.Cell { return view.Plain(view.Dash(stateTime(j, now))) })
	}
	list.Add(">ATTEMPTS", func(j *job) view.Cell { return view.Count(j.Attempts, view.Yellow) })
	if slices.ContainsFunc(page.Jobs, func(j job) bool { return j.Priority != queue.DefaultPriority }) {
		list.Add(">PRIORITY", func(j *job) view.Cell { return view.Count(j.Priority, "") })
	}
	list.AddText("PROGRESS", 60, progressOf)
	list.AddText("WAITS FOR", view.NameWidth, func(j *job) string { return string(j.WaitsFor) })
	list.AddText("AWAITS", view.NameWidth, func(j *job) string { return awaited(j.Awaits) })
	list.AddText("CHILDREN", 60, func(j *job) string { return tallyOf(j.Children) })
	list.AddText("PARENT", 80, func(j *job) string { return parentOf(j.Parent) })
	list.AddText("TAGS", 40, func(j *job) string { return strings.Join(j.Tags, ",") })
	list.Add("PAYLOAD", func(j *job) view.Cell { return view.Excerpt(jobdata.Summary(j.Payload, j.Tags), 80) })

	list.Print(w, p)
	if page.NextCursor != nil {
		p.Line(w, view.Dim, "there are more: add --cursor %s", terminal.Line(*page.NextCursor))
	}
}
