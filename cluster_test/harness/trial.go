package harness

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/testseed"
)

// EnvInt is a number from the environment.
func EnvInt(t *testing.T, name string, otherwise int) int {
	t.Helper()
	s := os.Getenv(name)
	if s == "" {
		return otherwise
	}
	n, err := strconv.Atoi(s)
	if err != nil || n < 1 {
		t.Fatalf("%s must be a number from 1, not %q", name, s)
	}
	return n
}

// NewSeed is POGOD_SEED, or 1. It is printed.
func NewSeed(t *testing.T) uint64 {
	t.Helper()
	seed := testseed.Or(1)
	t.Logf("POGOD_SEED=%d", seed)
	return seed
}

// Loader is the load's process, seen from the test.
type Loader struct {
	t      *testing.T
	record string
	stderr string
	stdin  io.WriteCloser
	lines  <-chan string
	cmd    *exec.Cmd
}

// startLoad starts the load of a node. Its record is outside the node's directories.
func startLoad(t *testing.T, spec LoadSpec) *Loader {
	t.Helper()
	dir := t.TempDir()
	l := &Loader{t: t, record: filepath.Join(dir, "record"), stderr: filepath.Join(dir, "stderr")}
	spec.Record = l.record
	b, err := json.Marshal(spec)
	if err != nil {
		t.Fatal(err)
	}
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	stderr, err := os.Create(l.stderr)
	if err != nil {
		t.Fatal(err)
	}
	defer stderr.Close()
	l.cmd = exec.Command(self)
	l.cmd.Env = append(os.Environ(), loadEnv+"="+string(b))
	l.cmd.Stderr = stderr
	l.cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if l.stdin, err = l.cmd.StdinPipe(); err != nil {
		t.Fatal(err)
	}
	stdout, err := l.cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := l.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	l.lines = readLines(stdout)
	t.Cleanup(func() {
		if l.cmd != nil {
			_ = l.cmd.Process.Kill() // it was not asked to finish: the test has failed
			_ = l.cmd.Wait()
		}
		keep(t, l.record, "record")
		if b, err := os.ReadFile(l.stderr); err == nil && len(b) > 0 {
			t.Logf("the load says:\n%.4000s", b)
		}
	})
	return l
}

// Ask gives a command and waits for its answer, or for the end of the node, if that is
// given.
func (l *Loader) Ask(command string, n *Node) (string, error) {
	if _, err := fmt.Fprintln(l.stdin, command); err != nil {
		return "", fmt.Errorf("the load is gone: %w", err)
	}
	return l.wait(command, n)
}

// wait waits for the answer to a command that was given.
func (l *Loader) wait(command string, n *Node) (string, error) {
	var exited chan struct{}
	if n != nil {
		exited = n.Exited
	}
	select {
	case line, ok := <-l.lines:
		if !ok {
			return "", fmt.Errorf("the load ended at %q", command)
		}
		return line, nil
	case <-exited:
		return "", fmt.Errorf("%w while the load was asked for %q: %w", ErrExited, command, n.Err)
	case <-time.After(DrainWithin):
		return "", fmt.Errorf("the load did not answer %q within %s", command, DrainWithin)
	}
}

// killed tells the load that a node is dead, and returns how many pushes were outstanding there.
func (l *Loader) killed(node, round int) (pushes int, err error) {
	line, err := l.Ask(fmt.Sprint("killed ", node, round), nil)
	if err != nil {
		return 0, err
	}
	var calls int
	if _, err := fmt.Sscanf(line, "cut %d %d", &calls, &pushes); err != nil {
		return 0, errors.New(line)
	}
	return pushes, nil
}

// finish ends the load, whose record is complete then.
func (l *Loader) finish() error {
	if _, err := l.Ask("finish", nil); err != nil {
		return err
	}
	err := l.cmd.Wait()
	l.cmd = nil
	return err
}

// Trial is a series of rounds: start the node, put it under load, cut it off.
type Trial struct {
	Rounds int
	Seed   uint64
	// no pushes that the state machine refuses, and none that take seconds
	Plain bool
	// the node has a bug that may end it for good: first it must accept something
	Broken  bool
	PHP     int                                    // share of the pushes, in a hundred, that PHP handles
	Cut     func(*Node, *Loader, *rand.Rand) error // before the node is killed; nil: nothing. The node may fail of it
	Restore func()                                 // before the next start; nil: nothing
	Extra   func(*History) error                   // adds what others saw; nil: nothing

	metPush bool // a round was cut with a push outstanding
}

// The load: more than 64 calls are outstanding at any time, although some wait for
// their record's fsync.
const (
	Producers   = 80
	Consumers   = 224
	Lates       = 16
	Outstanding = 64
)

// errRefused is returned by run when the node did not start again.
var errRefused = errors.New("the node did not start again")

// Run does the rounds, then lets all be worked off, and judges. When the node does not
// start again after a cut, it returns errRefused and a report in which all that was not
// settled by then is lost.
func (tr *Trial) Run(t *testing.T, n *Node) (*Report, error) {
	t.Helper()
	r := rand.New(rand.NewPCG(tr.Seed, 0))
	l := startLoad(t, LoadSpec{
		Sockets: []string{n.Socket()}, Seed: tr.Seed, Producers: Producers, Consumers: Consumers, Late: Lates,
		PHP: tr.PHP, Plain: tr.Plain, Outstanding: Outstanding, FastWay: n.FastWay,
	})
	var seen counts
	for round := 1; tr.needs(round); round++ {
		err := tr.round(t, n, l, r, round, &seen)
		switch {
		case errors.Is(err, errRefused):
			return tr.judge(n, l, nil, nil), err
		case err != nil:
			t.Fatalf("round %d: %v", round, err)
		}
	}
	n.Start()
	if err := n.Ready(); err != nil {
		return tr.judge(n, l, nil, nil), fmt.Errorf("%w: %w", errRefused, err)
	}
	seen.check(n)
	if line, err := l.Ask("stop", n); err != nil || line != "stopped" {
		t.Fatal(line, err)
	}
	queues, drainErr := n.Drained()
	failed, err := n.takeFailed()
	if err != nil {
		t.Fatal(err)
	}
	rep := tr.judge(n, l, failed, queues)
	n.Stop()
	return rep, drainErr
}

// spareRounds is how many rounds a trial may add.
const spareRounds = 20

// needs reports whether a round is to be played. A cut may come while each producer waits for its own record and none
// for the node, above all if the node does not sync. So the rounds go on until a cut has met a push.
func (tr *Trial) needs(round int) bool {
	return round <= tr.Rounds || !tr.metPush && round <= tr.Rounds+spareRounds
}

// round starts the node, puts it under load and cuts it off. Now and then it is cut off
// while it starts, too, wherever it is then.
func (tr *Trial) round(t *testing.T, n *Node, l *Loader, r *rand.Rand, round int, seen *counts) error {
	if r.IntN(5) == 0 && (!tr.Broken || round > 1) {
		n.Start()
		Pause(t.Context(), time.Duration(r.IntN(150))*time.Millisecond)
		if err := tr.end(n, l, r, 0); err != nil {
			return err
		}
	}
	weight, most := "light", 1200
	if round%5 == 4 {
		weight, most = "heavy", 4000 // long enough for a snapshot, or for a cut in the middle of one
	}
	n.Start()
	if err := n.Ready(); err != nil {
		return fmt.Errorf("%w: %w", errRefused, err)
	}
	seen.check(n)
	if n.FastWay && round == 1 {
		l.AwaitFastWay()
	}
	for _, command := range []string{weight, "loaded"} {
		if line, err := l.Ask(command, n); err != nil || line != command {
			return errors.Join(err, errors.New(line))
		}
	}
	Pause(t.Context(), time.Duration(r.IntN(most))*time.Millisecond)
	select {
	case <-n.Exited:
		return fmt.Errorf("%w under load: %w: %s", ErrExited, n.Err, n.LastLine())
	default:
	}
	return tr.end(n, l, r, round)
}

// end cuts the node off. The load sees the end of all that was outstanding before the
// node may start again.
func (tr *Trial) end(n *Node, l *Loader, r *rand.Rand, round int) error {
	if tr.Cut != nil {
		if err := tr.Cut(n, l, r); err != nil {
			return err
		}
	}
	n.Kill()
	pushes, err := l.killed(0, round)
	if err != nil {
		return err
	}
	tr.metPush = tr.metPush || round > 0 && pushes > 0

	if tr.Restore != nil {
		tr.Restore()
	}
	return nil
}

// judge ends the load and checks its record, and what status said.
func (tr *Trial) judge(n *Node, l *Loader, failed []FailedJob, queues map[string]QueueStatus) *Report {
	l.t.Helper()
	h := newHistory(allRules)
	h.dying = tr.Cut != nil
	r := l.judge(h, tr.Extra, failed)
	r.snapshots = n.snapshots
	r.disagree(n)
	if queues != nil {
		r.compare(queues)
	}
	return r
}

// disagree adds what a node's status said that cannot be.
func (r *Report) disagree(n *Node) {
	for _, text := range n.wrong {
		r.Violations = append(r.Violations, Violation{statusKind, text})
	}
}

// judge ends the load and checks its record. extra adds what others saw; nil: nothing.
func (l *Loader) judge(h *History, extra func(*History) error, failed []FailedJob) *Report {
	l.t.Helper()
	if err := l.finish(); err != nil {
		l.t.Fatal(err)
	}
	f, err := os.Open(l.record)
	if err != nil {
		l.t.Fatal(err)
	}
	defer f.Close()
	if err := h.read(f); err != nil {
		l.t.Fatalf("the record: %v", err)
	}
	if extra != nil {
		if err := extra(h); err != nil {
			l.t.Fatal(err)
		}
	}
	return h.check(failed)
}

// counts are counters that never fall, as status showed them last.
type counts map[string]QueueStatus

// check asks for status, which checks itself, and compares it with what it said before:
// what was answered once is never forgotten.
func (c *counts) check(n *Node) {
	now, err := n.status()
	if err != nil {
		n.disagree("it was not answered: %v", err)
		return
	}
	for name, before := range *c {
		q := now[name]
		if q.Enqueued < before.Enqueued || q.Acked < before.Acked || q.FailedTotal < before.FailedTotal {
			n.disagree("the counters of queue %s fell, from %+v to %+v", name, before, q)
		}
	}
	*c = now
}

// compare compares the counters at the end with what the load knows.
func (r *Report) compare(queues map[string]QueueStatus) {
	for name, q := range queues {
		if strings.HasPrefix(name, command.RunQueues) || strings.HasPrefix(name, QueuesBackfilled) {
			continue // not in the record
		}
		if slices.Contains([]string{ // nor are these
			QueueUnique, QueueRanked, QueueTrail, Scheduled, QueueProbed, QueueBallast, QueueGuarded,
			QueueCapped, QueuePaced, QueueOrdered, QueueSteps, QueueStepsPHP, QueueChildren, QueueRows,
			QueueRemote, QueueStepsRemote, QueueKeptLease, QueueOverdue, QueueNumbered, QueueResults,
			QueueFamilies, QueueFamiliesRemote, QueueFamiliesPHP, QueueSupervised, QueueHanging,
			QueueTray, QueueTrayHosted, QueueTrayLoop, QueueAside,
		}, name) {
			continue
		}
		k := r.queue(name)
		for _, c := range []struct {
			name string
			now  int
			want [2]int
		}{
			{"enqueued", q.Enqueued, k.enqueued},
			{"acked", q.Acked, k.acked},
			{"failed_total", q.FailedTotal, k.failed},
			{"failed", q.Failed, k.failed},
		} {
			if c.now < c.want[0] || c.now > c.want[1] {
				text := fmt.Sprintf("%s of queue %s is %d, and by the record %d to %d",
					c.name, name, c.now, c.want[0], c.want[1])
				r.Violations = append(r.Violations, Violation{statusKind, text})
			}
		}
	}
}

// Require fails the test for every violation.
func (r *Report) Require(t *testing.T) {
	t.Helper()
	t.Logf("\n%s", r)
	r.requireNoViolation(t)
	if r.inFlight == 0 {
		Errorf(t, "no round was cut with pushes in flight: this has shown nothing")
	}
	if r.accepted == 0 || r.justified() == 0 || r.failed == 0 {
		Errorf(t, "the load was too thin: some of its kinds of job never came")
	}
}
