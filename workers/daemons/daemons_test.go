package daemons

import (
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"go.uber.org/goleak"

	"pogod/internal/proctree"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// node has daemons that run in one directory, and write to its file "said".
type node struct {
	*Daemons
	t      *testing.T
	dir    string
	specs  atomic.Pointer[[]Spec]
	serves atomic.Bool
	asked  atomic.Int64 // whether it serves
}

func newNode(t *testing.T) *node {
	t.Helper()
	n := &node{t: t, dir: t.TempDir()}
	owner, err := proctree.OwnerOf(n.dir)
	if err != nil {
		t.Fatal(err)
	}

	n.serves.Store(true)
	n.Daemons = New(Config{
		Owner: owner, Log: slog.New(slog.NewTextHandler(t.Output(), nil)),
		Specs:  func() []Spec { return *n.specs.Load() },
		Serves: func() bool { return n.asked.Add(1) > 0 && n.serves.Load() },
	})
	t.Cleanup(func() { n.Drain(t.Context())() }) // that context has ended by then
	return n
}

// configure gives the node one daemon for each script. They have an hour to stop.
func (n *node) configure(scripts ...string) {
	var specs []Spec
	for i, script := range scripts {
		specs = append(specs, Spec{
			Name: string(rune('a' + i)), Args: []string{"/bin/sh", "-c", "exec >>said\n" + script}, Dir: n.dir,
			StopSignal: syscall.SIGTERM, StopTimeout: time.Hour,
		})
	}
	n.specs.Store(&specs)
}

func (n *node) said() string {
	text, _ := os.ReadFile(filepath.Join(n.dir, "said")) // the first start makes it
	return strings.Join(strings.Fields(string(text)), " ")
}

func (n *node) until(what string, done func() bool) {
	n.t.Helper()
	for end := time.Now().Add(time.Minute); !done(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(end) {
			n.t.Fatalf("never: %s; said %q; %+v", what, n.said(), n.Status())
		}
	}
}

func (n *node) untilSaid(want string) {
	n.t.Helper()
	n.until(want, func() bool { return n.said() == want })
}

func (n *node) touch(name string) {
	n.t.Helper()
	if err := os.WriteFile(filepath.Join(n.dir, name), nil, 0o600); err != nil {
		n.t.Fatal(err)
	}
}

// slowChild has left its session and its parent. After SIGTERM it stays until there is a file "go". It counts by
// itself, because that signal also ends its helpers.
const slowChild = `(setsid sh -c 'trap "echo asked" TERM; echo up
	until test -e go || test $((i += 1)) = 3000; do sleep 0.02; done; echo gone' &)
`

func TestNoDaemonStartsBeforeTheNodeServes(t *testing.T) {
	t.Parallel()
	n := newNode(t)
	n.serves.Store(false)
	n.configure("echo first; sleep 60")
	n.Start()
	n.until("the node is asked again", func() bool { return n.asked.Load() > 3 })
	if s := n.Status()[0]; s.State != Waiting {
		t.Fatalf("%+v", s)
	}

	n.configure("echo second; sleep 60")
	n.Reload()
	n.serves.Store(true)
	n.untilSaid("second")

	// A node that has lost its cluster still serves pages, which may need the daemon.
	n.serves.Store(false)
	n.Reload()
	n.untilSaid("second second")
}

func TestTheNextProcessWaitsForEveryDescendant(t *testing.T) {
	t.Parallel()
	n := newNode(t)
	n.configure(slowChild + "sleep 60")
	n.Start()
	n.untilSaid("up")

	n.configure()
	n.Reload()
	n.untilSaid("up asked")
	for _, script := range []string{"echo overtaken", "echo new; sleep 60"} {
		n.configure(script)
		n.Reload()
	}
	if s := n.Status(); len(s) != 1 || s[0].State != Stopping {
		t.Errorf("%+v", s)
	}

	n.touch("go")
	n.untilSaid("up asked gone new")
}

func TestWhatACrashLeavesIsStoppedGracefully(t *testing.T) {
	t.Parallel()
	n := newNode(t)
	n.configure(`test -e go && echo again && exec sleep 60
		` + slowChild + "until grep -q up said; do sleep 0.02; done; echo why >&2; exit 3")
	n.Start()
	n.untilSaid("up asked")

	n.touch("go")
	n.untilSaid("up asked gone again")
	if s := n.Status()[0]; s.Restarts != 1 || s.LastExit != "exit code 3" || !strings.Contains(s.LastOutput, "why") {
		t.Errorf("%+v", s)
	}
}

func TestAProcessThatLosesItsMarkIsStillKilled(t *testing.T) {
	t.Parallel()
	n := newNode(t)
	n.configure(`trap "" TERM; ulimit -m 1000000; exec 9>lock; flock 9; sleep 60 & echo up; wait`)
	n.Start()
	n.untilSaid("up")

	ended, cancel := context.WithCancel(t.Context())
	cancel()
	n.Drain(ended)()

	lock, err := os.Open(filepath.Join(n.dir, "lock"))
	if err != nil {
		t.Fatal(err)
	}
	defer lock.Close()
	if err := syscall.Flock(int(lock.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		t.Error("a process is left:", err)
	}

	n.Reload()
	if s := n.Status(); len(s) > 0 {
		t.Errorf("a reload during the stop has started %+v", s)
	}
}

func TestNoOtherDaemonIsTouched(t *testing.T) {
	t.Parallel()
	const script = "echo up; exec sleep 60"
	first, second := newNode(t), newNode(t)
	first.configure(script, "until test -e go; do sleep 0.02; done; exit 1")
	first.Start()
	first.untilSaid("up")

	second.configure(script)
	second.Start()
	second.untilSaid("up")
	first.touch("go")
	first.until("its neighbour keeps crashing", func() bool { return first.Status()[1].Failing })

	if s := first.Status()[0]; s.State != Running || s.Restarts != 0 || first.said() != "up" {
		t.Errorf("%+v", s)
	}
}

func TestTheInputStaysOpenOnlyIfAsked(t *testing.T) {
	t.Parallel()
	n := newNode(t)
	n.configure("cat; echo ended; sleep 60")
	n.Start()
	n.untilSaid("ended")

	n.configure("dd iflag=nonblock || echo open; sleep 60") // it fails if it would have to wait
	(*n.specs.Load())[0].StdinOpen = true
	n.Reload()
	n.untilSaid("ended open")
}
