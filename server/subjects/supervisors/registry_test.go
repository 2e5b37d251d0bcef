package supervisors

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/queue"
	"pogod/server/api"
	"pogod/workers"
)

const pod = "pod/work-0000002a-60s"

// world is two nodes with one state. The first leads.
type world struct {
	t                *testing.T
	clock            *clock.Fake
	leader, follower *Registry

	isOut       bool
	isSilent    bool // the other node
	term, beats uint64
	pollers     []workers.Poller
	takenFrom   []string

	mu      sync.Mutex
	jobs    []queue.Delivery
	touches int
}

func newWorld(t *testing.T) *world {
	w := &world{t: t, clock: clock.NewFake(time.Unix(1_800_000_000, 0))}
	w.leader, w.follower = w.node(true), w.node(false)
	return w
}

func (w *world) node(leads bool) *Registry {
	return New(Config{
		State: w, InTouch: func() bool { return !w.isOut },
		Leading: func() bool { return leads }, Term: func() uint64 { return w.term },
		CatchUp: func(context.Context) error { return nil }, Pollers: func() []workers.Poller { return w.pollers },
		Backlog: w.backlog,
		Tell: func(_ context.Context, news []byte) ([]string, bool) {
			if w.isSilent {
				return nil, true
			}
			other := w.leader
			if leads {
				other = w.follower
			}
			accepting, err := other.Hear(news)
			if err != nil {
				w.t.Error(err)
			}
			return accepting, false
		},
		Free: func(_ context.Context, d *queue.Delivery) error {
			w.mu.Lock()
			defer w.mu.Unlock()
			w.jobs = slices.DeleteFunc(w.jobs, func(held queue.Delivery) bool { return held.Lease == d.Lease })
			return nil
		},
		Touch: func(_ context.Context, d *queue.Delivery, run time.Duration) error {
			w.mu.Lock()
			defer w.mu.Unlock()
			w.endIn(&w.jobs[d.Lease-1], run+15*time.Second)
			w.touches++
			return nil
		},
		Clock: w.clock, Log: slog.New(slog.DiscardHandler),
	})
}

func (w *world) Remote() []queue.Delivery { return slices.Clone(w.jobs) }
func (w *world) DrainTakenFrom() []string { return w.takenFrom }
func (w *world) Ready(name string) uint64 { return uint64(len(name)) }
func (w *world) Now() int64               { return w.clock.Now().UnixMilli() }

func (w *world) backlog(queues []string) uint64 { return w.Ready(strings.Join(queues, "")) }

func (w *world) give(worker string, timeout time.Duration) {
	w.jobs = append(w.jobs, queue.Delivery{
		Queue: "mail", Lease: uint64(len(w.jobs) + 1), Worker: "remote/" + worker, ReservedAt: w.Now(), Timeout: timeout,
	})
	w.endIn(&w.jobs[len(w.jobs)-1], timeout+15*time.Second)
}

func (w *world) endIn(d *queue.Delivery, left time.Duration) {
	d.Extra += time.Duration(w.Now()-d.LeaseEnd())*time.Millisecond + left
}

// pass calls each before each second.
func (w *world) pass(seconds int, each ...func()) {
	for range seconds {
		for _, f := range each {
			f()
		}
		w.clock.Advance(time.Second)
		w.follower.look(w.t.Context())
		w.leader.look(w.t.Context())
	}
}

func (w *world) beat(queues []string, running ...api.BeatProcess) api.BeatAnswer {
	w.t.Helper()
	w.beats++
	a, err := w.follower.Beat(w.t.Context(), &api.Beat{Supervisor: pod, Number: w.beats, Commands: []api.BeatCommand{
		{CommandStatus: api.CommandStatus{Name: "a", Queues: queues}, Running: running},
	}})
	if err != nil {
		w.t.Fatal(err)
	}
	return a
}

func (w *world) wantHeld(n int, when string) {
	w.t.Helper()
	if len(w.jobs) != n {
		w.t.Fatalf("%s, %d jobs are held, want %d", when, len(w.jobs), n)
	}
}

func TestOnlySilenceBesideAWorkingLeaderFreesJobs(t *testing.T) {
	t.Parallel()
	for name, excuse := range map[string]func(*world){
		"beats at another node": func(w *world) { w.pass(300, func() { w.beat(nil) }) },
		"calls of its worker":   func(w *world) { w.pass(300, func() { w.follower.Heard(pod + "/2:7") }) },
		"new leaders":           func(w *world) { w.pass(300, func() { w.term++ }) },
		"a paused node":         func(w *world) { w.clock.Advance(time.Hour); w.pass(1) },
		"restarted nodes":       func(w *world) { w.leader, w.follower = w.node(true), w.node(false); w.pass(1) },
		"an outage":             func(w *world) { w.isOut = true; w.pass(300); w.isOut = false },
	} {
		w := newWorld(t)
		w.give(pod+"/1:7:9f3a1c", time.Hour)
		w.give("pod/work-0000002b/1", time.Hour)
		w.give("pod:7", time.Hour)
		w.beat(nil)
		w.pass(50)

		excuse(w)
		w.pass(58)
		w.wantHeld(3, "within a minute of "+name)
		w.pass(3)
		w.wantHeld(2, "a minute after "+name)
		w.pass(600)
		w.wantHeld(2, "without the setting")
	}
}

func TestJobsAreFreedOnceWhileOnlyWorkersAreHeard(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	takeAndWork := func() {
		w.give(pod+"/1", time.Hour)
		w.follower.Heard(pod + "/1")
		w.pass(70)
	}

	takeAndWork()
	w.wantHeld(0, "after the first silence")
	takeAndWork()
	w.term++
	w.pass(600)
	w.wantHeld(1, "after its worker has come back")

	w.beat(nil)
	w.pass(70)
	w.wantHeld(0, "after a beat, and a new silence")
}

func TestAJobIsOverdueOnlyWhenNoOutageExcusesIt(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.pass(60)
	w.give(pod+"/1", 5*time.Second)
	after := func(seconds int, want string) {
		t.Helper()
		w.pass(seconds)
		if got := w.beat(nil).Jobs[0].End; got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}

	after(14, "")
	after(1, api.EndOverdue)
	w.term++
	after(0, "")
	after(25, "")
	after(1, api.EndOverdue)

	w.term++
	w.jobs[0].Stopping = true
	after(1, api.EndCancelled)
}

func TestAllNodesKnowAStoppingProcessByTheAnswer(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.beat(nil, api.BeatProcess{Number: 1})
	w.beat(nil, api.BeatProcess{Number: 1, Stopping: true}, api.BeatProcess{Number: 11})

	w.beats = 0 // a beat that was held up
	w.beat(nil, api.BeatProcess{Number: 1})
	for worker, want := range map[string]bool{pod + "/1": true, pod + "/1:7": true, pod + "/11": false, pod: false} {
		if w.leader.IsStopping(worker) != want || w.follower.IsStopping(worker) != want {
			t.Errorf("%s: want %t", worker, want)
		}
	}
}

func TestABacklogIsThatOfTheNamedQueuesOrElseOfThoseTaken(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	running := api.BeatProcess{Number: 1}
	w.pollers = []workers.Poller{{Name: pod + "/1:7", Queues: []string{"high"}}, {Name: "x", Queues: []string{"y"}}}
	w.give(pod+"/1:7", time.Hour)
	w.beat(nil, running)
	w.pass(1)

	if got := w.beat(nil, running).Backlogs["a"]; got != w.Ready("high")+w.Ready("mail") {
		t.Error(got)
	}
	w = newWorld(t)
	w.give(pod+"/1:7", time.Hour)
	if got := w.beat([]string{"default"}, running).Backlogs["a"]; got != w.Ready("default") {
		t.Error(got)
	}
}

func TestOnlyALiveCommandWithoutProcessesWantsItsQueuesByItsBeat(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	commands := []api.BeatCommand{
		{CommandStatus: api.CommandStatus{Name: "a", Queues: []string{"t-*"}}},
		{CommandStatus: api.CommandStatus{Name: "b", Queues: []string{"mail"}, Processes: 1}},
	}
	if _, err := w.leader.Beat(t.Context(), &api.Beat{Supervisor: pod, Number: 1, Commands: commands}); err != nil {
		t.Fatal(err)
	}
	if got := w.leader.QueuesOnDemand(); !slices.Equal(got, []string{"t-*"}) {
		t.Error(got)
	}
	w.clock.Advance(silentFrom)
	if got := w.leader.QueuesOnDemand(); len(got) > 0 {
		t.Error(got)
	}
}

// A balancer may send a worker to one node, and its supervisor to another.
func TestABacklogHasTheQueuesThatWereAskedForAtAnotherNode(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	running := api.BeatProcess{Number: 1}
	w.beat(nil, running)

	w.leader.cfg.Pollers = func() []workers.Poller {
		return []workers.Poller{{Name: pod + "/1:7", Queues: []string{"mail", "low"}}}
	}
	w.leader.Heard(pod + "/1:7")
	w.give(pod+"/1:7", time.Hour)
	w.pass(7)

	if got := w.beat(nil, running).Backlogs["a"]; got != w.Ready("mail")+w.Ready("low") {
		t.Error(got)
	}
}

func TestASupervisorLearnsOfALostJobAfterALongSilence(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.beat(nil, api.BeatProcess{Number: 1})
	w.takenFrom = []string{pod + "/2:7", "another"} // a process that no beat has named
	w.pass(1)
	w.takenFrom = nil

	w.pass(3600)
	if got := w.leader.List(); len(got) != 0 {
		t.Errorf("%+v", got)
	}
	if got := w.beat(nil, api.BeatProcess{Number: 1}, api.BeatProcess{Number: 2}).Lost; !slices.Equal(got, []uint64{2}) {
		t.Error(got)
	}
}

func TestBeyondTheLimitsBeatsAreRefusedButFreeNoJob(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.give(pod+"/1", time.Hour)
	w.pass(1)
	large := []api.BeatCommand{{CommandStatus: api.CommandStatus{LastExit: strings.Repeat("x", mostBeatBytes/8)}}}
	send := func(name string) error {
		w.beats++
		_, err := w.follower.Beat(t.Context(), &api.Beat{Supervisor: name, Number: w.beats, Commands: large})
		return err
	}

	for i := range 7 {
		if err := send(api.SupervisorName("other", uint32(i), 0)); err != nil {
			t.Fatal(err)
		}
	}
	for i := range 2 * mostSupervisors {
		w.follower.Heard(fmt.Sprint(api.SupervisorName("many", uint32(i), 0), "/1"))
	}
	if len(w.follower.byName) != mostSupervisors {
		t.Error(len(w.follower.byName))
	}

	w.pass(70, func() {
		if err := send(pod); !errors.Is(err, ErrTooMany) {
			t.Fatal(err)
		}
	})
	w.wantHeld(1, "with refused beats")
	w.pass(130)
	if len(w.follower.byName) != 0 || w.follower.bytes != 0 {
		t.Error(len(w.follower.byName), w.follower.bytes)
	}
}

func TestLeasesAreRenewedWhileTheirSupervisorIsHeard(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.give(pod+"/1", 365*24*time.Hour)
	w.give(pod+"/2", time.Hour)
	renewed := &w.jobs[0]
	w.endIn(renewed, 45*time.Second)
	left := func() time.Duration { return time.Duration(renewed.LeaseEnd()-w.Now()) * time.Millisecond }

	w.pass(600, func() {
		if a := w.beat(nil); left() < 25*time.Second || a.Jobs[0].End != "" {
			t.Fatalf("%s are left: %+v", left(), a)
		}
	})
	if w.touches > 60 {
		t.Errorf("%d renewals in ten minutes", w.touches)
	}

	w.pass(45)
	if left() > 0 {
		t.Errorf("after the silence, %s are left", left())
	}
	if a := w.beat(nil); a.Jobs[0].End != "" {
		t.Errorf("a supervisor that returns in time ends the job: %+v", a)
	}
}

func TestAWorkerGetsNoJobBeforeABeatOfItsSupervisor(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	want := func(worker string, wanted error) {
		t.Helper()
		if err := w.leader.CheckPoll(worker); !errors.Is(err, wanted) {
			t.Fatalf("%s: %v, want %v", worker, err, wanted)
		}
	}

	w.pass(100)
	want("pod:7", nil)
	w.pass(15, func() { want(pod+"/1", ErrNoBeatYet) })
	w.pass(300, func() { want(pod+"/2", api.ErrOtherCluster) })
	w.beat(nil)
	want(pod+"/2", nil)

	w.leader = w.node(true)
	w.pass(6, func() { w.beat(nil) })
	want(pod+"/2", nil)
}

func TestTheLeaseOfAWorkerBehindAWrapperIsNotRenewed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	for i, worker := range []string{"/1:7:9f3a1c", "/1:8:9f3a1c", "/1:2"} {
		w.give(pod+worker, 365*24*time.Hour)
		w.endIn(&w.jobs[i], 45*time.Second)
	}

	w.pass(60, func() { w.beat(nil, api.BeatProcess{Number: 1, PID: 7}) })
	if own, behind := w.jobs[0].LeaseEnd(), w.jobs[1].LeaseEnd(); own <= w.Now() || behind > w.Now() {
		t.Errorf("at %d, they end at %d and %d", w.Now(), own, behind)
	}
	if w.jobs[2].LeaseEnd() <= w.Now() {
		t.Error("a number that a worker in another language has in its name was taken for a process id")
	}
}
