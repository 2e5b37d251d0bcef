package slots

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
)

// days is a range of days, both ends included. Both are written in layout, so they compare as text.
type days struct{ layout, first, last string }

const eachYear = "01-02"

// maxExcluded is how many excluded days in a row are skipped. After that, the rule has no next slot.
const maxExcluded = 9 * 366

func (r *Rule) exclude(list []string) error {
	if len(list) == 0 {
		return nil
	}
	for _, text := range list {
		d, ok := parseDays(text)
		if !ok {
			return errDays(text)
		}
		r.excluded = append(r.excluded, d)
	}

	if _, ok := r.Next(time.Unix(0, 0)); !ok {
		return errors.New("must leave a day on which the schedule is due")
	}
	return nil
}

func errDays(text string) error {
	return fmt.Errorf(`must list days of the calendar, with the month before the day, `+
		`such as "2026-12-24", "12-25" or "2026-08-01..2026-08-15", not %q`, text)
}

func parseDays(text string) (d days, ok bool) {
	first, last, isRange := strings.Cut(text, "..")
	if !isRange {
		last = first
	}
	for _, layout := range []string{time.DateOnly, eachYear} {
		_, badFirst := time.Parse(layout, first)
		_, badLast := time.Parse(layout, last)
		if badFirst == nil && badLast == nil {
			return days{layout, first, last}, first <= last || layout == eachYear
		}
	}
	return d, false
}

func (r *Rule) excludes(slot time.Time) bool {
	return slices.ContainsFunc(r.excluded, func(d days) bool {
		day := slot.In(r.zone).Format(d.layout)
		if d.first > d.last { // over New Year
			return d.first <= day || day <= d.last
		}
		return d.first <= day && day <= d.last
	})
}

// sameDayUntil returns the next midnight, or the next change of the zone's offset if that comes first.
func sameDayUntil(t time.Time) time.Time {
	const day = 24 * time.Hour
	midnight := t.Add(day - sinceSlot(showing(t, offset(t)), day))
	if _, end := t.ZoneBounds(); end.After(t) && end.Before(midnight) {
		return end
	}
	return midnight
}
