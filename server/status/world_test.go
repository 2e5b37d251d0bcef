package status

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/kv"
	"pogod/queue"
	"pogod/raftfsm/clocks"
	"pogod/raftfsm/disk"
	"pogod/raftfsm/lastbackup"
	"pogod/server/api"
	"pogod/server/cluster"
	"pogod/server/config"
	"pogod/server/config/configtest"
	"pogod/workers"
	"pogod/workers/daemons"
)

// world is the parts of a sound member, as this package reads them. A test spoils them through the fields.
type world struct {
	// Their other methods are not called.
	Group
	State
	QueueStats

	leaving     bool
	failure     error
	leader      raft.ServerID
	session     uint64
	current     bool
	voter       bool
	certified   bool
	notReady    error
	slow        bool
	slowOthers  map[string]time.Duration
	reloadError string
	differs     string
	level       uint64
	workers     []workers.WorkerStatus
	daemons     []daemons.Status
	outboxes    worldOutboxes

	notes *Notes
}

func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{leader: "a", session: 1, current: true, voter: true, certified: true, level: command.MaxLevel()}
	dir := t.TempDir()
	cfg := configtest.Load(t, dir, "")
	current := func() *config.Config { return cfg }
	leading := func() bool { return w.leader == "a" }
	failure := func() error { return w.failure }

	members := &Members{ID: "a", Cluster: worldCluster{w: w}, Raft: worldRaft{w: w}, State: w, Leading: leading}
	subjects := &Subjects{
		Members: members, State: w, Unserved: &Unserved{}, Outboxes: &w.outboxes,
		Readiness: &Readiness{
			Members: members, Session: w, Hosts: worldHosts{w: w}, Failure: failure,
			IsCurrent: func() bool { return w.current },
			Leaving:   func() bool { return w.leaving }, HasCertificates: func() bool { return w.certified },
		},
		Time:  Time{State: w, Report: func() clocks.Report { return clocks.Report{} }},
		Disk:  &Disk{Path: dir, Group: w, State: w, Space: disk.NewSpace(dir, 0), Leading: leading, Failure: failure},
		Store: &Store{Stats: func(context.Context) (kv.Stats, error) { return kv.Stats{}, nil }},

		Processes:    &Processes{Current: current, Hosts: worldHosts{w: w}, Runners: w, Daemons: w.Daemons},
		Certificates: &Certificates{Current: current},
		Backups:      &Backups{Last: func() lastbackup.Record { return lastbackup.Record{} }},
		Comparison:   func() *api.Comparison { return nil },
	}
	w.notes = &Notes{
		FailingWorkers: func() map[string][]string { return nil },
		Subjects:       subjects, AgreedLevel: command.MaxLevel(),
		Definitions:  func() string { return w.differs },
		Copies:       func() string { return "" },
		Restored:     func() string { return "" },
		Replaced:     func() []string { return nil },
		Uncomputable: w.Uncomputable,
	}
	return w
}

func (*world) Applied() uint64                    { return 1 }
func (*world) NextTick() (due, now int64)         { return 0, 0 }
func (w *world) Level() uint64                    { return w.level }
func (*world) KeptFiles() []string                { return nil }
func (w *world) Syncs() disk.SyncStats            { return disk.SyncStats{Slow: w.slow} }
func (w *world) Session() uint64                  { return w.session }
func (*world) Age(uint64) (time.Duration, bool)   { return 0, true }
func (w *world) Status() []workers.WorkerStatus   { return w.workers }
func (w *world) Daemons() []daemons.Status        { return w.daemons }
func (*world) Activities() []workers.Activity     { return nil }
func (*world) Seen(string) ([]queue.Stats, error) { return nil, nil }
func (*world) Survey() error                      { return nil }
func (*world) Resurvey() error                    { return nil }
func (*world) Uncomputable() []cron.Uncomputable  { return nil }

type worldRaft struct {
	Raft
	w *world
}

func (r worldRaft) LeaderWithID() (raft.ServerAddress, raft.ServerID) { return "", r.w.leader }

type worldCluster struct {
	Cluster
	w *world
}

func (worldCluster) MajorityLost() error             { return nil }
func (worldCluster) Split() error                    { return nil }
func (worldCluster) Certificate() (time.Time, error) { return time.Time{}, nil }

func (c worldCluster) SlowDisks() map[string]time.Duration { return c.w.slowOthers }

func (c worldCluster) Members() []cluster.Member {
	return []cluster.Member{{ID: "a", Self: true, Up: true, Voter: c.w.voter}}
}

type worldHosts struct {
	Hosts
	w *world
}

func (h worldHosts) NotReady() error     { return h.w.notReady }
func (h worldHosts) ReloadError() string { return h.w.reloadError }

// Each step adds a reason that comes before the earlier ones.
func TestReadinessGivesItsFirstReason(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	if err := w.notes.Readiness.Ready(); err != nil {
		t.Fatal(err)
	}

	for _, step := range []struct {
		spoil func()
		want  string
	}{
		{func() { w.notReady = errors.New("PHP starts") }, "PHP starts"},
		{func() { w.certified = false }, "has not copied the certificates"},
		{func() { w.voter = false }, "has no vote yet"},
		{func() { w.current = false }, "has not caught up"},
		{func() { w.session = 0 }, "has no session yet"},
		{func() { w.leader = "" }, "no leader is known"},
		{func() { w.notes.Members.Cluster = nil }, "is not the leader of its group"},
		{func() { w.failure = errors.New("the disk has failed") }, "the disk has failed"},
		{func() { w.leaving = true }, "is shutting down"},
	} {
		step.spoil()
		if err := w.notes.Readiness.Ready(); err == nil || !strings.Contains(err.Error(), step.want) {
			t.Errorf("%v, want %q", err, step.want)
		}
	}
}

func TestNotesKeepTheirOrder(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	if got := w.notes.Notes(); len(got) > 0 {
		t.Errorf("a sound node has %q", got)
	}

	w.slow = true
	w.reloadError = "a parse error"
	w.daemons = []daemons.Status{{Name: "pulse"}, {Name: "ssr", Failing: true}}
	w.differs = "queues differ"
	w.level = 1
	w.notes.Misfit = "a misfit"
	w.slowOthers = map[string]time.Duration{"c": 2 * time.Second, "b": 300 * time.Millisecond}
	want := []string{
		"the disk is slow", api.NoteReload, "daemon ssr keeps failing", "queues differ",
		"the cluster stays at 1", "a misfit", `node "b" is slow: a sync takes 300ms`, `node "c" is slow`,
	}
	if got := w.notes.Notes(); !slices.EqualFunc(got, want, strings.Contains) {
		t.Errorf("%q", got)
	}
}

func TestAProblemIsLoggedWhenItBeginsAndWhenItEnds(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	var log strings.Builder
	watch := &Watch{
		Subjects: w.notes.Subjects, Notes: w.notes, Cron: w, Queues: w, Log: slog.New(slog.NewTextHandler(&log, nil)),
	}
	now := time.Unix(1000, 0)

	for _, step := range []struct {
		change func()
		want   string
	}{
		{func() { w.slow = true }, `WARN msg="the disk is slow`},
		{func() { w.slow = false }, "the disk is no longer slow"},
		{func() { w.differs = "a differs" }, "a differs"},
		{func() { w.differs = "b differs" }, "b differs"},
		{func() { w.differs = "" }, "the queues match"},
		{func() { w.outboxes.now.Troubled = 2 }, `WARN msg="2 outboxes have trouble`},
		{func() { w.outboxes.now.Troubled = 0 }, "no outbox has trouble any more"},
		{func() { w.leader = "" }, `ERROR msg="no leader is known`},
		{func() { w.leader = "b" }, "a leader is known again"},
		{func() { w.workers = []workers.WorkerStatus{{Name: "mail", Script: "m.php"}} }, "worker mail does nothing"},
		{func() { w.workers[0].Waiting = 1 }, "worker mail works again"},
	} {
		log.Reset()
		step.change()
		for range 30 {
			now = now.Add(CheckEvery)
			watch.Check(t.Context(), now)
		}
		if got := log.String(); strings.Count(got, "\n") != 1 || !strings.Contains(got, step.want) {
			t.Errorf("want one line with %q:\n%s", step.want, got)
		}
	}
}

func TestAMemberGetsNoReportBeforeTheFirstCheck(t *testing.T) {
	t.Parallel()
	notes := newWorld(t).notes
	reports := &Reports{Subjects: notes.Subjects, Notes: notes}
	if _, err := reports.Encoded(); !errors.Is(err, ErrStarting) {
		t.Error(err)
	}
}
