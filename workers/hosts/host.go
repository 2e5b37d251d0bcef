package hosts

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/link"
	"pogod/internal/proctree"
)

// Exit is how a PHP host exited.
type Exit struct {
	How string // "SIGSEGV", "exit code 3"
	// Planned means that the node stopped or killed the host, so its job was only interrupted.
	// Otherwise the exit counts as a crash of the running job, whatever the exit code.
	Planned bool
	Well    bool // it exited by itself, with exit code 0
}

// host is one process. Hosts.mu guards its fields, except banner and lastLine, which belong to
// logOutput until the process has exited.
type host struct {
	place      *place
	startedAt  time.Time
	pid        int // 0 before there is a process
	process    *os.Process
	control    *link.Conn       // nil until it said Ready
	version    string           // of its PHP; "" until then
	pages      link.PageFigures // its last report
	load       link.Load        // of the HTTP process: in its last report
	loadEvery  time.Duration    // of the HTTP process: how often it was told to report that; 0: never
	ready      bool
	readyAt    time.Time
	begun      bool // it was sent Begin
	leaving    bool // it gets no new work, and exits when it is idle
	surplus    bool // it is leaving only because its set shrinks
	hangs      bool // outside a job; it is leaving, and will be killed
	still      stillness
	drained    bool          // it is leaving, and no host replaces it
	warned     bool          // its script was told that the node stops
	killed     bool          // by the node
	unborn     bool          // its parent was lost before it could fork
	why        string        // why the node killed it
	down       string        // of the HTTP process: the last Down that it was sent, which is why it refuses requests
	generation uint64        // of the HTTP process: the last generation that it was sent
	serves     uint64        // of the HTTP process: the last generation that it has confirmed
	over       chan struct{} // closed when it has exited
	exit       *Exit         // nil until then
	banner     string        // what Go's runtime printed of a fatal signal
	lastLine   string        // the last line that it printed
	questions  questions     // guards itself
}

func (x *host) state() string {
	switch {
	case x.leaving:
		return hostDraining
	case x.ready:
		return hostReady
	}
	return hostStarting
}

// killLocked kills the process, now or as soon as there is one. Hosts.mu is held.
func (x *host) killLocked(why string) {
	if x.killed {
		return
	}
	x.killed, x.why = true, why
	if x.process != nil {
		_ = x.process.Kill() // it may have exited already
	}
}

// live runs a host from its start to its end.
func (h *Hosts) live(x *host) {
	slow := h.cfg.Clock.AfterFunc(readyWithin, func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		if !x.ready {
			x.killLocked(fmt.Sprintf("it was not ready within %s", readyWithin))
		}
	})
	state, err := h.run(x)
	slow.Stop()

	h.mu.Lock()
	x.exit = x.ending(state, err)
	_, x.unborn = errors.AsType[parentLost](err)
	close(x.over)
	h.lostLocked(x)
	var leaving []*host
	if h.stopping {
		leaving = h.drainLocked()
	}

	if h.ended = append(h.ended, x); len(h.ended) > keptEnded {
		if old := h.ended[0]; h.byPID[old.pid] == old {
			delete(h.byPID, old.pid)
		}
		h.ended = h.ended[1:]
	}
	h.mu.Unlock()

	if x.pid != 0 {
		h.cfg.Left(x.pid)
	}
	h.dismiss(link.Drain, leaving)
	h.updateWeb()
}

// ending says how the process exited. err is set if it could not be started.
func (x *host) ending(state *os.ProcessState, err error) *Exit {
	if err != nil {
		return &Exit{How: err.Error(), Planned: x.leaving || x.killed}
	}

	e := &Exit{How: ExitReason(state, x.banner), Well: state.Success()}
	e.Planned = x.killed || x.leaving && e.Well
	switch {
	case x.killed && x.why != "":
		e.How += " by the node: " + x.why
	case !x.ready && state.Exited() && !state.Success() && x.banner == "" && x.lastLine != "":
		e.How += ": " + strings.TrimPrefix(x.lastLine, lastWords) // a program that does not start says why
	}
	return e
}

// run starts a host's process and waits until it exits. If it cannot be started, state is nil and
// err says why.
func (h *Hosts) run(x *host) (state *os.ProcessState, err error) {
	output, err := proctree.NewOutput(h.logOutput(x.place.set.Spec.Name, x))
	if err != nil {
		return nil, err
	}
	defer output.End(readWithin)

	process, err := h.start(x, output.Pipe)
	if err != nil {
		return nil, fmt.Errorf("start PHP host %s: %w", x.place.set.Spec.Name, err)
	}

	h.mu.Lock()
	x.pid, x.process = process.Pid, process
	h.byPID[x.pid] = x
	if x.killed {
		_ = process.Kill()
	}
	h.announceLocked()
	h.mu.Unlock()

	return process.Wait()
}

// start starts the process of a host: directly, or as a fork of its parent.
func (h *Hosts) start(x *host, output *os.File) (*os.Process, error) {
	set := x.place.set
	spec, err := json.Marshal(set.Spec)
	if err != nil {
		return nil, err
	}

	var files []*os.File
	if set.Listener != nil {
		files = []*os.File{set.Listener}
	}
	env := []string{"POGOD_SOCKET=" + set.Spec.Socket, link.HostSpecEnv + "=" + string(spec)}
	if set.Spec.Web != nil {
		return h.starter.start(h.cfg.Web, env, output, files)
	}

	process, err := x.place.parent.fork(spec, output, files)
	if errors.Is(err, errPlain) {
		env = append(env, link.StartPHP("host", set.Ini)...)
		if process, err = h.starter.start([]string{h.cfg.Program}, env, output, files); err == nil {
			// When memory runs out, the kernel should kill this host before the node, as with a forked host.
			// The system may not allow this.
			_ = os.WriteFile(fmt.Sprintf("/proc/%d/oom_score_adj", process.Pid), []byte("500"), 0o600)
		}
	}
	return process, err
}

// ExitReason says how a process ended. A crash in C code of a Go process is caught by
// Go's runtime, which prints the signal and exits with 2.
func ExitReason(st *os.ProcessState, banner string) string {
	if st == nil {
		return "an unknown cause"
	}
	ws, ok := st.Sys().(syscall.WaitStatus)
	if ok && ws.Signaled() {
		return cmp.Or(unix.SignalName(ws.Signal()), fmt.Sprintf("signal %d", ws.Signal()))
	}
	if st.ExitCode() == 2 && banner != "" {
		return banner
	}
	return fmt.Sprintf("exit code %d", st.ExitCode())
}
