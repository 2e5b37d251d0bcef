package cli

import (
	"context"
	"errors"
	"net"
	"os"
	"strings"
	"syscall"
	"testing"

	"pogod/server/config"
)

func TestWebHost(t *testing.T) {
	t.Parallel()
	if code, _, errs := run(Deps{}, "web-host"); code != ExitFailed || errs != "pogod: this binary has no server\n" {
		t.Error(code, errs)
	}
	d := Deps{WebHost: func(context.Context) error { return errors.New("no listener") }}
	if code, _, errs := run(d, "web-host"); code != ExitFailed || errs != "pogod: no listener\n" {
		t.Error(code, errs)
	}
}

func TestServe(t *testing.T) { // not parallel: it changes the working directory
	dir := t.TempDir()
	t.Chdir(dir)
	for _, v := range []string{
		"POGOD_DATA_DIR", "POGOD_LOG_LEVEL", "POGOD_WEB_LISTEN", "POGOD_ADMIN_LISTEN", "POGOD_CLUSTER_LISTEN",
		"POGOD_CLUSTER_ADVERTISE",
	} {
		t.Setenv(v, "")
	}
	var got *config.Config
	d := Deps{Serve: func(_ context.Context, c *config.Config, _ func() (*config.Config, error)) error {
		got = c
		return nil
	}}
	code, out, errs := run(d, "serve")
	if code != 0 || out+errs != "" || got.File != "" || got.Node.Mode != config.ModeProduction {
		t.Error(code, out, errs, got)
	}

	code, _, errs = run(d, "serve", "--app", "shop", "--data", "d")
	if code != 0 || got.PHP.App != dir+"/shop" || got.Node.DataDir != dir+"/d" {
		t.Error(code, errs, got)
	}

	code, _, errs = run(d, "serve", "--config", "nowhere.toml")
	if code != ExitFailed || strings.Count(errs, "\n") != 1 || !strings.Contains(errs, "nowhere.toml: no such file") {
		t.Error(code, errs)
	}
	const text = "[web]\nlisten = '127.0.0.1:1'\ndomains = ['a.example']\nprocesses = 3\n"
	if err := os.WriteFile("pogod.toml", []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	if code, out, errs := run(d, "serve"); code != 0 || out != "" || got.Web.Processes != 3 ||
		!strings.HasPrefix(errs, "pogod: pogod.toml:2: [web] listen has no effect beside domains") {
		t.Error(code, out, errs, got)
	}
	if err := os.WriteFile("other.toml", []byte("[web]\nprocess = 3\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	want := "pogod: other.toml:2:1: unknown key \"process\" in [web]: did you mean \"processes\"?\n" +
		"  2 | process = 3\n    | ^^^^^^^\n"
	if code, out, errs := run(d, "serve", "--config", "other.toml"); code != ExitFailed || out != "" || errs != want {
		t.Error(code, out, errs)
	}
	d.Serve = func(context.Context, *config.Config, func() (*config.Config, error)) error {
		return errors.New("the data directory is locked by process 7")
	}

	code, _, errs = run(d, "serve")
	if code != ExitFailed || !strings.HasSuffix(errs, "pogod: the data directory is locked by process 7\n") {
		t.Error(code, errs)
	}
	if code, _, errs := run(Deps{}, "serve"); code != ExitFailed || !strings.Contains(errs, "no server in it") {
		t.Error(code, errs)
	}

	// SIGTERM ends the context, and a server that then returns nil is done.
	d.Serve = func(ctx context.Context, _ *config.Config, _ func() (*config.Config, error)) error {
		if err := syscall.Kill(os.Getpid(), syscall.SIGTERM); err != nil {
			return err
		}
		<-ctx.Done()
		return nil
	}
	if code, _, errs := run(d, "serve"); code != 0 {
		t.Error(code, errs)
	}
}

// The unit restarts a node without end, so its status must say what is wrong.
func TestSystemdLearnsWhyAStartFails(t *testing.T) { // not parallel: it changes the environment
	unit, err := os.ReadFile("../../examples/systemd/pogod.service")
	section, _, _ := strings.Cut(string(unit), "[Service]")
	if !strings.Contains(section, "\nStartLimitIntervalSec=0\n") {
		t.Error("the unit gives up", err)
	}

	t.Chdir(t.TempDir())
	t.Setenv("NOTIFY_SOCKET", "notify")
	manager, err := net.ListenPacket("unixgram", "notify")
	if err := errors.Join(err, os.WriteFile("pogod.toml", []byte("[nod]\n"), 0o600)); err != nil {
		t.Fatal(err)
	}
	defer manager.Close()

	code, _, _ := run(Deps{}, "serve")
	if _, err := manager.WriteTo([]byte("nothing"), manager.LocalAddr()); err != nil { // so that the read cannot hang
		t.Fatal(err)
	}
	message := make([]byte, 4096)
	n, _, err := manager.ReadFrom(message)
	if got := string(message[:n]); code != ExitFailed || !strings.HasPrefix(got, "STATUS=failed: pogod.toml:1:") {
		t.Error(code, got, err)
	}
}

func TestANodeWithoutAFileOpensNothingThatCaddyCloses(t *testing.T) { // not parallel: it changes the working directory
	const guarded = ":80 {\n root * public\n basic_auth\n php_server\n}"
	d := Deps{HasPHP: true, Serve: func(context.Context, *config.Config, func() (*config.Config, error)) error {
		return nil
	}}
	for _, c := range []struct {
		files map[string]string
		said  string
	}{
		{map[string]string{"Caddyfile": guarded}, "Caddyfile:3: basic_auth"},
		{map[string]string{"Caddyfile": guarded, "pogod.toml": ""}, ""},
		{map[string]string{"Caddyfile": strings.Replace(guarded, "basic_auth", "encode gzip", 1)}, ""},
	} {
		c.files["public/index.php"] = ""
		laid(t, c.files)
		if code, _, errs := run(d, "serve"); (code == ExitDone) != (c.said == "") || !strings.Contains(errs, c.said) {
			t.Errorf("%v: %d %s", c.files, code, errs)
		}
	}
}

func TestDataLeavesItsRelease(t *testing.T) { // not parallel: it changes the working directory
	top := laid(t, map[string]string{
		"releases/1/.pogod/node.json": `{"id":"a"}`, "releases/1/.pogod-backups/b": "",
		"releases/2/.pogod/node.json": `{"id":"b"}`,
	})
	var data string
	d := Deps{Serve: func(_ context.Context, c *config.Config, _ func() (*config.Config, error)) error {
		data = c.Node.DataDir
		return nil
	}}

	for _, release := range []string{"1", "1", "2"} {
		t.Chdir(top + "/releases/" + release)
		if code, _, errs := run(d, "serve"); code != ExitDone || data != top+"/.pogod" {
			t.Errorf("release %s has its data in %s: %s", release, data, errs)
		}
	}
	for _, name := range []string{".pogod-backups/b", "releases/1/.pogod/node.json", "releases/2/.pogod.old"} {
		if _, err := os.Stat(top + "/" + name); err != nil {
			t.Error(err)
		}
	}
}
