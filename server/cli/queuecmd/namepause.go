package queuecmd

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"pogod/internal/lists"
	"pogod/internal/terminal"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
	"pogod/server/config"
)

// The pauses of the jobs that have one name.

// changedName is the JSON of a pause or a resume of a name in all queues.
type changedName struct {
	Name   string   `json:"name"`
	Queues []string `json:"queues"`
}

// pauseName pauses a name in one queue. done says for how long.
func pauseName(ctx context.Context, q *ask.Question, in string, pause api.Pause, done string) error {
	name := string(pause.Name)
	if err := ask.Change(ctx, q, onQueue(api.PauseQueue, in).Sending(pause), jobsNamed(name, in)+done); err != nil {
		return err
	}
	warnOfUnknownName(ctx, q, in, name)
	return nil
}

// pauseNameEverywhere is pauseName for all queues of the application.
func pauseNameEverywhere(ctx context.Context, q *ask.Question, pause api.Pause, done string) error {
	node, err := ask.ConsistentStatus(ctx, q)
	if err != nil {
		return err
	}

	name := string(pause.Name)
	queues := queuesWhere(node, func(d *api.Queue) bool {
		return !config.IsOwnQueue(d.Queue) && !queue.IsBench(d.Queue)
	})
	call := func(in string) remote.Call[api.Pause, api.Paused] { return onQueue(api.PauseQueue, in).Sending(pause) }
	line := func(in string) string { return jobsNamed(name, in) + done }
	if err := ask.ChangeEach(ctx, q, queues, call, line); err != nil {
		return err
	}

	if len(queues) > 0 {
		warnOfUnknownName(ctx, q, "", name)
	}
	return reportChangedName(q, changedName{name, queues}, "nothing was paused: there is no queue")
}

// resumeName ends the pause of a name in one queue. It is sent also if this node knows of none, because it may lag.
func resumeName(ctx context.Context, q *ask.Question, in, name string) error {
	done := " are resumed"
	if before, err := fetchQueue(ctx, q, in); err == nil && !hasPaused(before, name) {
		done = " were not paused"
	}
	return ask.Change(ctx, q, resumeOfName(in, name), jobsNamed(name, in)+done)
}

// resumeNameEverywhere ends all pauses of a name.
func resumeNameEverywhere(ctx context.Context, q *ask.Question, name string) error {
	node, err := ask.ConsistentStatus(ctx, q)
	if err != nil {
		return err
	}

	queues := queuesWhere(node, func(d *api.Queue) bool { return hasPaused(d, name) })
	call := func(in string) remote.Call[api.Resume, api.Paused] { return resumeOfName(in, name) }
	done := func(in string) string { return jobsNamed(name, in) + " are resumed" }
	if err := ask.ChangeEach(ctx, q, queues, call, done); err != nil {
		return err
	}
	return reportChangedName(q, changedName{name, queues}, "no queue has paused the name "+typedAs(name))
}

func resumeOfName(in, name string) remote.Call[api.Resume, api.Paused] {
	return onQueue(api.ResumeQueue, in).Sending(api.Resume{Name: api.JobName(name)})
}

func reportChangedName(q *ask.Question, doc changedName, ofNone string) error {
	if q.JSON || len(doc.Queues) == 0 {
		doc.Queues = lists.OrEmpty(doc.Queues)
		return q.Report(doc, "%s\n", ofNone)
	}
	return nil
}

func hasPaused(d *api.Queue, name string) bool {
	return slices.ContainsFunc(d.PausedNames, func(p queuejson.PausedName) bool { return p.Name == name })
}

// noteStillPaused names the pauses that a resume has left in one queue, or in all for "". It is only a hint, so it
// says nothing if they cannot be read.
func noteStillPaused(ctx context.Context, q *ask.Question, in string) {
	var queues []api.Queue
	if in == "" {
		all, _ := remote.Fetch(ctx, q.Node, remote.To(api.ListQueues))
		queues = all.Queues
	} else if one, err := fetchQueue(ctx, q, in); err == nil {
		queues = []api.Queue{*one}
	}

	for _, p := range pausesOf(queues) {
		fmt.Fprintf(q.Stderr, "%s stay paused: \"%s\" ends that\n",
			jobsNamed(p.Name, p.Queue), resumeLine(p.Queue, p.Name))
	}
}

func pausesOf(queues []api.Queue) (all []api.NamePause) {
	for i := range queues {
		for _, p := range queues[i].PausedNames {
			all = append(all, api.NamePause{Queue: queues[i].Queue, PausedName: p})
		}
	}
	return all
}

// printNamePauses prints a table after an empty line, if any name is paused.
func printNamePauses(w io.Writer, queues []api.Queue, now time.Time, p view.Paint) {
	list := view.Columns[api.NamePause]{Of: pausesOf(queues)}
	if len(list.Of) == 0 {
		return
	}

	list.Add("PAUSED NAME", func(n *api.NamePause) view.Cell { return view.Styled(terminal.Line(n.Name), view.Yellow) })
	list.Add("QUEUE", func(n *api.NamePause) view.Cell { return view.Plain(n.Queue) })
	list.Add(">DELAYED", func(n *api.NamePause) view.Cell { return view.Count(n.Jobs, "") })
	list.Add("ENDS", func(n *api.NamePause) view.Cell { return view.Plain(endOfPause(n.Until, now)) })
	fmt.Fprintln(w)
	list.Print(w, p)
}

// namePauseLines prints the paused names of one queue.
func namePauseLines(label func(name, text string), q *api.Queue, now time.Time, p view.Paint) {
	for _, n := range q.PausedNames {
		label("paused", fmt.Sprintf("%s, with %d of the delayed jobs; that ends %s",
			p.In(view.Yellow, terminal.Line(n.Name)), n.Jobs, endOfPause(n.Until, now)))
	}
}

func endOfPause(until *time.Time, now time.Time) string {
	if until == nil {
		return "with a resume"
	}
	return "in " + view.Age(*until, &now)
}

func jobsNamed(name, in string) string {
	return "the jobs named " + typedAs(name) + " in " + terminal.Line(in)
}

// resumeLine is the command that ends the pause of a name in one queue, or in all for "".
func resumeLine(in, name string) string {
	where := "--all"
	if in != "" {
		where = typedAs(in)
	}
	return "pogod queue resume " + where + " --name " + typedAs(name)
}

// typedAs quotes a name for a shell, which would otherwise drop the backslashes of a class.
func typedAs(name string) string { return terminal.ShellWord(terminal.Line(name)) }
