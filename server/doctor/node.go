package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sys/unix"

	"pogod/internal/datadir"
	"pogod/internal/link"
	"pogod/server/api"
)

// askNode gets the status of the node that holds the data directory, if one does.
func (p *checker) askNode(ctx context.Context) error {
	if p.node == 0 {
		return nil
	}

	// For an overview the node asks its members anew, so the problems in its status are those of this moment.
	_, _ = p.Get(ctx, p.cfg.Admin, api.GetOverview.Route, "")
	st, err := read(ctx, p.Get, p.cfg.Admin, api.GetStatus, "")
	if err == nil {
		p.status, p.hasProblems = st, st.Problems != nil && !st.Node.IsStarting()
	}
	return err
}

// running shows the problems that the node has found, and reports whether it has answered. asked is from askNode.
func (p *checker) running(ctx context.Context, asked error) bool {
	const check = "node"
	st := &p.status
	switch {
	case p.node == 0:
		p.ended(check)
		return false
	case asked != nil:
		p.problem(check,
			fmt.Sprintf("if the log of process %d does not say why, stop it with SIGTERM and start it again", p.node),
			"process %d runs, but its admin endpoint gives no status: %v", p.node, asked)
		return false
	case st.Node.PID != p.node:
		p.problem(check, "check which configuration each was started with",
			"process %d has the data directory, but %s belongs to process %d", p.node, p.cfg.Admin.Socket, st.Node.PID)
		p.status = api.Status{}
		return false
	}

	_, notReady := p.Get(ctx, p.cfg.Admin, api.Readiness.Route, "")
	switch {
	case slices.ContainsFunc(st.Problems, func(of api.HealthProblem) bool { return of.Kind == api.NotReady }):
	case notReady != nil: // it lists no problems before its upgrade, or this one is new
		p.problem(check, "do what the line says; if that does not help, read the node's log",
			"process %d is not ready: %v", p.node, notReady)
	default:
		p.ok(check, "process %d is ready: node %s, %s, version %s", p.node, st.Node.ID, st.Node.Role, st.Node.Version)
	}
	if st.Node.Version != p.Version {
		p.warn(check, "restart the node when convenient",
			"process %d is version %s, and this program %s", p.node, st.Node.Version, p.Version)
	}

	p.problems(ctx)
	p.lastBackup()
	p.starting = st.Node.IsStarting()
	return true
}

func (p *checker) problems(ctx context.Context) {
	if p.status.Problems == nil { // it has not been restarted since an upgrade
		for _, note := range p.status.Notes {
			p.warn("node", "do what the line says", "%s", note)
		}
	}

	for _, problem := range p.status.Problems {
		f := problem.Finding()
		if (problem.Kind == api.FailedJobs || problem.Kind == api.ManyFailures) && problem.Name != "" {
			f.Text += p.reasons(ctx, problem.Name)
		}
		if problem.Kind != api.OfMachine { // doctor checks these itself
			p.all = append(p.all, f)
		}
	}
}

// ended reports that no node runs here, and why the last one exited, if that is known.
func (p *checker) ended(check string) {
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
func (p *checker) ports() {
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
func (p *checker) sockets(ctx context.Context) {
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

func (p *checker) port(key, address string) {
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

// mostReasons is how many reasons of one queue's failed jobs are named.
const mostReasons = 3

// reasons lists the most common reasons for a queue's failed jobs. It returns "" if this user may not see them.
func (p *checker) reasons(ctx context.Context, queue string) (list string) {
	doc, err := read(ctx, p.Get, p.cfg.Admin, api.ListReasons, "", queue)
	if err != nil {
		return ""
	}

	for _, r := range doc.Reasons[:min(len(doc.Reasons), mostReasons)] {
		list += fmt.Sprintf("; %d for: %.200s", r.Count, cmp.Or(r.Label, r.Reason, "other reasons, or none"))
	}
	return list
}

func (p *checker) inCluster() bool {
	_, err := os.Stat(filepath.Join(p.cfg.Node.DataDir, "cluster"))
	return err == nil
}
