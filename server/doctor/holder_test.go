package doctor

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/sys/unix"
)

// Nodes on fresh disks of their own have locks with the same inode number.
func TestALockOnAnotherDiskIsNotThisNodes(t *testing.T) {
	t.Parallel()
	lock, err := os.Create(filepath.Join(t.TempDir(), "lock"))
	if err != nil {
		t.Fatal(err)
	}
	var st unix.Stat_t
	if err := unix.Stat(lock.Name(), &st); err != nil {
		t.Fatal(err)
	}
	held := func(pid int) string { return fmt.Sprintf("1: FLOCK  ADVISORY  WRITE %d 08:01:%d 0 EOF\n", pid, st.Ino) }

	if got := holderIn(held(os.Getppid())+held(os.Getpid()), lock.Name()); got != os.Getpid() {
		t.Errorf("process %d, want %d", got, os.Getpid())
	}

	if err := lock.Close(); err != nil {
		t.Fatal(err)
	}
	if got := holderIn(held(os.Getpid()), lock.Name()); got != 0 {
		t.Errorf("process %d does not have the file", got)
	}
}
