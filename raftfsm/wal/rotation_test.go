package wal

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	"github.com/hashicorp/raft-wal/metadb"
)

// A node is killed when an append has filled a segment of the log, and the next one is not
// begun. In the second case that append has not reached the disk whole.
// It is long because it builds, step by step, the files that such a kill leaves.
func TestKilledBetweenTwoSegments(t *testing.T) {
	t.Parallel()
	for what, torn := range map[string]bool{"the append was synced": false, "it was cut off": true} {
		t.Run(what, func(t *testing.T) {
			t.Parallel()
			const segment = 64 << 10
			dir := t.TempDir()
			open := func() *Log {
				t.Helper()
				s, err := Open(dir, segment, hclog.NewNullLogger())
				if err != nil {
					t.Fatal(err)
				}
				return s
			}
			entry := func(i uint64) *raft.Log {
				return &raft.Log{Index: i, Term: 1, Type: raft.LogNoop, Data: bytes.Repeat([]byte{byte(i)}, 10<<10)}
			}
			files := func() []string {
				all, err := filepath.Glob(filepath.Join(dir, "*.wal"))
				if err != nil {
					t.Fatal(err)
				}
				slices.Sort(all)
				return all
			}

			// What the log's meta data says before the segment is full is what it says afterwards.
			s := open()
			if err := s.Close(); err != nil {
				t.Fatal(err)
			}
			meta := filepath.Join(dir, metadb.FileName)
			before, err := os.ReadFile(meta)
			if err != nil {
				t.Fatal(err)
			}
			s = open()
			last := uint64(0)
			for len(files()) < 2 {
				last++
				if err := s.StoreLog(entry(last)); err != nil {
					t.Fatal(err)
				}
			}
			next, err := strconv.ParseUint(filepath.Base(files()[1])[:20], 10, 64) // its first entry
			if err != nil {
				t.Fatal(err)
			}
			last = next - 1
			if err := s.Close(); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(meta, before, 0o600); err != nil {
				t.Fatal(err)
			}
			for _, f := range files()[1:] {
				if err := os.Remove(f); err != nil {
					t.Fatal(err)
				}
			}
			if torn {
				last = tear(t, files()[0], entry(last).Data, last)
			}

			s = open()
			defer func() {
				if err := s.Close(); err != nil {
					t.Error(err)
				}
			}()
			if _, got, err := s.Indexes(); got != last || err != nil {
				t.Fatalf("the log ends at %d, not %d: %v", got, last, err)
			}
			for i := last + 1; i < last+20; i++ {
				if err := s.StoreLog(entry(i)); err != nil {
					t.Fatalf("entry %d: %v", i, err)
				}
			}
			var l raft.Log
			for i := uint64(1); i < last+20; i++ {
				if err := s.GetLog(i, &l); err != nil || !bytes.Equal(l.Data, entry(i).Data) {
					t.Errorf("entry %d: %v", i, err)
				}
			}
		})
	}
}

// tear takes a part of the last entry out of a segment, and returns the one before it.
func tear(t *testing.T, path string, entry []byte, last uint64) uint64 {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	at := bytes.LastIndex(b, entry[:1000])
	if at < 0 {
		t.Fatal("the entry is not there")
	}
	clear(b[at : at+512])
	if err := os.WriteFile(path, b, 0o600); err != nil {
		t.Fatal(err)
	}
	return last - 1
}
