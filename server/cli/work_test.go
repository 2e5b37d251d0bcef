package cli

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/server/cli/remote"
	"pogod/server/config"
)

// A supervisor that knew fewer nodes than its workers would fall silent with those, and lose its jobs.
func TestASupervisorReadsEachListOfNodesThatPHPReads(t *testing.T) {
	t.Setenv("POGOD_URL", "")
	_ = os.Unsetenv("POGOD_URL")
	for value, want := range map[string]string{
		`http://a:1,http://b:2 # both`: "[http://a:1 http://b:2]",
		`"http://a:1, http://b:2"`:     "[http://a:1 http://b:2]",
		`'http://a:1 https://b' # "x"`: "[http://a:1 https://b]",
		`http://a:1;http://b:2;`:       "[http://a:1 http://b:2]",
		`http://a/p;http://b/p`:        "[http://a/p http://b/p]",
		`http://a/p,q;r`:               "[http://a/p,q;r]",
		`"http://${A}:${NO_PORT:-1}"`:  "[http://b:1]",
		"\"http://a:1,\nhttp://b:2\"":  "[http://a:1 http://b:2]",
	} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, ".env"), []byte("A=\"b\"\nPOGOD_URL="+value+"\r\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		app, err := remote.OfApplication(dir, variablesOf(&config.Command{Directory: dir}).Get)
		if err != nil || fmt.Sprint(app.URLs) != want {
			t.Errorf("%s: %v, %v", value, app.URLs, err)
		}
	}
}

func TestASupervisorFindsWhatItsFirstCommandFinds(t *testing.T) { // not parallel: it changes the environment
	dir := t.TempDir()
	for name, text := range map[string]string{
		"bin/console": "", ".env": "POGOD_URL=http://dev", ".env.prod": "POGOD_URL=http://prod",
		".env.odd": "POGOD_TOKEN=$(cat secret)",
	} {
		path := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)); err != nil {
			t.Fatal(err)
		}
	}

	type variables = map[string]string
	for _, c := range []struct {
		own     variables
		command config.Command
		want    string
	}{
		{want: "//dev"},
		{own: variables{"APP_ENV": "prod"}, want: "//prod"},
		{command: config.Command{Env: variables{"APP_ENV": "prod"}}, want: "//prod"},
		{command: config.Command{Args: []string{"bin/console", "-e", "prod"}}, want: "//prod"},
		{command: config.Command{Line: "sh -e bin/console"}, want: "//dev"},
		{command: config.Command{Env: variables{"POGOD_URL": "http://its"}}, want: "//its"},
		{variables{"POGOD_URL": "http://own"}, config.Command{Env: variables{"POGOD_URL": "http://its"}}, "//own"},
		{own: variables{"POGOD_URL": ""}, want: "is empty in the environment"},
		{own: variables{"APP_ENV": "odd"}, want: ".env.odd:1: POGOD_TOKEN has a form"},
	} {
		for _, name := range []string{"APP_ENV", "POGOD_URL", "POGOD_TOKEN"} {
			t.Setenv(name, c.own[name])
			if _, isSet := c.own[name]; !isSet {
				_ = os.Unsetenv(name)
			}
		}
		c.command.Directory = dir
		app, err := remote.OfApplication(dir, variablesOf(&c.command).Get)
		if got := fmt.Sprint(app.URLs, err); !strings.Contains(got, c.want) {
			t.Errorf("%+v: %s", c, got)
		}
	}
}
