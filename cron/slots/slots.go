// Package slots says when a schedule is due: the rules of clocks, calendars and time zones.
//
// An expression describes wall-clock times. This package decides which instants those are when a
// zone's clock is set forward or back:
//
//	the clock skips a time           it is due right after the gap
//	the clock shows a time twice     it is due the first time
//
// An expression for every hour (its hours are *) describes a pace rather than a time, and follows
// the clock. So a job that runs every quarter of an hour also runs in the repeated hour, and a
// skipped hour is not caught up. An interval (every) ignores wall clocks.
//
// Read takes what people type, and Parse what nodes store. cron/DESIGN.md says why they are two.
package slots

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/netresearch/go-cron"
)

// Spec holds the configured times of a schedule. Exactly one of Cron, Every and At is set.
type Spec struct {
	Name     string        // its hash chooses the value of H in Cron
	Cron     string        // five fields, six with seconds before them, or "@daily" and the like
	Every    time.Duration // whole seconds
	At       string        // "2026-12-31 23:59", once
	Timezone string        // "Europe/Lisbon"; "": UTC
	Exclude  []string      // days of that zone without slots: "2026-12-24", "12-25" of each year, or "FIRST..LAST"
}

// Error says which key of a Spec is wrong.
type Error struct {
	Key string // cron, every, at, timezone or exclude
	Err error  // begins with a verb: "must be ...", "cannot be ..."
}

func (e *Error) Error() string { return e.Key + " " + e.Err.Error() }
func (e *Error) Unwrap() error { return e.Err }

// Rule gives the slots of a schedule, one after the other. It is safe for concurrent use.
type Rule struct {
	every time.Duration // if set, wall and pace are unset
	zone  *time.Location
	wall  func(after time.Time) time.Time // the next local time, written as if it were UTC; zero: none
	pace  bool                            // each hour

	excluded []days
}

// parser accepts crontab's syntax, and L, W, # and H. As in crontab, if both day fields are
// restricted, a day must match only one of them.
var parser = cron.MustNewParser(cron.SecondOptional | cron.Minute | cron.Hour | cron.Dom | cron.Month | cron.Dow |
	cron.Descriptor | cron.Hash | cron.Extended | cron.DowOrDom | cron.StepWildcard).WithMaxSearchYears(longestGap)

// longestGap is how many years ahead a time is looked for: a February with five Sundays may be forty years away.
const longestGap = 41

// An expression must be due in these years. They are fixed, so that all nodes accept the same expressions.
const firstYear, lastYear = 2026, 2035

const everyHour = 1<<24 - 1

var (
	errAlone   = errors.New("must be used alone: set only one of cron, every and at")
	errTooLong = fmt.Errorf("must be at most %d bytes: use ranges and steps", cron.MaxSpecLength)
)

// Parse returns the rule of a Spec that Read of any version has returned, or an *Error. What it accepts, and as which
// times, must stay as it is: nodes have stored it, and must agree on it.
func Parse(s Spec) (*Rule, error) {
	zone, err := parseZone(s.Timezone)
	if err != nil {
		return nil, &Error{"timezone", err}
	}
	r, key, err := parseTimes(s)
	if err != nil {
		return nil, &Error{key, err}
	}

	r.zone = zone
	if err := r.exclude(s.Exclude); err != nil {
		return nil, &Error{"exclude", err}
	}
	return r, nil
}

// parseTimes also returns the key that an error is about.
func parseTimes(s Spec) (r *Rule, key string, err error) {
	switch {
	case s.Cron == "" && s.Every == 0 && s.At == "":
		return nil, "cron", errors.New(`must be set, such as "0 9 * * MON-FRI", unless every or at is set`)
	case s.Every != 0 && (s.Cron != "" || s.At != ""):
		return nil, "every", errAlone
	case s.At != "" && s.Cron != "":
		return nil, "at", errAlone
	case s.Every != 0:
		r, err = parseEvery(s.Every)
		return r, "every", err
	case s.At != "":
		r, err = parseAt(s.At)
		return r, "at", err
	}
	r, err = parseCron(s.Cron, s.Name)
	return r, "cron", err
}

func parseEvery(d time.Duration) (*Rule, error) {
	if d < time.Second || d%time.Second != 0 {
		return nil, fmt.Errorf(`must be whole seconds, such as "90s" or "15m", not %s`, d)
	}
	return &Rule{every: d}, nil
}

// layouts are the time formats that At accepts.
var layouts = []string{"2006-01-02 15:04", "2006-01-02 15:04:05", "2006-01-02T15:04", "2006-01-02T15:04:05"}

func parseAt(text string) (*Rule, error) {
	for _, layout := range layouts {
		if at, err := time.Parse(layout, text); err == nil {
			return once(at), nil
		}
	}
	return nil, fmt.Errorf(`must be a day and a time, such as "2026-12-31 23:59", not %q: timezone sets the zone`, text)
}

// once is the rule for one local time, written as if it were UTC.
func once(at time.Time) *Rule {
	return &Rule{wall: func(after time.Time) time.Time {
		if at.After(after) {
			return at
		}
		return time.Time{}
	}}
}

func parseCron(text, name string) (*Rule, error) {
	if every, ok := strings.CutPrefix(text, "@every "); ok {
		d, err := time.ParseDuration(strings.TrimSpace(every))
		if err != nil {
			return nil, fmt.Errorf(`must have a duration after @every, such as "@every 15m", not %q`, every)
		}
		return parseEvery(d)
	}

	if len(text) > cron.MaxSpecLength {
		return nil, errTooLong
	}

	parsed, _ := parser.ParseWithHashKey(text, name) // Read names the cause, in our words
	spec, ok := parsed.(*cron.SpecSchedule)
	if !ok || strings.Contains(text, "TZ=") {
		return nil, fmt.Errorf("must be an expression that this version of pogod can read, not %q", text)
	}

	spec.Location = time.UTC
	switch first := spec.Next(time.Date(firstYear, 1, 1, 0, 0, 0, 0, time.UTC)); {
	case first.IsZero():
		return nil, fmt.Errorf("must match some day, but %q matches none: "+
			"check its day of the month and its month", text)
	case first.Year() > lastYear:
		return nil, fmt.Errorf("must match some day up to %d, but %q matches none before %d", lastYear, text, first.Year())
	}
	return &Rule{wall: spec.Next, pace: spec.Hour&everyHour == everyHour}, nil
}

// Zone returns the rule's time zone.
func (r *Rule) Zone() *time.Location { return r.zone }

// Next returns the first slot after an instant, in UTC and whole seconds; ok is false when
// there is none.
func (r *Rule) Next(after time.Time) (slot time.Time, ok bool) {
	for range maxExcluded {
		if slot, ok = r.next(after); !ok || !r.excludes(slot) {
			return slot, ok
		}
		after = sameDayUntil(slot.In(r.zone)).Add(-time.Second)
	}
	return time.Time{}, false
}

// next is Next with no day excluded.
func (r *Rule) next(after time.Time) (slot time.Time, ok bool) {
	after = time.Unix(after.Unix(), 0)
	if r.every > 0 {
		// The slots do not depend on who computes them, or from when.
		return after.Add(r.every - sinceSlot(after, r.every)).UTC(), true
	}

	// While a zone's offset stays the same, each wall-clock time is exactly one instant.
	t, floor := after.In(r.zone), showing(after, offset(after.In(r.zone)))
	for {
		begin, end := t.ZoneBounds()
		if !end.IsZero() && !end.After(t) { // beyond a zone's table, package time ends a leap year a day early
			end = end.Add(24 * time.Hour)
		}
		if !r.pace && !begin.IsZero() {
			if shown := showing(begin, offset(begin.Add(-time.Second))); floor.Before(shown) {
				floor = shown.Add(-time.Second) // the clock was set back: it has shown these times before
			}
		}

		next := r.wall(floor)
		if next.IsZero() {
			return time.Time{}, false
		}
		slot = next.Add(-offset(t))
		if end.IsZero() || slot.Before(end) {
			return slot.UTC(), true
		}
		if !r.pace && next.Before(showing(end, offset(end))) {
			return end.UTC(), true // the clock skips that time
		}
		t, floor = end, showing(end, offset(end)).Add(-time.Second)
	}
}

// sinceSlot is the time since the last slot of an interval. Slots are counted from 1970.
func sinceSlot(t time.Time, every time.Duration) time.Duration {
	step := int64(every / time.Second)
	past := t.Unix() % step
	if past < 0 {
		past += step
	}
	return time.Duration(past) * time.Second
}

func offset(t time.Time) time.Duration {
	_, seconds := t.Zone()
	return time.Duration(seconds) * time.Second
}

// showing is what a clock with that offset shows, written as if it were UTC.
func showing(t time.Time, offset time.Duration) time.Time { return t.UTC().Add(offset) }
