package queuecmd

import (
	"context"
	"fmt"
	"io"
	"net/url"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/queue/reason"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/jobdata"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

func childrenCommand(con *console.Console) *cobra.Command {
	var step, state console.OnceFlag
	var retry bool
	cmd := &cobra.Command{
		Use:   "children QUEUE ID",
		Short: "List the children of a job, or retry the failed ones",
		Long: `children lists the child jobs of a step with their reasons and results, the failed ones
first. A child stays in the list after its job is gone.

--retry retries the failed children while their parent still waits. Once the parent has
failed, "pogod queue retry" runs it again with them. "pogod queue delete" of a parent
that waits cancels all that have not ended.`,
		Example: `  pogod queue children albums 1763849472123-57
  pogod queue children albums 1763849472123-57 --step resize --state failed
  pogod queue children albums 1763849472123-57 --retry`,
	}
	cmd.Flags().Var(&step, "step", "the `name` of the step; by default the last that has children")
	cmd.Flags().Var(&state, "state", "only children in this `state`: failed, cancelled, open or completed")
	cmd.Flags().BoolVar(&retry, "retry", false, "retry the failed children, and list none")

	return ask.Command(con, cmd, takesAnyJob, func(ctx context.Context, q *ask.Question, args []string) error {
		if retry && state != "" {
			return console.Usage("--retry takes the failed children: leave out --state")
		}
		job, err := remote.Fetch(ctx, q.Node, onQueue(api.GetJob, args...).Expecting("id"))
		if err != nil {
			return err
		}

		s := lastFamily(&job, string(step))
		switch {
		case s == nil && step == "":
			return fmt.Errorf("job %s has no children", args[1])
		case s == nil:
			return fmt.Errorf("job %s has no children %s", args[1], quotedName(string(step)))
		case retry:
			return retryChildren(ctx, q, &job, s)
		}

		query := url.Values{"name": {s.Name}, "results": {"1"}}
		remote.SetGiven(query, "state", state)
		return ask.Render(ctx, q, onQueue(api.ListChildren, args...).With(query.Encode()), printChildPage)
	})
}

// lastFamily returns the last step that has children and a name, or any name for "". It returns nil if there is none.
func lastFamily(j *api.JobWithTrail, name string) (last *queuejson.StepStatus) {
	for _, s := range j.Steps {
		if s.Children != nil && (name == "" || s.Name == name) {
			last = &s
		}
	}
	return last
}

func retryChildren(ctx context.Context, q *ask.Question, j *api.JobWithTrail, s *queuejson.StepStatus) error {
	c := onQueue(api.RetryChildren, j.Queue, j.ID).Sending(api.ChildrenRetry{Name: s.Name})
	return ask.Show(ctx, q, c, func(r *api.Removed) error {
		text := jobs(r.Count, "failed child job", "retried")
		if r.Count < s.Children.Failed {
			text += fmt.Sprintf("; %d had no failed job, or a unique key that is taken", s.Children.Failed-r.Count)
		}
		return q.Printf("%s\n", text)
	})
}

func printChildPage(w io.Writer, page *api.ChildPage, _ time.Time, p view.Paint) {
	printChildren(w, page.Children, p)
	p.Line(w, view.Dim, "completed: %s", tallyOf(&page.Counts))
}

func printChildren(w io.Writer, children []api.ListedChild, p view.Paint) {
	type child = api.ListedChild
	list := view.Columns[child]{Of: children}
	list.Add("CHILD", func(c *child) view.Cell { return view.Excerpt(c.Key, stepWidth) })
	list.Add("STATE", func(c *child) view.Cell { return view.Plain(c.State) })
	list.Add("QUEUE", func(c *child) view.Cell { return view.Plain(c.Queue) })
	list.Add("JOB", func(c *child) view.Cell {
		switch c.JobState {
		case "":
			return view.Plain(c.ID + " (gone)")
		case c.State, queue.IsCompleted.String(): // so is a job that was stopped
			return view.Plain(c.ID)
		}
		return view.Plain(c.ID + " (" + c.JobState + ")")
	})
	list.AddText("REASON", reasonWidth, func(c *child) string { return reason.Line(c.Reason) })
	list.AddText("RESULT", resultWidth, func(c *child) string { return jobdata.Result(c.Result) })
	list.Print(w, p)
}

// printFailedChildren prints the first few of a job's last children that have failed, if they can be read.
func printFailedChildren(ctx context.Context, q *ask.Question, j *api.JobWithTrail) {
	s := lastFamily(j, "")
	if s == nil {
		return
	}

	fmt.Fprintln(q.Stdout)
	query := url.Values{"name": {s.Name}, "state": {"failed"}, "limit": {"5"}}
	page, err := remote.Fetch(ctx, q.Node, onQueue(api.ListChildren, j.Queue, j.ID).With(query.Encode()))
	if err == nil {
		printChildren(q.Stdout, page.Children, q.Colours())
	}
	q.Colours().Line(q.Stdout, view.Dim, "all children: pogod queue children %s", terminal.Line(j.Queue+" "+j.ID))
}

func awaitsChildren(a *queuejson.Awaited) bool {
	return a != nil && a.Kind == queue.ChildrenStep.String()
}

// tallyOf says how many children have completed, as in "412 of 500, 2 failed". It returns "" for nil.
func tallyOf(f *queuejson.FamilyStatus) string {
	if f == nil {
		return ""
	}

	text := fmt.Sprintf("%d of %d", f.Completed, f.Total)
	if f.Failed > 0 {
		text += fmt.Sprintf(", %d failed", f.Failed)
	}
	if f.Cancelled > 0 {
		text += fmt.Sprintf(", %d cancelled", f.Cancelled)
	}
	return text
}

// parentOf returns the arguments with which "pogod queue show" shows a parent, or "" for nil.
func parentOf(p *queuejson.ParentStatus) string {
	if p == nil {
		return ""
	}
	return p.Queue + " " + p.ID
}

// familyLines prints whose child a job is, and how far its last children are.
func familyLines(label func(name, text string), j *api.JobWithTrail) {
	if p := j.Parent; p != nil {
		label("parent", fmt.Sprintf("%s of queue %s: this is %s of its children %s",
			p.ID, p.Queue, quotedName(p.Key), quotedName(p.Step)))
	}
	if s := lastFamily(j, ""); s != nil {
		label("children", tallyOf(s.Children))
	}
}

// childrenOfRetry says what the retry of a job does to its children. It returns "" if it does nothing.
func childrenOfRetry(j *api.JobWithTrail) string {
	var again, kept uint64
	for _, s := range j.Steps {
		if f := s.Children; f != nil {
			again += f.Failed + f.Cancelled
			kept += f.Completed
		}
	}
	if again == 0 {
		return ""
	}
	return fmt.Sprintf("runs %s again, and keeps %d completed", view.Counted(again, "failed or cancelled child job"), kept)
}

// childrenOfDelete continues a sentence about a deleted job with what becomes of its open children, if it has any.
func childrenOfDelete(j *api.JobWithTrail) string {
	var open uint64
	for _, s := range j.Steps {
		if s.Children != nil {
			open += s.Children.Open
		}
	}
	switch {
	case open == 0:
		return ""
	case j.State == queue.IsFailed.String():
		return "; that leaves " + view.Counted(open, "open child job") + " to go on"
	}
	return "; that cancels " + view.Counted(open, "open child job")
}
