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
