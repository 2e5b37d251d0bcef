package config

import (
	"strings"
	"testing"
)

func TestOverlapWithAUniqueKey(t *testing.T) {
	t.Parallel()
	const text = "[[schedule]]\nname = 'a'\nevery = '1m'\ncommand = 'true'\nunique_key = 'k'\noverlap = "
	if s := parsed(t, text+"'replace'", nil).Schedules[0]; s.Overlap != OverlapReplace || s.UniqueKey != "k" {
		t.Errorf("%+v", s)
	}

	_, err := build(Options{File: "pogod.toml", Dir: "/srv/app", Env: vars{}.lookup},
		&document{name: "pogod.toml", data: []byte(text + "'queue'")})
	if err == nil || !strings.Contains(err.Error(), "would block the job") {
		t.Error(err)
	}
}

func TestAtMostOnceAllowsNoSecondAttempt(t *testing.T) {
	t.Parallel()
	const text = "[[schedule]]\nname = 'a'\nevery = '1m'\nat_most_once = true\n"
	for _, keys := range []string{"command = 'true'", "queue = 'q'", "command = 'true'\nretries = 0\nmax_crashes = 1"} {
		if s := parsed(t, text+keys, nil).Schedules[0]; !s.AtMostOnce {
			t.Errorf("%+v", s)
		}
	}

	for _, keys := range []string{"command = 'true'\nretries = 1", "max_crashes = 0", "max_crashes = 2"} {
		_, err := build(Options{File: "pogod.toml", Dir: "/srv/app", Env: vars{}.lookup},
			&document{name: "pogod.toml", data: []byte(text + keys)})
		if err == nil || !strings.Contains(err.Error(), "with at_most_once") {
			t.Errorf("%s: %v", keys, err)
		}
	}
}

func TestTimesAreKeptInTheirStoredSpelling(t *testing.T) {
	t.Parallel()
	const head = "[[schedule]]\nname = 'a'\ntimezone = 'europe/paris'\n"
	s := parsed(t, head+"cron = '0 8, 20 * * friday'\nexclude = [2026-12-24, '08-01 .. 08-15']", nil).Schedules[0]
	if s.Cron != "0 8,20 * * FRI" || s.Timezone != "Europe/Paris" ||
		strings.Join(s.Exclude, " ") != "2026-12-24 08-01..08-15" {
		t.Errorf("%+v", s)
	}
	if s := parsed(t, head+"at = 2026-12-31T22:59:00Z", nil).Schedules[0]; s.At != "2026-12-31 23:59" {
		t.Errorf("%+v", s)
	}
}

func TestARunWithOneAttemptIsNotRepeated(t *testing.T) {
	t.Parallel()
	for keys, want := range map[string]bool{
		"command = 'x'": true, "script = 'x'": true, "worker = 'x'\nretries = 0": true,
		"command = 'x'\ntimeout = '365d'": false,
		"command = 'x'\nretries = 1":      false, "worker = 'x'\nmax_crashes = 3": false,
		"command = 'x'\nat_most_once = false": false, "queue = 'q'\nretries = 0\nmax_crashes = 1": false,
	} {
		if s := parsed(t, "[[schedule]]\nname = 'a'\nevery = '1m'\n"+keys, nil).Schedules[0]; s.AtMostOnce != want {
			t.Errorf("%q: at_most_once is %t", keys, s.AtMostOnce)
		}
	}
}

func TestRunsThatOverlapGrow(t *testing.T) {
	t.Parallel()
	const allow = "overlap = 'allow'\n"
	for keys, want := range map[string][2]int{
		allow + "command = 'x'": {4, 64}, allow + "script = 'x'": {4, 64}, allow + "worker = 'x'": {4, 64},
		allow + "worker = 'x'\nprocesses = 2": {2, 64}, allow + "worker = 'x'\nprocesses = 99": {99, 99},
		allow + "worker = 'x'\nprocesses = 0": {0, 0}, allow + "command = 'x'\nprocesses = 2": {2, 2},
		allow + "command = 'x'\nmax_processes = 2": {2, 2}, "command = 'x'": {1, 1},
	} {
		s := parsed(t, "[[schedule]]\nname = 'a'\nevery = '1m'\n"+keys, nil).Schedules[0]
		if got := [2]int{s.Processes, s.Most()}; got != want {
			t.Errorf("%q: %d processes, want %d", keys, got, want)
		}
	}
}
