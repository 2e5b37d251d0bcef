package cli

import (
	"encoding/json"
	"strings"
	"testing"

	"pogod/server/api"
)

func TestVersion(t *testing.T) {
	t.Parallel()
	code, out, errs := run(Deps{Version: "0.1.0", HasPHP: true}, "version")
	if code != 0 || errs != "" || !strings.HasPrefix(out, "pogod 0.1.0 (go") ||
		!strings.HasSuffix(out, ", with PHP\ndata format 2, log format 1, backup format 1, feature level 7\n") {
		t.Error(code, out, errs)
	}

	code, out, errs = run(Deps{}, "version", "--json")
	var b api.Build
	err := json.Unmarshal([]byte(out), &b)
	if code != 0 || errs != "" || err != nil || b.Version != "dev" || b.PHP || b.Go == "" {
		t.Error(code, out, errs, err)
	}

	formats := api.Formats{Data: 3, Log: 4, Backup: 5, FeatureLevel: 6}
	const named = "\ndata format 3, log format 4, backup format 5, feature level 6"
	withPHP := api.Build{Version: "1", Go: "go2", PHP: true, Formats: formats}
	for _, c := range []struct {
		b    api.Build
		json bool
		want string
	}{
		{
			api.Build{Version: "1", Go: "go2", Revision: "abc-dirty", Formats: formats},
			false,
			"pogod 1 (go2, linux/arm64, revision abc-dirty), without PHP: it serves the queue only" + named,
		},
		{withPHP, false, "pogod 1 (go2, linux/arm64), with PHP" + named},
		{withPHP, true, `{"version":"1","go":"go2","php":true,"revision":"",` +
			`"formats":{"data":3,"log":4,"backup":5,"feature_level":6}}`},
	} {
		if got, err := versionText(versions{Build: c.b}, "linux/arm64", c.json); err != nil || got != c.want {
			t.Error(got, err)
		}
	}
}
