package doctor

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/server/api"
)

func TestSchedulesThatDoNotRunAreFindings(t *testing.T) {
	t.Parallel()
	slot, next := time.Unix(3600, 0).UTC(), time.Unix(7200, 0).UTC()
	var got []string
	for _, f := range ofSchedules([]api.Schedule{
		{Name: "well", LastSlot: &slot},
		{Name: "paused", Paused: true},
		{Name: "broken", FailingSince: &slot},
		{Name: "missed", BackfillFrom: &slot, MissedReason: "the disk is full"},
		{Name: "laravel", TroubledTasks: 2},
		{Name: "caught-up", BackfillFrom: &slot, LastSlot: &next},
		{Name: "filled", LastMissed: &slot},
	}) {
		got = append(got, fmt.Sprintf("%s, %s: %s; %s", f.Level, f.Check, f.Text, f.Advice))
	}

	want := []string{
		`warning, schedule paused: it is paused, so it starts no run; "pogod cron resume paused" fires it again`,
		`warning, schedule broken: it has been failing since 1970-01-01T01:00:00Z; ` +
			`"pogod cron history broken" says why`,
		`warning, schedule missed: it has missed its run of 1970-01-01T01:00:00Z: the disk is full; ` +
			`if that work is still needed, run "pogod cron backfill missed --missed"`,
		`warning, schedule laravel: of its scheduled tasks, 2 fail, hang or are overdue; "pogod cron tasks" says which`,
	}
	if !slices.Equal(got, want) {
		t.Errorf("got:\n%s", strings.Join(got, "\n"))
	}

	many := ofSchedules(slices.Repeat([]api.Schedule{{Name: "paused", Paused: true}}, 3*mostNamed))
	if len(many) != mostNamed+1 || many[mostNamed].Check != "schedules" {
		t.Errorf("%d findings", len(many))
	}
}
