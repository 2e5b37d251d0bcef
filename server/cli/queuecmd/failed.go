package queuecmd

import (
	"io"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/console"
	"pogod/server/cli/jobdata"
	"pogod/server/cli/view"
)

func failedCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "failed QUEUE",
		Short: "List the failed jobs of a queue, the newest first",
		Long: `failed lists the failed jobs, the newest first, with the time and reason of each
failure. Payloads and reasons are cut to one line. --json shows them in full, with the
job's last output.

Each page says how to get the next one. The next page continues after the last job
shown, even if jobs fail or are retried meanwhile. Pages are smaller when jobs are
large.

--all-queues lists the failed jobs of all queues, in the form of "queue search".`,
		Example: `  pogod queue failed mail
  pogod queue failed mail --limit 1000
  pogod queue failed mail --error 'timed out' --before 1h
  pogod queue failed --all-queues --since reload
  pogod queue failed mail --json | jq '.failed[0]'`,
	}

	var which jobFilter
	return which.orAllQueues(paging(con, cmd, &which, api.ListFailed, failedJobs))
}

// failedJobs prints a page for people.
func failedJobs(w io.Writer, page *api.FailedPage, now time.Time, p view.Paint) {
	if len(page.Failed) == 0 {
		p.Line(w, view.Dim, "no failed job")
		return
	}

	type job = api.FailedJob
	list := view.Columns[job]{Of: page.Failed}
	list.Add("JOB", func(j *job) view.Cell { return view.Plain(j.ID) })
	list.AddText("NAME", view.NameWidth, func(j *job) string { return j.Name })
	list.AddText("GROUP", view.GroupWidth, func(j *job) string { return j.Group })
	list.Add(">FAILED", func(j *job) view.Cell { return view.Plain(view.Age(now, &j.FailedAt) + " ago") })
	list.Add(">ATTEMPTS", func(j *job) view.Cell { return view.Count(j.Attempts, "") })
	list.Add("REASON", func(j *job) view.Cell { return view.Excerpt(j.Reason, 60) })
	list.Add("PAYLOAD", func(j *job) view.Cell { return view.Excerpt(jobdata.Summary(j.Payload, nil), 60) })

	list.Print(w, p)
	if page.NextCursor != nil {
		p.Line(w, view.Dim, "there are older ones: add --cursor %s", terminal.Line(*page.NextCursor))
	}
}
