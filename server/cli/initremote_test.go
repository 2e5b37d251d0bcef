package cli

import (
	"strings"
	"testing"

	"pogod/server/cli/local"
	"pogod/server/config"
)

func TestInitForRemoteWorkers(t *testing.T) { // not parallel: it changes the environment
	t.Setenv("POGOD_ADMIN_LISTEN", "127.0.0.1:0")
	t.Chdir(t.TempDir())

	if code, out, errs := run(Deps{}, "init", "--remote", "--outbox"); code != ExitUsage {
		t.Error(code, out, errs)
	}
	_, out, errs := run(Deps{}, "init", "--remote", "--dry-run")
	if !strings.HasSuffix(out, "init --remote\n") || strings.Contains(out, "TOKEN") || local.Exists("pogod.toml") {
		t.Error("the dry run:", out, errs)
	}

	_, out, errs = run(Deps{}, "init", "--remote")
	if !strings.Contains(out, "POGOD_TOKEN=") || !strings.Contains(out, "pogod work -- php artisan queue:work") {
		t.Fatal(out, errs)
	}
	c, err := config.Check(config.Options{File: "pogod.toml"})
	if err != nil {
		t.Fatal(err)
	}
	if c.Node.Mode != config.ModeProduction || c.Web.Enabled || len(c.Workers) > 0 || c.Admin.Tokens[0].Role != "app" {
		t.Errorf("%+v", c)
	}

	// A second token would not be in the file.
	code, out, errs := run(Deps{}, "init", "--remote")
	if code != ExitFailed || out != "" || !strings.Contains(errs, "pogod admin token") {
		t.Error(code, out, errs)
	}
}
