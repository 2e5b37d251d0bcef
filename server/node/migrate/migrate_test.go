package migrate

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"pogod/internal/command"
	"pogod/internal/datadir"
	"pogod/raftfsm"
	"pogod/storage"
)

// files returns the digests of the files below a directory, without its lock.
func files(t *testing.T, dir string) map[string][sha256.Size]byte {
	t.Helper()
	all := map[string][sha256.Size]byte{}
	must(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || name == "lock" {
			return err
		}
		b, err := os.ReadFile(filepath.Join(dir, name))
		all[name] = sha256.Sum256(b)
		return err
	}))
	return all
}

func TestARunThatStopsChangesNothing(t *testing.T) {
	t.Parallel()
	path := randomLog(t, 1, 40)
	before := files(t, path)
	interrupted, cancel := context.WithCancel(t.Context())
	cancel()

	errDry := errors.New("a dry run")
	for want, ctx := range map[error]context.Context{errDry: t.Context(), context.Canceled: interrupted} {
		dir, m, err := open(t, path)
		must(t, err)
		_, err = m.Run(ctx, Options{Progress: noProgress, Proceed: func(Result) error { return errDry }})
		if must(t, m.Close(), dir.Close()); !errors.Is(err, want) || !maps.Equal(files(t, path), before) {
			t.Errorf("%v; now there are %v", err, slices.Collect(maps.Keys(files(t, path))))
		}
	}
}

func TestALogThatBeginsWithABatchShorterThanAChecksumIsOfTheFirstFormat(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	h := &history{t: t, entries: [][]byte{command.AppendEntry(nil, command.Entry{Time: 1, Batch: []byte{2, 2, 1}})}}
	h.write(dir)

	opened, m, err := open(t, dir)
	if m == nil {
		t.Fatal("it is not taken for the first format:", err)
	}
	must(t, m.Close(), opened.Close())
}

// An operator goes back by copying the old files, and upgrades again later.
func TestASecondMigrationKeepsTheFilesOfTheFirst(t *testing.T) {
	t.Parallel()
	path := randomLog(t, 2, 40)
	old := files(t, filepath.Join(path, logName))
	run(t, path)
	want := records(t, path)

	dir, m, err := open(t, path)
	if must(t, err, dir.Close()); m != nil {
		t.Fatal("migrated data is migrated again")
	}

	for _, name := range raftfsm.Files(path) {
		must(t, os.RemoveAll(filepath.Join(path, name)))
	}
	must(t, os.CopyFS(path, os.DirFS(filepath.Join(path, Kept))))
	run(t, path)
	sameRecords(t, want, records(t, path))
	for _, kept := range []string{Kept, Kept + ".1"} {
		if !maps.Equal(files(t, filepath.Join(path, kept, logName)), old) {
			t.Errorf("%s does not have the old log", kept)
		}
	}
}

func TestChoose(t *testing.T) {
	t.Parallel()
	at := func(node string, term, index uint64) LogEnd {
		return LogEnd{Node: node, Term: term, Index: index, Intact: true}
	}
	migrated, damaged := at("a", 3, 10), at("a", 3, 10)
	migrated.Migrated, damaged.Intact = true, false

	for name, c := range map[string]struct {
		own    LogEnd
		others []LogEnd
		chosen string
		silent []string
		err    error
	}{
		"the longest log":        {own: at("b", 3, 11), others: []LogEnd{at("a", 3, 10), at("c", 3, 9)}, chosen: "b"},
		"a later term":           {own: at("b", 4, 5), others: []LogEnd{at("a", 3, 10), at("c", 3, 9)}, chosen: "b"},
		"an earlier term":        {own: at("b", 2, 50), others: []LogEnd{at("a", 3, 10), at("c", 2, 9)}},
		"a tie, won":             {own: at("a", 3, 10), others: []LogEnd{at("b", 3, 10), at("c", 3, 10)}, chosen: "a"},
		"a tie, lost":            {own: at("b", 3, 10), others: []LogEnd{at("a", 3, 10), at("c", 3, 10)}},
		"a tie with damage":      {own: at("b", 3, 10), others: []LogEnd{damaged, at("c", 3, 10)}, chosen: "b"},
		"damage with more":       {own: at("b", 3, 9), others: []LogEnd{damaged, at("c", 3, 8)}, chosen: "b"},
		"late, damaged":          {own: LogEnd{Node: "b", Term: 3, Index: 11}, others: []LogEnd{migrated}, chosen: "a"},
		"a voter is silent":      {own: at("b", 3, 11), others: []LogEnd{at("a", 3, 10)}, silent: []string{"c"}},
		"without a vote":         {own: at("w", 3, 11), others: []LogEnd{at("a", 3, 10), at("b", 1, 1), at("c", 1, 1)}},
		"late":                   {own: at("b", 3, 10), others: []LogEnd{migrated}, chosen: "a"},
		"late, and with more":    {own: at("b", 4, 2), others: []LogEnd{migrated}, err: ErrNewer},
		"late, and without vote": {own: at("w", 3, 9), others: []LogEnd{migrated}, chosen: "a"},
	} {
		others := map[string]LogEnd{}
		for _, o := range c.others {
			others[o.Node] = o
		}
		chosen, silent, err := Choose(c.own, []string{"a", "b", "c"}, others)
		if chosen == nil {
			chosen = &LogEnd{}
		}
		if chosen.Node != c.chosen || !slices.Equal(silent, c.silent) || !errors.Is(err, c.err) {
			t.Errorf("%s: %+v, silent %v, %v", name, chosen, silent, err)
		}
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
