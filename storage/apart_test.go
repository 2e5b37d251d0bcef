package storage

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pogod/internal/testseed"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// bucketApart returns the bucket of put and get, in a transaction that stores large values apart.
func bucketApart(t *testing.T, s *Store) *Bucket {
	t.Helper()
	tx, err := s.Tx()
	must(t, err)
	tx.StoreLargeApart()
	b, err := tx.Bucket([]byte("a"), []byte("b"))
	must(t, err)
	return b
}

// wantValues compares what Get, a cursor and Walk read.
func wantValues(t *testing.T, tx *Tx, want map[string]string) {
	t.Helper()
	b, err := tx.Bucket([]byte("a"), []byte("b"))
	must(t, err)

	c := b.Cursor()
	k, v, err := c.Seek(nil)
	for _, key := range slices.Sorted(maps.Keys(want)) {
		got, errGet := b.Get([]byte(key))
		must(t, errors.Join(err, errGet))
		if string(k) != key || string(v) != want[key] || string(got) != want[key] {
			t.Fatalf("%s has %d bytes, want %d; the cursor is at %s with %d", key, len(got), len(want[key]), k, len(v))
		}
		k, v, err = c.Next()
	}
	if k != nil || err != nil {
		t.Fatalf("the cursor goes on to %s: %v", k, err)
	}

	walked := map[string]string{}
	must(t, tx.Walk(func(path [][]byte, key, value []byte) {
		if len(path) != 2 {
			t.Errorf("a value is in %q", path)
		}
		walked[string(key)] = string(value)
	}))
	if !maps.Equal(walked, want) {
		t.Fatalf("Walk sees %d values, want %d", len(walked), len(want))
	}
}

// Values of all sizes replace each other, in transactions that store large ones apart and in others that do not.
func TestReadersDoNotSeeWhereAValueIs(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "f")
	s, want := open1(t, path), map[string]string{}
	random := testseed.Rand(2)
	sizes := []int{0, 10, 2000, largeValue, largeValue + 1, 5 * largeValue}

	for round := range 40 {
		b := bucketApart(t, s)
		b.tx.largeApart = round%4 > 0
		for range 60 {
			key := fmt.Sprint(random.IntN(150))
			if random.IntN(3) == 0 {
				delete(want, key)
				must(t, b.Delete([]byte(key)))
				continue
			}
			want[key] = strings.Repeat(string(rune('a'+random.IntN(26))), sizes[random.IntN(len(sizes))])
			must(t, b.Put([]byte(key), []byte(want[key])))
		}

		wantValues(t, b.tx, want)
		must(t, s.Commit())
		must(t, s.Verify(func(int) error { return nil }))
	}

	must(t, s.Close())
	must(t, Compact(path, path+".compact"))
	s = open1(t, path+".compact")
	must(t, s.View(func(tx *Tx) error { wantValues(t, tx, want); return nil }))

	must(t, bucketApart(t, s).tx.Drop([]byte("a"), []byte("b")))
	must(t, s.Commit())
	must(t, s.Verify(func(int) error { return nil })) // no page is lost
}

func TestAChangeDoesNotRewriteItsLargeNeighbours(t *testing.T) {
	t.Parallel()
	const large = 1 << 20
	s := open1(t, filepath.Join(t.TempDir(), "f"))
	b := bucketApart(t, s)
	must(t, errors.Join(b.Put([]byte("1"), make([]byte, large)), b.Put([]byte("3"), make([]byte, large)), s.Commit()))

	before := s.db.Stats().TxStats
	put(t, s, "2", "small")
	must(t, s.Commit())
	after := s.db.Stats().TxStats
	if written := after.GetPageAlloc() - before.GetPageAlloc(); written > large/4 {
		t.Errorf("%d bytes were written", written)
	}
}

func TestDamageToAValueThatIsApartIsNoticed(t *testing.T) {
	t.Parallel()
	for _, part := range []string{"the value", "apart"} {
		path := filepath.Join(t.TempDir(), "f")
		s := open1(t, path)
		must(t, bucketApart(t, s).Put([]byte("k"), append(make([]byte, largeValue), "the value"...)))
		must(t, errors.Join(s.Commit(), s.Close()))

		raw, err := os.ReadFile(path)
		must(t, err)
		must(t, os.WriteFile(path, []byte(strings.ReplaceAll(string(raw), part, strings.ToUpper(part))), 0o600))

		_, errGet := get(t, open1(t, path), "k")
		if errVerify := VerifyFile(path); !errors.Is(errGet, ErrCorrupt) || !errors.Is(errVerify, ErrCorrupt) {
			t.Errorf("%s: Get says %v, and Verify %v", part, errGet, errVerify)
		}
	}
}

func TestANestedBucketIsNoValue(t *testing.T) {
	t.Parallel()
	s := open1(t, filepath.Join(t.TempDir(), "f"))
	put(t, s, "b", "kept")
	parent, err := bucketApart(t, s).tx.Bucket([]byte("a"))
	must(t, err)

	if parent.Delete([]byte("b")) == nil || parent.Put([]byte("b"), nil) == nil {
		t.Error("a change of a value has replaced a bucket")
	}
	wantValues(t, parent.tx, map[string]string{"b": "kept"})
}
