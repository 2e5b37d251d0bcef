package slots_test

import (
	"testing"
	"time"

	"pogod/cron/slots"
)

func TestExcludedDays(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ cron, zone, exclude, after, want string }{
		{"0 9 * * *", "UTC", "2026-12-25", "2026-12-24T09:00:00Z", "2026-12-26T09:00:00Z"},
		{"0 9 * * *", "UTC", "2026-12-25", "2027-12-24T09:00:00Z", "2027-12-25T09:00:00Z"},
		{"0 9 * * *", "UTC", "12-24..01-02", "2027-12-23T09:00:00Z", "2028-01-03T09:00:00Z"},
		// The day is the zone's: this one has 23 hours, from 00:00 at -5 to 24:00 at -4.
		{"@every 1s", "America/New_York", "03-08", "2026-03-08T04:59:59Z", "2026-03-09T04:00:00Z"},
		// And this one 25: at 24:00 at -3 it is 23:00 at -4.
		{"* * * * *", "America/Santiago", "04-04", "2026-04-04T02:59:00Z", "2026-04-05T04:00:00Z"},
	} {
		rule, err := slots.Parse(slots.Spec{Cron: c.cron, Timezone: c.zone, Exclude: []string{c.exclude}})
		if err != nil {
			t.Fatal(err)
		}
		after, _ := time.Parse(time.RFC3339, c.after)
		if got, _ := rule.Next(after); got.Format(time.RFC3339) != c.want {
			t.Errorf("%+v: %s", c, got)
		}
	}
}
