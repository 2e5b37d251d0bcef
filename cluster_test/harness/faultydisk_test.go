package harness

import (
	"os"
	"testing"
	"unsafe"

	"golang.org/x/sys/unix"
)

func TestAFileThatGrowsStaysCached(t *testing.T) {
	const size = 1 << 20
	path := NewFaultyDisk(t).Data()
	WriteFile(t, path, make([]byte, size))
	f, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()

	if err := os.Truncate(path, 2*size); err != nil {
		t.Fatal(err)
	}
	if info, err := f.Stat(); err != nil || info.Size() != 2*size {
		t.Fatal(info, err)
	}

	mapped, err := unix.Mmap(int(f.Fd()), 0, size, unix.PROT_READ, unix.MAP_SHARED)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = unix.Munmap(mapped) }() // it was only looked at
	var first byte
	_, _, errno := unix.Syscall(unix.SYS_MINCORE, uintptr(unsafe.Pointer(&mapped[0])), 1, uintptr(unsafe.Pointer(&first)))
	if errno != 0 || first&1 == 0 {
		t.Error("its first page is not cached:", errno)
	}
}
