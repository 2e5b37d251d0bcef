package queuecmd

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"pogod/internal/terminal"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

// fetchSupervisors returns a page of supervisors, and its JSON. Of a node that knows none, the page is empty.
func fetchSupervisors(ctx context.Context, q *ask.Question, query string) (api.SupervisorList, []byte, error) {
	c := remote.To(api.ListSupervisors).With(query).Expecting("supervisors")
	doc, body, err := remote.FetchBoth(ctx, q.Node, c)
	if remote.StatusOf(err) == http.StatusNotFound {
		return api.SupervisorList{}, []byte(`{"supervisors":[]}`), nil
	}
	return doc, body, err
}

// withSupervisors adds a page of supervisors to a JSON object that has members. Those stay as they are.
func withSupervisors(object, supervisors []byte) ([]byte, error) {
	var page struct {
		Total       int
		Supervisors json.RawMessage
	}
	if err := json.Unmarshal(supervisors, &page); err != nil {
		return nil, err
	}

	open := bytes.TrimSuffix(bytes.TrimSpace(object), []byte("}"))
	return fmt.Appendf(nil, `%s,"supervisors":%s,"supervisors_total":%d}`, open, page.Supervisors, page.Total), nil
}

// printSupervisors prints a paragraph for each supervisor of a page, and nothing if there is none on any page.
func printSupervisors(w io.Writer, doc *api.SupervisorList, now time.Time, p view.Paint) {
	if doc.Total == 0 {
		return
	}

	for _, s := range doc.Supervisors {
		fmt.Fprintf(w, "\nsupervisor %s\n", p.In(view.Bold, terminal.Line(s.Name)))
		if s.Silent {
			p.Line(w, view.Red, "  silent for %s; %s", view.Age(now, &s.BeatAt), fateOfJobs(&s, now))
		}
		if len(s.Commands) == 0 {
			p.Line(w, view.Dim, "  it is known only from its jobs")
		}
		for _, c := range s.Commands {
			printCommand(w, &c, p)
			printProcesses(w, c.Running, &s, now, p)
		}
	}

	fmt.Fprintln(w)
	p.Line(w, view.Dim, "%s", view.Counted(doc.Total, "supervisor"))
}

// fateOfJobs says what becomes of a silent supervisor's jobs. A new leader counts the silence anew.
func fateOfJobs(s *api.Supervisor, now time.Time) string {
	freeAt := s.HeardAt.Add(time.Duration(s.FreeJobsAfter * float64(time.Second)))
	switch {
	case s.FreeJobsAfter == 0:
		return "its jobs wait until their leases end"
	case freeAt.After(now):
		return "its jobs are freed in " + view.Age(freeAt, &now) + " at the earliest"
	}
	return "its jobs are freed after " + view.Age(freeAt, &s.HeardAt) + " of silence"
}

func printCommand(w io.Writer, c *api.SupervisedCommand, p view.Paint) {
	queues := "none seen yet"
	if len(c.Queues) > 0 {
		queues = view.Excerpt(strings.Join(c.Queues, ","), 60).Text
	}
	fmt.Fprintf(w, "  command %s: %s; queues: %s\n", terminal.Line(c.Name), sizeOf(c), queues)

	switch {
	case c.Failing:
		p.Line(w, view.Red, "    it keeps crashing: %s", crashesOf(c))
	case c.Crashes > 0:
		p.Line(w, view.Yellow, "    %s", crashesOf(c))
	}
	if c.Held != "" {
		why := cmp.Or(whyHeld[c.Held], terminal.Line(c.Held))
		p.Line(w, view.Yellow, "    jobs wait, but no process is added: %s", why)
	}
}

func sizeOf(c *api.SupervisedCommand) string {
	size := fmt.Sprintf("%d processes", len(c.Running))
	if len(c.Running) == 1 {
		size = "1 process"
	}

	switch {
	case c.MaxProcesses > c.Processes:
		return fmt.Sprintf("%s, of %d to %d", size, c.Processes, c.MaxProcesses)
	case len(c.Running) != c.Processes:
		return fmt.Sprintf("%s, of %d", size, c.Processes)
	}
	return size
}

func crashesOf(c *api.SupervisedCommand) string {
	if c.Crashes == 1 {
		return "1 crash, by " + terminal.Line(c.LastExit)
	}
	return fmt.Sprintf("%d crashes, the last by %s", c.Crashes, terminal.Line(c.LastExit))
}

var whyHeld = map[string]string{
	"memory":   "memory is short",
	"budget":   "its budget is used up",
	"failures": "its processes keep crashing",
}

func printProcesses(w io.Writer, all []api.SupervisedProcess, of *api.Supervisor, now time.Time, p view.Paint) {
	var rows [][]view.Cell
	for _, process := range all {
		row := []view.Cell{
			view.Plain("  "), view.Plain(strconv.FormatUint(process.Number, 10)), view.Plain(strconv.Itoa(process.PID)),
			view.Plain(view.Age(now, &process.StartedAt)), stateOfProcess(&process, of),
		}
		rows = append(rows, append(row, jobOfProcess(&process, now)...))
	}

	if len(rows) > 0 { // the empty column indents the table
		view.Table(w, p, []string{"", ">PROCESS", ">PID", ">UP", "STATE", "JOB", ">RUNNING", "NAME"}, rows)
	}
}

func stateOfProcess(process *api.SupervisedProcess, of *api.Supervisor) view.Cell {
	switch {
	case of.Silent:
		return view.Styled("unknown", view.Dim)
	case process.Stopping:
		return view.Styled("stopping", view.Yellow)
	case process.Job != nil:
		return view.Plain("running")
	}
	return view.Styled("idle", view.Dim)
}

func jobOfProcess(process *api.SupervisedProcess, now time.Time) []view.Cell {
	j := process.Job
	if j == nil {
		return []view.Cell{view.Plain("-")}
	}

	job := j.Queue + " " + j.ID
	if process.JobCount > 1 {
		job += fmt.Sprintf(" and %d more", process.JobCount-1)
	}
	return []view.Cell{view.Plain(job), view.Plain(view.Age(now, &j.Since)), view.Excerpt(j.Name, view.NameWidth)}
}

// isSupervised reports whether the worker of a job runs under "pogod work".
func isSupervised(ofJob string) bool {
	name, isRemote := queue.RemoteName(ofJob)
	_, _, hasSupervisor := api.SupervisorOf(name)
	return isRemote && hasSupervisor
}
