package status

import (
	"context"
	"log/slog"
	"strings"
	"testing"
	"time"

	"pogod/cron"
)

// cronState is a cron.Reader without raft.
type cronState struct{ *cron.State }

func (cronState) WaitApplied(context.Context, uint64) error { return nil }

func (s cronState) Schedules(f func(*cron.State, int64)) error {
	f(s.State, 0)
	return nil
}

func TestAScheduleThatCannotBeComputedIsLoggedOnce(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	state, env := cronState{cron.NewState()}, &cron.Env{Counter: new(uint64)}
	w := &Watch{Cron: cron.NewClient(nil, state), Log: slog.New(slog.NewTextHandler(&log, nil))}
	now := time.Unix(1000, 0)

	for _, step := range []struct{ zone, want string }{
		{"America/Newtown", `level=ERROR msg="schedule \"a\" does not fire while this node leads: ` +
			`this node does not know the time zone \"America/Newtown\". `},
		{"UTC", "this node can compute all schedules again"},
	} {
		d := cron.Definition{Cron: "@daily", Timezone: step.zone}
		if err := state.Define(env, map[string]string{"a": d.Encode()}); err != nil {
			t.Fatal(err)
		}
		log.Reset()
		for range 30 {
			now = now.Add(time.Second)
			w.logSchedules(now)
		}

		if got := log.String(); strings.Count(got, "\n") != 1 || !strings.Contains(got, step.want) {
			t.Errorf("%s: the log has\n%s", step.zone, got)
		}
		if got := ScheduleDoc(state.All()[0]).Uncomputable; (got == "") != (step.zone == "UTC") {
			t.Errorf("%s: the status says %q", step.zone, got)
		}
	}
}
