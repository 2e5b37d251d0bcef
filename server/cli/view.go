package cli

import (
	"cmp"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"time"

	"pogod/raftfsm/disk"
	"pogod/server/api"
)

// view prints a status for people. Ages are as of now.
func view(w io.Writer, s *api.Status, now time.Time, p paint) {
	label := labels(w, p, 7)
	nodeLines(label, s, now, p)
	if s.Node.IsStarting() {
		troubleLines(label, &s.Storage, now, p)
		return
	}
	raftLines(label, s, now, p)
	storageLines(label, &s.Storage, now, p)

	if r := s.Raft; len(r.Members) > 1 {
		fmt.Fprintln(w)
		members(w, r.Members, now, p)
	}
	fmt.Fprintln(w)
	queues(w, s.Queues, now, p)
	fmt.Fprintln(w)
	workers(w, s.Workers, now, p)
	fmt.Fprintln(w)

	if s.Web.Mode != "" {
		web(w, &s.Web, now, p)
		fmt.Fprintln(w)
	}
	if len(s.Schedules) > 0 {
		schedules(w, s.Schedules, now, p)
		fmt.Fprintln(w)
	}
	if len(s.Pools) > 0 {
		pools(w, s.Pools, now, p)
		fmt.Fprintln(w)
	}
	if h := s.Hub; h != nil {
		fmt.Fprintf(w, "SOCKETS  %d at %s, %d channels, %d events published",
			h.Connections, clean(h.Listen), h.Channels, h.Messages)
		if h.SlowClosed > 0 {
			fmt.Fprint(w, p.the(yellow, fmt.Sprintf(", %d closed because they did not read", h.SlowClosed)))
		}
		fmt.Fprint(w, "\n\n")
	}
	hosts(w, s, now, p)
}

func nodeLines(label func(name, text string), s *api.Status, now time.Time, p paint) {
	name := strings.TrimSpace(p.the(bold, clean(s.Node.ID)) + " " + clean(s.Node.Name))
	label("node", fmt.Sprintf("%s  %s, %s, pogod %s, pid %d, up %s", name, clean(s.Node.Role),
		clean(s.Node.Mode), clean(s.Node.Version), s.Node.PID, age(now, &s.Node.StartedAt)))
	label("data", clean(s.Node.DataDir))

	for _, note := range s.Notes {
		label("note", p.the(yellow, clean(note)))
	}
	if len(s.Node.RestartFor) > 0 {
		label("restart",
			p.the(yellow, clean("for "+strings.Join(s.Node.RestartFor, ", ")+": the configuration has changed")))
	}
}

func raftLines(label func(name, text string), s *api.Status, now time.Time, p paint) {
	r := s.Raft
	leader := "leader " + clean(r.Leader)
	if r.Leader == "" {
		leader = p.the(red, "no leader")
	}
	if len(r.Members) > 1 {
		leader += ", " + reached(r.Members, p)
	}

	label("raft", fmt.Sprintf("%s, %s, term %d, commit %d, applied %d, in the file %d", clean(r.State), leader, r.Term,
		r.CommitIndex, r.AppliedIndex, r.CommittedIndex))
	if len(r.Members) > 1 || s.Read.Consistent {
		label("state", seen(&s.Read, now, p))
	}
}

func storageLines(label func(name, text string), st *api.Storage, now time.Time, p paint) {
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

func troubleLines(label func(name, text string), st *api.Storage, now time.Time, p paint) {
	if st.Failure != "" {
		label("failure", p.the(red, clean(st.Failure)))
	}
	if st.Damage != "" {
		label("damage", p.the(red, clean(st.Damage)))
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
		node = "node " + clean(s.Node)
	}
	return fmt.Sprintf("%s %s: %s, for %s", direction, node, done, age(now, &s.Since))
}

// reached says how many members are up.
func reached(list []api.Member, p paint) string {
	up := 0
	for _, m := range list {
		if m.Up {
			up++
		}
	}
	if up < len(list) {
		return p.the(yellow, fmt.Sprintf("%d of %d members up", up, len(list)))
	}
	return fmt.Sprintf("%d members, all up", up)
}

// oldAfter is the age at which a state is shown in yellow. A leader normally confirms it each second.
const oldAfter = 5 * time.Second

// seen says whose state it is, and how old it may be.
func seen(r *api.Read, now time.Time, p paint) string {
	who := "as node " + clean(r.Node) + " saw it"
	switch {
	case r.Consistent:
		return fmt.Sprintf("consistent: includes all confirmed changes, to entry %d", r.AppliedIndex)
	case r.AgeMS == nil:
		return p.the(yellow, fmt.Sprintf("%s, to entry %d: it has not heard from a leader since it started",
			who, r.AppliedIndex))
	}

	old := time.Duration(*r.AgeMS) * time.Millisecond
	ago := fmt.Sprintf("%.1f s", old.Seconds())
	if at := now.Add(-old); old >= time.Minute {
		ago = age(now, &at)
	}

	text := fmt.Sprintf("%s %s ago, to entry %d", who, ago, r.AppliedIndex)
	switch {
	case old < 50*time.Millisecond: // would be 0.0 s
		return fmt.Sprintf("as node %s sees it now, to entry %d", clean(r.Node), r.AppliedIndex)
	case old > oldAfter:
		return p.the(yellow, text)
	}
	return text
}

func queues(w io.Writer, list []api.Queue, now time.Time, p paint) {
	if len(list) == 0 {
		p.line(w, dim, "no queue")
		return
	}

	var rows [][]cell
	for _, q := range list {
		name := plain(q.Queue)
		if !q.Ready {
			name = cell{name.text + " (not ready)", yellow}
		}
		if why := whyHeldBack(&q, now); why != "" {
			name = cell{name.text + " (" + why + ")", yellow}
		}
		rows = append(rows, []cell{
			name, count(q.Pending, ""), count(q.Delayed, ""), count(q.Reserved, green),
			count(q.Failed, red), count(q.Acked, ""), plain(age(now, q.OldestWait())),
		})
	}
	table(w, p, []string{"QUEUE", ">READY", ">DELAYED", ">RESERVED", ">FAILED", ">ACKED", ">OLDEST"}, rows)
}

func workers(w io.Writer, list []api.Worker, now time.Time, p paint) {
	if len(list) == 0 {
		p.line(w, dim, "no worker: name one with [[worker]] in pogod.toml")
		return
	}

	var rows [][]cell
	for _, k := range list {
		rows = append(rows, []cell{
			plain(k.Name), plain(filepath.Base(k.Script)), plain(strings.Join(k.Queues, ",")),
			span(k.Processes, k.MaxProcesses), count(k.Waiting, ""), count(k.Running, green),
			count(k.Restarts, yellow),
		})
	}
	table(w, p, []string{"WORKER", "SCRIPT", "QUEUES", ">PROCESSES", ">WAITING", ">RUNNING", ">RESTARTS"}, rows)

	for _, k := range list {
		lastError(w, clean(k.Name)+" failed", k.LastError, k.LastErrorAt, now, p)
	}
}

// lastError prints why and when a script last failed, if it did.
func lastError(w io.Writer, what, why string, at *time.Time, now time.Time, p paint) {
	if at != nil {
		what += " " + age(now, at) + " ago"
	}
	if why != "" {
		fmt.Fprintln(w, p.the(red, what+": "+cut(clean(why), 200)))
	}
}

func web(w io.Writer, k *api.Web, now time.Time, p paint) {
	mode := plain(k.Mode)
	if k.Script != "" {
		mode.text += " " + clean(filepath.Base(k.Script))
	}
	ready := count(k.Ready, "")
	if k.Ready < k.Processes {
		ready.style = yellow
	}

	header := []string{"PAGES", ">PROCESSES", ">READY", ">BUSY", ">WAITING", ">REQUESTS"}
	row := []cell{
		mode, span(k.Processes, k.MaxProcesses), ready, count(k.Busy, green), count(k.Waiting, yellow),
		count(k.Requests, ""),
	}
	if k.Script != "" {
		header = append(header, ">RESTARTS", ">CRASHES", ">FAILED STARTS")
		row = append(row, count(k.Restarts, ""), count(k.Crashes, yellow), count(k.FailedStarts, red))
	}
	table(w, p, header, [][]cell{row})

	lastError(w, "the worker for pages failed to start", k.LastError, k.LastErrorAt, now, p)
}

func pools(w io.Writer, list []api.Pool, now time.Time, p paint) {
	var rows [][]cell
	for _, k := range list {
		rows = append(rows, []cell{
			plain(k.Name), plain(filepath.Base(dash(k.Script))),
			span(k.Processes, k.MaxProcesses), count(k.Running, green), count(k.Queued, yellow),
			count(k.Done, ""), count(k.Failed, red), count(k.TimedOut, yellow), count(k.Cancelled, ""),
			plain(fmt.Sprintf("%.1f ms", k.WaitMS)), plain(fmt.Sprintf("%.1f ms", k.RunMS)),
		})
	}
	table(w, p, []string{
		"POOL", "SCRIPT", ">PROCESSES", ">RUNNING", ">QUEUED", ">DONE", ">FAILED", ">TIMED OUT",
		">CANCELLED", ">WAIT", ">RUN",
	}, rows)

	for _, k := range list {
		lastError(w, "pool "+clean(k.Name)+" failed", k.LastError, k.LastErrorAt, now, p)
	}
}

func hosts(w io.Writer, s *api.Status, now time.Time, p paint) {
	if len(s.PHP.Hosts) == 0 {
		why := "no PHP host"
		if !s.Build.PHP {
			why = "built without PHP: this node serves the queue only"
		}
		fmt.Fprintln(w, p.the(dim, why))
		return
	}

	var rows [][]cell
	for _, h := range s.PHP.Hosts {
		ready := count(h.Ready, green)
		if h.Ready < h.Processes {
			ready = count(h.Ready, yellow)
		}

		in := map[string]int{} // processes by state
		for _, x := range h.Running {
			in[x.State]++
		}

		rows = append(rows, []cell{
			plain(h.Name), span(h.Processes, h.MaxProcesses), ready,
			count(in["starting"], yellow), count(in["draining"], dim),
			plain(age(now, h.StartedAt)), count(h.Restarts, yellow), excerpt(h.LastExit, 100),
		})
	}

	name := strings.TrimSpace("PHP " + clean(s.PHP.Version))
	table(w, p, []string{name, ">PROCESSES", ">READY", ">STARTING", ">DRAINING", ">UP", ">RESTARTS", "LAST EXIT"}, rows)

	for _, h := range s.PHP.Hosts {
		if h.HeldBy != "" {
			p.line(w, yellow, "%s does not grow because of %s", clean(h.Name), clean(h.HeldBy))
		}
	}
}

// age writes how long ago something was, in two units at most; "-" for never.
func age(now time.Time, at *time.Time) string {
	if at == nil || at.IsZero() {
		return "-"
	}
	s := max(0, int64(now.Sub(*at)/time.Second)) // another machine's clock may be ahead

	two := func(n int64, unit string, rest int64, less string) string {
		if rest == 0 {
			return fmt.Sprintf("%d%s", n, unit)
		}
		return fmt.Sprintf("%d%s%d%s", n, unit, rest, less)
	}

	switch {
	case s < 60:
		return fmt.Sprintf("%ds", s)
	case s < 3600:
		return two(s/60, "m", s%60, "s")
	case s < 86400:
		return two(s/3600, "h", s%3600/60, "m")
	}
	return two(s/86400, "d", s%86400/3600, "h")
}

func dash(s string) string { return cmp.Or(s, "-") }
