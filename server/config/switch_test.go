package config

import (
	"strings"
	"testing"
)

func TestWorkAheadIsABooleanOrAuto(t *testing.T) {
	t.Parallel()
	env := vars{"YES": "on", "AUTO": "Auto", "OTHER": "maybe"}
	for written, want := range map[string]any{
		"true": true, "false": false, `"auto"`: "auto", `" AUTO"`: "auto", `"${YES}"`: true, `"${AUTO}"`: "auto",
	} {
		if got := parsed(t, "[[worker]]\nwork_ahead = "+written, env).Workers[0].WorkAhead.shown(); got != want {
			t.Errorf("%s is %v", written, got)
		}
	}

	for _, written := range []string{`"true"`, `"automatic"`, "1", `["auto"]`, `"${OTHER}"`} {
		o := Options{File: "pogod.toml", Dir: "/srv/app", Env: env.lookup}
		_, err := decode(o, &document{name: o.File, data: []byte("[[worker]]\nwork_ahead = " + written)})
		if err == nil || !strings.Contains(err.Error(), `or "auto"`) {
			t.Errorf("%s: %v", written, err)
		}
	}
}
