package storage

import (
	"bytes"
	"encoding/binary"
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

	waits := waitsForTheDisk(t, func() {
		got, err := bucketApart(t, s).Get(key)
		if err != nil || !bytes.Equal(got, value) {
			t.Fatal("the value has changed:", err)
		}
	})
	if waits > pages/2 {
		t.Errorf("%d pages took %d waits for the disk", pages, waits)
	}
}

func TestValuesThatAreGotInSequenceAreNotReadPageByPage(t *testing.T) {
	t.Parallel()
	const count = 2000
	path, key := filepath.Join(t.TempDir(), "db"), func(i uint32) []byte { return binary.BigEndian.AppendUint32(nil, i) }
	s, err := Open(path)
	must(t, err)
	defer s.Close()
	for i := range uint32(count) {
		must(t, bucketApart(t, s).Put(key(i), make([]byte, PageSize)))
	}
	must(t, s.Commit())
	must(t, uncache(path))

	b, read := bucketApart(t, s), Sequence{}
	waits := waitsForTheDisk(t, func() {
		for i := range uint32(count) {
			value, err := b.Get(key(i))
			must(t, err)
			read.Note(value)
		}
	})
	if waits > count/2 {
		t.Errorf("%d values took %d waits for the disk", count, waits)
	}
}

func TestManyValuesAreNotReadPageByPage(t *testing.T) {
	t.Parallel()
	const pages = 2000
	for _, size := range []int{900, 5 * PageSize} {
		path, count := filepath.Join(t.TempDir(), "db"), pages*PageSize/size
		s, err := Open(path)
		must(t, err)
		defer s.Close()
		b := bucketApart(t, s)
		for i := range count {
			must(t, b.Put(binary.BigEndian.AppendUint32(nil, uint32(i)), make([]byte, size)))
		}
		must(t, s.Commit())
		must(t, uncache(path))

		b, found := bucketApart(t, s), 0
		waits := waitsForTheDisk(t, func() {
			b.tx.ReadsMany()
			c := b.Cursor()
			for k, v, err := c.First(); k != nil && err == nil && len(v) == size; k, v, err = c.Next() {
				found++
			}
		})
		if found != count || waits > pages/8 {
			t.Errorf("%d of %d values of %d bytes took %d waits for the disk", found, count, size, waits)
		}
	}
}

func waitsForTheDisk(t *testing.T, read func()) int64 {
	t.Helper()
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	var before, after unix.Rusage
	must(t, unix.Getrusage(unix.RUSAGE_THREAD, &before))
	read()
	must(t, unix.Getrusage(unix.RUSAGE_THREAD, &after))

	if after.Inblock == before.Inblock {
		t.Skip("the temporary directory is on no disk")
	}
	return after.Majflt - before.Majflt
}
