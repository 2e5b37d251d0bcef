package datacmd

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestPruneKeepsWhatIsNotItsOwn(t *testing.T) {
	t.Parallel()
	s, err := openSeries(filepath.Join(t.TempDir(), "new"), "ab")
	if err != nil {
		t.Fatal(err)
	}
	defer s.close()
	if _, err := openSeries(s.dir, "ab"); err == nil || !strings.Contains(err.Error(), "another backup") {
		t.Errorf("a second backup at once: %v", err)
	}

	day := func(n int) string { return s.pathAt(time.Date(2026, 1, n, 0, 0, 0, 0, time.UTC)) }
	others := []string{
		strings.Replace(day(1), "-ab.", "-cab.", 1), day(1) + ".age", filepath.Join(s.dir, "pogod-monday-ab.backup"),
	}
	for _, path := range append([]string{day(2), day(3), day(4), day(5), s.uncopiedPath()}, others...) {
		if err := os.WriteFile(path, nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}

	// The clock was set back, so the newest has the oldest name.
	deleted, err := s.prune(day(2), 2)
	if err != nil || !slices.Equal(deleted, []string{day(3), day(4)}) {
		t.Errorf("%q %v", deleted, err)
	}
	for _, path := range append(others, day(2), day(5)) {
		if _, err := os.Stat(path); err != nil {
			t.Error(err)
		}
	}
	if _, err := os.Stat(s.uncopiedPath()); err == nil {
		t.Error("the backup that was set aside is still there")
	}
}

func TestAPathStaysOneWordOfTheCopyCommand(t *testing.T) {
	t.Parallel()
	for _, path := range []string{"/var/backups/a.backup", "/it's $(my) \"dir\"/a.backup"} {
		for _, spelt := range []string{`{{file}}`, `"{{file}}"`, `'{{file}}'`} {
			var out strings.Builder
			err := copyCommand("printf '[%s]' "+spelt+" 'to/{{name}}'").run(t.Context(), path, &out)
			if want := "[" + path + "][to/a.backup]"; err != nil || out.String() != want {
				t.Errorf("%s gives %s, want %s: %v", spelt, &out, want, err)
			}
		}
	}
}

// An upload, or a restore, may still read an old backup.
func TestADeletedBackupStaysWholeForItsReaders(t *testing.T) {
	t.Parallel()
	dir, content := t.TempDir(), strings.Repeat("x", 3*deletedPiece)
	unused, opened, linked := filepath.Join(dir, "unused"), filepath.Join(dir, "opened"), filepath.Join(dir, "linked")
	for _, path := range []string{unused, opened, linked} {
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	reader, err := os.Open(opened)
	if err := errors.Join(err, os.Link(linked, linked+"2")); err != nil {
		t.Fatal(err)
	}
	defer reader.Close()

	if err := errors.Join(removeGently(unused), removeGently(opened), removeGently(linked)); err != nil {
		t.Fatal(err)
	}
	read, _ := io.ReadAll(reader)
	other, _ := os.ReadFile(linked + "2")
	left, _ := os.ReadDir(dir)
	if len(read) != len(content) || len(other) != len(content) || len(left) != 1 {
		t.Errorf("the reader gets %d bytes, the other name has %d, and %v are left", len(read), len(other), left)
	}
}

func TestABackupEndsWhenTheNodesOwnDiskIsNearlyFull(t *testing.T) {
	t.Parallel()
	const elsewhere = "/no/such/directory" // whose space is not known, and so not low
	r := &leavingRoom{
		room: room{floor: 1 << 60, dataDir: t.TempDir()}, w: io.Discard, dir: elsewhere, total: func() int64 { return 1 },
	}
	if _, err := r.Write([]byte("x")); err == nil || !strings.Contains(err.Error(), "the data file grows") {
		t.Error(err)
	}
}
