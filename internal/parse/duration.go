package parse

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"time"
)

const day = 24 * time.Hour

var (
	timeUnits = map[time.Duration][]string{
		time.Nanosecond:  {"ns"},
		time.Microsecond: {"us", "µs", "μs"},
		time.Millisecond: {"ms", "msec", "msecs", "millisecond", "milliseconds"},
		time.Second:      {"s", "sec", "secs", "second", "seconds"},
		time.Minute:      {"m", "min", "mins", "minute", "minutes"},
		time.Hour:        {"h", "hr", "hrs", "hour", "hours"},
		day:              {"d", "day", "days"},
		7 * day:          {"w", "wk", "wks", "week", "weeks"},
	}
	calendarUnits = []string{"mo", "mon", "month", "months", "y", "yr", "yrs", "year", "years"}

	durationPart = regexp.MustCompile(`^(\d+\.?\d*|\.\d+)\s*(\pL*)\s*`)
	commaInside  = regexp.MustCompile(`\d,\d`)
)

// Duration reads numbers with units, such as "90s", "1h 30m", "1.5 hours" or "7d". A day is 24 hours. Only 0 needs
// no unit. A text that time.ParseDuration accepts has the same value here.
func Duration(text string) (time.Duration, error) {
	d, why := duration(strings.TrimSpace(text))
	if why != "" {
		return 0, refuse(`a duration, such as "90s", "1h 30m" or "7d"`, text, why)
	}
	return d, nil
}

// duration returns the value of a text, or says why it has none.
func duration(text string) (d time.Duration, why string) {
	if d, err := time.ParseDuration(text); err == nil {
		return d, ""
	}

	rest, negative := strings.CutPrefix(text, "-")
	d, why = sumOfParts(rest)
	if negative {
		return -d, why
	}
	return d, why
}

// sumOfParts adds up the parts of a duration, or says why it cannot.
func sumOfParts(rest string) (sum time.Duration, why string) {
	if commaInside.MatchString(rest) {
		return 0, aboutComma
	}

	var previous time.Duration
	for rest != "" || previous == 0 {
		part := durationPart.FindStringSubmatch(rest)
		if part == nil || strings.HasPrefix(rest[len(part[0]):], ":") {
			return 0, "write each number with its unit: ms, s, m, h, d or w"
		}
		unit, why := timeUnit(part[2], previous)
		if why != "" {
			return 0, why
		}

		// The standard library does the arithmetic of fractions, in its largest unit at most.
		base := min(unit, time.Hour)
		d, err := time.ParseDuration(part[1] + timeUnits[base][0])
		if err != nil || d > (math.MaxInt64-sum)/(unit/base) {
			return 0, "it is too long"
		}
		sum += d * (unit / base)
		rest, previous = rest[len(part[0]):], unit
	}
	return sum, ""
}

// timeUnit returns the length of a unit, or says why it has none. previous is the unit before it, or 0.
func timeUnit(name string, previous time.Duration) (unit time.Duration, why string) {
	lower := strings.ToLower(name)
	switch {
	case name == "":
		return 0, "a number has no unit: add ms, s, m, h, d or w"
	case name == "M" && previous != time.Hour: // months do not follow hours
		return 0, "M could be minutes or months: write min for minutes, and months as days"
	case slices.Contains(calendarUnits, lower):
		return 0, "months and years differ in length: write them as days"
	}

	for unit, names := range timeUnits {
		if slices.Contains(names, lower) {
			return unit, ""
		}
	}
	return 0, fmt.Sprintf("%.20q is not a unit: the units are ms, s, m, h, d and w", name)
}
