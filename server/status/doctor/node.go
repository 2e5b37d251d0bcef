package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/datadir"
	"pogod/internal/link"
	"pogod/server/api"
)

// running checks the node that holds the data directory, and reports whether it answered with its status.
func (p *patient) running(ctx context.Context) bool {
	const check = "node"
	if p.node == 0 {
		p.ended(check)
		return false
	}

	st, err := read(ctx, p.Get, p.cfg.Admin, api.GetStatus, "")
	if err != nil {
		p.problem(check,
			fmt.Sprintf("if the log of process %d does not say why, stop it with SIGTERM and start it again", p.node),
			"process %d runs, but its admin endpoint gives no status: %v", p.node, err)
		return false
	}
	if st.Node.PID != p.node {
		p.problem(check, "check which configuration each was started with",
			"process %d has the data directory, but %s belongs to process %d", p.node, p.cfg.Admin.Socket, st.Node.PID)
		return false
	}

	p.status = st
	_, notReady := p.Get(ctx, p.cfg.Admin, api.Readiness.Route, "")
	p.standing(ctx, &st, notReady)
	p.failedPages(ctx)
	p.backups(&st)
	p.starting = st.Node.IsStarting()
	return true
}

// standing reports what the status of a running node shows.
func (p *patient) standing(ctx context.Context, st *api.Status, notReady error) {
	const check = "node"
	if notReady != nil {
		p.problem(check, "do what the line says; if that does not help, read the node's log",
			"process %d is not ready: %v", p.node, notReady)
	} else {
		p.ok(check, "process %d is ready: node %s, %s, version %s", p.node, st.Node.ID, st.Node.Role, st.Node.Version)
	}

	p.warnings(check, st)
	p.queues(ctx, st.Queues, time.Now())
	p.webhooks(ctx, st.Queues)
	p.all = append(p.all, ofSchedules(st.Schedules)...)
	for _, w := range st.Workers {
		p.failing("worker "+w.Name, w.Waiting+w.Running, w.Processes, w.LastError)
	}
	for _, x := range st.Pools {
		p.failing("pool "+x.Name, x.Waiting+x.Running, x.Processes, x.LastError)
	}
	p.daemons(check, st.Daemons)
	for _, h := range st.PHP.Hosts {
		if advice := whenHeldBy[h.HeldBy]; advice != "" {
			p.warn(h.Name, advice, "work waits, but it stays at %d of at most %d processes because of %s",
				h.Ready, h.MaxProcesses, h.HeldBy)
		}
	}
}

// whenHeldBy has the advice for a host that does not grow. That workers give way to pages needs none.
var whenHeldBy = map[string]string{
	"memory":   "give the machine more memory, or add a node",
	"failures": `"pogod php status" says why its processes do not start`,
}

// failing reports a script that has failed and is short of processes.
func (p *patient) failing(check string, working, wanted int, lastError string) {
	if lastError != "" && working < wanted {
		p.problem(check, "fix the script; the node restarts it automatically",
			"%d of %d processes work: %s", working, wanted, lastError)
	}
}

// warnings reports what the status of a running node shows to be wrong.
func (p *patient) warnings(check string, st *api.Status) {
	for _, note := range st.Notes {
		switch {
		case isDaemonNote(note, st.Daemons):
		case note == api.NoteReload:
			p.warn(check, `fix it, then run "pogod php reload"`,
				"the last reload has failed, and the old PHP hosts keep running: %s", st.PHP.ReloadError)
		case st.Comparison != nil && note == st.Comparison.Note():
			p.problem(check, st.Comparison.Advice, "%s", st.Comparison.Problem)
		default:
			p.warn(check, "do what the line says", "%s", note)
		}
	}
	for _, m := range st.Raft.Members {
		if !m.Up {
			p.warn(check, "start it, or look at the network between them",
				"member %s at %s cannot be reached", m.Title(), m.Address)
		}
	}
	if s := st.Storage.Syncs; s.Slow {
		p.warn(check, "use a separate or faster disk, and check what else writes to it",
			"the disk is slow: a sync of the log takes %.0f ms (median of the last %d, the longest %.0f ms)",
			s.MedianMS, s.Recent, s.LongestMS)
	}

	if len(st.Node.RestartFor) > 0 {
		p.warn(check, "restart the node when convenient",
			"%s changed in the configuration, which needs a restart", strings.Join(st.Node.RestartFor, ", "))
	}
	if st.Node.Version != p.Version {
		p.warn(check, "restart the node when convenient",
			"process %d is version %s, and this program %s", p.node, st.Node.Version, p.Version)
	}
}

// ended reports that no node runs here, and why the last one exited, if that is known.
func (p *patient) ended(check string) {
	text, err := os.ReadFile(filepath.Join(p.cfg.Node.DataDir, datadir.EndFile))
	at, why, ok := strings.Cut(string(text), "\n")
	if err != nil || !ok {
		p.ok(check, "none runs here: start one with \"pogod serve\"")
		return
	}
	p.problem(check, "do what the line says, and start it again with \"pogod serve\"",
		"none runs here: the last one exited at %s: %s", at, line(why))
}

// ports tries the ports that a node here would listen on.
func (p *patient) ports() {
	p.port("[admin] listen", p.cfg.Admin.Listen)
	if p.HasPHP {
		for _, l := range p.cfg.Web.Listeners() {
			p.port(l.Key, l.Address)
		}
	}
	if p.inCluster() {
		p.port("[cluster] listen", p.cfg.Cluster.Listen)
	}
}

// sockets connects to the unix sockets of the running node.
func (p *patient) sockets(ctx context.Context) {
	if c, err := link.Dial(ctx, p.cfg.Node.Socket, link.RoleTool, "doctor"); err == nil {
		c.Close()
		p.ok("[node] socket", "%s answers", p.cfg.Node.Socket)
	} else {
		p.problem("[node] socket",
			"restart the node: the file was removed, or its directory's permissions keep this user out",
			"PHP cannot connect: %v", err)
	}

	if c, err := new(net.Dialer).DialContext(ctx, "unix", p.cfg.Admin.Socket); err == nil {
		_ = c.Close() // nothing was asked
	} else {
		p.problem("[admin] socket",
			"run this as the node's user; if you already do, the file was removed: restart the node",
			"commands cannot reach the node: %v", err)
	}
}

func (p *patient) port(key, address string) {
	ln, err := net.Listen("tcp", address)
	if err == nil {
		_ = ln.Close() // nobody connected
	}

	switch {
	case err == nil && p.node != 0 && !strings.HasSuffix(address, ":0"):
		p.warn(key, "reload the configuration, or start the node again",
			"%s is free: the running node listens elsewhere", address)
	case err == nil:
		p.ok(key, "%s is free", address)
	case errors.Is(err, unix.EADDRINUSE) && p.node != 0:
		p.ok(key, "%s is in use, by the running node", address)
	case errors.Is(err, unix.EADDRINUSE):
		p.problem(key, "stop the program that uses it (\"ss -ltnp\" names it), or choose another address",
			"%s is in use by another program", address)
	case errors.Is(err, unix.EACCES) && p.node != 0: // the service has a capability that this command lacks
		p.ok(key, "%s is not tried: the node runs, and this command may not listen below port 1024", address)
	case errors.Is(err, unix.EACCES):
		p.problem(key, "set AmbientCapabilities=CAP_NET_BIND_SERVICE in the unit, or use a higher port behind a proxy",
			"%s: this user may not listen on a port below 1024", address)
	default:
		p.problem(key, "choose an address of this machine", "%s cannot be listened on: %v", address, err)
	}
}

// Thresholds of warnings about queues.
const (
	longWait    = 15 * time.Minute // of the job that is next
	mostNamed   = 10               // queues with a warning
	mostReasons = 3                // of one queue
)

// queues warns about failed jobs, and about jobs that have waited long.
func (p *patient) queues(ctx context.Context, all []api.Queue, now time.Time) {
	named := 0
	for _, q := range all {
		if named == mostNamed {
			p.warn("queues", "\"pogod queue ls\" shows all", "more queues have failed or waiting jobs")
			return
		}

		before := len(p.all)
		check := "queue " + q.Queue
		if q.Failed > 0 {
			const advice = `"pogod queue reasons %s" lists all reasons; fix them, then "pogod queue retry %[1]s --all"`
			p.warn(check, fmt.Sprintf(advice, q.Queue), "%d of its jobs have failed%s",
				q.Failed, p.reasons(ctx, q.Queue))
		}

		var waited time.Duration
		if since := q.WaitingSince; since != nil {
			waited = now.Sub(*since)
		}
		switch waits := waited > longWait; {
		case waits && q.PausedUntil != nil:
			p.warn(check, "\"pogod queue resume "+q.Queue+"\" lets them start sooner",
				"it is paused until %s, and %d of its jobs wait", q.PausedUntil.Format(time.RFC3339), q.Pending)
		case waits && q.Paused:
			p.warn(check, "\"pogod queue resume "+q.Queue+"\" lets them start again",
				"it is paused, and %d of its jobs wait", q.Pending)
		case waits && q.WaitsFor != "":
			p.warn(check, "more processes do not help: \"pogod queue show "+q.Queue+"\" shows its limits and holds",
				"the next of %d jobs has waited for %s, because of its %s",
				q.Pending, waited.Round(time.Minute), q.WaitsFor)
		case waits:
			p.warn(check, `check that enough processes serve this queue: "pogod php status" shows those of a `+
				`[[worker]], and "pogod queue workers" the remote ones`,
				"the next of %d jobs has waited for %s", q.Pending, waited.Round(time.Minute))
		}

		if len(p.all) > before {
			named++
		}
	}
}

// reasons lists the most common reasons for a queue's failed jobs. It returns "" if this user may not see them.
func (p *patient) reasons(ctx context.Context, queue string) (list string) {
	doc, err := read(ctx, p.Get, p.cfg.Admin, api.ListReasons, "", queue)
	if err != nil {
		return ""
	}

	for _, r := range doc.Reasons[:min(len(doc.Reasons), mostReasons)] {
		list += fmt.Sprintf("; %d for: %.200s", r.Count, cmp.Or(r.Label, r.Reason, "other reasons, or none"))
	}
	return list
}

func (p *patient) inCluster() bool {
	_, err := os.Stat(filepath.Join(p.cfg.Node.DataDir, "cluster"))
	return err == nil
}
