package faults_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/server/api"
	"pogod/server/work/feeder"
)

const (
	trayProcesses = 2
	trayBurst     = 300 // jobs
)

// declareTrayQueues goes with admitRemoteWorkers. app is the folder of the node's application.
func declareTrayQueues(n *harness.Node, app string) {
	for _, queue := range []string{harness.QueueTray, harness.QueueTrayHosted, harness.QueueTrayLoop} {
		n.PHP += fmt.Sprintf(stepSection+"max_crashes = 0\n", queue)
	}
	declareTrayWorker(n, app, 1, "")
}

// trayLoad runs PHP with trays. Its queue says in which way: under "pogod work", as a [[worker]], or in loops of its
// own beside the first node. One goroutine at a time uses it.
type trayLoad struct {
	t         *testing.T
	queue     string
	nodes     []*harness.Node
	urls      []string
	launch    func(start func() error) error // on the supervisor's host
	processes int
	dir       string
	release   string // the directory with the programs of the last release, if it runs those, and so has no trays

	supervisor *exec.Cmd
	pushed     []string // the ids
	kills      int      // of processes

	struck sync.WaitGroup
}

// trayNote is a line of the ledger.
type trayNote struct {
	What, Job    string
	Attempt, PID int
	At           int64 // Unix microseconds
	Ahead        bool  // at its end, the tray was open, or on a node: it has had one
}

// trayDir has the ledger of a queue.
func trayDir(t *testing.T, queue string) string {
	dir := filepath.Join(t.ArtifactDir(), queue)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	return dir
}

func newTrayLoad(t *testing.T, queue string, nodes []*harness.Node, urls ...string) *trayLoad {
	l := &trayLoad{t: t, queue: queue, nodes: nodes, urls: urls, processes: trayProcesses, dir: trayDir(t, queue)}
	l.launch = func(start func() error) error { return start() }
	t.Cleanup(func() {
		l.struck.Wait()
		l.killSupervisor()
		l.removeNotes()
	})
	return l
}

// host begins the names of its processes.
func (l *trayLoad) host() string { return fmt.Sprintf("trays-%x", crc32.ChecksumIEEE([]byte(l.dir))) }

// removeNotes deletes what its killed supervisors have left.
func (l *trayLoad) removeNotes() {
	paths, _ := filepath.Glob(filepath.Join(feeder.Dir, "pogod-tray-*")) // the pattern is valid
	for _, path := range paths {
		if notes, _ := os.ReadFile(path); bytes.HasPrefix(notes, []byte(l.host()+"/")) {
			_ = os.Remove(path) // a supervisor may have
		}
	}
}

// startTrayLoads starts one for each way. They end with the faults of a supervisedLoad. The supervisor shares that
// one's first machine, and so its cuts. The other trays lose their feeders by the faults of the nodes.
func startTrayLoads(s *supervisedLoad, seed uint64) (all []*trayLoad) {
	for i, queue := range []string{harness.QueueTray, harness.QueueTrayHosted, harness.QueueTrayLoop} {
		l := newTrayLoad(s.c.T, queue, s.c.Nodes)
		for node := range s.c.Nodes {
			l.urls = append(l.urls, "http://"+s.c.LAN.Addrs[node]+relayPort)
		}
		l.launch = s.c.LAN.Hosts[s.machines[0].host].Do
		l.start()

		r := rand.New(rand.NewPCG(seed, uint64(8+100*i)))
		l.struck.Go(func() {
			for harness.Pause(s.rough, 8*time.Second) {
				if l.isBehind(s.ctx, r) {
					continue
				}
				l.push(s.ctx, trayBurst, "sleep 0")
				isAtWork := harness.Pause(s.rough, time.Duration(r.Int64N(int64(100*time.Millisecond))))
				if isAtWork && queue == harness.QueueTray && r.IntN(2) == 0 {
					l.strike(r)
				}
			}
		})
		all = append(all, l)
	}
	return all
}

// isBehind asks some node whether a whole burst still waits. While a commit outlasts the deadline of a tray, remote
// workers run a few jobs a second.
func (l *trayLoad) isBehind(ctx context.Context, r *rand.Rand) bool {
	doc, err := l.nodes[r.IntN(len(l.nodes))].Document(ctx, "")
	return err != nil || doc.Queue(l.queue).Pending >= trayBurst
}

// command returns a command that runs the worker's script after some arguments, where "PHP" stands for that.
func (l *trayLoad) command(args ...string) *exec.Cmd {
	php, err := exec.Command(os.Getenv("POGOD_PHP_CONFIG"), "--php-binary").Output()
	log, errLog := os.OpenFile(filepath.Join(l.dir, "log"), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil || errLog != nil {
		harness.Errorf(l.t, "%v, %v: run the tests by scripts/env.sh --php", err, errLog)
	}
	l.t.Cleanup(func() { log.Close() })

	args[slices.Index(args, "PHP")] = strings.TrimSpace(string(php))
	cmd := exec.Command(args[0], append(args[1:], "-d", "extension=shmop", trayScript())...)
	cmd.Stdout, cmd.Stderr = log, log
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "TRAY_DIR=" + l.dir, "TRAY_RELEASE=" + l.release}
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	return cmd
}

func trayScript() string {
	script, _ := filepath.Abs("testdata/tray-worker.php") // the directory exists
	return script
}

func (l *trayLoad) start() {
	switch l.queue {
	case harness.QueueTray:
		l.startSupervisor()
	case harness.QueueTrayLoop:
		l.startLoops()
	}
}

func (l *trayLoad) startSupervisor() {
	args := []string{l.nodes[0].Bin, "work", fmt.Sprint("--processes=", l.processes), "--", "PHP", "-n"}
	if l.release == "" {
		args = slices.Insert(args, 2, "--work-ahead")
	}
	cmd := l.command(args...)
	cmd.Dir = l.dir
	cmd.Env = append(cmd.Env,
		"POGOD_URL="+strings.Join(l.urls, ","), "POGOD_TOKEN="+remoteToken, "POGOD_WORKER_NAME="+l.host())
	if err := l.launch(cmd.Start); err != nil {
		harness.Errorf(l.t, "%v", err)
		return
	}
	l.supervisor = cmd
}

func (l *trayLoad) killSupervisor() {
	if l.supervisor != nil {
		_ = l.supervisor.Process.Kill() // it may have ended
		_ = l.supervisor.Wait()         // it was killed
		l.supervisor = nil
	}
}

// strike kills the process that has written last, its feeder, or both. Each process of that feeder may lose its job.
func (l *trayLoad) strike(r *rand.Rand) {
	kind := r.IntN(3)
	if last := l.ledgerFrom(l.size() - 1000); kind != 0 && len(last) > 0 && l.isWorker(last[len(last)-1].PID) {
		_ = syscall.Kill(last[len(last)-1].PID, syscall.SIGKILL) // it may have ended
	}
	if kind == 1 {
		l.kills++
		return
	}

	l.kills += l.processes
	if l.queue == harness.QueueTray {
		l.killSupervisor()
		l.startSupervisor()
	} else {
		l.nodes[0].Kill()
		l.nodes[0].Up()
	}
}

// isWorker guards against a process id that another has got since.
func (l *trayLoad) isWorker(pid int) bool {
	files, _ := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", pid)) // the pattern is valid
	return slices.ContainsFunc(files, func(file string) bool {
		target, _ := os.Readlink(file) // it may have ended
		return target == filepath.Join(l.dir, "ledger")
	})
}

// push adds so many jobs in one commit.
func (l *trayLoad) push(ctx context.Context, count int, payload string) {
	k := &remoteCaller{ctx: ctx, nodes: l.nodes, via: atSocket}
	defer k.close()

	batch := jsonObject{"payloads": slices.Repeat([]string{payload}, count), "idempotency_key": fmt.Sprint(len(l.pushed))}
	var pushed api.PushedMany
	if a := k.ask(posting(batch, "queues", l.queue, "jobs", "batch")); a.accepted() {
		_ = json.Unmarshal([]byte(a.text), &pushed) // it has been read once
	} else if a.isFinal() {
		harness.Errorf(l.t, "the push of jobs for trays was answered %s", a)
	}
	l.pushed = append(l.pushed, pushed.IDs...)
}

// size returns the bytes of the ledger.
func (l *trayLoad) size() int64 {
	info, err := os.Stat(filepath.Join(l.dir, "ledger"))
	if err != nil { // no process has started yet
		return 0
	}
	return info.Size()
}

func (l *trayLoad) ledgerFrom(offset int64) (notes []trayNote) {
	text, _ := os.ReadFile(filepath.Join(l.dir, "ledger")) // no process may have started yet
	for line := range bytes.Lines(text[max(offset, 0):]) {
		if note := (trayNote{}); json.Unmarshal(line, &note) == nil { // the first and the last may be halves
			notes = append(notes, note)
		}
	}
	return notes
}

func (l *trayLoad) noted(what string) []trayNote {
	return slices.DeleteFunc(l.ledgerFrom(0), func(note trayNote) bool { return note.What != what })
}

// finish waits for the last jobs. No attempt may have begun twice, and each job must have ended or failed.
func (l *trayLoad) finish() (found []harness.Violation) {
	l.struck.Wait()
	violate := func(kind harness.Kind, format string, args ...any) {
		found = append(found, harness.Violation{Kind: kind, Text: "in queue " + l.queue + ", " + fmt.Sprintf(format, args...)})
	}

	ctx, cancel := context.WithTimeout(l.t.Context(), harness.DrainWithin)
	defer cancel()
	is := l.nodes[0].Figures(l.queue)
	for is.Waiting() > 0 && harness.Pause(ctx, harness.LookPause) {
		is = l.nodes[0].Figures(l.queue)
	}
	if is.Waiting() > 0 {
		violate(harness.NeverEnded, "the queue has %+v", is)
	}

	began, ended, ahead := map[trayNote]bool{}, map[string]bool{}, 0
	for _, note := range l.noted("began") {
		attempt := trayNote{Job: note.Job, Attempt: note.Attempt}
		if began[attempt] {
			violate(harness.Repeated, "attempt %d of job %s has begun twice", note.Attempt, note.Job)
		}
		began[attempt] = true
	}
	for _, note := range l.noted("ended") {
		if ended[note.Job] = true; note.Ahead {
			ahead++
		}
	}
	for _, id := range l.pushed {
		if !ended[id] && !l.hasFailed(id) {
			violate(harness.LostJob, "job %s has neither ended nor failed", id)
		}
	}

	l.t.Logf("%s: %d jobs, %d attempts, %d of them ahead; %d processes killed, %d jobs failed",
		l.queue, len(l.pushed), len(began), ahead, l.kills, is.FailedTotal)
	if ahead == 0 {
		harness.Errorf(l.t, "no job of queue %s has come from a tray", l.queue)
	}
	return found
}

func (l *trayLoad) hasFailed(id string) bool {
	k := &remoteCaller{ctx: l.t.Context(), nodes: l.nodes, via: atOwnSocket}
	defer k.close()
	return k.await(remoteRequest{path: "/queues/" + l.queue + "/jobs/" + id}).State == "failed"
}
