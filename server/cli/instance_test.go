package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/server/cli/local"
	"pogod/server/cli/remote"
	"pogod/server/config"
)

const shop = local.Instance("shop")

// withInstance makes a machine whose own node runs, and a stopped instance. The working directory is a release of the
// instance's application, with a pogod.toml that names the machine's node. It returns the socket of that node.
func withInstance(t *testing.T) (machines string) {
	t.Helper()
	root, machines := onSocket(t, "machine.sock")
	ofMachine := fmt.Sprintf("[admin]\nsocket = %q\nlisten = \"127.0.0.1:0\"\n", machines)
	onMachine(t, filepath.Join(root, "machine.toml"), ofMachine)
	old := local.InstanceRoot
	local.InstanceRoot = root
	t.Cleanup(func() { local.InstanceRoot = old })

	app := filepath.Join(root, "shop")
	release := filepath.Join(app, "releases", "1")
	err := errors.Join(os.MkdirAll(release, 0o755), os.MkdirAll(local.InstancesDir(), 0o755),
		os.MkdirAll(filepath.Dir(shop.Socket()), 0o755), os.Symlink(app, shop.Link()),
		os.Symlink(release, filepath.Join(root, "www")),
		os.WriteFile(filepath.Join(release, "pogod.toml"), []byte(ofMachine), 0o644))
	if err != nil {
		t.Fatal(err)
	}
	configureShop(t, "", "")

	t.Chdir(filepath.Join(root, "www"))
	t.Setenv(remote.AdminEnv, "")
	t.Setenv(socketEnv, "")
	return machines
}

// configureShop writes a good configuration, with one text replaced.
func configureShop(t *testing.T, from, to string) {
	t.Helper()
	text := fmt.Sprintf("[node]\nsocket = %q\n[web]\nenabled = false\n[admin]\nlisten = \"127.0.0.1:0\"\n", shop.Socket())
	if err := os.WriteFile(shop.File(), []byte(strings.Replace(text, from, to, 1)), 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestACommandAsksOnlyTheInstance(t *testing.T) { // not parallel: it changes the environment
	machines := withInstance(t)
	expect := func(what string, want int, text string, flags ...string) {
		t.Helper()
		code, out, errs := run(Deps{}, append([]string{"queue", "ls"}, flags...)...)
		if code != want || !strings.Contains(errs, text) {
			t.Errorf("%s: %d %s%s", what, code, out, errs)
		}
	}

	expect("stopped", ExitUnreachable, "sudo systemctl start pogod@shop")
	expect("the machine's, by its file", ExitDone, "", "--config", local.MachineFile)
	if b, _, errs := runPHP("php", "-v"); b == nil || b.variable(socketEnv) != "" {
		t.Errorf("php is told of a node: %+v %s", b, errs)
	}

	_, running := onSocket(t, "admin.sock")
	own := filepath.Join(filepath.Dir(shop.Socket()), "pogod-admin.sock")
	if err := os.Symlink(running, own); err != nil {
		t.Fatal(err)
	}
	expect("running", ExitDone, "")

	t.Setenv(remote.AdminEnv, own)
	expect("the variable names it", ExitDone, "")
	t.Setenv(remote.AdminEnv, machines)
	expect("the variable names another", ExitUsage, "belongs to the instance shop")
	expect("the machine's, by its socket", ExitDone, "", "--admin", machines)

	t.Chdir(local.InstanceRoot)
	expect("the variable, outside the application", ExitDone, "")
	t.Setenv(remote.AdminEnv, "")
	if err := os.Remove(own); err != nil {
		t.Fatal(err)
	}
	expect("outside the application", ExitDone, "")
}

func TestAUserOutsideTheInstancesGroup(t *testing.T) { // not parallel: it changes the user
	t.Chdir("/")
	withoutRoot(t)
	withInstance(t)
	if err := os.Chmod(shop.File(), 0); err != nil {
		t.Fatal(err)
	}

	for _, args := range [][]string{{"queue", "ls"}, {"status", "--token", "of-another"}, {"doctor"}} {
		if _, out, errs := run(Deps{}, args...); !strings.Contains(out+errs, "sudo -u pogod-shop pogod") {
			t.Errorf("%s: %s%s", args, out, errs)
		}
	}
	if b, _, errs := runPHP("--config", shop.File(), "php", "-v"); b == nil || b.variable(socketEnv) != shop.Socket() {
		t.Errorf("%+v %s", b, errs)
	}
}

func TestWhatAnInstanceRefuses(t *testing.T) { // not parallel: it changes the environment
	withInstance(t)
	if code, out, errs := run(Deps{}, "config", "check", shop.File()); code != ExitDone {
		t.Fatal(out, errs)
	}

	for _, c := range []struct{ from, to, want string }{
		{"pogod.sock", "other.sock", "[node] socket must be"},
		{"enabled = false", "", "[web] listen is 127.0.0.1:8080, but the default ports"},
		{"127.0.0.1:0", "localhost:8083", "[admin] listen is localhost:8083, but the default ports"},
		{"[web]", "mode = \"development\"\n[web]", "development mode without a token"},
		{"[web]", "[[websocket.app]]\nid = 'a'\nkey = 'k'\nsecret = 'a-long-secret'\n[web]", "[websocket] listen"},
	} {
		configureShop(t, c.from, c.to)
		for _, args := range [][]string{{"serve", "--config", shop.File()}, {"config", "check", shop.File()}} {
			if code, out, errs := run(Deps{}, args...); code != ExitFailed || !strings.Contains(errs, c.want) {
				t.Errorf("%s with %s: %d %s%s", args[0], c.to, code, out, errs)
			}
		}
	}
}

// The mode changes without a restart.
func TestAReloadDoesNotOpenAnInstance(t *testing.T) { // not parallel: it changes the environment
	withInstance(t)
	reload := func(_ context.Context, _ *config.Config, again func() (*config.Config, error)) error {
		configureShop(t, "[web]", "mode = \"development\"\n[web]")
		_, err := again()
		return err
	}

	if _, _, errs := run(Deps{Serve: reload}, "serve", "--config", shop.File()); !strings.Contains(errs, "a token") {
		t.Error(errs)
	}
}

func TestCommandsThatNeedTheIncludedFile(t *testing.T) { // not parallel: it changes the environment
	withInstance(t)
	configureShop(t, "[web]", "include = 'missing.toml'\n[web]")

	for command, needs := range map[string]bool{"queue ls": false, "ws channels": true, "web explain /": true} {
		_, _, errs := run(Deps{}, append(strings.Fields(command), "--config", shop.File())...)
		if strings.Contains(errs, "missing.toml") != needs {
			t.Errorf("%s: %s", command, errs)
		}
	}
}
