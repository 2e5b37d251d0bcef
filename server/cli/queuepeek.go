package cli

import (
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/queue"
	"pogod/server/api"
)

func (p *program) queuePeek() *cobra.Command {
	var which jobFilter
	cmd := &cobra.Command{
		Use:   "peek QUEUE",
		Short: "List the ready jobs of a queue, or those of another state",
		Long: `peek lists the jobs that wait for a worker, in the order of delivery. But jobs with a
group come last in their priority, whatever the turns and the order of groups. peek reserves
nothing, and names the limit, hold or pause that a job waits for. Payloads are cut to one
line. --json shows them in full.

--state lists other jobs: delayed (the next due first), reserved (the oldest first),
failed or completed (the newest first). Among the delayed jobs are those that sleep or wait
for a signal, with what they await.

Each page says how to get the next one. Pages are smaller when jobs are large.`,
		Example: `  pogod queue peek mail
  pogod queue peek mail --state delayed
  pogod queue peek mail --state completed --tag user:7
  pogod queue peek mail --limit 1 --json | jq -r '.jobs[0].payload'`,
	}

	which.stateFlag(cmd)
	return paging(p, cmd, &which, api.ListJobs, listedJobs)
}

// listedJobs prints a page for people. It leaves out columns that no job needs.
func listedJobs(w io.Writer, page *api.JobPage, now time.Time, p paint) {
	if len(page.Jobs) == 0 {
		p.line(w, dim, "no %s job", clean(page.State))
		return
	}

	type job = api.ListedJob
	list := columns[job]{of: page.Jobs}
	list.add("JOB", func(j *job) cell { return plain(j.ID) })
	list.addText("NAME", nameWidth, func(j *job) string { return j.Name })
	list.addText("GROUP", groupWidth, func(j *job) string { return j.Group })
	list.add(">PUSHED", func(j *job) cell { return plain(age(now, &j.PushedAt) + " ago") })
	if page.State != "ready" {
		name := strings.ToUpper(strings.Replace(clean(page.State), "delayed", "due", 1))
		list.add(">"+name, func(j *job) cell { return plain(dash(stateTime(j, now))) })
	}
	list.add(">ATTEMPTS", func(j *job) cell { return count(j.Attempts, yellow) })
	if slices.ContainsFunc(page.Jobs, func(j job) bool { return j.Priority != queue.DefaultPriority }) {
		list.add(">PRIORITY", func(j *job) cell { return count(j.Priority, "") })
	}
	list.addText("WAITS FOR", nameWidth, func(j *job) string { return string(j.WaitsFor) })
	list.addText("AWAITS", nameWidth, func(j *job) string { return awaited(j.Awaits) })
	list.addText("TAGS", 40, func(j *job) string { return strings.Join(j.Tags, ",") })
	list.add("PAYLOAD", func(j *job) cell { return excerpt(j.Payload, 80) })

	table(w, p, list.header, list.rows)
	if page.NextCursor != nil {
		p.line(w, dim, "there are more: add --cursor %s", clean(*page.NextCursor))
	}
}
