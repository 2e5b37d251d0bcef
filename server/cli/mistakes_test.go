package cli

import (
	"strings"
	"testing"
)

func TestWhichCommandsRefuseAMisspeltRule(t *testing.T) { // not parallel: it changes the working directory
	laid(t, map[string]string{"public/index.php": "", "pogod.toml": `[[web.rule]]
regex = '/\.sql$/'
deny = true
[[web.rule]]
path = "/blog/**"
redirect = "/news/**"
`})
	const (
		guard    = `pogod.toml:2:9: [[web.rule]] regex has '/\.sql$/', but`
		redirect = `pogod.toml:6:12: [[web.rule]] redirect has "/news/**", but`
	)

	for args, want := range map[string]struct {
		code  int
		named []string
	}{
		"config check":          {ExitFailed, []string{guard, `write '\.sql$'`, redirect, `write "/news/$1"`}},
		"config show":           {ExitDone, nil},
		"serve":                 {ExitFailed, []string{guard, redirect}},
		"web explain /dump.sql": {ExitFailed, []string{guard, redirect}},
	} {
		code, out, errs := run(Deps{HasPHP: true}, strings.Fields(args)...)
		if code != want.code || (out == "") != (code == ExitFailed) {
			t.Errorf("%s: %d\n%s%s", args, code, out, errs)
		}
		for _, text := range want.named {
			if !strings.Contains(errs, text) {
				t.Errorf("%s: want %s in\n%s", args, text, errs)
			}
		}
	}
}
