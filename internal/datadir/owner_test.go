package datadir

import (
	"errors"
	"os"
	"syscall"
	"testing"
)

func TestRootLeavesItsFilesToTheOwner(t *testing.T) {
	t.Parallel()
	const owner = 4321
	path, elsewhere := t.TempDir(), t.TempDir()+"/secret"
	if err := os.Chown(path, owner, owner); err != nil {
		t.Skip("needs root:", err)
	}

	d, err := Open(path)
	if err != nil {
		t.Fatal(err)
	}
	err = errors.Join(
		os.Mkdir(d.File("log"), 0o700), WriteFile(d.File("log/1"), nil), WriteFile(elsewhere, nil),
		os.Symlink(elsewhere, d.File("soft")), os.Link(elsewhere, d.File("hard")), d.Close(),
	)
	if err != nil {
		t.Fatal(err)
	}

	for file, want := range map[string]uint32{
		d.File(nodeFile): owner, d.File("lock"): owner, d.File("log"): owner, d.File("log/1"): owner, elsewhere: 0,
	} {
		var st syscall.Stat_t
		if err := syscall.Stat(file, &st); err != nil || st.Uid != want {
			t.Errorf("%s belongs to %d, want %d: %v", file, st.Uid, want, err)
		}
	}
	if id, err := read(path); err != nil || id.Refused != "" {
		t.Errorf("the directory counts as %q: %v", id.Refused, err)
	}
}
