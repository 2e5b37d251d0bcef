package cli

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/internal/datadir"
)

// copyNode makes the directory look as one that was copied.
func copyNode(t *testing.T, dir string) {
	t.Helper()
	path := filepath.Join(dir, "node.json")
	b, err := os.ReadFile(path)
	if err == nil {
		err = errors.Join(os.Remove(path), os.WriteFile(path, b, 0o600))
	}
	if err != nil {
		t.Fatal(err)
	}
	if err := datadir.Refused(dir); !errors.Is(err, datadir.ErrOlder) {
		t.Skipf("a copy cannot be detected here: %v", err)
	}
}

func TestAMovedDirectoryIsAccepted(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	moved := func(want string, wantCode int) {
		t.Helper()
		code, out, errs := run(Deps{}, "cluster", "moved", "--data", dir)
		if code != wantCode || !strings.Contains(out+errs, want) {
			t.Errorf("%d %s%s, want %s", code, out, errs, want)
		}
	}
	moved("there is no node", 1)
	if _, err := os.Stat(dir); err == nil {
		t.Error("it made a data directory")
	}

	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	moved("this node is in no cluster, and starts with any copy of its data", 1)
	copyNode(t, dir)
	if code, _, errs := run(Deps{}, "cluster", "init", "--data", dir); code != 0 {
		t.Fatal(errs)
	}
	moved("nothing to do: node ", 0) // a new cluster has not seen it before

	copyNode(t, dir)
	moved("now accepts "+dir, 0)
	if err := datadir.Refused(dir); err != nil {
		t.Error(err)
	}

	// What others know stands, however often somebody insists.
	for want, refuse := range map[string]func(d *datadir.Dir) error{
		"another member has seen a later state of the node": func(d *datadir.Dir) error {
			return d.RefuseOlder(70)
		},
		"the other members have continued without jobs that this node has": (*datadir.Dir).RefuseOvertaken,
	} {
		d, err := datadir.Open(dir)
		if err == nil {
			err = errors.Join(refuse(d), d.Close())
		}
		if err != nil {
			t.Fatal(err)
		}
		for range 2 {
			moved(want, 1)
		}
		if datadir.Refused(dir) == nil {
			t.Errorf("it is accepted although %s", want)
		}
	}
}
