package queuecmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

func workersCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "workers [QUEUE]",
		Short: "List the remote workers and their supervisors, with their jobs",
		Long: `workers lists the workers that take jobs over HTTP, or those of one queue. It has each
worker of the cluster that holds a job, or has polled any node within 30 seconds.
"pogod status" shows a node's own workers. A worker's release is its POGOD_RELEASE, or
else the real directory of its application.

After them come the supervisors, which "pogod work" runs, with all their commands and
processes. With QUEUE, it has those with a command for that queue. A supervisor is
called silent after 15 seconds, and is listed for two minutes, or while it holds a job.
--match, --limit and --offset apply to each of the two lists. With --json, the second is
in the members supervisors and supervisors_total.

A worker does not poll while it runs a job, so without a supervisor pogod cannot tell
whether it still lives. If it has vanished, its job waits until the lease ends, or until
"pogod queue free". Until then, pogod does not warn that its queues have no worker. A
supervisor gives back the job of a dead process at once. If its machine has vanished,
the jobs wait in the same way, unless it was given free_jobs_after.

Processes with the same name count as one worker, with their ten oldest jobs. Idle
workers may be missing if a node has over about 2,000 (256 KiB), or does not answer
within 300 ms. Polls are not stored, so after a restart a busy worker shows only its
job's queue. "pogod status" shows the first 20 workers. Histograms count them all as
remote/all.`,
		Example: `  pogod queue workers
  pogod queue workers mail --match pod-7
  pogod queue workers --json | jq .total
  pogod queue workers --json | jq -r '.supervisors[] | select(.silent) | .name'`,
	}

	match := cmd.Flags().String("match", "", "only workers and supervisors whose names contain this `text`")
	limit := cmd.Flags().Int("limit", 100, "the most `workers` to list, and supervisors; 1 to 1000")
	offset := cmd.Flags().Int("offset", 0, "how many `workers` to skip, and supervisors")

	ask.Command(con, cmd, []ask.Arg{queueArg}, func(ctx context.Context, q *ask.Question, args []string) error {
		query := url.Values{"queue": args, "limit": {strconv.Itoa(*limit)}, "offset": {strconv.Itoa(*offset)}}
		remote.SetGiven(query, "match", *match)
		return showWorkers(ctx, q, query.Encode(), *offset)
	})

	cmd.Args = ask.OrNone(cmd.Args)
	return cmd
}

// showWorkers prints a page of remote workers, and the same page of supervisors.
func showWorkers(ctx context.Context, q *ask.Question, query string, offset int) error {
	c := remote.To(api.ListRemoteWorkers).With(query).Expecting("workers")
	workers, workersJSON, err := remote.FetchBoth(ctx, q.Node, c)
	if err != nil {
		return err
	}
	supervisors, supervisorsJSON, err := fetchSupervisors(ctx, q, query)
	if err != nil {
		return err
	}

	if q.JSON {
		both, err := withSupervisors(workersJSON, supervisorsJSON)
		if err != nil {
			return remote.Unreadable(q.Node, err)
		}
		return q.Printf("%s\n", both)
	}

	PrintRemoteWorkers(q.Stdout, &workers, q.Now(), q.Colours())
	printSupervisors(q.Stdout, &supervisors, q.Now(), q.Colours())
	next := offset + max(len(workers.Workers), len(supervisors.Supervisors))
	if next < max(workers.Total, supervisors.Total) {
		q.Colours().Line(q.Stdout, view.Dim, "--offset %d lists the next ones", next)
	}
	return nil
}

// PrintRemoteWorkers prints a page of remote workers for people, and the numbers of all pages.
func PrintRemoteWorkers(w io.Writer, doc *api.RemoteWorkerList, now time.Time, p view.Paint) {
	withRelease := slices.ContainsFunc(doc.Workers, func(w api.RemoteWorker) bool { return w.Release != "" })
	var rows [][]view.Cell
	for _, worker := range doc.Workers {
		rows = append(rows, workerRows(&worker, now, withRelease)...)
	}
	if len(rows) > 0 {
		titles := []string{"REMOTE WORKER", "QUEUES", ">POLLED", "JOB", ">RUNNING", ">LEASE ENDS", "NAME"}
		if withRelease {
			titles = slices.Insert(titles, 1, "RELEASE")
		}
		view.Table(w, p, titles, rows)
	}

	if doc.Total == 0 {
		p.Line(w, view.Dim, "no remote worker holds a job, or has polled within 30 seconds")
	} else {
		p.Line(w, view.Dim, "%s, %d busy", view.Counted(doc.Total, "remote worker"), doc.Running)
	}
	if doc.Incomplete {
		p.Line(w, view.Yellow, "workers without a job may be missing: a node has not reported all of them")
	}
}

// workerRows returns a row for each job of a worker, and one row if it has none.
func workerRows(w *api.RemoteWorker, now time.Time, withRelease bool) (rows [][]view.Cell) {
	polled := "-"
	if w.PolledAt != nil {
		polled = view.Age(now, w.PolledAt) + " ago"
	}
	add := func(job ...view.Cell) {
		who := []view.Cell{view.Plain(w.Name), view.Excerpt(strings.Join(w.Queues, ","), 40), view.Plain(polled)}
		if withRelease {
			who = slices.Insert(who, 1, view.Plain(cmp.Or(w.Release, "-")))
		}
		rows = append(rows, append(who, job...))
	}

	for _, j := range w.Jobs {
		add(view.Plain(j.Queue+" "+j.ID), view.Plain(view.Age(now, &j.Since)),
			view.Plain("in "+view.Age(j.LeaseEndsAt, &now)), view.Excerpt(j.Name, view.NameWidth))
	}
	switch {
	case w.JobCount == 0:
		add(view.Plain("-"))
	case w.JobCount > len(w.Jobs):
		add(view.Styled(fmt.Sprintf("and %d more", w.JobCount-len(w.Jobs)), view.Dim))
	}
	return rows
}
