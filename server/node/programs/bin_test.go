package programs

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestBinIsFirstInPathOnlyIfItIsSafe(t *testing.T) {
	t.Parallel()
	chmod := func(name string, mode os.FileMode) func(string) error {
		return func(home string) error { return os.Chmod(filepath.Join(home, name), mode) }
	}
	for name, c := range map[string]struct {
		data    string
		change  func(home string) error
		refusal string
	}{
		"private":               {"var/a b", chmod("var", 0o755), ""},
		"sticky":                {"var/data", chmod("var", 0o777|os.ModeSticky), ""},
		"in a shared app":       {"app/data", chmod("app", 0o775), ""},
		"shared data":           {"app/data", chmod("app/data", 0o770), "another user can write"},
		"shared above":          {"var/data", chmod("var", 0o757), "another user can write"},
		"shared beside the app": {"ap/data", chmod("ap", 0o777), "another user can write"},
		"open bin":              {"var/data", chmod("var/data/"+binName, 0o755), "only this user"},
		"no execution":          {"var/data", chmod("var/data/"+binName+"/php", 0o600), "cannot be started"},
		"colon":                 {"var/a:b", chmod("var", 0o755), "colon"},
		"a link": {"var/data", func(home string) error {
			dir := filepath.Join(home, "var/data", binName)
			return errors.Join(os.Rename(dir, dir+"2"), os.Symlink(dir+"2", dir))
		}, "only this user"},
		"another owner": {"var/data", func(home string) error {
			return os.Chown(filepath.Join(home, "var"), 65534, 65534)
		}, "another user can write"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			home, err := filepath.EvalSymlinks(t.TempDir())
			b := Bin{Data: filepath.Join(home, c.data), App: filepath.Join(home, "app")}
			dir := filepath.Join(b.Data, binName)
			err = errors.Join(err, os.MkdirAll(b.App, 0o700), os.MkdirAll(dir, 0o700),
				os.Chmod(home, 0o755), os.Chmod(b.App, 0o755),
				os.WriteFile(filepath.Join(dir, "php"), nil, 0o700))
			if err != nil {
				t.Fatal(err)
			}
			if err := c.change(home); errors.Is(err, os.ErrPermission) {
				t.Skip("needs root:", err)
			} else if err != nil {
				t.Fatal(err)
			}

			path, err := b.FirstIn("/usr/bin:" + dir + ":/bin")
			if c.refusal == "" && path != dir+":/usr/bin:/bin" ||
				c.refusal != "" && (err == nil || !strings.Contains(err.Error(), c.refusal)) {
				t.Errorf("%q, %v", path, err)
			}
		})
	}
}

func TestOpenedBinIsMadeAnew(t *testing.T) {
	t.Parallel()
	b := Bin{Data: t.TempDir()}
	b.App = b.Data
	dir, err := b.create()
	planted := filepath.Join(dir, "ls")
	if err := errors.Join(err, os.Chmod(dir, 0o775), os.WriteFile(planted, nil, 0o700)); err != nil {
		t.Fatal(err)
	}

	if _, err := b.create(); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(planted); !errors.Is(err, os.ErrNotExist) {
		t.Error("another user's program would be first in PATH:", err)
	}
}
