package storage

import (
	"bytes"
	"hash/crc32"
	"math/rand/v2"
	"path/filepath"
	"runtime"
	"testing"

	"golang.org/x/sys/unix"
)

func TestPiecesHaveTheSumOfTheWhole(t *testing.T) {
	t.Parallel()
	all := make([]byte, 2*aheadBytes+PageSize)
	_, err := rand.NewChaCha8([32]byte{}).Read(all)
	must(t, err)

	for _, from := range []int{0, 1, PageSize - 1} {
		for _, size := range []int{0, pieceBytes, pieceBytes + 1, aheadBytes, aheadBytes + 1, 2*aheadBytes - 1} {
			if value := all[from:][:size]; sumMapped(7, value) != crc32.Update(7, castagnoli, value) {
				t.Errorf("%d bytes from %d", size, from)
			}
		}
	}
}

func TestALargeValueIsNotReadPageByPage(t *testing.T) {
	t.Parallel()
	const pages = 2000
	path, key := filepath.Join(t.TempDir(), "db"), []byte("large")
	value := bytes.Repeat([]byte("x"), pages*PageSize)
	s, err := Open(path)
	must(t, err)
	defer s.Close()
	must(t, bucketApart(t, s).Put(key, bytes.Clone(value)))
	must(t, s.Commit())
	must(t, uncache(path))

	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	var before, after unix.Rusage
	must(t, unix.Getrusage(unix.RUSAGE_THREAD, &before))
	got, err := bucketApart(t, s).Get(key)
	must(t, err)
	must(t, unix.Getrusage(unix.RUSAGE_THREAD, &after))

	if !bytes.Equal(got, value) {
		t.Fatal("the value has changed")
	}
	if after.Inblock == before.Inblock {
		t.Skip("the temporary directory is on no disk")
	}
	if waits := after.Majflt - before.Majflt; waits > pages/2 {
		t.Errorf("%d pages took %d waits for the disk", pages, waits)
	}
}
