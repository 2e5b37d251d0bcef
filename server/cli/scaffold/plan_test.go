package scaffold

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/server/config"
)

func directory(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for path, text := range files {
		if err := (Change{Path: path, Text: text}).Write(dir); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// prepare writes the plan of a directory, and checks that nothing is left to write.
func prepare(t *testing.T, dir string) (kind Kind, written string) {
	t.Helper()
	p, err := Look(dir, Listen{}, "")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range p.Changes {
		if err := c.Write(dir); err != nil {
			t.Fatal(err)
		}
		written += " " + c.Path
	}

	if again, err := Look(dir, Listen{}, ""); err != nil || len(again.Changes) > 0 {
		t.Errorf("the second time: %+v %v", again, err)
	}
	return p.Kind, strings.TrimSpace(written)
}

func TestLook(t *testing.T) {
	t.Parallel()
	const usual = "queue-worker.php pogod.toml"
	for _, c := range []struct {
		files, written, index string
		kind                  Kind
	}{
		{"", "public/index.php " + usual, "public/index.php", Empty},
		{"public", "pogod-public/index.php " + usual, "pogod-public/index.php", Plain},
		{"public/index.php queue-worker.php", "pogod.toml", "public/index.php", Plain},
		{"public/index.html", usual, "public/index.php", Plain},
		{"web/index.php public/a.css index.php", usual, "web/index.php", Plain},
		{
			"index.php .env composer.json config.php vendor/autoload.php css/a.css logo.PNG",
			"public/index.php public/css public/logo.PNG " + usual, "public/index.php", Plain,
		},
		{
			"index.php public/a.css", "pogod-public/index.php pogod-public/public " + usual,
			"pogod-public/index.php", Plain,
		},
		{"www/index.php www/vendor/autoload.php", "www/public/index.php " + usual, "www/public/index.php", Plain},
		{"bin/console config/bundles.php public/index.php", usual, "public/index.php", Symfony},
		{"bin/console app/AppKernel.php web/app.php", usual, "web/app.php", Symfony},
		{"artisan bootstrap/app.php public/index.php", "", "", Laravel},
		{"pogod.toml", "", "", Plain},
	} {
		files := map[string]string{ignoreFile: ".pogod"}
		for path := range strings.FieldsSeq(c.files) {
			files[path] = "mine"
		}
		dir := directory(t, files)
		if kind, written := prepare(t, dir); kind != c.kind || written != c.written {
			t.Errorf("%s: %s gets %s", c.files, kind, written)
		}

		for path, want := range files {
			if got, err := os.ReadFile(filepath.Join(dir, path)); string(got) != want {
				t.Errorf("%s: %s has become %q: %v", c.files, path, got, err)
			}
		}
		if c.index == "" {
			continue
		}

		noEnv := func(string) (string, bool) { return "", false }
		cfg, err := config.Check(config.Options{File: filepath.Join(dir, config.DefaultFile), Env: noEnv})
		if err != nil || filepath.Join(cfg.Web.Root, cfg.Web.Index) != filepath.Join(dir, c.index) {
			t.Errorf("%s: %+v %v", c.files, cfg, err)
		}
	}
}

func TestIgnoreFile(t *testing.T) {
	t.Parallel()
	for old, added := range map[string]string{
		"": "/.pogod\n", "a": "\n/.pogod\n", "a\r\nb": "\r\n/.pogod\r\n", "a\r\n": "/.pogod\r\n",
		"# .pogod\n.pogod2\n": "/.pogod\n", "a\r\n.pogod/\r\n": "", "\ufeff/.pogod": "",
	} {
		dir := directory(t, map[string]string{ignoreFile: old})
		prepare(t, dir)
		if got, err := os.ReadFile(filepath.Join(dir, ignoreFile)); string(got) != old+added {
			t.Errorf("%q has become %q: %v", old, got, err)
		}
	}
}

func TestWriteReplacesNothing(t *testing.T) {
	t.Parallel()
	dir := directory(t, map[string]string{"a": "mine"})
	err := Change{Path: "a", Text: "new"}.Write(dir)
	if got, _ := os.ReadFile(filepath.Join(dir, "a")); !errors.Is(err, fs.ErrExist) || string(got) != "mine" {
		t.Errorf("%q %v", got, err)
	}
}
