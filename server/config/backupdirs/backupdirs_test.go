package backupdirs

import (
	"errors"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"pogod/server/config"
)

// deployed returns a directory with two links to releases. Only that of "current" shares its storage.
func deployed(t *testing.T) string {
	t.Helper()
	top := t.TempDir()
	err := errors.Join(
		os.MkdirAll(top+"/releases/1", 0o700), os.Mkdir(top+"/shared", 0o700), os.Mkdir(top+"/blue", 0o700),
		os.Symlink("releases/1", top+"/current"), os.Symlink("blue", top+"/live"),
		os.Symlink("../../shared", top+"/releases/1/storage"),
	)
	if err != nil {
		t.Fatal(err)
	}
	return top
}

func warnings(app, dataDir string, commands ...string) string {
	c := &config.Config{}
	c.PHP.App = app
	c.Node.DataDir = dataDir
	for i, command := range commands {
		name := strconv.Itoa(i)
		env := map[string]string{"OWN": name}
		c.Schedules = append(c.Schedules, config.Schedule{Name: name, Command: command, Processes: 1, Env: env})
	}
	return strings.Join(Warnings(c), "\n")
}

func commandIn(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	command := regexp.MustCompile(`pogod backup [^"]*`).Find(text)
	if command == nil {
		t.Fatal(file, "makes no backup", err)
	}
	return string(command)
}

func TestBackupsInARelease(t *testing.T) {
	t.Parallel()
	top := deployed(t)
	ofInit := commandIn(t, "../../cli/scaffold/files/backup.toml")
	ofLaravel := commandIn(t, "../../../php/laravel/stubs/pogod.toml")

	for _, c := range []struct {
		app, data, command string
		areLost            bool
	}{
		{"current", ".pogod", ofInit, false},
		{"current", "current/.pogod", ofInit, true},
		{"current", ".pogod", ofLaravel, false},
		{"live", ".pogod", ofLaravel, true},
		{"live", "live/.pogod", ofLaravel, false},
		{"blue", ".pogod", ofLaravel, false},
		{"current", ".pogod", "pogod backup --dir .pogod-backups --keep 7", true},
		{"blue", ".pogod", "pogod backup --dir " + top + "/current/b", true},
		{"current", ".pogod", "pogod backup --dir ../../b", false},
		{"current", ".pogod", "cd storage && pogod backup --dir b", false},
		{"current", ".pogod", `pogod backup --dir "$HOME/b"`, false},
	} {
		got := warnings(top+"/"+c.app, top+"/"+c.data, c.command)
		if strings.Contains(got, "deleted with that release") != c.areLost {
			t.Errorf("%+v: %q", c, got)
		}
	}
}

func TestTwoSchedulesInOneDirectory(t *testing.T) {
	t.Parallel()
	app := t.TempDir()
	const nightly = "pogod backup --dir b --keep 7"
	for _, c := range []struct {
		first, second string
		collide       bool
	}{
		{nightly, "pogod backup --dir b", true},
		{nightly, "nice /usr/bin/pogod backup --keep=2 \\\n --dir='./b/'>log", true},
		{nightly, `true;pogod backup --copy 'a; b --dir c' --dir "` + app + `"/b`, true},
		{nightly, "pogod backup --dir b/hourly --keep 2 # not --dir b", false},
		{nightly, nightly + " --admin other.sock", false},
		{nightly, "bin/db backup --dir b --keep 2", false},
		{"pogod backup --dir b", "pogod backup --dir b", false},
		{"pogod backup --dir ~/b --keep 1", "pogod backup --dir ~/b", true},
		{"pogod backup --dir $OWN --keep 1", "pogod backup --dir $OWN", false},
	} {
		got := warnings(app, app+"/.pogod", c.first, c.second)
		if strings.Contains(got, `the schedules "0" and "1"`) != c.collide {
			t.Errorf("%+v: %q", c, got)
		}
	}
}

func TestADirectoryOnAnotherMachine(t *testing.T) {
	t.Parallel()
	app := t.TempDir()
	for dir, isRemote := range map[string]bool{
		"s3://bucket": true, "sftp://me:hush@vault/b": true, "me@vault:/b": true, "vault:pogod": true, "vault:": true,
		"./vault:pogod": false, "/mnt/c:/b": false, "at-03:17": false,
	} {
		got := warnings(app, app+"/.pogod", "pogod backup --dir "+dir)
		if strings.Contains(got, "--copy") != isRemote || strings.Contains(got, "hush") {
			t.Errorf("%s: %q", dir, got)
		}
	}
}
