package parse

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"time"
)

// Moment is a day or a time as it was written.
type Moment struct {
	Time     time.Time // without a zone, what the clock shows, as if in UTC
	HasClock bool      // if not, Time is the start of the day
	HasZone  bool
}

// In returns the instant. A moment that was written without a zone is in this one.
func (m Moment) In(zone *time.Location) time.Time {
	t := m.Time
	if m.HasZone {
		return t
	}
	return time.Date(t.Year(), t.Month(), t.Day(), t.Hour(), t.Minute(), t.Second(), t.Nanosecond(), zone)
}

var (
	timeForm = regexp.MustCompile(`^(\d{4})[-/](\d\d?)[-/](\d\d?)` +
		`(?:(?:T|\s+)(\d\d?:\d\d)(:\d\d(?:[.,]\d+)?)?\s*(?:(Z|UTC|GMT)|([+-]\d\d)(?::?(\d\d))?)?)?$`)
	yearLast  = regexp.MustCompile(`^\d\d?[-/.]\d\d?[-/.]\d\d`)
	namedZone = regexp.MustCompile(`:\d\d\s*[A-Z][A-Z/_]{2,}$`)
)

// LooksLikeTime reports whether a text begins like a date, for a value that may be a time or a duration.
var LooksLikeTime = regexp.MustCompile(`^\s*\d+([-/]\d|\.\d+\.\d)`).MatchString

// Time reads a day with the year first, which may have a time and a zone: "2026-12-31", "2026-12-31 23:59", or all
// of RFC 3339.
func Time(text string) (Moment, error) {
	const want = `a day or a time, such as "2026-12-31", "2026-12-31 23:59" or "2026-12-31T23:59:00Z"`
	upper := strings.ToUpper(strings.TrimSpace(text))
	form := timeForm.FindStringSubmatch(upper)
	switch {
	case yearLast.MatchString(upper):
		return Moment{}, refuse(want, text, "countries differ in the order of day and month: write year, month, day")
	case form == nil && namedZone.MatchString(upper):
		return Moment{}, refuse(want, text, "write the zone as Z or as an offset from UTC")
	case form == nil:
		return Moment{}, refuse(want, text, "")
	}

	clock, seconds, utc, hours, minutes := form[4], form[5], form[6], form[7], form[8]
	full := fmt.Sprintf("%s-%02s-%02sT%05s%s%s:%s", form[1], form[2], form[3],
		cmp.Or(clock, "00:00"), cmp.Or(seconds, ":00"), cmp.Or(hours, "+00"), cmp.Or(minutes, "00"))
	t, err := time.ParseInLocation(time.RFC3339, full, time.UTC)
	if err != nil {
		return Moment{}, refuse(want, text, "there is no such day or time")
	}
	return Moment{Time: t, HasClock: clock != "", HasZone: utc != "" || hours != ""}, nil
}
