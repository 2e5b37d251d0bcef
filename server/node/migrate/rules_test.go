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

	"pogod/internal/datadir"
	"pogod/storage"
)

// The release itself applies a random log. Its data file must migrate to exactly what the log alone migrates to.
func TestTheRulesAreThoseOfTheRelease(t *testing.T) {
	out, err := exec.CommandContext(t.Context(), "../../../scripts/release.sh", "a1fcf60").Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.ExitCode() == 3 {
		t.Skipf("%s needs the release a1fcf60: %s", t.Name(), exit.Stderr)
	}
	must(t, err)

	for seed := range uint64(8) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			applied, replayed := randomLog(t, seed, 400), t.TempDir()
			serve(t, filepath.Join(strings.TrimSpace(string(out)), "pogod"), applied)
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

func open(t *testing.T, path string) (*datadir.Dir, *Migration, error) {
	t.Helper()
	dir, err := datadir.Open(path)
	must(t, err)
	m, err := Open(dir)
	return dir, m, err
}

func noProgress(int64, int64) {}

// run migrates a directory that needs it.
func run(t *testing.T, path string) Result {
	t.Helper()
	dir, m, err := open(t, path)
	if m == nil {
		t.Fatal("it is not taken for the first format:", err)
	}
	r, err := m.Run(t.Context(), Options{Progress: noProgress})
	must(t, err, m.Close(), dir.Close())
	return r
}

// records returns all that a data file holds but its epoch.
func records(t *testing.T, dir string) map[string]string {
	t.Helper()
	all := map[string]string{}
	must(t, storage.Peek(filepath.Join(dir, "state.db"), func(tx *storage.Tx) error {
		return tx.Walk(func(path [][]byte, key, value []byte) {
			if string(key) != "epoch" {
				all[fmt.Sprintf("%q %q", path, key)] = string(value)
			}
		})
	}))
	return all
}

func sameRecords(t *testing.T, want, got map[string]string) {
	t.Helper()
	for key, value := range want {
		if other, ok := got[key]; !ok || other != value {
			t.Fatalf("%s is %.200q, not %.200q", key, other, value)
		}
	}
	if len(got) != len(want) {
		t.Fatalf("%d records, not %d", len(got), len(want))
	}
}
