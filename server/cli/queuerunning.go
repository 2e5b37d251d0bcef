package cli

import (
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"pogod/server/api"
)

// The commands that show what a running job does now.

const runningJobArg = "the id of a running job"

var runningJobArgs = []string{queueArg, runningJobArg}

func queueStack(p *program) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "stack QUEUE JOB",
		Short: "Show the line of PHP that a running job is at",
		Long: `stack prints the PHP stack of a running job: each function with the file and line that it
is at, the innermost first, without arguments. The job is not disturbed. In a cluster
you can ask any node. "pogod queue peek QUEUE --state reserved" lists the jobs that run.

It fails if there is no stack, and says why. Only the processes of a [[worker]], and of
a schedule with the key worker, have one, and only if pogod has started them.`,
		Example: `  pogod queue stack mail 1763849472123-57
  pogod queue stack mail 1763849472123-57 --json | jq '.frames[0]'`,
	}

	return p.asking(cmd, runningJobArgs, func(ctx context.Context, q *question, args []string) error {
		doc, err := fetch(ctx, q.node, To(api.GetJobStack, args[0], args[1]).About("id", args[1]))
		if err != nil {
			return err
		}
		return reportAttempt(q, doc, &doc.CurrentAttempt, "stack", func() { printStack(q.Stdout, &doc, q.colours()) })
	})
}

func queueOutput(p *program) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "output QUEUE JOB",
		Short: "Show what a running job has printed so far",
		Long: `output prints the last 8 KiB that the running attempt of a job has printed. In a cluster
you can ask any node. It fails if the job does not run, or if pogod does not get its
output. "pogod queue show" has the output of attempts that have ended.`,
		Example: `  pogod queue output mail 1763849472123-57`,
	}

	return p.asking(cmd, runningJobArgs, func(ctx context.Context, q *question, args []string) error {
		doc, err := fetch(ctx, q.node, To(api.GetJobOutput, args[0], args[1]).About("id", args[1]))
		if err != nil {
			return err
		}
		return reportAttempt(q, doc, &doc.CurrentAttempt, "output", func() {
			for line := range strings.Lines(doc.Output) {
				fmt.Fprintln(q.Stdout, clean(strings.TrimRight(line, "\r\n")))
			}
		})
	})
}

// reportAttempt prints a document as JSON, or calls text. It fails if the document has nothing to show.
func reportAttempt(q *question, doc any, attempt *api.CurrentAttempt, what string, text func()) error {
	if err := q.report(doc, ""); err != nil {
		return err
	}
	if attempt.Unavailable != "" {
		return fmt.Errorf("job %s shows no %s: %s", clean(attempt.ID), what, clean(attempt.Unavailable))
	}

	if !q.asJSON {
		text()
	}
	return nil
}

func printStack(w io.Writer, doc *api.JobStack, p paint) {
	for i, f := range doc.Frames {
		line := fmt.Sprintf("%s %s", p.the(dim, fmt.Sprintf("#%-2d", i)), p.the(bold, clean(f.Function)))
		if place := f.Place(); place != "" {
			line += "  " + clean(place)
		}
		fmt.Fprintln(w, line)
	}

	if doc.Cut {
		p.line(w, dim, "the outer frames are left out")
	}
	if doc.Approximate {
		p.line(w, dim, "the job may be further on than the first line says")
	}
}

// printSoFar adds to "queue show" what a running job has printed. It adds nothing to any other job.
func printSoFar(ctx context.Context, q *question, job *api.ListedJob) {
	if job.State != "reserved" {
		return
	}
	doc, err := fetch(ctx, q.node, To(api.GetJobOutput, job.Queue, job.ID).About("id", job.ID))
	if err != nil || !doc.Running { // the node is older, or the job has just ended
		return
	}

	fmt.Fprintln(q.Stdout)
	label, name := labels(q.Stdout, q.colours(), 8), "so far"
	switch {
	case doc.Unavailable != "":
		label(name, "no output is shown: "+clean(doc.Unavailable))
		return
	case doc.Output == "":
		label(name, "it has printed nothing")
	}
	for line := range strings.Lines(doc.Output) {
		label(name, clean(strings.TrimRight(line, "\r\n")))
		name = ""
	}
	label("stack", fmt.Sprintf("pogod queue stack %s %s", clean(job.Queue), clean(job.ID)))
}

// reservedIDs completes the id of a running job.
func reservedIDs(ctx context.Context, t *target, args []string) (ids []string) {
	doc, _ := fetch(ctx, t, onQueue(api.ListJobs, args[0]).With("state=reserved&limit=50"))
	for _, j := range doc.Jobs {
		ids = append(ids, j.ID)
	}
	return ids
}
