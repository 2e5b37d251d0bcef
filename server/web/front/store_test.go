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

func TestStoreKeepsWithinItsShare(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ share, memory, encoders int64 }{
		{0, maxMemory, maxEncoders},
		{1 << 40, maxMemory, maxEncoders},
		{100 << 20, 100 << 20, 100},
		{1 << 20, 1 << 20, 2 * shares},
	} {
		s := newStore(t.TempDir())
		s.keepWithin(c.share)
		if s.memory.most != c.memory || s.encoders.most != c.encoders {
			t.Errorf("%+v: %d bytes, %d encoders", c, s.memory.most, s.encoders.most)
		}
	}
}
