package cli

import (
	"io"
	"time"

	"github.com/spf13/cobra"

	"pogod/server/api"
)

func (p *program) queueFailed() *cobra.Command {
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
	return which.orAllQueues(paging(p, cmd, &which, api.ListFailed, failedJobs))
}

// failedJobs prints a page for people.
func failedJobs(w io.Writer, page *api.FailedPage, now time.Time, p paint) {
	if len(page.Failed) == 0 {
		p.line(w, dim, "no failed job")
		return
	}

	type job = api.FailedJob
	list := columns[job]{of: page.Failed}
	list.add("JOB", func(j *job) cell { return plain(j.ID) })
	list.addText("NAME", nameWidth, func(j *job) string { return j.Name })
	list.addText("GROUP", groupWidth, func(j *job) string { return j.Group })
	list.add(">FAILED", func(j *job) cell { return plain(age(now, &j.FailedAt) + " ago") })
	list.add(">ATTEMPTS", func(j *job) cell { return count(j.Attempts, "") })
	list.add("REASON", func(j *job) cell { return excerpt(j.Reason, 60) })
	list.add("PAYLOAD", func(j *job) cell { return excerpt(j.Payload, 60) })

	table(w, p, list.header, list.rows)
	if page.NextCursor != nil {
		p.line(w, dim, "there are older ones: add --cursor %s", clean(*page.NextCursor))
	}
}
