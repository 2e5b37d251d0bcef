package hosts

import (
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/link"
	"pogod/internal/proctree"
)

// errPlain is returned by fork when hosts are not forked, and each starts PHP itself.
var errPlain = errors.New("hosts are not forked")

// parentLost is the error of a fork whose parent has worked before, and is gone. Another will take its place, so
// this does not mean that the application cannot start.
type parentLost struct{ error }

// parentWithin is how long a parent may take to start PHP, and to fork a host.
const parentWithin = 30 * time.Second

// parent is a process that has started PHP and forks hosts, which share its opcache and its
// APCu. It is started with its first host.
type parent struct {
	hosts *Hosts
	name  string
	ini   map[string]string
	forks bool // as configured
	// answers is how long the parent may take to fork a host.
	answers time.Duration
	// pause is the wait between the exit of the previous parent and this one's start. It is 0 for the first
	// of a generation.
	pause time.Duration

	starting atomic.Pointer[os.Process] // its process, until that has started PHP
	finished atomic.Bool                // the node no longer needs it

	mu      sync.Mutex // held while it starts, and while it forks
	process *os.Process
	control *net.UnixConn
	plain   string // why it cannot fork; "" if it can, or has not started yet
	failed  error  // it did not start, or has exited
	proven  bool   // it has forked a host
}

// newParent makes a parent.
func newParent(h *Hosts, name string, ini map[string]string, forks bool) *parent {
	return &parent{hosts: h, name: name, ini: ini, forks: forks, answers: parentWithin}
}

// fork starts a host. The node becomes its real parent, and waits for it to exit.
func (p *parent) fork(spec []byte, output *os.File, files []*os.File) (*os.Process, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if err := p.startLocked(spec); err != nil {
		return nil, p.lostLocked(err)
	}

	fds := []int{int(output.Fd())}
	for _, f := range files {
		fds = append(fds, int(f.Fd()))
	}
	_ = p.control.SetDeadline(time.Now().Add(p.answers))
	_, _, err := p.control.WriteMsgUnix(spec, unix.UnixRights(fds...), nil)
	if err != nil {
		return nil, p.lostLocked(fmt.Errorf("the parent of %s: %w", p.name, err))
	}

	kind, text, err := p.receive()
	if err != nil {
		_ = p.process.Kill() // a late answer would be mistaken for the answer to the next request
		return nil, p.lostLocked(err)
	}
	pid := 0
	if _, err := fmt.Sscan(text, &pid); kind != "pid" || err != nil {
		return nil, fmt.Errorf("the parent of %s: %s", p.name, text)
	}
	p.proven = true
	return os.FindProcess(pid)
}

// lostLocked marks the error of a parent that does not answer. mu is held.
func (p *parent) lostLocked(err error) error {
	if p.proven {
		return parentLost{err}
	}
	return err
}

// receive reads a message from the parent, and splits it into the first word and the rest.
func (p *parent) receive() (kind, text string, err error) {
	buf := make([]byte, 1024)
	n, err := p.control.Read(buf)
	if err != nil {
		return "", "", fmt.Errorf("the parent of %s: %w", p.name, err)
	}
	kind, text, _ = strings.Cut(string(buf[:n]), " ")
	return kind, text, nil
}

// startLocked starts the process, unless it runs. spec is that of its first host. mu is held.
func (p *parent) startLocked(spec []byte) error {
	switch {
	case p.failed != nil:
		return p.failed
	case p.plain != "" || !p.forks:
		return errPlain
	case p.process != nil:
		return nil
	}

	if err := p.launchLocked(spec); err != nil {
		p.failed = fmt.Errorf("start the parent of %s: %w", p.name, err)
		if p.finished.Load() {
			return p.failed
		}
		p.hosts.cfg.Log.Error("PHP did not start, and is restarted after a pause", "parent", p.name, "error", err)
		go p.hosts.orphaned(p, false) // ended by itself
		return p.failed
	}
	if p.plain != "" {
		p.hosts.cfg.Log.Info("PHP hosts are not forked: each starts PHP by itself", "because", p.plain)
		return errPlain
	}
	return nil
}

func (p *parent) launchLocked(spec []byte) error {
	pair, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_SEQPACKET|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return err
	}
	ours, theirs := os.NewFile(uintptr(pair[0]), "parent"), os.NewFile(uintptr(pair[1]), "control")
	defer func() { _ = errors.Join(ours.Close(), theirs.Close()) }() // the connection and the process have their own
	conn, err := net.FileConn(ours)
	if err != nil {
		return err
	}
	p.control = conn.(*net.UnixConn)

	said := &host{} // for its last line
	output, err := proctree.NewOutput(p.hosts.logOutput("parent of "+p.name, said))
	if err != nil {
		return err
	}

	// A host keeps its parent's first environment in /proc. A php whose own was cleared finds the socket there.
	var first link.HostSpec
	_ = json.Unmarshal(spec, &first) // the host reports a specification that is not valid
	env := append(link.StartPHP("parent", p.ini), "POGOD_SOCKET="+first.Socket)
	process, err := p.hosts.starter.start([]string{p.hosts.cfg.Program}, env, output.Pipe, []*os.File{theirs})
	if err != nil {
		output.End(0)
		return err
	}
	_ = theirs.Close() // so that we notice when the process exits

	if p.starting.Store(process); p.finished.Load() {
		_ = process.Kill() // end came too early to do it
	}
	_ = p.control.SetDeadline(time.Now().Add(parentWithin))
	kind, text, err := p.receive()
	p.starting.Store(nil)
	if err != nil || kind != "ready" {
		_ = process.Kill()
		state, _ := process.Wait()
		output.End(parentWithin)
		if kind == "plain" {
			p.plain = text
			return nil
		}
		return fmt.Errorf("it exited (%s): %s", ExitReason(state, said.banner), said.lastLine)
	}

	p.process = process
	p.hosts.wg.Go(func() { p.watch(process, output) }) // ended by end, at the latest with the last host
	return nil
}

// watch waits for the process to exit, and replaces its hosts if that was unexpected.
func (p *parent) watch(process *os.Process, output *proctree.Output) {
	defer output.End(readWithin)
	state, _ := process.Wait()
	p.mu.Lock()
	p.failed = fmt.Errorf("the parent of %s has exited (%s)", p.name, ExitReason(state, ""))
	p.mu.Unlock()
	if !p.finished.Load() {
		p.hosts.cfg.Log.Error(
			"a parent of PHP hosts has exited: its hosts finish their work, and are replaced",
			"parent", p.name, "by", ExitReason(state, ""))
		p.hosts.orphaned(p, true)
	}
}

// end lets the process exit. Its hosts keep running.
func (p *parent) end() {
	p.finished.Store(true)
	if process := p.starting.Load(); process != nil {
		_ = process.Kill() // PHP may hang in its start, and has no hosts yet
	}

	go func() { // ends by itself; the lock may be held for a fork right now
		p.mu.Lock()
		defer p.mu.Unlock()
		if p.failed == nil {
			p.failed = fmt.Errorf("the parent of %s is no longer needed", p.name)
		}
		if p.control != nil {
			_ = p.control.Close()
		}
	}()
}
