package front

import (
	"runtime"
	"testing"

	"golang.org/x/sys/unix"
)

func TestStoreUnderReadOnlyRoot(t *testing.T) {
	t.Setenv("TMPDIR", "")
	runtime.LockOSThread() // its mounts end with it
	if err := unix.Unshare(unix.CLONE_NEWNS); err != nil {
		t.Skip("needs root:", err)
	}
	if err := unix.Mount("", "/", "", unix.MS_REC|unix.MS_PRIVATE, ""); err != nil {
		t.Skip("needs the right to mount:", err)
	}

	for _, c := range []struct {
		flags uintptr
		want  string
	}{{0, "/var/tmp"}, {unix.MS_RDONLY, "/tmp"}} {
		if err := unix.Mount("tmpfs", "/var/tmp", "tmpfs", c.flags, ""); err != nil {
			t.Fatal(err)
		}
		s := newStore("")
		f, err := s.file()
		if err != nil || s.dir != c.want {
			t.Fatal(s.dir, err)
		}
		s.drop(f)
	}
}
