package node

import (
	"bytes"
	"errors"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"testing"

	"pogod/cron"
	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/raftfsm"
	"pogod/server/cluster/identity"
)

// The schedules of production. Billing is due at any start. A node without PHP leaves the runs of report waiting.
const (
	billing = "[[schedule]]\nname = 'billing'\nevery = '1s'\nqueue = 'mail'\n"
	report  = "[[schedule]]\nname = 'report'\nat = '2077-07-07 07:07'\nscript = 'report.php'\n"
	tidy    = "[[schedule]]\nname = 'tidy'\nat = '2077-07-07 07:07'\nqueue = 'mail'\n"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// offline works on the directory of a stopped node.
func (f *founder) offline(steps ...func(*datadir.Dir) error) {
	f.t.Helper()
	dir, err := datadir.Open(filepath.Join(f.home, "data"))
	must(f.t, err)
	for _, step := range steps {
		err = errors.Join(err, step(dir))
	}
	must(f.t, errors.Join(err, dir.Close()))
}

func (f *founder) schedulesInForce() map[string]cron.Status {
	f.t.Helper()
	all, err := f.cron.All(f.t.Context())
	must(f.t, err)
	byID := map[string]cron.Status{}
	for _, s := range all {
		byID[s.ID] = s
	}
	return byID
}

func (f *founder) hasSchedules(when string, want ...string) {
	f.t.Helper()
	if got := slices.Sorted(maps.Keys(f.schedulesInForce())); !slices.Equal(got, want) {
		f.t.Errorf("%s: the schedules are %q, not %q", when, got, want)
	}
}

func (f *founder) waiting(queue string) uint64 {
	f.t.Helper()
	all, err := f.queue.Stats(f.t.Context(), queue)
	must(f.t, err)
	return all[0].Gauges.Ready
}

func initCluster(dir *datadir.Dir) error {
	_, err := identity.Init(dir)
	return err
}

func restoring(backup []byte) func(*datadir.Dir) error {
	return func(dir *datadir.Dir) error {
		_, err := raftfsm.RestoreBackup(dir, clock.System(), bytes.NewReader(backup), int64(len(backup)),
			func(int64, int64) {}, func(string) error { return nil })
		return err
	}
}

func recovering(dir *datadir.Dir) error {
	_, err := raftfsm.Recover(dir, clock.System(), func(raftfsm.Recovery) error { return nil }, func(int64, int64) {})
	return err
}

// production returns a backup in which billing has pushed jobs, report has a run that waits, and tidy is paused.
func production(t *testing.T) (backup []byte, jobs uint64) {
	t.Helper()
	f := newFounder(t, "", table("mail", 9)+billing+report+tidy)
	_, err := f.cron.Run(t.Context(), "report")
	must(t, errors.Join(err, f.cron.Pause(t.Context(), "tidy")))
	f.until("billing has fired", func() bool { return f.waiting("mail") > 0 })

	for {
		jobs = f.waiting("mail")
		r, _, err := f.group.Backup(raftfsm.BackupHeader{Version: f.build.Version, Cluster: f.clusterID})
		must(t, err)
		backup, err = io.ReadAll(r)
		must(t, errors.Join(err, r.Close()))
		if f.waiting("mail") == jobs {
			break
		}
	}

	fired := f.schedulesInForce()["billing"].Fired
	f.until("the backup's next slot is due", func() bool { return f.schedulesInForce()["billing"].Fired > fired })
	f.down()
	return backup, jobs
}

func TestACopyFiresOnlyTheSchedulesOfItsFile(t *testing.T) {
	t.Parallel()
	backup, jobs := production(t)
	restore := restoring(backup)
	for name, prepare := range map[string]func(f *founder){
		"restore":       func(f *founder) { f.offline(restore) },
		"restore, init": func(f *founder) { f.offline(restore, initCluster) },
		"init, restore": func(f *founder) { f.offline(initCluster, restore) },
		"recover":       func(f *founder) { f.offline(restore, initCluster, recovering) },
		"restore, serve, init": func(f *founder) {
			f.offline(restore)
			f.up()
			f.down()
			f.offline(initCluster)
		},
		"restore, init, a start that fails": func(f *founder) {
			f.offline(restore, initCluster)
			cfg := f.write()
			cfg.Admin.Socket = filepath.Join(f.home, "no/such/s")
			f.node = unstarted(cfg)
			if err := f.start(f.t.Context()); err == nil {
				f.t.Error("it has started")
			}
			_ = f.stop(f.t.Context())
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := &founder{t: t, home: short(t), tables: table("mail", 9) + tidy + "payload = 'staging'\n"}
			t.Cleanup(f.down)
			prepare(f)

			for _, when := range []string{"at the start", "after a restart"} {
				f.down()
				f.up()
				f.hasSchedules(when, "tidy")
				if s := f.schedulesInForce()["tidy"]; !s.Paused || s.Definition.Payload != "staging" {
					t.Errorf("%s: tidy is %+v", when, s)
				}
				if got, runs := f.waiting("mail"), f.waiting("schedule/report"); got != jobs || runs != 1 {
					t.Errorf("%s: %d of %d jobs wait, and %d of 1 runs", when, got, jobs, runs)
				}
				if f.differs() {
					t.Errorf("%s: %s", when, f.differences.Note())
				}
			}
		})
	}
}

// The first node's file is not the only one. What later members add stays, also if that gives the backup's definitions.
func TestARestoredClusterKeepsItsQueuesAndTakesSchedulesBack(t *testing.T) {
	t.Parallel()
	old := newFounder(t, "", table("mail", 9)+report)
	_, err := old.cron.Run(t.Context(), "report")
	must(t, err)
	r, _, err := old.group.Backup(raftfsm.BackupHeader{Version: old.build.Version, Cluster: old.clusterID})
	must(t, err)
	backup, err := io.ReadAll(r)
	must(t, errors.Join(err, r.Close()))

	f := &founder{t: t, home: short(t)}
	t.Cleanup(f.down)
	f.offline(restoring(backup), initCluster)
	f.up()
	f.has("without its table", "mail=9")
	f.hasSchedules("at the start")

	f.another("", report)
	f.down()
	f.up()
	f.hasSchedules("with another member's file", "report")
	if runs := f.waiting("schedule/report"); runs != 1 {
		t.Errorf("%d of 1 runs wait", runs)
	}
}
