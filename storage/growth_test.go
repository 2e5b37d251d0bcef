package storage

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync"
	"testing"

	bolt "go.etcd.io/bbolt"

	"pogod/internal/testseed"
)

// steadyLoad keeps the newest values of mixed sizes, and an index whose keys are scattered.
type steadyLoad struct {
	s      *Store
	random *rand.Rand
	sizes  []int // of the kept values
	first  int   // the number of the oldest
	kept   int   // bytes
}

const steadyBytes = 8 << 20

func (l *steadyLoad) size() int {
	switch n := l.random.IntN(100); {
	case n < 90:
		return 600 + l.random.IntN(800)
	case n < 99:
		return 3000 + l.random.IntN(27_000)
	}
	return 50_000 + l.random.IntN(400_000)
}

// commit adds a hundred values.
func (l *steadyLoad) commit(t *testing.T) {
	t.Helper()
	l.s.db.NoSync = true
	tx, err := l.s.Tx()
	if err != nil {
		t.Fatal(err)
	}
	tx.StoreLargeApart()
	values, err := tx.Bucket([]byte("values"))
	index, err2 := tx.Bucket([]byte("index"))
	if err = errors.Join(err, err2); err != nil {
		t.Fatal(err)
	}

	key := func(n int) []byte { return binary.BigEndian.AppendUint32(nil, uint32(n)) }
	const scatter = 2654435761
	for range 100 {
		n, size := l.first+len(l.sizes), l.size()
		err = errors.Join(err, values.Put(key(n), make([]byte, size)), index.Put(key(n*scatter), make([]byte, 40)))
		l.sizes, l.kept = append(l.sizes, size), l.kept+size
		for l.kept > steadyBytes {
			err = errors.Join(err, values.Delete(key(l.first)), index.Delete(key(l.first*scatter)))
			l.first, l.kept, l.sizes = l.first+1, l.kept-l.sizes[0], l.sizes[1:]
		}
	}
	if err = errors.Join(err, l.s.Commit()); err != nil {
		t.Fatal(err)
	}
}

// usedBytes is the size of the file without the room that bbolt has added in advance.
func usedBytes(t *testing.T, s *Store) (size int64) {
	t.Helper()
	if err := s.View(func(tx *Tx) error { size = tx.tx.Size(); return nil }); err != nil {
		t.Fatal(err)
	}
	return size
}

func TestTheFileStopsGrowingUnderASteadyLoad(t *testing.T) {
	t.Parallel()
	l := steadyLoad{s: open1(t, filepath.Join(t.TempDir(), "f")), random: testseed.Rand(0)}
	for range 400 {
		l.commit(t)
	}

	if used := usedBytes(t, l.s); used > steadyBytes*5/2 {
		t.Errorf("%d MiB of values take %d MiB", steadyBytes>>20, used>>20)
	}
}

func TestRestartsDoNotLetTheFileGrow(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "f")
	l := steadyLoad{s: open1(t, path), random: testseed.Rand(0)}
	var early int64
	for commit := range 600 {
		l.s.db.AllocSize = 128 << 10
		if l.s.list.long == longList {
			l.s.list.long = 2 << 20
		}
		l.commit(t)

		if commit%30 == 0 {
			if err := l.s.Close(); err != nil {
				t.Fatal(err)
			}
			l.s = open1(t, path)
		}
		if commit == 300 {
			early = usedBytes(t, l.s)
		}
	}

	if used := usedBytes(t, l.s); used > early*11/10 || used > 3*steadyBytes {
		t.Errorf("it grew from %d to %d MiB", early>>20, used>>20)
	}
}

func TestACompactedFileChoosesItsListAnew(t *testing.T) {
	t.Parallel()
	from, to := filepath.Join(t.TempDir(), "f"), filepath.Join(t.TempDir(), "to")
	s := open1(t, from)
	if err := errors.Join(s.db.Update(listChoice{long: 8 * longList}.store), s.Close(), Compact(from, to)); err != nil {
		t.Fatal(err)
	}
	if got := open1(t, to).list; got.long != longList {
		t.Errorf("%+v", got)
	}
}

func TestTheListOfFreePagesSuitsTheFile(t *testing.T) {
	t.Parallel()
	const array, hash = bolt.FreelistArrayType, bolt.FreelistMapType
	c := listChoice{kind: array, long: longList}
	for _, step := range []struct {
		what       string
		file, free int64 // MiB
		want       bolt.FreelistType
	}{
		{"a backlog", 1000, 10, array},
		{"it is worked off", 1000, 300, hash},
		{"a smaller one", 1000, 200, hash},
		{"a larger one", 1000, 100, array},
		{"it is worked off", 1000, 900, hash},
		{"the file grows a little", 1100, 1000, hash},
		{"it grows although it is nearly empty", 1200, 1100, array},
		{"the map is not tried again", 1200, 1150, array},
		{"after a much larger backlog", 5000, 4000, hash},
	} {
		if c = c.after(Stats{FileBytes: step.file << 20, FreeBytes: step.free << 20}); c.kind != step.want {
			t.Fatalf("%s: %+v", step.what, c)
		}
	}
}

// withLongList returns a store whose next transaction wants the other list, and which has the value "kept".
func withLongList(t *testing.T, path string) *Store {
	t.Helper()
	s := open1(t, path)
	put(t, s, "kept", "yes")
	if err := s.Commit(); err != nil {
		t.Fatal(err)
	}
	s.list.long = 0
	return s
}

func commitValue(t *testing.T, s *Store, value string) {
	t.Helper()
	put(t, s, "other", value)
	if err := s.Commit(); err != nil {
		t.Fatal(err)
	}
}

func TestACopyDelaysTheChangeOfTheListButNoCommit(t *testing.T) {
	t.Parallel()
	s := withLongList(t, filepath.Join(t.TempDir(), "f"))
	c, err := s.Copy()
	if err != nil {
		t.Fatal(err)
	}

	commitValue(t, s, "1")
	if s.db.FreelistType != bolt.FreelistArrayType {
		t.Error("the file was opened anew under a copy")
	}
	err = c.Send(io.Discard)
	if err = errors.Join(err, c.Close(), c.Close()); err != nil {
		t.Fatal(err)
	}

	commitValue(t, s, "2")
	if s.db.FreelistType != bolt.FreelistMapType {
		t.Error("the list has not changed")
	}
}

func TestTheChangeOfTheListKeepsTheFileAndItsLock(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "f")
	s := withLongList(t, path)
	other := []byte("another file")
	if err := errors.Join(os.Rename(path, path+".old"), os.WriteFile(path, other, 0o600)); err != nil {
		t.Fatal(err)
	}

	commitValue(t, s, "1")
	if got, err := get(t, s, "kept"); got != "yes" || s.db.FreelistType != bolt.FreelistMapType {
		t.Errorf("%q, %v, with the %s", got, err, s.db.FreelistType)
	}
	if got, err := os.ReadFile(path); !bytes.Equal(got, other) {
		t.Errorf("the file that now has its name: %q, %v", got, err)
	}
	if _, err := Open(path + ".old"); !errors.Is(err, ErrLocked) {
		t.Error("it is not locked:", err)
	}
}

func TestReadersSeeNoChangeOfTheList(t *testing.T) {
	t.Parallel()
	s := withLongList(t, filepath.Join(t.TempDir(), "f"))
	for i := range 100 {
		var reader sync.WaitGroup
		reader.Go(func() {
			got, err := get(t, s, "kept")
			_, err2 := s.Stats()
			if err = errors.Join(err, err2, s.Verify(func(int) error { return nil })); got != "yes" || err != nil {
				t.Errorf("%q, %v", got, err)
			}
		})
		s.list = listChoice{kind: bolt.FreelistArrayType, long: int64(i%2) * longList}
		commitValue(t, s, "1")
		reader.Wait()
	}
}
