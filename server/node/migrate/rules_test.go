//go:build upgrade

package migrate

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/internal/testseed"
)

// The release itself applies a random log. Its data file must migrate to exactly what the log alone migrates to.
func TestTheRulesAreThoseOfTheRelease(t *testing.T) {
	out, err := exec.CommandContext(t.Context(), "../../../scripts/release.sh", "a1fcf60").Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.ExitCode() == 3 {
		t.Skipf("%s needs the release a1fcf60: %s", t.Name(), exit.Stderr)
	}
	must(t, err)

	for seed := range testseed.Series(8) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			applied, replayed := randomLog(t, seed, 400), t.TempDir()
			serve(t, filepath.Join(strings.TrimSpace(string(out)), "pogod"), applied)
			if _, err := os.Stat(filepath.Join(applied, "snapshot.json")); err == nil {
				t.Skip("this log is so large that the release has begun to compact it")
			}
			must(t, os.Remove(filepath.Join(applied, "pogod.sock")))
			must(t, os.CopyFS(replayed, os.DirFS(applied)), os.Remove(filepath.Join(replayed, "state.db")))

			if r := run(t, applied); r.FromLog != 0 {
				t.Fatalf("the release has left %d entries", r.FromLog)
			}
			if r := run(t, replayed); r.FromLog < 400 || r.Jobs == 0 {
				t.Fatalf("%+v", r)
			}
			sameRecords(t, records(t, applied), records(t, replayed))
		})
	}
}

// serve runs a pogod on a directory until it is ready. The log must stay whole, so the directory is small.
func serve(t *testing.T, pogod, dir string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, pogod, "serve", "--data", dir)
	cmd.Dir, cmd.Env = t.TempDir(), []string{"POGOD_ADMIN_LISTEN=127.0.0.1:0"}
	var said bytes.Buffer
	cmd.Stderr = &said
	banner, err := cmd.StdoutPipe()
	must(t, err, cmd.Start())

	lines := bufio.NewScanner(banner)
	if lines.Scan() {
		must(t, cmd.Process.Signal(syscall.SIGTERM))
	}
	for lines.Scan() {
	}
	if err := cmd.Wait(); err != nil {
		t.Fatalf("%v\n%s", err, &said)
	}
}
