package faults_test

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/workers/ahead"
	"pogod/workers/progress"
)

const (
	oneTryProcesses = 3
	oneTryBacklog   = 1000 // jobs that each round adds
)

// oneTry is a single node with work_ahead = "auto", under a backlog of jobs that have one try. Its worker does what
// Laravel does: it fails a job that comes for its second attempt.
type oneTry struct {
	*harness.Node
	rand   *rand.Rand
	pushed int

	inCluster bool

	mu   sync.Mutex
	runs map[string]int // by payload
}

func newOneTry(t *testing.T, variant, dir string) *oneTry {
	t.Helper()
	n := harness.NewNode(t, harness.Build(t, variant), dir)
	n.PHP = "\n[queue.once]\n[[worker]]\nname = 'once'\nqueues = ['once']\nwork_ahead = 'auto'\n"
	return &oneTry{Node: n, rand: rand.New(rand.NewPCG(harness.NewSeed(t), 0)), runs: map[string]int{}}
}

func (o *oneTry) push() {
	var payloads []byte
	for range oneTryBacklog {
		o.pushed++
		payload := fmt.Sprint(o.pushed)
		payloads = append(binary.LittleEndian.AppendUint32(payloads, uint32(len(payload))), payload...)
	}
	request := link.Request(nil, link.PushMany).String("once").Bytes(payloads).String("")
	if code, body := o.Caller(link.RoleTool, "test").Call(request); code != 1 {
		o.T.Fatalf("the push was answered %d %s", code, body)
	}
}

// work runs jobs until the node has gone. during is called within each, with the number of jobs so far.
func (o *oneTry) work(during func(jobs int)) (wait func()) {
	var processes sync.WaitGroup
	jobs := 0
	for range oneTryProcesses {
		c := o.Caller(link.RoleWorker, "once").C
		processes.Go(func() {
			for {
				code, body, err := c.Call(link.Request(nil, link.Next).String("once"))
				if err != nil || code != 1 {
					return
				}
				var d harness.Delivery
				lease, message, _ := link.ParseDelivery(body)
				if err := json.Unmarshal(message, &d); err != nil || d.Ahead == o.inCluster {
					o.T.Errorf("%v: %s", err, message)
				}
				if d.Attempts > 1 {
					_, _, _ = c.Call(link.Request(nil, link.Fail).String(d.Queue).String(d.ID).String("no tries"))
					continue
				}

				o.mu.Lock()
				o.runs[d.Payload]++
				jobs++
				number := jobs
				o.mu.Unlock()
				during(number)
				if d.Ahead {
					_ = c.Send(link.Request(nil, link.AckAsync).Int(int64(lease))) // the next call finds out
				} else {
					_, _, _ = c.Call(link.Request(nil, link.Ack).String(d.Queue).String(d.ID)) // likewise
				}
			}
		})
	}
	return processes.Wait
}

// round calls early within one job, and end within another, after more jobs than are ever reserved together.
func (o *oneTry) round(early, end func()) {
	o.Up()
	o.push()
	last := 2*ahead.MaxJobs + o.rand.IntN(oneTryBacklog/4)
	var wasEarly sync.Once
	o.work(func(jobs int) {
		if jobs >= 50 {
			wasEarly.Do(early) // the other processes wait for it
		}
		if jobs == last {
			end()
		}
	})()
	o.Kill()
}

// finish works off the backlog. It returns the failed jobs by their reasons, and how many jobs have run twice.
func (o *oneTry) finish() (failed map[string]int, twice int) {
	o.Up()
	wait := o.work(func(int) {})
	for end := time.Now().Add(harness.DrainWithin); ; harness.Pause(o.T.Context(), harness.PollPause) {
		if q := o.Figures("once"); q.Waiting() == 0 {
			break
		} else if time.Now().After(end) {
			o.T.Fatalf("jobs are left: %+v", q)
		}
	}
	failed, isFailed := o.failed()
	o.Stop()
	wait()

	for number := 1; number <= o.pushed; number++ {
		payload := fmt.Sprint(number)
		if o.runs[payload] == 0 && !isFailed[payload] {
			o.T.Errorf("job %s is lost", payload)
		}
		if o.runs[payload] > 1 {
			twice++
		}
	}
	o.T.Logf("%d jobs, %d have run twice, failed: %v", o.pushed, twice, failed)
	return failed, twice
}

// failed counts the failed jobs by the reason of their first attempt.
func (o *oneTry) failed() (byReason map[string]int, payloads map[string]bool) {
	byReason, payloads = map[string]int{}, map[string]bool{}
	for cursor := ""; ; {
		var page struct {
			Jobs []struct {
				Payload string
				History []struct{ Reason string }
			}
			Next string `json:"next_cursor"`
		}
		status, answer := o.Ask("GET", "/api/v1/queues/once/jobs?state=failed&limit=1000"+cursor, "")
		if err := json.Unmarshal([]byte(answer), &page); err != nil || status != http.StatusOK {
			o.T.Fatalf("%v: %s", err, answer)
		}

		for _, job := range page.Jobs {
			payloads[job.Payload] = true
			byReason[job.History[0].Reason]++
		}
		if page.Next == "" {
			return byReason, payloads
		}
		cursor = "&cursor=" + url.QueryEscape(page.Next)
	}
}

func (o *oneTry) kill() { _ = o.Cmd.Process.Kill(); <-o.Exited }

// TestCrashFailsOnlyRunningJobs goes on until a start has both acked jobs and given some back.
func TestCrashFailsOnlyRunningJobs(t *testing.T) {
	t.Parallel()
	o, least, rounds := newOneTry(t, "", ""), harness.EnvInt(t, "POGOD_CRASH_ROUNDS", 3), 0
	settled := regexp.MustCompile(`acked=[1-9]\d* given_back=[1-9]`)
	for shown := false; rounds < least || !shown; rounds++ {
		if rounds > least+40 {
			t.Fatal("no kill has met jobs ahead")
		}
		o.round(func() {}, o.kill)
		shown = settled.Match(harness.ReadFile(t, o.LogPath()))
	}

	failed, twice := o.finish()
	if lost := failed[lostNodeReason]; twice > 0 || len(failed) != 1 || lost < rounds || lost > rounds*oneTryProcesses {
		t.Errorf("after %d kills, %d jobs have run twice, and these have failed: %v", rounds, twice, failed)
	}
}

func TestCrashBeforeClusterInitFailsOnlyRunningJobs(t *testing.T) {
	t.Parallel()
	o := newOneTry(t, "", "")
	o.PHP += fmt.Sprintf("[cluster]\nlisten = %q\n", harness.FreeAddress(t))
	o.round(func() {}, o.kill)
	o.Run("cluster", "init")
	o.inCluster = true

	failed, twice := o.finish()
	if lost := failed[lostNodeReason]; twice > 0 || len(failed) != 1 || lost > oneTryProcesses {
		t.Errorf("%d jobs have run twice, and these have failed: %v", twice, failed)
	}
	if _, err := os.Stat(filepath.Join(o.Dir, progress.File)); err == nil {
		t.Error("a member keeps a record")
	}
}

func TestCrashWithAnOldRecordLeavesJobsInDoubt(t *testing.T) {
	t.Parallel()
	o := newOneTry(t, "", "")
	path := filepath.Join(o.Dir, progress.File)
	var old []byte
	o.round(func() { old, _ = os.ReadFile(path) }, o.kill)
	harness.WriteFile(t, path, old)

	if failed, twice := o.finish(); twice > 0 || len(failed) != 1 || failed[queue.ReasonInDoubt] == 0 {
		t.Errorf("%d jobs have run twice, and these have failed: %v", twice, failed)
	}
}

// TestPowerCutLeavesJobsInDoubt leaves a record on the disk that is whole and of this boot, but out of date.
func TestPowerCutLeavesJobsInDoubt(t *testing.T) {
	d := harness.NewDisk(t)
	o := newOneTry(t, "", d.Data())
	d.Users = o.Kill
	writeBack := func() {
		f, err := os.Open(filepath.Join(o.Dir, progress.File))
		if err != nil || f.Sync() != nil || f.Close() != nil {
			t.Error("the record was not written back", err)
		}
	}
	for range harness.EnvInt(t, "POGOD_POWERCUT_ROUNDS", 2) {
		o.round(writeBack, func() {
			if err := d.CutFrozen(o.Node); err != nil {
				t.Error(err)
			}
			o.kill()
		})
		d.Restore()
	}

	if failed, twice := o.finish(); twice > 0 || len(failed) != 1 || failed[queue.ReasonInDoubt] == 0 {
		t.Errorf("%d jobs have run twice, and these have failed: %v", twice, failed)
	}
}

// TestControlBegunNotRecorded takes a node that delivers jobs without recording it.
func TestControlBegunNotRecorded(t *testing.T) {
	t.Parallel()
	o := newOneTry(t, "seeded", "")
	o.Env = []string{bugEnv + "=begun-not-recorded"}
	o.round(func() {}, o.kill)
	if _, twice := o.finish(); twice == 0 {
		t.Error("the bug was not found: no job has run twice")
	}
}
