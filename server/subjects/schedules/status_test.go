package schedules

import (
	"context"
	"slices"
	"testing"
	"time"

	"pogod/cron"
	"pogod/internal/lists"
	"pogod/server/subjects"
)

// cronState is a cron.Reader without raft.
type cronState struct{ *cron.State }

func (cronState) WaitApplied(context.Context, uint64) error { return nil }

func (s cronState) Schedules(f func(*cron.State, int64)) error {
	f(s.State, 0)
	return nil
}

func TestAScheduleThatCannotBeComputed(t *testing.T) {
	t.Parallel()
	state, env := cronState{cron.NewState()}, &cron.Env{Counter: new(uint64)}
	s := New(Config{Zones: cron.NewClient(nil, state)})

	for zone, want := range map[string][]string{
		"America/Newtown": {
			`schedule "a" does not fire while this node leads: this node does not know the time zone "America/Newtown"`,
		},
		"UTC": nil,
	} {
		d := cron.Definition{Cron: "@daily", Timezone: zone}
		if err := state.Define(env, map[string]string{"a": d.Encode()}); err != nil {
			t.Fatal(err)
		}
		s.Check(t.Context(), time.Unix(1000, 0))

		if got := lists.Map(s.Problems(), func(p subjects.Problem) string { return p.Text }); !slices.Equal(got, want) {
			t.Errorf("%s: %q", zone, got)
		}
		if got := ScheduleDoc(state.All()[0]).Uncomputable; (got == "") != (zone == "UTC") {
			t.Errorf("%s: the status says %q", zone, got)
		}
	}
}
