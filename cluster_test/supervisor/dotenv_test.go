//go:build php

package supervisor_test

import (
	"bytes"
	"encoding/json"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/internal/testseed"
	"pogod/server/cli/dotenv"
)

type texts = map[string]string

// application has the variable T, or lacks it.
type application struct {
	Dir         string
	Environment texts
	Args        []string

	files     texts
	refusedBy string // for these frameworks pogod must refuse it, and for others read it; "?": it may do either
}

func withDotenv(refusedBy string, all ...string) (apps []application) {
	for _, text := range all {
		apps = append(apps, application{files: texts{".env": text}, refusedBy: refusedBy})
	}
	return apps
}

func chosenApplications() []application {
	apps := withDotenv("",
		"", "T=", "T= # c", "T=#c", "T=a", "T=a # it's", "T=a#b", "T=a=b==", "T=é", "T = a", "  T=a \t", "export T=a",
		`"T"=a`, "T=a\nT", "T=a\nT=b", "#T=a", "TT=a", "t=a", "T=null", "T=(empty)", `T='"a"'`,
		`T="a b" # "c"`, `T='a # b'`, `T="a\"b"`, `T="a\nb"`, `T='a\nb\\'`, "T=\"a\nb\"", "T='a\nb'", `T="it's"`,
		"T=\"\na\n\"\nA=b", "H=h\nT=$H",
		"H=h\nT=${H}", "H=h\nT='${H}'", "H=h\nT=\"\\${H} ${H}\"", "T=a${H}", "H=h\nI=${H}i\nT=${I}t",
		"\uFEFFT=a", "A=b\r\nT=\"a\r\nb\"\r\n", "A=b\rT=a\r", "# \xe9\r\nT=a\r\n", "T=a # \xe9", "\xff\xfeT\x00=\x00a\x00",
		"A=$(true)\nB=${X:-$Y}\nT=a", `A="\\"`+"\nT=a", "T=a\nA=\"b\nT=c\n\"", "A=\"b\nc==\"\nT=a",
		"A='b\nT=c\n'", "# A=\"b\n# c\"\nT=a", "# it's 5\"\nT=a", "A.B=c\nT=a", "A=\"b\"'c'd\nT=a",
	)
	apps = append(apps, withDotenv("laravel",
		"T=${X:-secret}", "T=${T:-secret}", "T=a\n# A=\"b\nT=secret",
		"T=\"secret\n\" # c",
	)...)
	apps = append(apps, withDotenv("symfony",
		"T=$(true)secret", "T=secret$", "T=${H}\nH=secret", "H=a\nT=${H}\nH=secret", "A=${T:=secret}",
		"A=it's\nT=a\nB=it's",
	)...)
	apps = append(apps, withDotenv("laravel symfony",
		"T=secret b", `T="secret`, `T="secret"b`, `T="secret\\n"`, `T="secret\t"`, "T=secret\xe9", `T=secret\b`,
		"T=${X:=secret}", "T=${X:?secret}", "H=secret b\nT=${H}", "A=\"b\nT=secret\nB=\"c\"d e",
	)...)

	all := texts{}
	for _, file := range []string{"", ".dist", ".local", ".dev", ".dev.local", ".prod", ".prod.local", ".test"} {
		all[".env"+file] = "T=of" + file
		for _, environment := range []texts{nil, {"APP_ENV": "prod"}, {"APP_ENV": "test"}, {"APP_ENV": "local"}} {
			apps = append(apps, application{files: maps.Clone(all), Environment: environment})
		}
	}
	const dump = "<?php\n\nreturn array (\n  'APP_ENV' => 'prod',\n  'T' => 'it\\'s \\\\ ${H}',\n);\n"
	dumped := texts{".env": "T=a", dotenv.DumpFile: dump}
	return append(apps,
		application{files: all, Environment: texts{"T": "given"}},
		application{files: all, Environment: texts{"T": ""}},
		application{files: all, Environment: texts{"T": `"given"`}},
		application{files: all, Environment: texts{"APP_ENV": "prod"}, Args: []string{"--env=prod"}},
		application{files: texts{".env.dist": "T=a"}},
		application{files: texts{".env": "APP_ENV=prod\nT=a", ".env.prod": "T=b"}},
		application{files: texts{".env": "T=a", ".env.local": "APP_ENV=prod", ".env.prod.local": "T=b"}},
		application{files: texts{".env": "H=a", ".env.local": "T=${H}"}},
		application{files: texts{".env": "H=a\nT=${H}"}, Environment: texts{"H": "$b"}},
		application{files: texts{".env": "H=a\nT=${H}", ".env.local": "H=b"}, refusedBy: "symfony"},
		application{files: texts{".env": "APP_ENV=$(true)\nT=a"}, refusedBy: "symfony"},
		application{files: dumped},
		application{files: dumped, Environment: texts{"APP_ENV": "prod"}},
		application{files: dumped, Environment: texts{"APP_ENV": "dev"}},
	)
}

// generatedApplications have no command but "true". No two variables use each other: Symfony's values would then
// grow beyond any memory.
func generatedApplications(r *rand.Rand, count int) (apps []application) {
	one := func(of ...string) string { return of[r.IntN(len(of))] }
	file := func() (text string) {
		text = one("", "I=\n", "I=i\n", "I='$i'\n", "I=${J}\n")
		for range 1 + r.IntN(4) {
			quote := one("", "", `"`, `"`, "'")
			text += one("T=", "T=", "T=", "H=", "H=", "A=", "export T=", "# T=", " H=", "H = ") + quote
			for range r.IntN(4) {
				text += one("a", "b", "c", "${H}", "${H}", "${I}", "$H", "$I", "${H:-d}", "${I:-e}",
					one(" ", "#", " #", "$", "{", "}", "=", ":-", `"`, "'", "\n", "\nT=f", "${I:=g}", "$(true)"),
					one(`\`, `\\`, `\"`, `\'`, `\$`, `\n`, `\t`))
			}
			text += quote + one("\n", "\n", "\n", "\r\n", " \n", " # it's\n")
		}
		return text + one("", "", "", "I=late")
	}
	for range count {
		app := application{files: texts{".env": file()}, refusedBy: "?"}
		if r.IntN(4) == 0 {
			app.files[".env.local"] = file()
		}
		if r.IntN(4) == 0 {
			app.Environment = texts{one("H", "I"): one("", "given", "$I", `a\\b`)}
		}
		apps = append(apps, app)
	}
	return apps
}

// valuesOf returns nil for an application whose files the framework refuses. LARAVEL_SUITE and SYMFONY_SUITE choose
// other versions.
func valuesOf(t *testing.T, framework string, apps []application) (values []*[]byte) {
	output := func(input []byte, args ...string) string {
		cmd := exec.CommandContext(t.Context(), args[0], args[1:]...)
		cmd.Stdin, cmd.Stderr = bytes.NewReader(input), t.Output()
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("%q: %v: %s", args, err, out)
		}
		return strings.TrimSpace(string(out))
	}

	root := output(nil, "../../scripts/framework.sh", framework, os.Getenv(strings.ToUpper(framework)+"_SUITE"))
	php := output(nil, os.Getenv("POGOD_PHP_CONFIG"), "--php-binary")
	out := output(must(json.Marshal(apps)), php, "-d", "memory_limit=128M", "-d", "include_path="+root+"/share/php",
		"testdata/dotenv.php", framework)
	if err := json.Unmarshal([]byte(out), &values); err != nil || len(values) != len(apps) {
		t.Fatalf("%v: %.1000s", err, out)
	}
	return values
}

func TestDotenvGivesTheFrameworksValueOrNamesTheLine(t *testing.T) {
	t.Parallel()
	namesLine := regexp.MustCompile(`/\.env[.\w]*:[1-9]\d*: `)
	for framework, script := range (texts{"laravel": "artisan", "symfony": "bin/console"}) {
		apps, top := append(chosenApplications(), generatedApplications(testseed.Rand(0), 400)...), t.TempDir()
		for i := range apps {
			apps[i].Dir = filepath.Join(top, strconv.Itoa(i))
			if err := os.MkdirAll(filepath.Join(apps[i].Dir, script), 0o700); err != nil {
				t.Fatal(err)
			}
			for name, text := range apps[i].files {
				harness.WriteFile(t, filepath.Join(apps[i].Dir, name), []byte(text))
			}
		}

		agreed := 0
		for i, want := range valuesOf(t, framework, apps) {
			app, environment := apps[i], texts{}
			maps.Copy(environment, app.Environment)
			got, err := dotenv.Read(app.Dir, script+" "+strings.Join(app.Args, " "), environment).Get("T")
			mustRefuse := strings.Contains(app.refusedBy, framework)

			switch {
			case err != nil && (!namesLine.MatchString(err.Error()) || strings.Contains(err.Error(), "secret")),
				err != nil && want != nil && !mustRefuse && app.refusedBy != "?", err == nil && mustRefuse:
				t.Errorf("%s, %q, %q: %q, %v", framework, app.files, app.Environment, got, err)
			case err != nil || want == nil:
			case got != string(*want):
				t.Errorf("%s, %q, %q: %q, and not %q", framework, app.files, app.Environment, got, *want)
			default:
				agreed++
			}
		}
		if t.Logf("%s: %d of %d have a value in both", framework, agreed, len(apps)); agreed < len(apps)/5 {
			t.Error("that is too few")
		}
	}
}
