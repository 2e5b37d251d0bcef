//go:build !race

package timerslack

import (
	"io/fs"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"time"
)

func ofChild(t *testing.T, through func(start func() error) error) time.Duration {
	t.Helper()
	var out strings.Builder
	cmd := exec.CommandContext(t.Context(), "cat", "/proc/self/timerslack_ns")
	cmd.Stdout = &out
	if err := through(cmd.Run); err != nil {
		t.Fatal(err)
	}
	nanoseconds, err := strconv.Atoi(strings.TrimSpace(out.String()))
	if err != nil {
		t.Fatal(err)
	}
	return time.Duration(nanoseconds)
}

func TestChildrenGetTheSlackFromBefore(t *testing.T) {
	if _, err := os.Stat("/proc/self/timerslack_ns"); err != nil {
		t.Skip("this kernel does not show the slack")
	}
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(2))
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()

	const before = 70 * time.Microsecond // as an operator may have set it
	setOfThread(before)
	Widen()
	if ofThread() == before {
		t.Skip("this test has C, as with the race detector")
	}

	if got := ofChild(t, Usual); got != before {
		t.Errorf("a child has %s, want %s", got, before)
	}
	if got := ofChild(t, func(start func() error) error { return start() }); got != wide {
		t.Errorf("afterwards the thread passes on %s, want %s", got, wide)
	}
}

var startsProcess = regexp.MustCompile(`exec\.(Command|CommandContext|Cmd\{)|StartProcess|(syscall|unix)\.(Fork)?Exec`)

// The trees of package proctree call Usual.
var startsAsUsual = regexp.MustCompile(`timerslack\.Usual\(|proctree\.Start(Run|Daemon)\(cmd,`)

func TestTheNodeStartsEveryProcessThroughUsual(t *testing.T) {
	root := os.DirFS("../..")
	check := func(path string, _ fs.DirEntry, err error) error {
		if path == "server/cli" || path == "server/doctor" { // only commands start their programs
			return fs.SkipDir
		}
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}

		code, err := fs.ReadFile(root, path)
		if len(startsProcess.FindAll(code, -1)) > len(startsAsUsual.FindAll(code, -1)) {
			t.Errorf("%s starts a process without timerslack.Usual", path)
		}
		return err
	}

	for _, dir := range []string{"server", "workers", "internal/proctree"} {
		if err := fs.WalkDir(root, dir, check); err != nil {
			t.Error(err)
		}
	}
}
