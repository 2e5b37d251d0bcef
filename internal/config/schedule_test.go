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
