package statuscmd

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"pogod/internal/lists"
	"pogod/internal/terminal"
	"pogod/raftfsm/disk"
	"pogod/server/api"
	"pogod/server/cli/clustercmd"
	"pogod/server/cli/croncmd"
	"pogod/server/cli/queuecmd"
	"pogod/server/cli/view"
)

// printStatus prints a status for people. Ages are as of now.
func printStatus(w io.Writer, s *api.Status, now time.Time, p view.Paint) {
	label := view.Labels(w, p, 7)
	nodeLines(label, s, now, p)
	if s.Node.IsStarting() {
		troubleLines(label, &s.Storage, now, p)
		return
	}
	raftLines(label, s, now, p)
	storageLines(label, &s.Storage, now, p)
	backupLine(label, s.Backup, p)

	if r := s.Raft; len(r.Members) > 1 {
		fmt.Fprintln(w)
		clustercmd.PrintMembers(w, r.Members, now, p)
	}
	fmt.Fprintln(w)
	queuecmd.PrintQueues(w, s.Queues, now, p)
	fmt.Fprintln(w)
	allWorkers(w, s, now, p)
	fmt.Fprintln(w)

	if s.Web.Mode != "" {
		web(w, &s.Web, now, p)
		fmt.Fprintln(w)
	}
	if len(s.Schedules) > 0 {
		croncmd.PrintSchedules(w, s.Schedules, now, p)
		fmt.Fprintln(w)
	}
	if len(s.Pools) > 0 {
		pools(w, s.Pools, now, p)
		fmt.Fprintln(w)
	}
	if len(s.Daemons) > 0 {
		daemons(w, s.Daemons, now, p)
		fmt.Fprintln(w)
	}
	if h := s.Hub; h != nil {
		fmt.Fprintf(w, "SOCKETS  %d at %s, %d channels, %d events published",
			h.Connections, terminal.Line(h.Listen), h.Channels, h.Messages)
		if h.SlowClosed > 0 {
			fmt.Fprint(w, p.In(view.Yellow, fmt.Sprintf(", %d closed because they did not read", h.SlowClosed)))
		}
		fmt.Fprint(w, "\n\n")
	}
	hosts(w, s, now, p)
}

func nodeLines(label func(name, text string), s *api.Status, now time.Time, p view.Paint) {
	name := strings.TrimSpace(p.In(view.Bold, terminal.Line(s.Node.ID)) + " " + terminal.Line(s.Node.Name))
	label("node", fmt.Sprintf("%s  %s, %s, pogod %s, pid %d, up %s", name, terminal.Line(s.Node.Role),
		terminal.Line(s.Node.Mode), terminal.Line(s.Node.Version), s.Node.PID, view.Age(now, &s.Node.StartedAt)))
	label("data", terminal.Line(s.Node.DataDir))

	notes := s.Notes // a node that has not been restarted since an upgrade has no problems
	if len(s.Problems) > 0 {
		isSaidBelow := func(of api.HealthProblem) bool {
			return of.Kind == api.NotReady && s.Storage.Failure+s.Storage.Damage != ""
		}
		notes = lists.Map(slices.DeleteFunc(slices.Clone(s.Problems), isSaidBelow), func(of api.HealthProblem) string {
			return strings.TrimSuffix(of.Finding().Text+view.Since(now, of.Since)+": "+of.Advice, ": ")
		})
	}
	for _, note := range notes {
		label("note", p.In(view.Yellow, terminal.Line(note)))
	}
}

func raftLines(label func(name, text string), s *api.Status, now time.Time, p view.Paint) {
	r := s.Raft
	leader := "leader " + terminal.Line(r.Leader)
	if r.Leader == "" {
		leader = p.In(view.Red, "no leader")
	}
	if len(r.Members) > 1 {
		leader += ", " + reached(r.Members, p)
	}

	label("raft",
		fmt.Sprintf("%s, %s, term %d, commit %d, applied %d, in the file %d", terminal.Line(r.State), leader, r.Term,
			r.CommitIndex, r.AppliedIndex, r.CommittedIndex))
	if len(r.Members) > 1 || s.Read.Consistent {
		label("state", stateAge(&s.Read, now, p))
	}
}

func storageLines(label func(name, text string), st *api.Storage, now time.Time, p view.Paint) {
	log := "empty log"
	if st.LogLastIndex > 0 {
		log = fmt.Sprintf("log %s, entries %d to %d", disk.Size(st.LogBytes), st.LogFirstIndex, st.LogLastIndex)
	}
	snapshot := "no snapshot"
	if st.SnapshotIndex > 0 {
		snapshot = fmt.Sprintf("snapshot at %d", st.SnapshotIndex)
	}
	label("storage", fmt.Sprintf("file %s, %s of it free; %s; %s; %s free on disk",
		disk.Size(st.FileBytes), disk.Size(st.FreeBytesInFile), log, snapshot, disk.Size(st.DiskFreeBytes)))
	troubleLines(label, st, now, p)
}

func backupLine(label func(name, text string), last *api.Backup, p view.Paint) {
	if last == nil {
		return
	}

	age := view.Age(last.TakenAt.Add(time.Duration(last.AgeSeconds)*time.Second), &last.TakenAt) + " ago"
	if last.Overdue {
		age = p.In(view.Red, age+", overdue")
	}
	where := "not copied away"
	if last.Copied {
		where = "copied away"
	}
	label("backup", fmt.Sprintf("%s; %s, %s, of node %s; %s",
		age, terminal.Line(last.File), disk.Size(last.Bytes), terminal.Line(last.Node), where))
}

func troubleLines(label func(name, text string), st *api.Storage, now time.Time, p view.Paint) {
	if st.Failure != "" {
		label("failure", p.In(view.Red, terminal.Line(st.Failure)))
	}
	if st.Damage != "" {
		label("damage", p.In(view.Red, terminal.Line(st.Damage)))
	}
	for _, s := range st.Streams {
		label("stream", stream(&s, now))
	}
}

// stream describes a data file that is being sent or received.
func stream(s *api.Stream, now time.Time) string {
	direction := "the data file comes from"
	if s.Sending {
		direction = "the data file goes to"
	}
	done := disk.Size(s.Bytes)
	if s.Total > 0 {
		done = fmt.Sprintf("%s of %s, %d%%", done, disk.Size(s.Total), 100*s.Bytes/s.Total)
	}
	node := "the leader"
	if s.Node != "" {
		node = "node " + terminal.Line(s.Node)
	}
	return fmt.Sprintf("%s %s: %s, for %s", direction, node, done, view.Age(now, &s.Since))
}

// reached says how many members are up.
func reached(list []api.Member, p view.Paint) string {
	up := 0
	for _, m := range list {
		if m.Up {
			up++
		}
	}
	if up < len(list) {
		return p.In(view.Yellow, fmt.Sprintf("%d of %d members up", up, len(list)))
	}
	return fmt.Sprintf("%d members, all up", up)
}

// oldAfter is the age at which a state is shown in yellow. A leader normally confirms it each second.
const oldAfter = 5 * time.Second

// stateAge says whose state it is, and how old it may be.
func stateAge(r *api.Read, now time.Time, p view.Paint) string {
	who := "as node " + terminal.Line(r.Node) + " saw it"
	switch {
	case r.Consistent:
		return fmt.Sprintf("consistent: includes all confirmed changes, to entry %d", r.AppliedIndex)
	case r.AgeMS == nil:
		return p.In(view.Yellow, fmt.Sprintf("%s, to entry %d: it has not heard from a leader since it started",
			who, r.AppliedIndex))
	}

	old := time.Duration(*r.AgeMS) * time.Millisecond
	ago := fmt.Sprintf("%.1f s", old.Seconds())
	if at := now.Add(-old); old >= time.Minute {
		ago = view.Age(now, &at)
	}

	text := fmt.Sprintf("%s %s ago, to entry %d", who, ago, r.AppliedIndex)
	switch {
	case old < 50*time.Millisecond: // would be 0.0 s
		return fmt.Sprintf("as node %s sees it now, to entry %d", terminal.Line(r.Node), r.AppliedIndex)
	case old > oldAfter:
		return p.In(view.Yellow, text)
	}
	return text
}

// allWorkers prints the node's own workers, and the remote ones of its cluster.
func allWorkers(w io.Writer, s *api.Status, now time.Time, p view.Paint) {
	own, others := splitWorkers(s.Workers)
	remote := &s.RemoteWorkers
	switch {
	case len(own) > 0 && remote.Total > 0:
		workers(w, "WORKER", own, now, p)
		fmt.Fprintln(w)
		queuecmd.PrintRemoteWorkers(w, remote, now, p)
	case len(own) > 0:
		workers(w, "WORKER", own, now, p)
	case remote.Total > 0 || !s.Build.PHP:
		queuecmd.PrintRemoteWorkers(w, remote, now, p)
	default:
		p.Line(w, view.Dim, "no worker: name one with [[worker]] in pogod.toml, or start a remote one")
	}

	if len(remote.Workers) < remote.Total {
		p.Line(w, view.Dim, `"pogod queue workers" lists all of them`)
	}
	otherProcesses(w, others, now, p)
}

// splitWorkers tells the workers that take the application's jobs from the others.
func splitWorkers(all []api.Worker) (own, others []api.Worker) {
	for _, k := range all {
		if k.IsBuiltIn() || k.IsSweeper() {
			others = append(others, k)
		} else {
			own = append(own, k)
		}
	}
	return own, others
}

// otherProcesses prints those of schedules, the sweeper, notices and webhooks, after an empty line.
func otherProcesses(w io.Writer, list []api.Worker, now time.Time, p view.Paint) {
	if len(list) > 0 {
		fmt.Fprintln(w)
		workers(w, "OTHER", list, now, p)
	}
}

func workers(w io.Writer, heading string, list []api.Worker, now time.Time, p view.Paint) {
	var rows [][]view.Cell
	for _, k := range list {
		rows = append(rows, []view.Cell{
			view.Plain(k.Name), view.Plain(filepath.Base(k.Script)), view.Plain(strings.Join(k.Queues, ",")),
			span(k.Processes, k.MaxProcesses), view.Count(k.Waiting, ""), view.Count(k.Running, view.Green),
			view.Count(k.Restarts, view.Yellow),
		})
	}
	view.Table(w, p, []string{heading, "SCRIPT", "QUEUES", ">PROCESSES", ">WAITING", ">RUNNING", ">RESTARTS"}, rows)

	for _, k := range list {
		lastError(w, terminal.Line(k.Name)+" failed", k.LastError, k.LastErrorAt, now, p)
	}
}

// lastError prints why and when a script last failed, if it did.
func lastError(w io.Writer, what, why string, at *time.Time, now time.Time, p view.Paint) {
	if at != nil {
		what += " " + view.Age(now, at) + " ago"
	}
	if why != "" {
		fmt.Fprintln(w, p.In(view.Red, what+": "+terminal.Cut(terminal.Line(why), 200)))
	}
}

func web(w io.Writer, k *api.Web, now time.Time, p view.Paint) {
	mode := view.Plain(k.Mode)
	if k.Script != "" {
		mode.Text += " " + terminal.Line(filepath.Base(k.Script))
	}
	ready := view.Count(k.Ready, "")
	if k.Ready < k.Processes {
		ready.Style = view.Yellow
	}

	header := []string{"PAGES", ">PROCESSES", ">READY", ">BUSY", ">WAITING", ">REQUESTS"}
	row := []view.Cell{
		mode, span(k.Processes, k.MaxProcesses), ready, view.Count(k.Busy, view.Green),
		view.Count(k.Waiting, view.Yellow),
		view.Count(k.Requests, ""),
	}
	if k.Script != "" {
		header = append(header, ">RESTARTS", ">CRASHES", ">FAILED STARTS")
		row = append(row, view.Count(k.Restarts, ""), view.Count(k.Crashes, view.Yellow),
			view.Count(k.FailedStarts, view.Red))
	}
	view.Table(w, p, header, [][]view.Cell{row})

	lastError(w, "the worker for pages failed to start", k.LastError, k.LastErrorAt, now, p)
}

func pools(w io.Writer, list []api.Pool, now time.Time, p view.Paint) {
	var rows [][]view.Cell
	for _, k := range list {
		rows = append(rows, []view.Cell{
			view.Plain(k.Name), view.Plain(filepath.Base(view.Dash(k.Script))),
			span(k.Processes, k.MaxProcesses), view.Count(k.Running, view.Green), view.Count(k.Queued, view.Yellow),
			view.Count(k.Done, ""), view.Count(k.Failed, view.Red), view.Count(k.TimedOut, view.Yellow),
			view.Count(k.Cancelled, ""),
			view.Plain(fmt.Sprintf("%.1f ms", k.WaitMS)), view.Plain(fmt.Sprintf("%.1f ms", k.RunMS)),
		})
	}
	view.Table(w, p, []string{
		"POOL", "SCRIPT", ">PROCESSES", ">RUNNING", ">QUEUED", ">DONE", ">FAILED", ">TIMED OUT",
		">CANCELLED", ">WAIT", ">RUN",
	}, rows)

	for _, k := range list {
		lastError(w, "pool "+terminal.Line(k.Name)+" failed", k.LastError, k.LastErrorAt, now, p)
	}
}

func hosts(w io.Writer, s *api.Status, now time.Time, p view.Paint) {
	if len(s.PHP.Hosts) == 0 {
		why := "no PHP host"
		if !s.Build.PHP {
			why = "built without PHP: jobs run in remote workers, or on other nodes"
		}
		fmt.Fprintln(w, p.In(view.Dim, why))
		return
	}

	var rows [][]view.Cell
	for _, h := range s.PHP.Hosts {
		ready := view.Count(h.Ready, view.Green)
		if h.Ready < h.Processes {
			ready = view.Count(h.Ready, view.Yellow)
		}

		in := map[string]int{} // processes by state
		for _, x := range h.Running {
			in[x.State]++
		}

		rows = append(rows, []view.Cell{
			view.Plain(h.Name), span(h.Processes, h.MaxProcesses), ready,
			view.Count(in["starting"], view.Yellow), view.Count(in["draining"], view.Dim),
			view.Plain(view.Age(now, h.StartedAt)), view.Count(h.Restarts, view.Yellow), view.Excerpt(h.LastExit, 100),
		})
	}

	name := strings.TrimSpace("PHP " + terminal.Line(s.PHP.Version))
	view.Table(w, p, []string{name, ">PROCESSES", ">READY", ">STARTING", ">DRAINING", ">UP", ">RESTARTS", "LAST EXIT"},
		rows)

	for _, h := range s.PHP.Hosts {
		if h.HeldBy != "" {
			p.Line(w, view.Yellow, "%s does not grow because of %s", terminal.Line(h.Name), terminal.Line(h.HeldBy))
		}
	}
}

// span is a number of processes, or their range if they follow the load.
func span(least, most int) view.Cell {
	if most <= least {
		return view.Count(least, "")
	}
	return view.Plain(fmt.Sprintf("%d-%d", least, most))
}
