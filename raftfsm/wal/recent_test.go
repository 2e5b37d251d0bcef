package wal

import (
	"errors"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"pogod/internal/command"
	"pogod/internal/heapuse"
)

// entries makes those from first to last, with commands of that size.
func entries(first, last, term uint64, size int) (all []*raft.Log) {
	data := command.AppendEntry(nil, command.Entry{Commands: make([]byte, size)})
	for i := first; i <= last; i++ {
		all = append(all, &raft.Log{Index: i, Term: term, Data: data})
	}
	return all
}

// stubs reads entries as raft does.
func stubs(t *testing.T, r *Recent, first, last uint64) (all []*raft.Log) {
	t.Helper()
	for i := first; i <= last; i++ {
		l := new(raft.Log)
		if err := r.GetLog(i, l); err != nil {
			t.Fatal(err)
		}
		all = append(all, l)
	}
	return all
}

func load(t *testing.T, r *Recent, first, last uint64) []*raft.Log {
	t.Helper()
	loaded, err := r.Load(stubs(t, r, first, last))
	if err != nil {
		t.Fatal(err)
	}
	return loaded
}

func TestEntriesAreLoadedInPartsAndShared(t *testing.T) {
	dir := t.TempDir()
	s := logIn(t, dir)
	if err := errors.Join(s.StoreLogs(entries(1, 3, 1, 1<<20)), s.Close()); err != nil {
		t.Fatal(err)
	}
	s = logIn(t, dir)
	defer func() { _ = s.Close() }()
	if err := errors.Join(s.Check(0), s.StoreLogs(entries(4, 6, 2, 1<<20))); err != nil {
		t.Fatal(err)
	}

	r := NewRecent(s)
	if n := heapuse.Allocated(func() { stubs(t, r, 1, 6) }); n > 1<<20 {
		t.Errorf("raft's reads allocate %d bytes", n)
	}
	one, other := load(t, r, 1, 6), load(t, r, 4, 6)
	if len(one) != 4 || len(other) != 3 || len(one[0].Data) < 1<<20 {
		t.Fatalf("%d and %d entries are loaded", len(one), len(other))
	}
	if one[3] != other[0] {
		t.Error("each member has its own copy")
	}
}

func TestAStubNeverStandsForAnotherEntry(t *testing.T) {
	t.Parallel()
	r := NewRecent(logIn(t, t.TempDir()))
	defer func() { _ = r.Close() }()
	all := entries(1, 6, 1, sharedFrom)
	all[2].Type = raft.LogConfiguration
	if err := r.StoreLogs(all); err != nil {
		t.Fatal(err)
	}
	before := stubs(t, r, 1, 6)
	if err := errors.Join(r.DeleteRange(1, 1), r.DeleteRange(5, 6), r.StoreLogs(entries(5, 5, 2, 1))); err != nil {
		t.Fatal(err)
	}

	for i, l := range all {
		_, err := r.Load(before[i : i+1])
		if isGone := l.Index == 1 || l.Index >= 5; isGone != errors.Is(err, raft.ErrLogNotFound) {
			t.Errorf("entry %d: %v", l.Index, err)
		}
	}
	for _, index := range []uint64{1, 6} {
		if err := r.GetLog(index, new(raft.Log)); !errors.Is(err, raft.ErrLogNotFound) {
			t.Errorf("deleted entry %d: %v", index, err)
		}
	}
	if now := stubs(t, r, 3, 5); now[0].Data == nil || now[1].Term != 1 || now[2].Term != 2 {
		t.Errorf("%d bytes of members, then the terms %d and %d", len(now[0].Data), now[1].Term, now[2].Term)
	}
}

func TestTheLogKeepsOneBufferOfBoundedSize(t *testing.T) {
	for name, c := range map[string]struct {
		segment        int64
		appends, count uint64
		most           int
	}{
		"full segments":    {segment: 1 << 20, appends: 4, count: 1, most: 2 << 20},
		"one large append": {segment: DefaultBytes, appends: 1, count: 17, most: 18 << 20},
	} {
		t.Run(name, func(t *testing.T) {
			s, err := Open(t.TempDir(), c.segment, hclog.NewNullLogger())
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = s.Close() }()

			before := heapuse.Live()
			for i := range c.appends {
				if err := s.StoreLogs(entries(i*c.count+1, (i+1)*c.count, 1, 1<<20)); err != nil {
					t.Fatal(err)
				}
			}
			if kept := heapuse.Live() - before; kept > c.most {
				t.Errorf("it keeps %d bytes", kept)
			}
			for i := range c.appends * c.count {
				if err := s.GetLog(i+1, new(raft.Log)); err != nil {
					t.Error(err)
				}
			}
		})
	}
}
