package slots_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/cron/slots"
)

func instant(t *testing.T, s string) time.Time {
	t.Helper()
	at, err := time.Parse("2006-01-02 15:04", s)
	if err != nil {
		t.Fatal(err)
	}
	return at
}

// The instants are worked out by hand from the zones' rules, which stand above each zone, and
// are UTC.
// It is long because of its table.
func TestZonesWhoseClocksChange(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		zone, when, after string
		want              []string
		why               string
	}{
		// New York is 5 hours behind UTC, from the second Sunday of March to the first of November 4. Clocks go
		// from 02:00 to 03:00 at 07:00 UTC, and from 02:00 back to 01:00 at 06:00 UTC.
		{
			"America/New_York", "30 2 * * *", "2026-03-07 12:00",
			[]string{"2026-03-08 07:00", "2026-03-09 06:30"},
			"02:30 is missing on the 8th: right after the gap",
		},
		{
			"America/New_York", "30 1 * * *", "2026-10-31 12:00",
			[]string{"2026-11-01 05:30", "2026-11-02 06:30"},
			"01:30 comes twice on the 1st: the first time counts",
		},
		{
			"America/New_York", "30 2 * * *", "2027-03-13 12:00",
			[]string{"2027-03-14 07:00", "2027-03-15 06:30"},
			"as in 2026",
		},
		{
			"America/New_York", "30 1 * * *", "2027-11-06 12:00",
			[]string{"2027-11-07 05:30", "2027-11-08 06:30"},
			"as in 2026",
		},
		{
			"America/New_York", "30 1 * * *", "2026-11-01 06:10",
			[]string{"2026-11-02 06:30"},
			"asked in the second of the two hours",
		},
		{
			"America/New_York", "*/20 2 * * *", "2026-03-07 12:00", []string{
				"2026-03-08 07:00", "2026-03-09 06:00", "2026-03-09 06:20",
			}, "three missing times are one slot",
		},
		{
			"America/New_York", "0 2,3 * * *", "2026-03-07 12:00",
			[]string{"2026-03-08 07:00", "2026-03-09 06:00"},
			"the gap ends at 03:00, which is a time of its own",
		},
		{
			"America/New_York", "0 */2 * * *", "2026-03-08 04:30", []string{
				"2026-03-08 05:00", "2026-03-08 07:00", "2026-03-08 08:00",
			}, "midnight, 02:00 as 03:00, and 04:00",
		},
		{
			"America/New_York", "*/30 * * * *", "2026-03-08 06:15", []string{
				"2026-03-08 06:30", "2026-03-08 07:00", "2026-03-08 07:30",
			}, "each half hour keeps its pace: 01:30, 03:00, 03:30",
		},
		{
			"America/New_York", "*/30 * * * *", "2026-11-01 04:45", []string{
				"2026-11-01 05:00", "2026-11-01 05:30", "2026-11-01 06:00", "2026-11-01 06:30", "2026-11-01 07:00",
			}, "01:00 and 01:30, both twice, and 02:00",
		},
		{
			"America/New_York", "30 * * * *", "2026-03-08 06:00",
			[]string{"2026-03-08 06:30", "2026-03-08 07:30"},
			"01:30 and 03:30 are an hour apart: nothing is made up for 02:30",
		},

		// Lord Howe is 10:30 ahead, and 11:00 from the first Sunday of October to the first of April. Clocks go from
		// 02:00 to 02:30 at 15:30 UTC of the day before, and from 02:00 back to 01:30 at 15:00 UTC of the day before.
		{
			"Australia/Lord_Howe", "45 1 * * *", "2026-04-04 00:00",
			[]string{"2026-04-04 14:45", "2026-04-05 15:15"},
			"01:45 comes twice on 5 April",
		},
		{
			"Australia/Lord_Howe", "15 2 * * *", "2026-10-03 00:00",
			[]string{"2026-10-03 15:30", "2026-10-04 15:15"},
			"02:15 is missing on 4 October",
		},
		{
			"Australia/Lord_Howe", "45 * * * *", "2026-04-04 14:00",
			[]string{"2026-04-04 14:45", "2026-04-04 15:15", "2026-04-04 16:15"},
			"01:45, 01:45 and 02:45",
		},
		{
			"Australia/Lord_Howe", "45 1 * * *", "2027-04-03 00:00",
			[]string{"2027-04-03 14:45", "2027-04-04 15:15"},
			"as in 2026, on the 4th",
		},
		{
			"Australia/Lord_Howe", "15 2 * * *", "2027-10-02 00:00",
			[]string{"2027-10-02 15:30", "2027-10-03 15:15"},
			"as in 2026, on the 3rd",
		},

		// Casablanca is an hour ahead but in Ramadan, when it is at UTC: 15 February to 22 March 2026, 23 February to
		// 6 April 2025. Clocks go from 03:00 back to 02:00, and from 02:00 to 03:00, both at 02:00 UTC.
		// Releases of the zone data differ on 2027.
		{
			"Africa/Casablanca", "30 2 * * *", "2026-02-14 12:00",
			[]string{"2026-02-15 01:30", "2026-02-16 02:30"},
			"02:30 comes twice",
		},
		{
			"Africa/Casablanca", "30 2 * * *", "2026-03-21 12:00",
			[]string{"2026-03-22 02:00", "2026-03-23 01:30"},
			"02:30 is missing",
		},
		{
			"Africa/Casablanca", "30 2 * * *", "2025-02-22 12:00",
			[]string{"2025-02-23 01:30", "2025-02-24 02:30"},
			"as in 2026",
		},
		{
			"Africa/Casablanca", "30 2 * * *", "2025-04-05 12:00",
			[]string{"2025-04-06 02:00", "2025-04-07 01:30"},
			"as in 2026",
		},

		// Santiago is 4 hours behind, and 3 from the first Sunday behind 1 September to the first behind 1 April.
		// Clocks go from 00:00 to 01:00 at 04:00 UTC, and from 24:00 back to 23:00 at 03:00 UTC.
		{
			"America/Santiago", "0 0 * * *", "2026-09-05 12:00",
			[]string{"2026-09-06 04:00", "2026-09-07 03:00"},
			"6 September has no midnight",
		},
		{
			"America/Santiago", "0 0 * * *", "2026-04-04 12:00",
			[]string{"2026-04-05 04:00", "2026-04-06 04:00"},
			"4 April has 25 hours: its end comes an hour later",
		},
		{
			"America/Santiago", "30 23 * * *", "2026-04-04 12:00",
			[]string{"2026-04-05 02:30", "2026-04-06 03:30"},
			"23:30 comes twice on 4 April",
		},
		{
			"America/Santiago", "0 0 * * *", "2027-09-04 12:00",
			[]string{"2027-09-05 04:00", "2027-09-06 03:00"},
			"as in 2026, on the 5th",
		},
		{
			"America/Santiago", "30 23 * * *", "2027-04-03 12:00",
			[]string{"2027-04-04 02:30", "2027-04-05 03:30"},
			"as in 2026, on the 3rd",
		},

		// Apia is 13 hours ahead and has left its clocks alone since 2021.
		{
			"Pacific/Apia", "0 9 * * MON", "2026-04-04 00:00",
			[]string{"2026-04-05 20:00", "2026-04-12 20:00"},
			"Monday there is Sunday in UTC",
		},
		{
			"Pacific/Apia", "0 9 * * MON", "2027-09-24 00:00",
			[]string{"2027-09-26 20:00", "2027-10-03 20:00"},
			"when it once changed",
		},

		{"", "30 2 * * *", "2026-03-07 12:00", []string{"2026-03-08 02:30", "2026-03-09 02:30"}, "UTC has no changes"},
		{"UTC", "@daily", "2027-11-06 12:00", []string{"2027-11-07 00:00", "2027-11-08 00:00"}, "UTC has no changes"},
	} {
		r, err := slots.Parse(slots.Spec{Cron: c.when, Timezone: c.zone})
		if err != nil {
			t.Errorf("%s in %s: %v", c.when, c.zone, err)
			continue
		}
		if got := following(r, instant(t, c.after), len(c.want)); !slices.Equal(got, c.want) {
			t.Errorf("%s in %s after %s (%s):\n got %v\nwant %v", c.when, c.zone, c.after, c.why, got, c.want)
		}
	}
}

// following lists the next slots.
func following(r *slots.Rule, after time.Time, n int) (list []string) {
	for range n {
		next, ok := r.Next(after)
		if !ok {
			return append(list, "none")
		}
		list, after = append(list, next.Format("2006-01-02 15:04")), next
	}
	return list
}

func TestWhatMayBeSaid(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		spec  slots.Spec
		after string
		want  []string
	}{
		// either day field counts
		{slots.Spec{Cron: "0 0 13 * FRI"}, "2026-02-10 00:00", []string{"2026-02-13 00:00", "2026-02-20 00:00"}},
		// but one that begins with * does not alone: 2 and 16 February are even
		{slots.Spec{Cron: "0 0 */2 * MON"}, "2026-02-01 12:00", []string{"2026-02-09 00:00", "2026-02-23 00:00"}},
		{slots.Spec{Cron: "0 0 L * *"}, "2026-02-10 00:00", []string{"2026-02-28 00:00", "2026-03-31 00:00"}},
		{slots.Spec{Cron: "0 9 15W * *"}, "2026-02-10 00:00", []string{"2026-02-16 09:00"}}, // the 15th is a Sunday
		{slots.Spec{Cron: "0 9 * * FRI#3"}, "2026-02-01 00:00", []string{"2026-02-20 09:00"}},
		{slots.Spec{Cron: "0 0 29 2 *"}, "2026-02-10 00:00", []string{"2028-02-29 00:00"}},
		{slots.Spec{Cron: "@every 15m"}, "2026-02-10 00:01", []string{"2026-02-10 00:15", "2026-02-10 00:30"}},
		{
			slots.Spec{Every: 7 * time.Hour},
			"1970-01-01 00:00",
			[]string{"1970-01-01 07:00", "1970-01-01 14:00", "1970-01-01 21:00", "1970-01-02 04:00"},
		},
		{slots.Spec{At: "2026-12-31 23:59"}, "2026-02-10 00:01", []string{"2026-12-31 23:59", "none"}},
		{
			slots.Spec{At: "2026-03-08T02:30:00", Timezone: "America/New_York"},
			"2026-02-10 00:01",
			[]string{"2026-03-08 07:00", "none"},
		},
		{
			slots.Spec{At: "2026-11-01 01:30", Timezone: "America/New_York"},
			"2026-02-10 00:01",
			[]string{"2026-11-01 05:30", "none"},
		},
	} {
		r, err := slots.Parse(c.spec)
		if err != nil {
			t.Errorf("%+v: %v", c.spec, err)
			continue
		}
		if got := following(r, instant(t, c.after), len(c.want)); !slices.Equal(got, c.want) {
			t.Errorf("%+v after %s:\n got %v\nwant %v", c.spec, c.after, got, c.want)
		}
	}
}

func TestSecondsAreCounted(t *testing.T) {
	t.Parallel()
	r, err := slots.Parse(slots.Spec{Cron: "*/20 * * * * *"})
	if err != nil {
		t.Fatal(err)
	}
	at := time.Date(2026, 5, 1, 12, 0, 19, 999_000_000, time.UTC)
	for _, want := range []string{"12:00:20", "12:00:40", "12:01:00"} {
		at, _ = r.Next(at)
		if got := at.Format("15:04:05"); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
}

// H is chosen by the schedule's name: always the same for one, and not the same for all.
func TestHIsChosenByTheName(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for _, name := range []string{"a", "b", "c", "d", "a"} {
		r, err := slots.Parse(slots.Spec{Name: name, Cron: "H H * * *"})
		if err != nil {
			t.Fatal(err)
		}
		seen[following(r, instant(t, "2026-05-01 00:00"), 1)[0]] = true
	}
	if len(seen) < 2 || len(seen) > 4 {
		t.Errorf("%d times for 4 names: %v", len(seen), seen)
	}
}

func TestWrongOnesAreRefused(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		spec      slots.Spec
		key, text string
	}{
		{slots.Spec{}, "cron", "must be set, such as"},
		{slots.Spec{Cron: "@daily", Every: time.Hour}, "every", "only one of cron, every and at"},
		{slots.Spec{Cron: "0 9 * *"}, "cron", "it has 4 fields"},
		{slots.Spec{Cron: "61 * * * *"}, "cron", "must be 0 to 59"},
		{slots.Spec{Cron: "0 0 30 2 *"}, "cron", "must match some day"},
		{slots.Spec{Cron: "@triggered"}, "cron", "one of @hourly"},
		{slots.Spec{Cron: "TZ=Europe/Rome 0 9 * * *"}, "cron", "timezone ="},
		{slots.Spec{Cron: "@every soon"}, "cron", "must be a duration"},
		{slots.Spec{Every: time.Millisecond}, "every", "whole seconds"},
		{slots.Spec{At: "tomorrow"}, "at", "2026-12-31 23:59"},
		{slots.Spec{Cron: "@daily", Timezone: "lisbon"}, "timezone", `such as "Europe/Lisbon"`},
		{slots.Spec{Cron: "@daily", Timezone: "Local"}, "timezone", "must be the name of a time zone"},
		{slots.Spec{Cron: "@daily", Timezone: "Mars/Base"}, "timezone", `not "Mars/Base"`},
	} {
		_, err := slots.Read(c.spec)
		var wrong *slots.Error
		if !errors.As(err, &wrong) || wrong.Key != c.key || !strings.Contains(err.Error(), c.text) {
			t.Errorf("%+v: %v, want %s ... %s", c.spec, err, c.key, c.text)
		}
	}
}
