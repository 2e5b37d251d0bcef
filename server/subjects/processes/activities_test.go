package processes

import (
	"reflect"
	"testing"

	"pogod/server/api"
)

func TestHostsThatStartOrDrainAreListed(t *testing.T) {
	t.Parallel()
	job := &api.RunningJob{ID: "1-2"}
	got := withHosts([]api.Activity{{PID: 7, State: "running", Job: job}, {PID: 8, State: "waiting"}},
		[]api.Process{{PID: 7, State: "draining"}, {PID: 8, State: "ready"}, {PID: 9}, {}, {}})
	want := []api.Activity{
		{PID: 7, State: "draining", Job: job},
		{PID: 8, State: "waiting"},
		{PID: 9, State: "starting"},
		{State: "starting"},
		{State: "starting"},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("%+v", got)
	}

	// Process 7 holds a second job.
	n := countProcesses([]api.WorkerReport{{List: got}, {List: got[:1]}})
	if n != (api.Processes{Total: 5, Running: 1}) {
		t.Errorf("%+v", n)
	}
}

func TestOnlyProcessesThatTakeJobsAreCounted(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name, queue string
		want        int
	}{
		{"mail", "mail", 1},
		{"outbox", "mail", 1},
		{"outbox", "pogod-outbox", 0},
		{"schedule/laravel", "schedule/laravel", 0},
		{"node/notices", "pogod-notices", 0},
		{"hub/webhooks", "pogod-webhooks", 0},
	} {
		w := api.Worker{Name: c.name, Queues: []string{c.queue}}
		busy := []api.Activity{{PID: 7, Job: &api.RunningJob{}}}
		got := countProcesses([]api.WorkerReport{{Kind: workerKind(w), Sweeper: w.IsSweeper(), List: busy}})
		if got != (api.Processes{Total: c.want, Running: c.want}) {
			t.Errorf("%s of %s counts as %+v", c.name, c.queue, got)
		}
	}
}
