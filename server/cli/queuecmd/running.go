package queuecmd

import (
	"context"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

// The commands that show what a running job does now.

// nothingLogged gives no advice, because the node does not know whether the application sends its log.
const nothingLogged = "none has reached pogod"

func stackCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "stack QUEUE JOB",
		Short: "Show the line of PHP that a running job is at",
		Long: `stack prints the PHP stack of a running job: each function with the file and line that it
is at, the innermost first, without arguments. The job is not disturbed. In a cluster
you can ask any node. "pogod queue peek QUEUE --state reserved" lists the jobs that run.

It fails if there is no stack, and says why. Only the processes of a [[worker]], and of
a schedule with the key worker, have one, and only if pogod has started them.

A stack has at most 64 frames. A job taken with pogo_queue_reserve has one only while
its script has no other job reserved, and pogod does not get what it prints.`,
		Example: `  pogod queue stack mail 1763849472123-57
  pogod queue stack mail 1763849472123-57 --json | jq '.frames[0]'`,
	}

	return ask.Command(con, cmd, takesRunningJob, func(ctx context.Context, q *ask.Question, args []string) error {
		doc, err := remote.Fetch(ctx, q.Node, remote.To(api.GetJobStack, args[0], args[1]).About("id", args[1]))
		if err != nil {
			return err
		}
		return reportAttempt(q, doc, &doc.CurrentAttempt, "stack", func() { printStack(q.Stdout, &doc, q.Colours()) })
	})
}

func outputCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "output QUEUE JOB",
		Short: "Show what a running job has printed or logged so far",
		Long: `output prints the last 8 KiB that the running attempt of a job has printed or logged. Of a
remote worker it has only what was logged. In a cluster you can ask any node. It fails if the
job does not run, or if pogod does not get its output. "pogod queue show" has the output of
attempts that have ended, also the last that a dead process of "pogod work" has printed.`,
		Example: `  pogod queue output mail 1763849472123-57`,
	}

	return ask.Command(con, cmd, takesRunningJob, func(ctx context.Context, q *ask.Question, args []string) error {
		doc, err := remote.Fetch(ctx, q.Node, remote.To(api.GetJobOutput, args[0], args[1]).About("id", args[1]))
		if err != nil {
			return err
		}
		return reportAttempt(q, doc, &doc.CurrentAttempt, "output", func() {
			for line := range strings.Lines(doc.Output) {
				fmt.Fprintln(q.Stdout, terminal.Line(strings.TrimRight(line, "\r\n")))
			}
		})
	})
}

// reportAttempt prints a document as JSON, or calls text. It fails if the document has nothing to show.
func reportAttempt(q *ask.Question, doc any, attempt *api.CurrentAttempt, what string, text func()) error {
	if err := q.Report(doc, ""); err != nil {
		return err
	}
	if attempt.Unavailable != "" {
		return fmt.Errorf("job %s shows no %s: %s", terminal.Line(attempt.ID), what, terminal.Line(attempt.Unavailable))
	}

	if !q.JSON {
		text()
	}
	return nil
}

func printStack(w io.Writer, doc *api.JobStack, p view.Paint) {
	for i, f := range doc.Frames {
		line := fmt.Sprintf("%s %s", p.In(view.Dim, fmt.Sprintf("#%-2d", i)),
			p.In(view.Bold, terminal.Line(f.Function)))
		if place := f.Place(); place != "" {
			line += "  " + terminal.Line(place)
		}
		fmt.Fprintln(w, line)
	}

	if doc.Cut {
		p.Line(w, view.Dim, "the outer frames are left out")
	}
	if doc.Approximate {
		p.Line(w, view.Dim, "the job may be further on than the first line says")
	}
}

// progressOf describes in one line how far a job has come. It returns "" if the job has not said.
func progressOf(j *api.ListedJob) string {
	p := j.Progress
	if p == nil {
		return ""
	}

	number := func(n float64) string { return strconv.FormatFloat(n, 'g', 15, 64) }
	text := number(p.Done) + " done"
	if p.Total != nil {
		percent := 100
		if p.Done < *p.Total {
			percent = int(max(0, min(99, 100*p.Done / *p.Total)))
		}
		bar := strings.Repeat("#", percent/10) + strings.Repeat("-", 10-percent/10)
		text = fmt.Sprintf("[%s] %d%%, %s of %s", bar, percent, number(p.Done), number(*p.Total))
	}

	if p.Message != "" {
		text += ": " + terminal.Line(p.Message)
	}
	return text
}

// printSoFar adds to "queue show" what a running job has printed. It adds nothing to any other job.
func printSoFar(ctx context.Context, q *ask.Question, job *api.ListedJob) {
	if job.State != "reserved" {
		return
	}
	doc, err := remote.Fetch(ctx, q.Node, remote.To(api.GetJobOutput, job.Queue, job.ID).About("id", job.ID))
	if err != nil || !doc.Running { // the job may have just ended
		return
	}

	fmt.Fprintln(q.Stdout)
	label, name := view.Labels(q.Stdout, q.Colours(), 8), "so far"
	_, isRemote := queue.RemoteName(job.Worker)
	switch {
	case doc.Unavailable != "" && !isRemote: // a remote job's is unavailable until some is reported
		label(name, "no output is shown: "+terminal.Line(doc.Unavailable))
		return
	case doc.Output == "":
		label(name, nothingLogged)
	}
	for line := range strings.Lines(doc.Output) {
		label(name, terminal.Line(strings.TrimRight(line, "\r\n")))
		name = ""
	}

	if isRemote {
		label("stack", "none: it runs in a remote worker")
		return
	}
	label("stack", fmt.Sprintf("pogod queue stack %s %s", terminal.Line(job.Queue), terminal.Line(job.ID)))
}
