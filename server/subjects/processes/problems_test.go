package processes

import (
	"slices"
	"testing"
	"time"

	"pogod/server/api"
	"pogod/workers"
	"pogod/workers/daemons"
)

type runners struct {
	Runners
	all []workers.WorkerStatus
}

func (r *runners) Status() []workers.WorkerStatus { return r.all }

// A script that is started again is no worker that does nothing.
func TestWorkersThatDoNothing(t *testing.T) {
	t.Parallel()
	r := &runners{all: []workers.WorkerStatus{
		{Name: "mail", Script: "m.php"}, {Name: "busy", Script: "b.php", Running: 1}, {Name: "outside"},
	}}
	ps := &subject{Config: Config{Runners: r, Stopping: func() bool { return false }}}
	now := time.Unix(1000, 0)
	finds := func(after time.Duration, want ...string) {
		t.Helper()
		now = now.Add(after)
		if ps.findStalled(t.Context(), now); !slices.Equal(ps.stalled.Get(), want) {
			t.Errorf("%q do nothing, not %q", ps.stalled.Get(), want)
		}
	}

	finds(0)
	finds(stalledAfter - time.Second)
	r.all[0].Waiting = 1
	finds(time.Second)
	r.all[0].Waiting = 0
	finds(time.Second)
	finds(stalledAfter, "mail")
	r.all[1].Running = 0
	finds(time.Second, "mail")
	finds(stalledAfter, "mail", "busy")
}

func TestAFailingDaemonIsOneProblemOnAllNodes(t *testing.T) {
	t.Parallel()
	own := []daemons.Status{
		{Name: "healed", LastExit: "SIGKILL"},
		{Name: "ssr", Failing: true, LastExit: "exit code 1"},
	}
	ps := &subject{Config: Config{Daemons: func() []daemons.Status { return own }, Name: func() string { return "a" }}}
	ps.othersDaemons.Set(map[string][]string{"ssr": {"b"}})

	got := ps.ofDaemons()
	if len(got) != 1 || got[0].Text != "daemon “ssr” keeps failing on node “a”, “b”" ||
		got[0].Detail != "exit code 1" || got[0].Level != api.Broken {
		t.Errorf("%+v", got)
	}
}
