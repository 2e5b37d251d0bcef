package slots

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"pogod/internal/parse"
)

// Read takes a Spec as a person has typed it, and returns it in the spelling that Parse reads, or an *Error. Only that
// spelling is replicated, so nodes of all versions compute the same slots. A text that is in that spelling already
// stays byte for byte, so one file gives the same definitions in all versions.
func Read(s Spec) (Spec, error) {
	s.Timezone = readZone(s.Timezone)
	zone, err := parseZone(s.Timezone)
	if err != nil {
		return s, &Error{"timezone", err}
	}

	if s.Cron != "" {
		if s.Cron, err = readCron(s.Cron); err != nil {
			return s, &Error{"cron", err}
		}
	}
	if s.At != "" {
		if s.At, err = readAt(s.At, zone); err != nil {
			return s, &Error{"at", err}
		}
	}
	if s.Exclude, err = readExclude(s.Exclude); err != nil {
		return s, &Error{"exclude", err}
	}

	_, err = Parse(s)
	return s, err
}

// readAt returns the time that a clock in the zone shows.
func readAt(text string, zone *time.Location) (string, error) {
	m, err := parse.Time(text)
	switch {
	case err != nil: // a day alone is no example for this key
		return "", errors.New(strings.Replace(err.Error(), `a day or a time, such as "2026-12-31",`, "a time, such as", 1))
	case !m.HasClock:
		return "", fmt.Errorf(`must have a time of day: the start of that day is "%s 00:00"`, m.Time.Format(time.DateOnly))
	case m.Time.Nanosecond() != 0:
		return "", errors.New("must be in whole seconds")
	}
	if _, err := parseAt(text); err == nil {
		return text, nil
	}

	wall := m.Time
	if m.HasZone {
		if wall = showing(m.Time, offset(m.Time.In(zone))); !Instant(wall, zone).Equal(m.Time) {
			return "", fmt.Errorf("cannot be %q: clocks in %s show that time twice, and only the first counts: "+
				`set timezone = "UTC"`, text, zone)
		}
	}
	return strings.TrimSuffix(wall.Format(time.DateTime), ":00"), nil
}

// Instant returns when a local time is due in a zone. wall is written as if it were UTC.
func Instant(wall time.Time, zone *time.Location) time.Time {
	rule := once(wall)
	rule.zone = zone
	slot, _ := rule.Next(wall.AddDate(0, 0, -2)) // no offset is that large
	return slot
}

func readExclude(list []string) (stored []string, err error) {
	for _, text := range list {
		ends := strings.Split(text, "..")
		for i := range ends {
			ends[i] = strings.TrimSpace(ends[i])
			if m, err := parse.Time(ends[i]); err == nil && !m.HasClock {
				ends[i] = m.Time.Format(time.DateOnly)
			}
		}

		tidy := strings.Join(ends, "..")
		switch d, ok := parseDays(tidy); {
		case ok:
			stored = append(stored, tidy)
		case d.first > d.last:
			return nil, fmt.Errorf("cannot have %q: the range ends before it begins", text)
		default:
			return nil, errDays(text)
		}
	}
	return stored, nil
}
