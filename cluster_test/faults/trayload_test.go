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
	"pogod/workers/tray"
)

const trayProcesses = 2

// declareTrayQueue goes with admitRemoteWorkers.
func declareTrayQueue(n *harness.Node) {
	n.PHP += fmt.Sprintf(stepSection+"max_crashes = 0\n", harness.QueueTray)
}

// trayLoad runs PHP under "pogod work --work-ahead". One goroutine at a time uses it.
type trayLoad struct {
	t         *testing.T
	nodes     []*harness.Node
	urls      []string
	launch    func(start func() error) error // on the supervisor's host
	processes int
	dir       string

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
	Ahead        bool  // the tray was open
}

func newTrayLoad(t *testing.T, nodes []*harness.Node, urls ...string) *trayLoad {
	l := &trayLoad{t: t, nodes: nodes, urls: urls, processes: trayProcesses, dir: t.TempDir()}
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
	paths, _ := filepath.Glob(filepath.Join(tray.Dir, "pogod-tray-*")) // the pattern is valid
	for _, path := range paths {
		if notes, _ := os.ReadFile(path); bytes.HasPrefix(notes, []byte(l.host()+"/")) {
			_ = os.Remove(path) // a supervisor may have
		}
	}
}

// startTrayLoad shares the first machine of a supervisedLoad, and so its cuts. It ends with that load's faults.
func startTrayLoad(s *supervisedLoad, seed uint64) *trayLoad {
	l := newTrayLoad(s.c.T, s.c.Nodes)
	for node := range s.c.Nodes {
		l.urls = append(l.urls, "http://"+s.c.LAN.Addrs[node]+relayPort)
	}
	l.launch = s.c.LAN.Hosts[s.machines[0].host].Do
	l.start()

	r := rand.New(rand.NewPCG(seed, 8))
	l.struck.Go(func() {
		for harness.Pause(s.rough, 3*time.Second) {
			l.push(s.ctx, 100, "sleep 200")
			if harness.Pause(s.rough, time.Duration(r.Int64N(int64(100*time.Millisecond)))) && r.IntN(4) == 0 {
				l.strike(r)
			}
		}
	})
	return l
}

func (l *trayLoad) start() {
	php, err := exec.Command(os.Getenv("POGOD_PHP_CONFIG"), "--php-binary").Output()
	script, _ := filepath.Abs("testdata/tray-worker.php") // the directory exists
	log, errLog := os.OpenFile(filepath.Join(l.t.ArtifactDir(), "trays.log"), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil || errLog != nil {
		harness.Errorf(l.t, "%v, %v: run the tests by scripts/env.sh --php", err, errLog)
		return
	}
	defer log.Close()

	cmd := exec.Command(l.nodes[0].Bin, "work", "--work-ahead", fmt.Sprint("--processes=", l.processes),
		"--", strings.TrimSpace(string(php)), "-n", script)
	cmd.Dir, cmd.Stdout, cmd.Stderr = l.dir, log, log
	cmd.Env = []string{
		"PATH=" + os.Getenv("PATH"), "POGOD_URL=" + strings.Join(l.urls, ","), "POGOD_TOKEN=" + remoteToken,
		"POGOD_WORKER_NAME=" + l.host(),
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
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

// strike kills the process that has written last, the supervisor, or both. A supervisor's processes die with it.
func (l *trayLoad) strike(r *rand.Rand) {
	kind, ledger := r.IntN(3), l.ledger()
	if kind != 0 && len(ledger) > 0 && l.isChild(ledger[len(ledger)-1].PID) {
		_ = syscall.Kill(ledger[len(ledger)-1].PID, syscall.SIGKILL) // it may have ended
	}
	if kind == 1 {
		l.kills++
		return
	}

	l.kills += l.processes
	l.killSupervisor()
	l.start()
}

func (l *trayLoad) isChild(pid int) bool {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid)) // it may have ended
	return l.supervisor != nil && bytes.Contains(status, fmt.Appendf(nil, "\nPPid:\t%d\n", l.supervisor.Process.Pid))
}

// push adds so many jobs in one commit.
func (l *trayLoad) push(ctx context.Context, count int, payload string) {
	k := &remoteCaller{ctx: ctx, nodes: l.nodes, via: atSocket}
	defer k.close()

	batch := jsonObject{"payloads": slices.Repeat([]string{payload}, count), "idempotency_key": fmt.Sprint(len(l.pushed))}
	var pushed api.PushedMany
	if a := k.ask(posting(batch, "queues", harness.QueueTray, "jobs", "batch")); a.accepted() {
		_ = json.Unmarshal([]byte(a.text), &pushed) // it has been read once
	} else if a.isFinal() {
		harness.Errorf(l.t, "the push of jobs for trays was answered %s", a)
	}
	l.pushed = append(l.pushed, pushed.IDs...)
}

func (l *trayLoad) ledger() (notes []trayNote) {
	text, _ := os.ReadFile(filepath.Join(l.dir, "ledger")) // no process may have started yet
	for line := range bytes.Lines(text) {
		if note := (trayNote{}); json.Unmarshal(line, &note) == nil { // the last may be half written
			notes = append(notes, note)
		}
	}
	return notes
}

func (l *trayLoad) noted(what string) []trayNote {
	return slices.DeleteFunc(l.ledger(), func(note trayNote) bool { return note.What != what })
}

// finish waits for the last jobs. No attempt may have begun twice, and each job must have ended or failed.
func (l *trayLoad) finish() (found []harness.Violation) {
	l.struck.Wait()
	violate := func(kind harness.Kind, format string, args ...any) {
		found = append(found, harness.Violation{Kind: kind, Text: "in trays, " + fmt.Sprintf(format, args...)})
	}

	ctx, cancel := context.WithTimeout(l.t.Context(), harness.DrainWithin)
	defer cancel()
	is := l.nodes[0].Figures(harness.QueueTray)
	for is.Waiting() > 0 && harness.Pause(ctx, harness.LookPause) {
		is = l.nodes[0].Figures(harness.QueueTray)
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
		if began[attempt] = true; note.Ahead {
			ahead++
		}
	}
	for _, note := range l.noted("ended") {
		ended[note.Job] = true
	}
	for _, id := range l.pushed {
		if !ended[id] && !l.hasFailed(id) {
			violate(harness.LostJob, "job %s has neither ended nor failed", id)
		}
	}

	hasBegun := func(id string) bool { return began[trayNote{Job: id, Attempt: 1}] }
	unrun := slices.DeleteFunc(slices.Clone(l.pushed), hasBegun)
	l.t.Logf("trays: %d jobs, %d attempts, %d of them ahead; %d processes killed, %d jobs failed, %d first tries unrun",
		len(l.pushed), len(began), ahead, l.kills, is.FailedTotal, len(unrun))
	if ahead == 0 {
		harness.Errorf(l.t, "no job has come from a tray")
	}
	return found
}

func (l *trayLoad) hasFailed(id string) bool {
	k := &remoteCaller{ctx: l.t.Context(), nodes: l.nodes, via: atOwnSocket}
	defer k.close()
	return k.await(remoteRequest{path: "/queues/" + harness.QueueTray + "/jobs/" + id}).State == "failed"
}
