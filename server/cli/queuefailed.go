package cli

import (
	"io"
	"time"

	"github.com/spf13/cobra"

	"pogod/server/admin"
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
large.`,
		Example: `  pogod queue failed mail
  pogod queue failed mail --limit 1000
  pogod queue failed mail --error 'timed out' --before 1h
  pogod queue failed mail --json | jq '.failed[0]'`,
	}

	return paging(p, cmd, &jobFilter{}, "failed", failedJobs)
}

// failedJobs prints a page for people.
func failedJobs(w io.Writer, page *admin.FailedPage, now time.Time, p paint) {
	if len(page.Failed) == 0 {
		p.line(w, dim, "no failed job")
		return
	}

	var rows [][]cell
	for _, j := range page.Failed {
		rows = append(rows, []cell{
			plain(j.ID), plain(age(now, &j.FailedAt) + " ago"), count(j.Attempts, ""),
			excerpt(j.Reason, 60), excerpt(j.Payload, 60),
		})
	}
	table(w, p, []string{"JOB", ">FAILED", ">ATTEMPTS", "REASON", "PAYLOAD"}, rows)
	if page.NextCursor != nil {
		p.line(w, dim, "there are older ones: add --cursor %s", clean(*page.NextCursor))
	}
}
