package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"pogod/server/cli/remote"
	"pogod/server/config"
)

func TestDefaultAddress(t *testing.T) { // not parallel: it changes the environment
	address, _ := withFailed(t, 0, 0)
	t.Setenv("POGOD_ADMIN_LISTEN", strings.TrimPrefix(address, "http://"))
	t.Setenv(remote.AdminEnv, "")

	// A node that is named and down is never replaced by the one that happens to listen.
	for _, c := range []struct {
		file, dataDir string
		args          []string
		code          int
	}{
		{"other", "", nil, ExitDone},
		{"pogod.toml", "", nil, ExitUnreachable},
		{".pogod", "", nil, ExitUnreachable},
		{"other", "data", nil, ExitUnreachable},
		{"other", "", []string{"--data", "data"}, ExitUnreachable},
		{"other", "", []string{"--config", "other"}, ExitUnreachable},
	} {
		t.Chdir(t.TempDir())
		t.Setenv("POGOD_DATA_DIR", c.dataDir)
		if err := os.WriteFile(c.file, nil, 0o600); err != nil {
			t.Fatal(err)
		}
		if code, out, errs := run(Deps{}, append([]string{"queue", "ls"}, c.args...)...); code != c.code {
			t.Errorf("%+v: %d %q %q", c, code, out, errs)
		}
	}
}

func TestFormerFlagValues(t *testing.T) {
	t.Parallel()
	address, _ := withFailed(t, 3, 10)
	for _, c := range []struct {
		args []string
		code int
		out  string
	}{
		{[]string{"peek", "mail", "--state", "suspect"}, ExitDone, "no suspect job\n"},
		{[]string{"purge", "mail", "--error", ""}, ExitUsage, ""},
		{[]string{"retry", "mail", "--all", "--error", "a", "--error", ""}, ExitUsage, ""},
		{[]string{"retry", "mail", "--all", "--error", ""}, ExitDone, "3 failed jobs retried\n"},
	} {
		code, out, errs := run(Deps{}, append([]string{"queue", "--admin", address}, c.args...)...)
		if code != c.code || out != c.out {
			t.Errorf("%q: %d %q %q", c.args, code, out, errs)
		}
	}
}

// Programs find threads in the JSON. People see only the present name.
func TestShowFormerKeys(t *testing.T) { // not parallel: it changes the working directory
	t.Chdir(t.TempDir())
	file := "[web]\nthreads = 3\n[[worker]]\nprocesses = 5\n[[pool]]\nthreads = 7\n"
	if err := os.WriteFile(config.DefaultFile, []byte(file), 0o600); err != nil {
		t.Fatal(err)
	}

	var doc struct{ Settings []config.Setting }
	_, out, errs := run(Deps{}, "config", "show", "--json")
	if err := json.Unmarshal([]byte(out), &doc); err != nil {
		t.Fatal(err, errs)
	}
	values := map[string]string{}
	for _, s := range doc.Settings {
		values[s.Key] += fmt.Sprint(s.Value)
	}
	if values["threads"] != "357" || values["processes"] != "357" {
		t.Error(out)
	}

	if _, out, _ = run(Deps{}, "config", "show"); strings.Contains(out, "threads =") {
		t.Error(out)
	}
}
