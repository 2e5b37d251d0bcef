package wal

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"pogod/internal/command"
)

// logIn opens the log in dir. The caller closes it.
func logIn(t *testing.T, dir string) *Log {
	t.Helper()
	s, err := Open(dir, DefaultBytes, hclog.NewNullLogger())
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// An empty log begins behind the snapshot, or where the snapshot already reaches.
func TestTheLogHasNoHoleBehindTheSnapshot(t *testing.T) {
	t.Parallel()
	for first, want := range map[uint64]error{8: nil, 10: nil, 11: nil, 12: ErrRestart} {
		s := logIn(t, t.TempDir())
		s.SnapshotEnd = func() uint64 { return 10 }
		if err := s.StoreLogs([]*raft.Log{
			{Index: first, Term: 1, Type: raft.LogNoop}, {Index: first + 1, Term: 1, Type: raft.LogNoop},
		}); !errors.Is(err, want) || !errors.Is(s.Err(), want) {
			t.Errorf("from entry %d: %v, %v", first, err, s.Err())
		}
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	}
}

// raft would go on believing that a log ends where it did before it was cut.
func TestALogThatWasCutForARefusedEntryIsOpenedAnew(t *testing.T) {
	t.Parallel()
	s := logIn(t, t.TempDir())
	defer func() { _ = s.Close() }() // nothing is noted in it any more
	append3 := func(first uint64, of raft.LogType) error {
		return s.StoreLogs([]*raft.Log{
			{Index: first, Term: 1, Type: raft.LogNoop},
			{Index: first + 1, Term: 1, Type: of},
			{Index: first + 2, Term: 1, Type: raft.LogNoop},
		})
	}
	if err := errors.Join(append3(1, raft.LogNoop), s.DeleteRange(1, 1), s.DeleteRange(3, 3),
		append3(3, raft.LogNoop)); err != nil {
		t.Fatal(err)
	}
	if err := append3(6, raft.LogCommand); err == nil || s.Err() != nil { // without a command in it
		t.Fatal(err, s.Err())
	}
	if err := s.DeleteRange(4, 5); err != nil {
		t.Fatal(err)
	}
	if err := append3(4, raft.LogCommand); err == nil || !errors.Is(s.Err(), ErrRestart) {
		t.Error(err, s.Err())
	}
}

// A follower whose last entries another leader does not have cuts them off. What is
// before them must be there after a restart, too.
func TestALogThatWasCutIsReadAfterARestart(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	s := logIn(t, dir)
	for i := range uint64(10) {
		if err := s.StoreLog(&raft.Log{Index: i + 1, Term: 1, Type: raft.LogNoop, Data: []byte("first")}); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.DeleteRange(8, 10); err != nil {
		t.Fatal(err)
	}
	for i := range uint64(2) {
		if err := s.StoreLog(&raft.Log{Index: 8 + i, Term: 2, Type: raft.LogNoop, Data: []byte("second")}); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	s = logIn(t, dir)
	defer func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	}()
	if first, last, err := s.Indexes(); err != nil || first != 1 || last != 9 {
		t.Fatal(first, last, err)
	}
	var l raft.Log
	for i := uint64(1); i <= 9; i++ {
		if err := s.GetLog(i, &l); err != nil {
			t.Fatalf("entry %d: %v", i, err)
		}
		if want := uint64(1); i >= 8 && l.Term != want+1 || i < 8 && l.Term != want {
			t.Errorf("entry %d is of term %d", i, l.Term)
		}
	}
}

// An entry whose bytes changed between the leader's check and the log would stop every node.
func TestAnEntryThatChangedInMemoryIsNotWritten(t *testing.T) {
	t.Parallel()
	s := logIn(t, t.TempDir())
	defer func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	}()
	good := &raft.Log{Index: 1, Term: 1, Data: command.AppendEntry(nil, command.Entry{Time: 1})}
	bad := &raft.Log{Index: 2, Term: 1, Data: command.AppendEntry(nil, command.Entry{Time: 2})}
	bad.Data[len(bad.Data)-1] ^= 1
	if err := s.StoreLogs([]*raft.Log{good, bad}); !errors.Is(err, command.ErrMalformed) || errors.Is(err, ErrDisk) {
		t.Error(err)
	}
	if _, last, err := s.Indexes(); last != 0 || err != nil {
		t.Error("it was written", last, err)
	}
	if err := s.StoreLog(good); err != nil {
		t.Error("the log does not go on:", err)
	}
}

// A damaged length of the sum must not turn the check off.
func TestAnEntryWithoutASumIsDamaged(t *testing.T) {
	t.Parallel()
	s := logIn(t, t.TempDir())
	defer func() { _ = s.Close() }() // it has failed
	if err := s.WAL.StoreLog(&raft.Log{Index: 1, Term: 1, Type: raft.LogNoop}); err != nil {
		t.Fatal(err)
	}
	if err := s.GetLog(1, new(raft.Log)); !errors.Is(err, ErrDamaged) {
		t.Error(err)
	}
}

// A leader may have entries cut off, but none that was applied. What a snapshot holds goes.
func TestTheLogKeepsWhatWasApplied(t *testing.T) {
	t.Parallel()
	s := logIn(t, t.TempDir())
	defer func() { _ = s.Close() }() // it has failed
	for i := range uint64(10) {
		if err := s.StoreLog(&raft.Log{Index: i + 1, Term: 1, Type: raft.LogNoop}); err != nil {
			t.Fatal(err)
		}
	}
	refused := errors.New("applied")
	s.GiveUp = func(first uint64) error {
		if first > 7 {
			return nil
		}
		return refused
	}
	if err := errors.Join(s.DeleteRange(8, 10), s.DeleteRange(1, 2), s.Err()); err != nil {
		t.Error(err)
	}
	if err := s.DeleteRange(7, 7); !errors.Is(err, refused) || !errors.Is(s.Err(), refused) {
		t.Error("an entry that was applied was cut off:", err, s.Err())
	}
	if first, last, err := s.Indexes(); first != 3 || last != 7 || err != nil {
		t.Error(first, last, err)
	}
}

// A leader sends its last entries from memory.
func TestAnEntryThatChangedInMemoryIsReadFromTheLog(t *testing.T) {
	t.Parallel()
	s := logIn(t, t.TempDir())
	defer func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	}()
	r := NewRecent(s)
	l := &raft.Log{Index: 1, Term: 1, Data: command.AppendEntry(nil, command.Entry{Time: 1})}
	if err := r.StoreLog(l); err != nil {
		t.Fatal(err)
	}
	l.Data[5] ^= 1
	if err := command.CheckEntry(load(t, r, 1, 1)[0].Data); err != nil {
		t.Error(err)
	}
}

// The entries in memory are bounded in bytes, and those that are not there are read.
func TestRecentEntriesAreBoundedInBytes(t *testing.T) {
	t.Parallel()
	s := logIn(t, t.TempDir())
	defer func() { _ = s.Close() }()
	r := NewRecent(s)
	store := func(index uint64, size int) {
		t.Helper()
		l := &raft.Log{Index: index, Term: 1, Type: raft.LogNoop, Data: bytes.Repeat([]byte{byte(index)}, size)}
		if err := r.StoreLog(l); err != nil {
			t.Fatal(err)
		}
	}
	read := func(first, last uint64) {
		t.Helper()
		for i := first; i <= last; i++ {
			var got raft.Log
			if err := r.GetLog(i, &got); err != nil || got.Index != i || len(got.Data) > 0 && got.Data[0] != byte(i) {
				t.Fatalf("entry %d: %d %v", i, got.Index, err)
			}
		}
	}
	for i := range uint64(6) {
		store(i+1, 6<<20)
		read(1, i+1)
	}
	if len(r.cache.last) != 2 || r.cache.bytes != 12<<20 {
		t.Errorf("%d entries of %d bytes are kept", len(r.cache.last), r.cache.bytes)
	}
	for i := range uint64(recentEntries + 5) {
		store(i+7, 10)
		read(i+7, i+7)
	}
	read(1, recentEntries+11)
	if len(r.cache.last) != recentEntries || r.cache.bytes != 10*recentEntries {
		t.Errorf("%d entries of %d bytes are kept", len(r.cache.last), r.cache.bytes)
	}
	// A leader's own take the place of the last ones.
	if err := r.DeleteRange(70, recentEntries+11); err != nil {
		t.Fatal(err)
	}
	store(70, 1)
	read(1, 70)
}

// A flipped bit in wal-meta.db is damage of the log: no other node's data file mends it.
func TestALogThatBeginsAfterItsEndIsDamaged(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	s := logIn(t, dir)
	if err := errors.Join(s.StoreLog(&raft.Log{Index: 1, Term: 1, Type: raft.LogNoop}), s.Close()); err != nil {
		t.Fatal(err)
	}

	path := filepath.Join(dir, "wal-meta.db")
	meta, err := os.ReadFile(path)
	flipped := bytes.ReplaceAll(meta, []byte(`"MinIndex":1`), []byte(`"MinIndex":3`))
	if err := errors.Join(err, os.WriteFile(path, flipped, 0o600)); err != nil {
		t.Fatal(err)
	}

	if s, err = Open(dir, DefaultBytes, hclog.NewNullLogger()); err == nil {
		err = errors.Join(s.Check(0), s.Close())
	}
	if !errors.Is(err, ErrDamaged) {
		t.Error(err)
	}
}

// raft treats the log otherwise after an install when it is not told this.
func TestTheLogIsMonotonic(t *testing.T) {
	t.Parallel()
	s := logIn(t, t.TempDir())
	defer func() { _ = s.Close() }()
	if m, ok := any(NewRecent(s)).(raft.MonotonicLogStore); !ok || !m.IsMonotonic() {
		t.Error("raft does not know it")
	}
}

// raft-wal takes a damaged last entry for a write that was cut off, and forgets it. It was
// not: a log that was closed well ends where it did.
func TestTheEndOfTheLogIsNotForgotten(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	reopen := func() (*Log, error) {
		t.Helper()
		s := logIn(t, dir)
		if err := s.Check(0); err != nil {
			return s, err
		}
		return s, s.Opened()
	}
	s, err := reopen()
	for i := uint64(1); i <= 5 && err == nil; i++ {
		err = s.StoreLog(&raft.Log{
			Index: i, Term: 1, Type: raft.LogNoop, Data: bytes.Repeat([]byte{'a' + byte(i)}, 50),
		})
	}
	if err = errors.Join(err, s.Close()); err != nil {
		t.Fatal(err)
	}
	segments, err := filepath.Glob(filepath.Join(dir, "*.wal"))
	if err != nil || len(segments) != 1 {
		t.Fatal(segments, err)
	}
	b, err := os.ReadFile(segments[0])
	if err != nil {
		t.Fatal(err)
	}
	b[bytes.Index(b, []byte("ffffff"))] ^= 1
	if err := os.WriteFile(segments[0], b, 0o600); err != nil {
		t.Fatal(err)
	}
	for range 2 { // a second start finds it, too
		s, err := reopen()
		if _, last, _ := s.Indexes(); last != 4 || !errors.Is(err, ErrDamaged) {
			t.Errorf("it ends at %d: %v", last, err)
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	}
}
