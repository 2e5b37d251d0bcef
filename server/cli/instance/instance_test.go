package instance

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"pogod/server/cli/local"
	"pogod/server/config"
)

// newMachine makes a machine with these directories, and goes to its root.
func newMachine(t *testing.T, dirs ...string) {
	t.Helper()
	root, err := os.MkdirTemp("", "p") // t.TempDir is too long for a socket
	must(t, err)
	oldRoot, oldFile := local.InstanceRoot, local.MachineFile
	local.InstanceRoot, local.MachineFile = root, filepath.Join(root, "machine.toml")
	t.Cleanup(func() {
		local.InstanceRoot, local.MachineFile = oldRoot, oldFile
		must(t, os.RemoveAll(root))
	})

	t.Chdir(root)
	for _, dir := range append(dirs, "etc", "var/lib") {
		must(t, os.MkdirAll(dir, 0o755))
	}
}

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func nothingListens(string) bool { return false }

// add makes an instance whose user is this one, and returns its configuration.
func add(t *testing.T, name local.Instance, dir string, inUse func(string) bool) *config.Config {
	t.Helper()
	p, err := NewPlan(name, dir, inUse)
	must(t, err)
	must(t, p.write(owner{os.Geteuid(), os.Getegid()}))

	c, err := config.Load(config.Options{File: name.File()})
	must(t, err)
	must(t, local.CheckInstance(c))
	return c
}

func TestANewInstance(t *testing.T) {
	const dir = `srv/a "shop" of ${US}`
	newMachine(t, dir+"/releases/1")
	must(t, os.Symlink("releases/1", dir+"/current"))
	defer syscall.Umask(syscall.Umask(0o077))

	const shop = local.Instance("shop")
	c := add(t, shop, dir, nothingListens)
	app := filepath.Join(local.InstanceRoot, dir)
	if c.PHP.App != app+"/current" || local.InstanceAt(app+"/releases/1") != shop || !local.Exists(dir+"/.pogod") {
		t.Error("it does not have its application:", c.PHP.App)
	}
	if len(c.Schedules) != 1 || !strings.Contains(c.Schedules[0].Command, " --dir "+shop.BackupDir()+" ") {
		t.Errorf("its schedules: %+v", c.Schedules)
	}

	for path, want := range map[string]os.FileMode{
		"etc/pogod": 0o755, local.InstancesDir(): 0o755, shop.File(): 0o640, shop.BackupDir(): 0o700, c.Node.DataDir: 0o700,
	} {
		if info, err := os.Stat(path); err != nil || info.Mode().Perm() != want {
			t.Errorf("%s: %v, %v", path, info, err)
		}
	}
}

func TestPortsOfStoppedNodesAreTaken(t *testing.T) {
	newMachine(t, "a", "b", "c")
	must(t, os.WriteFile(local.MachineFile, []byte("[php]\napp = \"c\"\n[cluster]\nlisten = \"127.0.0.2:8091\"\n"), 0o600))

	a := add(t, "a", "a", nothingListens)
	b := add(t, "b", "b", func(address string) bool { return address == "127.0.0.1:8113" })
	if a.Web.Listen != "127.0.0.1:8100" || b.Web.Listen != "127.0.0.1:8120" || b.Admin.Listen != "127.0.0.1:8122" {
		t.Error(a.Web.Listen, b.Web.Listen, b.Admin.Listen)
	}
}

func TestRefusals(t *testing.T) {
	newMachine(t, "srv/shop/inner", "www/served", "free", "split", "elsewhere")
	must(t, os.WriteFile(local.MachineFile, []byte("[php]\napp = \"www/served\"\n"), 0o600),
		os.Symlink("free", "link"), os.Symlink("../elsewhere", "split/current"))
	add(t, "shop", "srv/shop", nothingListens)

	for _, c := range []struct{ name, dir, want string }{
		{"", "free", "an instance's name"},
		{"../x", "free", "an instance's name"},
		{"Shop", "free", "an instance's name"},
		{strings.Repeat("a", 27), "free", "an instance's name"},
		{"shop", "free", "the instance shop exists"},
		{"new", "missing", "no such file"},
		{"new", "machine.toml", "is no directory of an application"},
		{"new", "/", "is no directory of an application"},
		{"new", "link/", "no link to it"},
		{"new", "split", "which is outside"},
		{"new", "srv/shop", "belongs to the instance shop"},
		{"new", "srv/shop/inner", "belongs to the instance shop"},
		{"new", "srv", "is the [php] app of " + local.Instance("shop").File()},
		{"new", "www", "is the [php] app of " + local.MachineFile},
	} {
		_, err := NewPlan(local.Instance(c.name), c.dir, nothingListens)
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

func TestTheDataOfAFormerNodeIsPointedOut(t *testing.T) {
	newMachine(t, "shop/.pogod/raft")
	p, err := NewPlan("shop", "shop", nothingListens)
	if err != nil || len(p.Warnings) != 1 {
		t.Errorf("%+v, %v", p, err)
	}
}

// Under sudo, "." in the link "current" is the release itself.
func TestOneReleaseIsRefused(t *testing.T) {
	newMachine(t, "a/releases/1/api", "a/releases/2", "b/blue", "b/other", "c/releases/1", "d/builds/1",
		"e/releases/shop")
	must(t, os.Symlink("releases/1", "a/current"), os.Symlink("blue", "b/current"),
		os.Symlink("releases/1", "c/live"), os.Symlink("builds/1", "d/current"))

	for _, dir := range []string{
		"a/releases/1", "a/releases/2", "a/current/api", "b/blue", "c/releases/1", "d/builds/1",
	} {
		want := "name " + filepath.Join(local.InstanceRoot, dir[:1]) + ", which has all releases"
		if _, err := NewPlan("shop", dir, nothingListens); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", dir, err)
		}
	}
	for _, dir := range []string{"a", "b", "b/other", "e/releases/shop"} {
		if _, err := NewPlan("shop", dir, nothingListens); err != nil {
			t.Errorf("%s: %v", dir, err)
		}
	}
}
