package storage

import (
	"encoding/binary"
	"errors"
	"flag"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

var benchLive = flag.Int("live", 16, "MiB of values beside the free pages of BenchmarkFreeList")

// BenchmarkFreeList says what a small commit and a start with an empty page cache take, beside
// 2 GiB of free pages: with their list written at each commit, as it is, and without it.
func BenchmarkFreeList(b *testing.B) {
	must := func(err error) {
		b.Helper()
		if err != nil {
			b.Fatal(err)
		}
	}
	path := filepath.Join(b.TempDir(), "state.db")
	s, err := Open(path)
	must(err)
	defer func() { must(s.Close()) }()
	must(errors.Join(fillBucket(s, "live", *benchLive<<10, 990), fillBucket(s, "gone", 2048, 1<<20)))
	tx, err := s.Tx()
	must(err)
	must(errors.Join(tx.Drop([]byte("jobs"), []byte("gone")), s.Commit()))

	took := map[string][]time.Duration{}
	measure := func(what string, f func()) {
		begin := time.Now()
		f()
		took[what] = append(took[what], time.Since(begin))
	}
	for b.Loop() {
		for _, list := range []string{"with", "without"} {
			s.db.NoFreelistSync = list == "without"
			for range 50 {
				measure("commit-"+list, func() { must(fillBucket(s, "small", 30, 256)) })
			}
			must(errors.Join(s.Close(), uncache(path)))
			measure("start-"+list, func() { s, err = Open(path) })
			must(err)
		}
	}

	for what, all := range took {
		slices.Sort(all)
		b.ReportMetric(all[len(all)/2].Seconds()*1000, what+"-ms")
	}
	st, err := s.Stats()
	must(err)
	b.ReportMetric(float64(st.FileBytes>>20), "file-MiB")
}

// fillBucket puts n values of a size, and commits.
func fillBucket(s *Store, name string, n, size int) error {
	for i := 0; i < n; {
		tx, err := s.Tx()
		if err != nil {
			return err
		}
		bucket, err := tx.Bucket([]byte("jobs"), []byte(name))
		for ; err == nil && i < n && s.Written() < 16<<20; i++ {
			err = bucket.Put(binary.BigEndian.AppendUint64(nil, uint64(i)), make([]byte, size, size+SealSize))
		}
		if err = errors.Join(err, s.Commit()); err != nil {
			return err
		}
	}
	return nil
}

// uncache takes a file out of the page cache.
func uncache(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(unix.Fadvise(int(f.Fd()), 0, 0, unix.FADV_DONTNEED), f.Close())
}
