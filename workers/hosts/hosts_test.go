package hosts

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"pogod/internal/link"
)

func over(t *testing.T) context.Context {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	return ctx
}

func TestHostIsStartedAgainAtOnceAndSaysHowItEnded(t *testing.T) {
	t.Parallel()
	b := newHostBench(t, "")
	pid := b.ready(0)
	restarts := uint64(0)
	for _, c := range []struct {
		lease   uint64
		how     string
		well    bool
		planned bool
	}{
		{dieOfSegv, "SIGSEGV", false, false},
		{dieOfKill, "SIGKILL", false, false},
		{exit0, "exit code 0", true, false}, // nobody asked it to: a job that it ran has done so
		{exit3, "exit code 3", false, false},
		{panicOnNil, "SIGSEGV", false, false},
		{panicPlainly, "exit code 2", false, false},
	} {
		b.hosts.Interrupt(pid, c.lease)
		next := b.ready(pid)
		s := b.hosts.Status()[0]
		if !c.well {
			restarts++
			if s.LastExit != c.how {
				t.Errorf("%+v, want %s", s, c.how)
			}
		}
		if s.Restarts != restarts || s.Version != "8.4.1" || !s.StartedAt.Equal(b.clock.Now()) {
			t.Errorf("%s: %+v, want %d restarts", c.how, s, restarts)
		}
		// A connection that was lost asks late.
		if e, ok := b.hosts.Ended(pid); e != (Exit{How: c.how, Well: c.well, Planned: c.planned}) || !ok {
			t.Errorf("Ended says %+v %v, not %s", e, ok, c.how)
		}
		pid = next
	}
}

func TestEndedOfWhatLives(t *testing.T) {
	t.Parallel()
	b := newHostBench(t, "")
	pid := b.ready(0)
	if e, ok := b.hosts.Ended(os.Getpid()); ok {
		t.Error("no host of ours:", e)
	}
	answer := make(chan bool)
	go func() { // ended by the clock
		_, ok := b.hosts.Ended(pid)
		answer <- ok
	}()
	b.clock.await(t, endedWithin)
	b.clock.Advance(endedWithin)
	if <-answer {
		t.Error("it lives")
	}
	// Asked before the end is seen.
	go func() { // ended by the host's end
		e, ok := b.hosts.Ended(pid)
		answer <- ok && e == Exit{How: "SIGKILL"}
	}()
	b.clock.await(t, endedWithin)
	b.hosts.Interrupt(pid, dieOfKill)
	if !<-answer {
		t.Error("how it ended")
	}
}

func TestPausesGrowToTheLongestWhileNothingStarts(t *testing.T) {
	t.Parallel()
	b := newHostBench(t, "", func(c *Config) { c.Program = "/nonexistent" })
	for _, pause := range []time.Duration{100, 200, 400, 800, 1600, 3200, 6400, 10_000, 10_000} {
		b.clock.await(t, pause*time.Millisecond)
		b.clock.Advance(pause * time.Millisecond)
	}
	s := b.await("a ninth restart", func(s HostStatus) bool { return s.Restarts >= 9 })
	if !strings.Contains(s.LastExit, "start PHP host jobs") {
		t.Errorf("%+v", s)
	}
}

// A script that ends as soon as it has begun, again and again, does not take a processor.
func TestManyShortLivesGetPauses(t *testing.T) {
	t.Parallel()
	b := newHostBench(t, "")
	pid := b.ready(0)
	for range manyShort {
		b.hosts.Interrupt(pid, exit0)
		pid = b.ready(pid)
	}
	b.hosts.Interrupt(pid, exit0)
	b.clock.await(t, shortLife)
	b.clock.Advance(shortLife)
	pid = b.ready(pid)
	b.clock.Advance(shortLife)
	b.hosts.Interrupt(pid, exit0)
	b.ready(pid)
}

func TestInterruptsArriveAndOutputIsLogged(t *testing.T) {
	t.Parallel()
	b := newHostBench(t, "")
	pid := b.ready(0)
	b.hosts.Interrupt(pid, 58)
	for _, text := range []string{`msg=interrupted`, `msg="and a second line"`} {
		line := b.log.await(t, text)
		if !strings.Contains(line, "worker=mail queue=q job=1763849472123-57 attempt=2") {
			t.Error(line)
		}
	}
	b.log.await(t, `msg="a line on standard output" host=jobs`)
	b.log.await(t, `PHP host is ready`, "pid="+strconv.Itoa(pid))
	b.hosts.Interrupt(os.Getpid(), 58) // no host: nothing happens
}

func TestEnvironmentHoldsNothingOfTheNode(t *testing.T) {
	t.Parallel()
	b := newHostBench(t, "")
	line := b.log.await(t, "environment ")
	if !strings.Contains(line, "environment POGOD_SOCKET,POGOD_HOST_SPEC,POGOD_PHP,POGOD_PHP_INI socket /") {
		t.Error(line)
	}
	if os.Getenv("POGOD_TEST_SECRET") == "" {
		t.Error("there was nothing to keep")
	}
}

func TestStopLetsHostsDrain(t *testing.T) {
	t.Parallel()
	b := newHostBench(t, "")
	pid := b.ready(0)
	b.hosts.Stop(t.Context())
	if e, ok := b.hosts.Ended(pid); !ok || !e.Well {
		t.Errorf("%+v", e)
	}
	if s := b.hosts.Status()[0]; len(s.Hosts) != 0 || s.Restarts != 0 {
		t.Errorf("%+v", s)
	}
	if err := b.hosts.Reload(t.Context()); !errors.Is(err, ErrReload) ||
		!strings.Contains(err.Error(), "shutting down") {
		t.Error(err)
	}
}

func TestStopKillsWhatDoesNotDrain(t *testing.T) {
	t.Parallel()
	b := newHostBench(t, "stubborn")
	pid := b.ready(0)
	ctx, cancel := context.WithCancel(t.Context())
	stopped := make(chan struct{})
	go func() { // ended by the kill
		b.hosts.Stop(ctx)
		close(stopped)
	}()
	b.log.await(t, `msg="no to 33"`)
	b.hosts.Hurry()
	b.log.await(t, "msg=hurries")
	select {
	case <-stopped:
		t.Fatal("it did not wait")
	default:
	}
	cancel()
	<-stopped
	if e, ok := b.hosts.Ended(pid); !ok || e != (Exit{How: "SIGKILL", Planned: true}) {
		t.Errorf("%+v", e)
	}
}

func TestHostThatGetsReadyWhileStoppingIsDrained(t *testing.T) {
	t.Parallel()
	g := newGate(t)
	b := newHostBench(t, "", g.hold)
	pass := g.arrived()
	pid := b.states(hostStarting)[0]
	b.hosts.Drain()
	pass()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	b.hosts.Stop(ctx)
	if e, ok := b.hosts.Ended(pid); !ok || !e.Well {
		t.Errorf("%+v", e)
	}
}

// The node is killed, and its hosts, which do not look at the control connection, die with it.
func TestHostsDieWithTheirNode(t *testing.T) {
	t.Parallel()
	cmd := exec.Command(os.Args[0], playNode)
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	line, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	var pids []int
	var watch []unix.PollFd
	for _, word := range strings.Fields(line) {
		pid, err := strconv.Atoi(word)
		if err != nil {
			t.Fatal(err)
		}
		fd, err := unix.PidfdOpen(pid, 0)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = unix.Close(fd) }()
		pids = append(pids, pid)
		watch = append(watch, unix.PollFd{Fd: int32(fd), Events: unix.POLLIN})
	}
	if n, _ := poll(watch, 0); n != 0 || len(pids) != 2 {
		t.Fatal("dead already, or not two hosts:", line)
	}
	if err := cmd.Process.Signal(syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	_ = cmd.Wait()
	for i, pid := range pids {
		if n, err := poll(watch[i:i+1], patience); n != 1 {
			t.Error("it lives on", err)
			_ = syscall.Kill(pid, syscall.SIGKILL)
		}
	}
}

// poll is unix.Poll that goes on after a signal: each child that ends sends one.
func poll(fds []unix.PollFd, wait time.Duration) (int, error) {
	for {
		if n, err := unix.Poll(fds, int(wait.Milliseconds())); !errors.Is(err, unix.EINTR) {
			return n, err
		}
	}
}

func TestForeignFramesAreRefused(t *testing.T) {
	t.Parallel()
	h := New(Config{Clock: newSpyClock(), Log: nil})
	for name, f := range map[string]struct {
		op     link.Op
		fields []byte
	}{
		"a push":            {link.Push, nil},
		"bytes after Ready": {link.Ready, []byte{0, 0, 0, 0, 1}},
		"half an Output":    {link.Output, []byte{4, 0, 0, 0}},
	} {
		if err := h.Serve(&link.Conn{}, f.op, link.NewFields(f.fields)); err == nil {
			t.Error(name)
		}
	}
}

func TestKillIsNoCrash(t *testing.T) {
	t.Parallel()
	b := newHostBench(t, "stubborn")
	pid := b.ready(0)
	if !b.hosts.Kill(pid, "a job was stuck") {
		t.Error("it is a host")
	}
	b.ready(pid)
	if e, ok := b.hosts.Ended(pid); e != (Exit{How: "SIGKILL by the node: a job was stuck", Planned: true}) || !ok {
		t.Errorf("%+v %v", e, ok)
	}
	if b.hosts.Kill(os.Getpid(), "this is no host") {
		t.Error("this process is none")
	}
}

// TestPagesAreCountedOverLives has processes that follow each other, and two at once, tell
// figures of pages.
func TestPagesAreCountedOverLives(t *testing.T) {
	t.Parallel()
	b := newHostBench(t, "stubborn")
	tell := func(pid int, requests uint64) {
		t.Helper()
		b.hosts.Interrupt(pid, figuresFrom+requests)
		b.log.await(t, fmt.Sprintf("printed %d ", figuresFrom+requests)) // behind the figures, on the same connection
	}
	want := func(s PageStatus) {
		t.Helper()
		if got := b.hosts.Pages(); got != s {
			t.Errorf("%+v\nwant %+v", got, s)
		}
	}
	first := b.ready(0)
	want(PageStatus{})
	tell(first, 10)
	tell(first, 15)
	want(PageStatus{
		Requests: 15, Busy: 2, Waiting: 1, Restarts: 1, Crashes: 2, Failed: 3,
		LastError: "why", LastErrorAt: time.UnixMilli(15),
	})

	if err := b.hosts.Reload(t.Context()); err != nil {
		t.Fatal(err)
	}
	second := b.states(hostReady, hostDraining)[0]
	tell(second, 4)
	tell(first, 16) // it still finishes what it runs
	want(PageStatus{
		Requests: 20, Busy: 4, Waiting: 2, Restarts: 2, Crashes: 4, Failed: 6,
		LastError: "why", LastErrorAt: time.UnixMilli(16),
	})

	b.hosts.Interrupt(first, dieOfKill)
	b.states(hostReady)
	want(PageStatus{
		Requests: 20, Busy: 2, Waiting: 1, Restarts: 2, Crashes: 4, Failed: 6,
		LastError: "why", LastErrorAt: time.UnixMilli(16),
	})
}

// leftHosts keeps what Hosts says of processes that get no new jobs.
type leftHosts struct {
	mu    sync.Mutex // guards leave
	leave []int
	left  chan int // process ids, at most as many as a test has processes
}

func (k *leftHosts) listen(c *Config) {
	k.left = make(chan int, 16)
	c.Leave = func(pid int) {
		k.mu.Lock()
		defer k.mu.Unlock()
		k.leave = append(k.leave, pid)
	}
	c.Left = func(pid int) { k.left <- pid }
}

func (k *leftHosts) dismissed() []int {
	k.mu.Lock()
	defer k.mu.Unlock()
	return slices.Clone(k.leave)
}

func write(t *testing.T, path string) {
	t.Helper()
	if err := os.WriteFile(path, nil, 0o600); err != nil {
		t.Fatal(err)
	}
}

// withApp gives the hosts an application.
func withApp(dir string) func(*Config) {
	return func(c *Config) {
		for i := range c.Sets {
			c.Sets[i].Spec.App = dir
			c.Sets[i].Spec.Job.Script = filepath.Join(dir, "not", "there.php")
		}
	}
}
