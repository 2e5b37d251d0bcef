package harness

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// Bounds of waits. They are generous: what is waited for is signalled, or asked for
// again after PollPause.
const (
	EndWithin = 60 * time.Second
	PollPause = 5 * time.Millisecond
)

// Bounds of waits for work that grows with the state: to send, compare or drain it.
var (
	ReadyWithin = forLength(60 * time.Second)
	DrainWithin = forLength(90 * time.Second)
	hashWithin  = forLength(10 * time.Second)
)

// forLength gives a run of faults its bound once for each quarter of an hour. After an hour, a data file has 250 MB.
func forLength(bound time.Duration) time.Duration {
	seconds, _ := strconv.Atoi(os.Getenv("POGOD_CLUSTER_SECONDS")) // the test refuses what is no number
	return max(bound, bound*time.Duration(seconds)/900)
}

// Node is a data directory and the process that serves it, if one runs.
type Node struct {
	T         *testing.T
	Bin       string
	Dir       string // data directory
	Home      string // configuration, socket, log; short, for the socket's sake
	Env       []string
	PHP       string       // the rest of the configuration, for a node with PHP
	Settings  string       // more of [node] in the configuration
	Cluster   string       // more of [cluster]
	FastWay   bool         // its load also works ahead and in batches, which no released node can
	NoScripts bool         // the workers of the load have no processes of their own
	Admin     string       // address of the admin endpoint
	Space     *Netspace    // where it runs; nil: where the test does
	Cgroup    *Cgroup      // likewise
	Addr      string       // of the cluster port, in space
	HTTP      *http.Client // over own, whatever the address
	Cmd       *exec.Cmd
	Exited    chan struct{} // closed when the process has ended
	Err       error         // of its end; read after exited

	Differences int // how many comparisons may have found one, because the test has made states differ

	wrong     []string // what status said that cannot be
	Snapshot  uint64   // index of the last one that status showed
	snapshots int      // how often there was a new one
}

// NewNode makes a home for a node whose data is in dir; "" puts it there too.
func NewNode(t *testing.T, bin, dir string) *Node {
	t.Helper()
	home, err := os.MkdirTemp("", "pogod") // t.TempDir is too long for a socket
	if err != nil {
		t.Fatal(err)
	}
	n := &Node{T: t, Bin: bin, Dir: dir, Home: home}
	n.HTTP = &http.Client{Transport: &http.Transport{DisableKeepAlives: true, DialContext: func(
		ctx context.Context, _, _ string,
	) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "unix", n.Own())
	}}}
	if dir == "" {
		n.Dir = filepath.Join(home, "data")
	}

	endWithVerdict(t)
	t.Cleanup(func() {
		n.Kill()
		if t.Failed() {
			n.showLog()
		}
		keep(t, n.LogPath(), filepath.Base(home)+".log")
		if err := os.RemoveAll(home); err != nil {
			Errorf(t, "%v", err)
		}
	})
	return n
}

// Socket is where the node takes the calls of PHP and of the load.
func (n *Node) Socket() string { return filepath.Join(n.Home, "s") }

// LogPath is the file with the output of all its starts.
func (n *Node) LogPath() string { return filepath.Join(n.Home, "log") }

// Own is the socket over which the node's user may do everything.
func (n *Node) Own() string {
	if _, err := os.Stat(n.Config()); err != nil { // without one it runs in its home
		return filepath.Join(n.Home, ".pogod", "pogod-admin.sock")
	}
	return n.Socket() + "-admin.sock"
}

// Enter makes the node one of a network.
func (n *Node) Enter(l *LAN, host int) {
	n.Space, n.Addr, n.Admin = l.Hosts[host], l.Addrs[host]+":8083", "127.0.0.1:8082"
}

// keep copies a test's file to where "go test -artifacts" keeps it.
func keep(t *testing.T, path, name string) {
	if f := flag.Lookup("test.artifacts"); f == nil || f.Value.String() != "true" {
		return
	}
	b, err := os.ReadFile(path)
	if err == nil {
		err = os.WriteFile(filepath.Join(t.ArtifactDir(), name), b, 0o600)
	}
	if err != nil {
		t.Log(err)
	}
}

// Config is the path of its configuration.
func (n *Node) Config() string { return filepath.Join(n.Home, "pogod.toml") }

// Configure writes the configuration, with a free port for the admin endpoint of a node
// that has no network of its own.
func (n *Node) Configure() error {
	if n.Space == nil {
		address, err := keepAddress(n.T)
		if err != nil {
			return err
		}
		n.Admin = address
	}
	settings := n.Settings
	if !strings.Contains(settings, "shutdown_timeout") {
		settings = ShortStop + "\n" + settings
	}

	var b strings.Builder
	fmt.Fprintf(&b, "[node]\ndata_dir = %q\nsocket = %q\n%s\n[admin]\nlisten = %q\n",
		n.Dir, n.Socket(), settings, n.Admin)
	if n.Addr != "" {
		fmt.Fprintf(&b, "\n[cluster]\nlisten = %q\n%s", n.Addr, n.Cluster)
	}
	b.WriteString(n.declarations())
	b.WriteString(n.PHP)
	return os.WriteFile(n.Config(), []byte(b.String()), 0o600)
}

// Start starts the process and does not wait for it.
func (n *Node) Start() {
	n.T.Helper()
	if err := n.Configure(); err != nil {
		n.T.Fatal(err)
	}
	log, err := os.OpenFile(n.LogPath(), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		n.T.Fatal(err)
	}
	defer log.Close()
	fmt.Fprintln(log, "--- start")
	n.Cmd = n.Command("serve")
	n.Cgroup.Enclose(n.Cmd)
	n.Cmd.Stdout, n.Cmd.Stderr = log, log
	if err := n.Within(n.Cmd.Start); err != nil {
		n.T.Fatal(err)
	}
	n.Adopt(n.Cmd)
}

// Adopt makes a started command the node's process, and notes when and how it ends.
func (n *Node) Adopt(cmd *exec.Cmd) {
	exited := make(chan struct{})
	n.Cmd, n.Exited = cmd, exited
	go func() { // ended by the end of the process
		n.Err = cmd.Wait()
		close(exited)
	}()
}

// Command is pogod with the node's configuration and environment.
func (n *Node) Command(args ...string) *exec.Cmd {
	cmd := exec.Command(n.Bin, append(args, "--config", n.Config())...)
	cmd.Env = append(slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "POGOD_") }),
		n.Env...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	cmd.WaitDelay = 10 * time.Second // the goroutines that read its output may wait long in a test under load
	return cmd
}

// Within calls f in the node's network.
func (n *Node) Within(f func() error) error {
	if n.Space == nil {
		return f()
	}
	return n.Space.Do(f)
}

// Kill ends the process with SIGKILL and waits for its end.
func (n *Node) Kill() {
	if n.Cmd == nil {
		return
	}
	_ = n.Cmd.Process.Kill() // one that has ended by itself is dead too
	<-n.Exited
	n.Cmd = nil
}

// Freeze stops the process with SIGSTOP, and waits until each of its threads has come out
// of the system call that it was in.
func (n *Node) Freeze() error {
	if err := n.Cmd.Process.Signal(syscall.SIGSTOP); err != nil && !errors.Is(err, os.ErrProcessDone) {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), EndWithin)
	defer cancel()
	for n.runs() {
		if !Pause(ctx, PollPause) {
			return fmt.Errorf("the node was not stopped within %s", EndWithin)
		}
	}
	return nil
}

// runs reports whether the node has a thread that is neither stopped nor ended.
func (n *Node) runs() bool {
	if n.Cmd == nil {
		return false
	}

	stats, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/stat", n.Cmd.Process.Pid)) // the pattern is well-formed
	return slices.ContainsFunc(stats, func(path string) bool {
		b, err := os.ReadFile(path)
		_, state, _ := strings.Cut(string(b), ") ") // behind the name: T stopped, Z ended
		return err == nil && !strings.HasPrefix(state, "T") && !strings.HasPrefix(state, "Z")
	})
}

// Stop ends the process with SIGTERM; it must leave well.
func (n *Node) Stop() {
	n.T.Helper()
	if err := n.Cmd.Process.Signal(syscall.SIGTERM); err != nil {
		n.T.Error(err)
	}
	select {
	case <-n.Exited:
		if n.Err != nil {
			n.T.Errorf("the node did not leave well after SIGTERM: %v", n.Err)
		}
		n.Cmd = nil
	case <-time.After(EndWithin):
		n.T.Errorf("the node did not end %s after SIGTERM", EndWithin)
		n.Kill()
	}
}

// ShortStop lets a node stop within EndWithin although a job hangs. Each node has it, unless its Settings have the key.
const ShortStop = "shutdown_timeout = '30s'"

// ErrExited is returned when the node ended by itself.
var ErrExited = errors.New("the node ended by itself")

// Ready waits until the node serves. Its time begins anew while it receives a data file.
func (n *Node) Ready() error {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	late := time.AfterFunc(ReadyWithin, cancel)
	defer late.Stop()

	var transfers Transfers
	last := errors.New("it was never asked")
	for {
		if transfers.GoOn(n) {
			late.Reset(ReadyWithin)
		}
		select {
		case <-n.Exited:
			return fmt.Errorf("%w: %w: %s", ErrExited, n.Err, n.LastLine())
		default:
		}
		if _, err := n.Get(ctx, "/readyz"); err == nil {
			return nil
		} else if ctx.Err() == nil {
			last = err
		}
		if !Pause(ctx, PollPause) {
			return fmt.Errorf("the node was not ready within %s: %w", ReadyWithin, last)
		}
	}
}

// Serving waits until the node serves, or fails the test.
func (n *Node) Serving() {
	n.T.Helper()
	if err := n.Ready(); err != nil {
		n.T.Fatal(err)
	}
}

// Up starts the node and waits until it serves.
func (n *Node) Up() {
	n.T.Helper()
	n.Start()
	n.Serving()
}

// Get asks the admin endpoint.
func (n *Node) Get(ctx context.Context, path string) ([]byte, error) {
	within := 10 * time.Second
	if strings.Contains(path, "hash=") {
		within = hashWithin
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+n.Admin+path, nil)
	if err != nil {
		return nil, err
	}
	req.Close = true // the process at the other end is killed again and again
	res, err := n.HTTP.Do(req)
	if err != nil {
		return nil, err
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	if err == nil && res.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s answered %s: %s", path, res.Status, body)
	}
	return body, err
}

// LastLine is that of the node's log.
func (n *Node) LastLine() string {
	b, err := os.ReadFile(n.LogPath())
	if err != nil {
		return err.Error()
	}
	s := strings.TrimRight(string(b), "\n")
	return s[strings.LastIndexByte(s, '\n')+1:]
}

// showLog shows the end of the node's log.
func (n *Node) showLog() {
	b, err := os.ReadFile(n.LogPath())
	if err != nil {
		n.T.Log(err)
		return
	}
	lines := slices.DeleteFunc(strings.Split(strings.TrimRight(string(b), "\n"), "\n"), func(line string) bool {
		// as the load wants it
		return strings.Contains(line, "a job was released") || strings.Contains(line, "an attempt timed out")
	})
	const show = 60
	showOutput(n.T, "node "+cmp.Or(n.Addr, n.Home), strings.Join(lines[max(0, len(lines)-show):], "\n"))
}

// Reconfigured writes more into the configuration, before the first section that is not
// [node], and reloads it.
func (n *Node) Reconfigured(t *testing.T, edit func(text string) string) (applied, restart string, err error) {
	t.Helper()
	text := ReadFile(t, n.Config())
	WriteFile(t, n.Config(), []byte(edit(string(text))))
	out, err := exec.Command(n.Bin, "config", "reload", "--json", "--admin", n.Own()).Output()
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		return "", "", fmt.Errorf("%w: %s", err, exit.Stderr)
	}
	var r struct{ Applied, Restart []string }
	if err := errors.Join(err, json.Unmarshal(out, &r)); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return strings.Join(r.Applied, ", "), strings.Join(r.Restart, ", "), nil
}

// Logged waits for a line of the log that has all parts.
func (n *Node) Logged(t *testing.T, parts ...string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), ReadyWithin)
	defer cancel()
	for {
		b := ReadFile(t, n.LogPath())
		for line := range strings.Lines(string(b)) {
			if !slices.ContainsFunc(parts, func(p string) bool { return !strings.Contains(line, p) }) {
				return line
			}
		}
		if !Pause(ctx, PollPause) {
			t.Fatalf("no line with %q in\n%s", parts, b)
		}
	}
}

// Post sends a push, and returns the status of the answer.
func (n *Node) Post(t *testing.T, queue, payload string) int {
	t.Helper()
	body, err := json.Marshal(map[string]string{"payload": payload})
	if err != nil {
		t.Fatal(err)
	}
	res, err := n.HTTP.Post("http://"+n.Admin+"/api/v1/queues/"+queue+"/jobs",
		"application/json", strings.NewReader(string(body)))
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	return res.StatusCode
}

// GoOn ends what freeze began.
func (n *Node) GoOn() {
	n.T.Helper()
	if err := n.Cmd.Process.Signal(unix.SIGCONT); err != nil {
		n.T.Fatal(err)
	}
}

// TurnedAway runs a command that must end with code 1 and nothing on stdout, within a bound,
// and returns what it wrote to stderr.
func TurnedAway(t *testing.T, cmd *exec.Cmd) string {
	t.Helper()
	var stdout, stderr strings.Builder
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	cmd.SysProcAttr = orNew(cmd.SysProcAttr)
	cmd.SysProcAttr.Pdeathsig = syscall.SIGKILL
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	late := time.AfterFunc(EndWithin, func() { _ = cmd.Process.Kill() }) // Wait then says so
	defer late.Stop()
	err := cmd.Wait()
	var exit *exec.ExitError
	if !errors.As(err, &exit) || exit.ExitCode() != 1 || stdout.Len() > 0 {
		t.Errorf("it ended with %v, want code 1\n%s%s", err, stdout.String(), stderr.String())
	}
	return stderr.String()
}

func orNew(a *syscall.SysProcAttr) *syscall.SysProcAttr {
	if a == nil {
		return new(syscall.SysProcAttr)
	}
	return a
}
