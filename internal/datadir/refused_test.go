package datadir

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// reopened closes a directory and opens it at that path.
func reopened(t *testing.T, d *Dir, path string) *Dir {
	t.Helper()
	if err := d.Close(); err != nil {
		t.Fatal(err)
	}
	d, err := Open(path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = d.Close() }) // it may be closed already
	return d
}

// newDir makes a directory on a file system that keeps birth times.
func newDir(t *testing.T) *Dir {
	t.Helper()
	path := t.TempDir()
	if !TellsCopies(path) {
		t.Skipf("the file system of %s keeps no birth times", path)
	}
	d, err := Open(filepath.Join(path, "data"))
	if err != nil {
		t.Fatal(err)
	}
	return reopened(t, d, d.Path)
}

func opened(t *testing.T, d *Dir) uint64 {
	t.Helper()
	n, err := d.NextOpening()
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func TestACopyIsRefusedUntilItIsAccepted(t *testing.T) {
	t.Parallel()
	for name, put := range map[string]func(path string, content []byte) error{
		"as a new file": func(path string, content []byte) error {
			return errors.Join(os.Remove(path), os.WriteFile(path, content, 0o600))
		},
		"into the file that is there": func(path string, content []byte) error {
			return os.WriteFile(path, content, 0o600)
		},
	} {
		d := newDir(t)
		opened(t, d)
		older, err := os.ReadFile(d.File(nodeFile))
		if err != nil {
			t.Fatal(err)
		}
		latest := opened(t, d)
		if err := put(d.File(nodeFile), older); err != nil {
			t.Fatal(err)
		}

		d = reopened(t, d, d.Path)
		if err := d.Refused(); !errors.Is(err, ErrOlder) ||
			!errors.Is(err, ErrCopied) || !strings.Contains(err.Error(), "`pogod cluster moved`") {
			t.Errorf("%s: %v", name, err)
		}
		if n := opened(t, d); n != latest { // it knows no better
			t.Errorf("%s: opening %d", name, n)
		}
		d = reopened(t, d, d.Path)
		if err := errors.Join(d.Refused(), Refused(d.Path)); !errors.Is(err, ErrOlder) {
			t.Errorf("%s: written anew it is taken for the node's own: %v", name, err)
		}

		if err := d.Accept(); err != nil {
			t.Fatal(err)
		}
		d = reopened(t, d, d.Path)
		if err := d.Refused(); err != nil {
			t.Errorf("%s: accepted: %v", name, err)
		}
	}
}

// Whatever a crash leaves, and wherever the directory is moved within its file system, it is
// the node's own.
func TestANodeNeverRefusesItsOwnDirectory(t *testing.T) {
	t.Parallel()
	d := newDir(t)
	for _, left := range []string{"", "{", `{"id":"0000000000000000","openings":9}`} {
		last := opened(t, d)
		if err := os.WriteFile(d.File(nodeFile+".tmp"), []byte(left), 0o600); err != nil {
			t.Fatal(err)
		}
		for range 2 {
			d = reopened(t, d, d.Path)
			if err := d.Refused(); err != nil {
				t.Errorf("after a crash that left %q: %v", left, err)
			}
			if n := opened(t, d); n != last+1 {
				t.Errorf("after a crash that left %q: opening %d after %d", left, n, last)
			}
			last++
		}
	}
	moved := d.Path + ".moved"
	if err := os.Rename(d.Path, moved); err != nil {
		t.Fatal(err)
	}
	d = reopened(t, d, moved)
	if err := d.Refused(); err != nil {
		t.Error(err)
	}
}

func TestRefusalsAreKept(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		refuse func(d *Dir) error
		want   error
		next   uint64
	}{
		{func(d *Dir) error { return d.RefuseOlder(70) }, ErrOlder, 71},
		{(*Dir).RefuseOvertaken, ErrOvertaken, 2},
	} {
		d, err := Open(t.TempDir()) // on any file system
		if err != nil {
			t.Fatal(err)
		}
		opened(t, d)
		if err := c.refuse(d); err != nil {
			t.Fatal(err)
		}
		d = reopened(t, d, d.Path)
		if err := d.Refused(); !errors.Is(err, c.want) || errors.Is(err, ErrCopied) ||
			!strings.Contains(err.Error(), "keep this directory") && !strings.Contains(err.Error(), "Keep "+d.Path) {
			t.Errorf("%v, want %v", err, c.want)
		}
		if n := opened(t, d); n != c.next {
			t.Errorf("%v: opening %d, want %d", c.want, n, c.next)
		}
	}
}

// procfs keeps no birth times.
func TestWithoutBirthTimesNothingIsToldFromACopy(t *testing.T) {
	t.Parallel()
	if TellsCopies("/proc") {
		t.Error("/proc has birth times")
	}
	written := file{7, 8}
	for is, want := range map[file]bool{{}: false, written: false, {7, 9}: true, {8, 8}: true} {
		if is.another(written) != want || is.another(file{}) {
			t.Errorf("%+v", is)
		}
	}
}

func TestARefusedDirectoryGivesItsCauseWithoutTheAdvice(t *testing.T) {
	t.Parallel()
	causes := map[reason]error{copied: ErrOlder, seen: ErrOlder, cloned: ErrCloned, overtaken: ErrOvertaken}
	for why, want := range causes {
		err := identity{Refused: why}.refused("data")
		if advised, ok := errors.AsType[*Advised](err); !ok || !errors.Is(advised.Cause, want) || !errors.Is(err, want) {
			t.Errorf("%s: %v", why, err)
		}
	}
}
