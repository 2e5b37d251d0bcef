package slots_test

import (
	"testing"
	"time"

	"pogod/cron/slots"
)

// Beyond a zone's table of changes, package time has a leap year end a day early.
func TestTheLastDayOfALeapYear(t *testing.T) {
	t.Parallel()
	r, err := slots.Parse(slots.Spec{Cron: "0 9 * * *", Timezone: "America/New_York"})
	if err != nil {
		t.Fatal(err)
	}

	for _, year := range []int{2028, 2040} {
		for day := 30; day <= 32; day++ {
			after := time.Date(year, 12, day, 14, 0, 0, 0, time.UTC)
			if got, _ := r.Next(after); !got.Equal(after.AddDate(0, 0, 1)) {
				t.Errorf("after %s comes %s", after, got)
			}
		}
	}
}
