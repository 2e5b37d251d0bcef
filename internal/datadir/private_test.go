package datadir

import (
	"errors"
	"io/fs"
	"os"
	"testing"
)

func TestPrivateDirectoryStaysPrivate(t *testing.T) {
	t.Parallel()
	for first, want := range map[fs.FileMode]fs.FileMode{0o700: 0o700, 0o755: 0o775} {
		path := t.TempDir()
		var d *Dir
		for _, mode := range []fs.FileMode{first, 0o775, 0o775} {
			err := os.Chmod(path, mode)
			if err == nil {
				d, err = Open(path)
			}
			if err != nil {
				t.Fatal(err)
			}
			if err := errors.Join(d.Renew(), d.Close()); err != nil {
				t.Fatal(err)
			}
		}

		info, err := os.Stat(path)
		if err != nil || info.Mode().Perm() != want || d.WasOpen != (want == 0o700) {
			t.Errorf("a directory that began with %04o: %v, %v, %v", first, info, d.WasOpen, err)
		}
	}
}

func TestADirectoryInUseIsClosedAgain(t *testing.T) {
	t.Parallel()
	path := t.TempDir() + "/data"
	d, err := Open(path)
	if err != nil {
		t.Fatal(err)
	}

	wasOpen := d.CloseAgain()
	err = os.Chmod(path, 0o775)
	closed := d.CloseAgain()
	info, _ := os.Stat(path)
	if err := errors.Join(err, d.Close()); err != nil || wasOpen || !closed || info.Mode().Perm() != 0o700 {
		t.Error(err, wasOpen, closed, info.Mode())
	}
}
