package schedules

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"pogod/cron"
	"pogod/internal/lists"
	"pogod/server/subjects"
)

func TestSchedulesThatDoNotRun(t *testing.T) {
	t.Parallel()
	slot, next := time.Unix(3600, 0).UTC(), time.Unix(7200, 0).UTC()
	s := &subject{}
	s.judge([]cron.Status{
		{Name: "well", Last: slot},
		{Name: "paused", Paused: true, FailingSince: slot},
		{Name: "broken", FailingSince: slot},
		{Name: "missed", LastMissed: slot, Unfilled: slot},
		{Name: "caught-up", LastMissed: slot, Last: next},
		{Name: "filled", LastMissed: slot, Backfilled: true},
	}, next)

	got := lists.Map(s.ofSchedules.Get(), func(p subjects.Problem) string {
		return fmt.Sprint(p.Kind.Name, " ", p.Stage == subjects.Present, ": ", p.Advice)
	})
	want := []string{
		`schedule_paused true: "pogod cron resume paused" fires it again`,
		`schedule_failed true: "pogod cron history broken" says why`,
		`schedule_missed true: if that work is still needed, run "pogod cron backfill missed --missed"`,
		"schedule_missed false: it goes on with its next run",
	}
	if !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}
