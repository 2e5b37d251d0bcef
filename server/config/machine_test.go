package config

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestMissingPages looks for what the web side needs, as it comes to be there bit by bit.
func TestMissingPages(t *testing.T) {
	t.Parallel()
	app := t.TempDir()
	c := &Config{PHP: PHP{App: app}, Web: Web{Enabled: true, Root: filepath.Join(app, "public"), Index: "index.php"}}
	worker := &Config{PHP: c.PHP, Web: c.Web}
	worker.Web.Worker = filepath.Join(app, "worker.php")
	says := func(when string, c *Config, want string) {
		t.Helper()
		got := ""
		if err := c.MissingPages(); err != nil {
			got = strings.ReplaceAll(err.Error(), app, "APP")
		}
		if got != want {
			t.Errorf("%s: it says %q, want %q", when, got, want)
		}
	}
	const noRoot = "no page can be answered: [web] root must be a directory, but there is no APP/public: " +
		"make it, or name another"
	says("nothing", c, noRoot)
	says("nothing", worker, noRoot)
	if err := os.Mkdir(c.Web.Root, 0o700); err != nil {
		t.Fatal(err)
	}
	says("a root", c, "paths that are not files get 404: "+
		"[web] index must be a PHP file, but there is no APP/public/index.php: write it, or name another")
	says("a root", worker, "no page can be answered: "+
		"[web] worker must be a PHP file, but there is no APP/worker.php: write it, or name another")
	for _, file := range []string{filepath.Join(c.Web.Root, "index.php"), worker.Web.Worker} {
		if err := os.WriteFile(file, nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	says("all", c, "")
	says("all", worker, "")
}

// TestScriptsWithoutATable has the scripts that run by themselves as long as there is no file.
func TestScriptsWithoutATable(t *testing.T) {
	t.Parallel()
	app := t.TempDir()
	for _, tc := range []struct {
		script, idle string
		named        Config
	}{
		{
			"queue-worker.php", "queue-worker.php does not run: pogod.toml has no [[worker]] table; add one",
			Config{Workers: []Worker{{}}},
		},
		{
			"dispatch-worker.php", "dispatch-worker.php does not run: pogod.toml has no [[pool]] table; add one",
			Config{Pools: []Pool{{}}},
		},
	} {
		bare := Config{PHP: PHP{App: app}}
		file := bare
		file.File = "pogod.toml"
		if bare.ScriptsMoved() || file.IdleScript() != nil {
			t.Errorf("%s is not there, and missed", tc.script)
		}

		path := filepath.Join(app, tc.script)
		if err := os.WriteFile(path, nil, 0o600); err != nil {
			t.Fatal(err)
		}
		if !bare.ScriptsMoved() || file.ScriptsMoved() {
			t.Errorf("%s has come: it counts without a file alone", tc.script)
		}
		if err := file.IdleScript(); err == nil || err.Error() != tc.idle || bare.IdleScript() != nil {
			t.Errorf("%s: %v, and without a file %v", tc.script, err, bare.IdleScript())
		}

		tc.named.PHP.App = app
		if tc.named.ScriptsMoved() {
			t.Errorf("%s runs, and counts as new", tc.script)
		}
		tc.named.File = file.File
		if err := tc.named.IdleScript(); err != nil {
			t.Errorf("%s has a table: %v", tc.script, err)
		}
		if err := os.Remove(path); err != nil {
			t.Fatal(err)
		}
	}
}

func TestCheckOfDomains(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	file := "[web]\ndomains = ['shop.test']\nlisten = ':8080'\nacme_root = 'missing.pem'\n"
	if err := os.WriteFile(dir+"/pogod.toml", []byte(file), 0o600); err != nil {
		t.Fatal(err)
	}

	c, err := Check(Options{File: dir + "/pogod.toml", Dir: dir, Env: vars{}.lookup})
	if err == nil || !strings.Contains(err.Error(), "acme_root must be a PEM file") {
		t.Fatal(err)
	}
	if len(c.Inert) != 1 || !strings.Contains(c.Inert[0], "pogod.toml:3: [web] listen has no effect") {
		t.Error(c.Inert)
	}
}
