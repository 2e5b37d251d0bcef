package storage

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	bolt "go.etcd.io/bbolt"

	"pogod/internal/testseed"
)

// copyOf writes a copy of the last commit to a new file.
func copyOf(t *testing.T, s *Store) (path string, err error) {
	t.Helper()
	c, err := s.Copy()
	if err != nil {
		return "", err
	}
	defer c.Close()

	path = filepath.Join(t.TempDir(), "copy")
	in, err := Receive(path)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(c.Send(in), in.Finish()); err != nil {
		return "", err
	}
	if in.Received() != c.Size() || in.Total() != c.Size() {
		t.Errorf("%d bytes came, the first page says %d, and the copy %d", in.Received(), in.Total(), c.Size())
	}
	return path, nil
}

// Each round works in the copy of the one before, so a copy must also take changes.
func TestACopyHasNoFreePagesAndNothingThatWasDeleted(t *testing.T) {
	t.Parallel()
	random := testseed.Rand(1)
	path := filepath.Join(t.TempDir(), "f")
	marks := map[[2]int]string{}
	var gone []string

	for round := range 8 {
		s := open1(t, path)
		for commit := range 2 + round%2 {
			tx, err := s.Tx()
			if err != nil {
				t.Fatal(err)
			}
			tx.StoreLargeApart()
			for change := range 300 {
				at := [2]int{random.IntN(3), random.IntN(150)}
				b, err := tx.Bucket([]byte("a"), fmt.Append(nil, at[0]))
				if err != nil {
					t.Fatal(err)
				}
				if old, ok := marks[at]; ok {
					gone = append(gone, old)
					delete(marks, at)
				}

				key := fmt.Append(nil, at[1])
				if random.IntN(4) <= round%4 {
					err = b.Delete(key)
				} else {
					marks[at] = fmt.Sprintf("<%d.%d.%d>", round, commit, change)
					err = b.Put(key, bytes.Repeat([]byte(marks[at]), 1<<random.IntN(12)))
				}
				if err != nil {
					t.Fatal(err)
				}
			}
			if err := s.Commit(); err != nil {
				t.Fatal(err)
			}
		}

		copied, err := copyOf(t, s)
		if err := errors.Join(err, s.Close()); err != nil {
			t.Fatal(round, err)
		}
		want, err := content(path)
		got, err2 := content(copied)
		if err != nil || err2 != nil || got != want {
			t.Fatalf("round %d: the copy differs: %v, %v", round, err, err2)
		}
		raw, err := os.ReadFile(copied)
		if err != nil {
			t.Fatal(err)
		}
		for _, mark := range gone[max(0, len(gone)-100):] {
			if bytes.Contains(raw, []byte(mark)) {
				t.Fatalf("round %d: the copy has %s, which was deleted", round, mark)
			}
		}

		path = copied
		s = open1(t, path)
		err = s.db.View(func(tx *bolt.Tx) error { return <-tx.Check() })
		if free := s.freePages(); err != nil || free != 0 || s.Close() != nil {
			t.Fatalf("round %d: the copy has %d free pages: %v", round, free, err)
		}
	}
}

// New page numbers must not turn a damaged file into one that looks whole.
func TestACopyHidesNoDamage(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "f")
	varied(t, path)
	want, err := content(path)
	raw, err2 := os.ReadFile(path)
	if err != nil || err2 != nil {
		t.Fatal(err, err2)
	}
	m, err := readMeta(bytes.NewReader(raw), 0)
	if err != nil {
		t.Fatal(err)
	}

	found := 0
	for at := 2 * m.pageSize; at < len(raw); at++ {
		if !slices.Contains([]int{0, 8, 10, 12, 16, 24, 32, 40}, at%m.pageSize) { // its header and first elements
			continue
		}
		var copied bytes.Buffer
		raw[at] ^= 1 << (at % 3)
		used, err := readUsedPages(bytes.NewReader(raw), m)
		if err == nil {
			err = used.write(&copied)
		}
		raw[at] ^= 1 << (at % 3)
		if err == nil {
			err = VerifyAt(bytes.NewReader(copied.Bytes()), func(int) error { return nil })
		}
		if errors.Is(err, ErrCorrupt) {
			found++
			continue
		}

		err = errors.Join(err, os.WriteFile(path, copied.Bytes(), 0o600))
		if got, err2 := content(path); err != nil || err2 != nil || got != want {
			t.Fatalf("byte %d: the copy differs, unnoticed: %v, %v", at, err, err2)
		}
	}
	if found < 100 {
		t.Errorf("only %d flips were found", found)
	}
}
