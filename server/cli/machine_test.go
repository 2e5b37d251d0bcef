package cli

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"pogod/server/cli/local"
	"pogod/server/cli/remote"
)

// onMachine writes the machine's configuration.
func onMachine(t *testing.T, file, text string) {
	t.Helper()
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	oldFile, oldSocket := local.MachineFile, local.MachineSocket
	local.MachineFile, local.MachineSocket = file, filepath.Join(filepath.Dir(file), "pogod.sock")
	t.Cleanup(func() { local.MachineFile, local.MachineSocket = oldFile, oldSocket })
}

// withoutRoot lets the modes of files count until the test ends.
func withoutRoot(t *testing.T) {
	t.Helper()
	if os.Geteuid() != 0 {
		return
	}
	if err := syscall.Seteuid(65534); err != nil {
		t.Skip("there is no other user:", err)
	}
	t.Cleanup(func() {
		if err := syscall.Seteuid(0); err != nil {
			t.Fatal(err)
		}
	})
}

func TestMemberOfTheGroup(t *testing.T) { // not parallel: it changes the user
	t.Chdir("/")
	t.Setenv(remote.AdminEnv, "")
	t.Setenv(socketEnv, "")
	withoutRoot(t)
	dir, socket := onSocket(t, "pogod.sock")
	data, file := filepath.Join(dir, "data"), filepath.Join(dir, "pogod.toml")
	onMachine(t, file, fmt.Sprintf("[node]\ndata_dir = %q\nsocket = %q\n[admin]\nsocket = %q\n",
		data, socket, filepath.Join(data, "admin.sock")))
	if err := os.Mkdir(data, 0); err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct {
		file, socket os.FileMode
		code         int
		want         string
	}{
		{0o600, 0o660, ExitDone, ""},
		{0, 0o660, ExitDone, ""},
		{0o600, 0o060, ExitFailed, "join the group"},
		{0, 0o060, ExitFailed, "join the group"},
		{0o600, 0o600, ExitFailed, "sudo -u"},
	} {
		if err := errors.Join(os.Chmod(file, c.file), os.Chmod(socket, c.socket)); err != nil {
			t.Fatal(err)
		}
		if code, out, errs := run(Deps{}, "queue", "ls"); code != c.code || !strings.Contains(errs, c.want) {
			t.Errorf("%+v: %d %s%s", c, code, out, errs)
		}
		if b, _, errs := runPHP("--config", file, "php", "-v"); b == nil || b.variable(socketEnv) != socket {
			t.Errorf("%+v: %+v %s", c, b, errs)
		}
	}

	if err := os.Chmod(file, 0); err != nil {
		t.Fatal(err)
	}
	if code, out, errs := run(Deps{}, "doctor"); code != ExitDone || !strings.Contains(out, "sudo -u pogod") {
		t.Errorf("%d %s%s", code, out, errs)
	}
}

// The extension looks for the node then, and may find the machine's.
func TestPHPWithoutADataDirectory(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	t.Setenv(socketEnv, "")
	if b, _, errs := runPHP("php", "-v"); b == nil || b.variable(socketEnv) != "" {
		t.Errorf("%+v %s", b, errs)
	}

	if err := os.Mkdir(".pogod", 0o700); err != nil {
		t.Fatal(err)
	}
	if b, _, errs := runPHP("php", "-v"); b == nil || b.variable(socketEnv) != filepath.Join(dir, ".pogod/pogod.sock") {
		t.Errorf("%+v %s", b, errs)
	}
}

func TestDoctorWithAStoppedService(t *testing.T) {
	dir, _ := onSocket(t, "other")
	t.Chdir(dir)
	gone := filepath.Join(dir, "run", "pogod.sock")
	onMachine(t, filepath.Join(dir, "machine.toml"),
		fmt.Sprintf("[node]\nsocket = %q\n[admin]\nlisten = \"127.0.0.1:0\"\n", gone))

	const alarm = "socket must be a directory"
	if _, out, errs := run(Deps{}, "doctor"); !strings.Contains(out, alarm) {
		t.Error("in a directory that nothing makes:", out, errs)
	}
	local.MachineSocket = gone
	if _, out, errs := run(Deps{}, "doctor"); strings.Contains(out, alarm) {
		t.Error("in the service's directory:", out, errs)
	}
}
