package wal

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"pogod/internal/testseed"
)

func TestZerosChangeNoByteOfASegment(t *testing.T) {
	t.Parallel()
	const size = 4*zerosAhead + 100
	dir, random := t.TempDir(), testseed.Rand(2)
	f, err := Disk().Create(dir, "s", size)

	for want := []byte{}; len(want) <= size; {
		if _, zeroes := f.(*zeroingFile); err != nil || !zeroes {
			t.Fatalf("%T, %v", f, err)
		}
		entry := bytes.Repeat([]byte{byte(1 + random.IntN(255))}, 1+random.IntN(2*largeAppend>>random.IntN(5)))
		_, err = f.WriteAt(entry, int64(len(want)))
		want = append(want, entry...)

		got, unread := os.ReadFile(filepath.Join(dir, "s"))
		if len(got) != max(size, len(want)) || !bytes.Equal(bytes.TrimRight(got, "\x00"), want) {
			t.Fatalf("after %d bytes, the file of %d differs: %v", len(want), len(got), unread)
		}
		if err = errors.Join(err, f.Sync()); err == nil && random.IntN(8) == 0 {
			_ = f.Close()
			f, err = Disk().OpenWriter(dir, "s")
		}
	}
	if err := errors.Join(err, f.Close()); err != nil {
		t.Error(err)
	}
}
