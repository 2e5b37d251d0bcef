package cli

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/server/cli/remote"
)

// onSocket serves a node over a socket in a new directory, and returns both.
func onSocket(t *testing.T, name string) (dir, socket string) {
	t.Helper()
	dir, err := os.MkdirTemp("", "p") // t.TempDir is too long for a socket
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	socket = filepath.Join(dir, name)
	ln, err := net.Listen("unix", socket)
	if err != nil {
		t.Fatal(err)
	}
	a := newAdmin(ln, &queued{}, nil)
	start(t, a)
	return dir, socket
}

// --admin goes over --config and --data, these over POGOD_ADMIN, and that over the
// configuration of the working directory.
func TestWhichNodeIsAsked(t *testing.T) { // not parallel: it changes the environment
	home, socket := onSocket(t, "pogod-admin.sock")
	t.Setenv("POGOD_ADMIN_LISTEN", "127.0.0.1:0") // a node of this machine is not to answer
	other := t.TempDir()
	file := filepath.Join(other, "pogod.toml")
	if err := os.WriteFile(file, fmt.Appendf(nil, "[admin]\nsocket = %q\n", socket), 0o600); err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct {
		in, env string
		args    []string
		code    int
	}{
		{other, "", nil, 0}, // its pogod.toml
		{home, "", nil, ExitUnreachable},
		{home, "", []string{"--config", file}, 0},
		{other, "", []string{"--data", "nowhere"}, 0}, // the file says where the socket is
		{home, "", []string{"--data", home}, 0},
		{home, "", []string{"--data", "."}, 0},
		{home, "", []string{"--admin", socket}, 0},
		{home, "", []string{"--admin", "unix:" + socket}, 0},
		{home, "", []string{"--admin", "./pogod-admin.sock"}, 0},
		{home, socket, nil, 0},
		{other, "127.0.0.1:1", nil, ExitUnreachable},
		{home, "127.0.0.1:1", []string{"--config", file}, 0},
		{home, "127.0.0.1:1", []string{"--data", home}, 0},
		{home, "127.0.0.1:1", []string{"--data", other, "--admin", socket}, 0},
		{home, socket, []string{"--config", "none.toml"}, ExitFailed},
	} {
		t.Chdir(c.in)
		t.Setenv(remote.AdminEnv, c.env)
		if code, out, errs := run(Deps{}, append([]string{"queue", "ls"}, c.args...)...); code != c.code {
			t.Errorf("in %s with %s=%s %q: %d %q %q", c.in, remote.AdminEnv, c.env, c.args, code, out, errs)
		}
	}
}

// A command says why it cannot use a socket, and what to do.
func TestSocketThatDoesNotAnswer(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	dead := filepath.Join(dir, "dead")
	ln, err := net.ListenUnix("unix", &net.UnixAddr{Name: dead, Net: "unix"})
	if err != nil {
		t.Fatal(err)
	}
	ln.SetUnlinkOnClose(false)
	ln.Close()
	for _, args := range [][]string{{"queue", "ls"}, {"queue", "push", "mail", "a"}, {"status"}} {
		for socket, want := range map[string]string{
			dead: "the node that made this socket has exited; " +
				"start it with \"pogod serve\", or say with --config or --data which node you mean",
			filepath.Join(dir, "none"): "there is no such socket; start one with \"pogod serve\"",
		} {
			code, out, errs := run(Deps{}, append(args, "--admin", socket)...)
			if code != ExitUnreachable || out != "" || !strings.Contains(errs, "no node answers at "+socket+": "+want) {
				t.Errorf("%q: %d %q %q", args, code, out, errs)
			}
		}
	}
}

func TestACommandSaysThatItIgnoresTheURLOfApplications(t *testing.T) { // not parallel: it changes the environment
	home, socket := onSocket(t, "pogod-admin.sock")
	t.Chdir(home)
	t.Setenv("POGOD_DATA_DIR", home)
	t.Setenv("POGOD_ADMIN_LISTEN", "127.0.0.1:1")

	for _, c := range []struct {
		url   string
		args  []string
		warns bool
	}{
		{"", nil, false},
		{"http://127.0.0.1:2", nil, true},
		{"http://127.0.0.1:2, http://127.0.0.1:1/", nil, false},
		{"http://127.0.0.1:2", []string{"--admin", socket}, false},
		{"http://127.0.0.1:2", []string{"--data", home}, false},
	} {
		t.Setenv("POGOD_URL", c.url)
		code, _, errs := run(Deps{}, append([]string{"queue", "ls"}, c.args...)...)
		if code != 0 || strings.Contains(errs, "commands ignore POGOD_URL") != c.warns {
			t.Errorf("with %q and %q: %d %q", c.url, c.args, code, errs)
		}
	}
}
