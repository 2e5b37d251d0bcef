package wal

import (
	"bytes"
	"fmt"
	"sync/atomic"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	"github.com/hashicorp/raft-wal/types"

	"pogod/internal/testseed"
	"pogod/internal/wake"
)

// countingDisk counts the reads of the log's files.
type countingDisk struct {
	types.VFS
	reads, bytes atomic.Int64
}

type countedFile struct {
	types.ReadableFile
	on *countingDisk
}

func (f countedFile) ReadAt(p []byte, offset int64) (int, error) {
	f.on.reads.Add(1)
	f.on.bytes.Add(int64(len(p)))
	return f.ReadableFile.ReadAt(p, offset)
}

type countedTail struct {
	types.WritableFile
	read countedFile
}

func (f countedTail) ReadAt(p []byte, offset int64) (int, error) { return f.read.ReadAt(p, offset) }

func (d *countingDisk) OpenReader(dir, name string) (types.ReadableFile, error) {
	f, err := d.VFS.OpenReader(dir, name)
	return countedFile{f, d}, err
}

func (d *countingDisk) OpenWriter(dir, name string) (types.WritableFile, error) {
	f, err := d.VFS.OpenWriter(dir, name)
	return countedTail{f, countedFile{f, d}}, err
}

func checkedLog(tb testing.TB, on types.VFS, dir string, limit int64) *Log {
	tb.Helper()
	s, err := OpenOn(on, dir, limit, hclog.NewNullLogger())
	if err == nil {
		err = s.Check(0)
	}
	if err != nil {
		tb.Fatal(err)
	}
	return s
}

// appendSmall appends entries of a few bytes, many to a sync.
func appendSmall(t *testing.T, s *Log, count int) {
	t.Helper()
	_, last, err := s.Indexes()
	for end := last + uint64(count); last < end && err == nil; {
		var some []*raft.Log
		for ; last < end && len(some) < 1000; last++ {
			some = append(some, &raft.Log{Index: last + 1, Term: 1, Type: raft.LogNoop, Data: []byte("an idle node")})
		}
		err = s.StoreLogs(some)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func TestAStartReadsTheLogInSequence(t *testing.T) {
	t.Parallel()
	const entries, frameBytes, limit = 50_000, 56, 1 << 20
	dir := t.TempDir()
	s := checkedLog(t, Disk(), dir, limit)
	appendSmall(t, s, entries)
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}

	disk := &countingDisk{VFS: Disk()}
	if err := checkedLog(t, disk, dir, limit).Close(); err != nil {
		t.Fatal(err)
	}
	if reads, size := disk.reads.Load(), disk.bytes.Load(); reads > entries/100 || size > 3*entries*frameBytes {
		t.Errorf("%d reads of %d bytes", reads, size)
	}
}

func TestManySmallEntriesAskForASnapshot(t *testing.T) {
	t.Parallel()
	const most = 1000
	dir := t.TempDir()
	s := checkedLog(t, Disk(), dir, most*leastEntry)
	if appendSmall(t, s, most); wake.Closed(s.Full()) {
		t.Error("it is full too early")
	}
	if appendSmall(t, s, 1); !wake.Closed(s.Full()) {
		t.Error("it is not full")
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}

	s = checkedLog(t, Disk(), dir, most*leastEntry)
	if !wake.Closed(s.Full()) {
		t.Error("it is not full after a start")
	}
	appendSmall(t, s, 1)
	if s.SnapshotTaken(); wake.Closed(s.Full()) {
		t.Error("an append during the snapshot asks for another")
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
}

// Reads come between appends, cuts and starts, so a buffer that outlived a write would show.
func TestEntriesOfAnySizeAreReadAsTheyWereWritten(t *testing.T) {
	t.Parallel()
	random := testseed.Rand(1)
	sizes := []int{1, 100, aheadBytes/2 - 30, aheadBytes - 40, 64<<10 - 30}
	dir, written := t.TempDir(), [][]byte{nil}
	s := checkedLog(t, Disk(), dir, 256<<10)

	for round := range 400 {
		var err error
		switch last := uint64(len(written) - 1); {
		case round%97 == 96:
			err = s.Close()
			s = checkedLog(t, Disk(), dir, 256<<10)
		case round%23 == 22:
			err = s.DeleteRange(last-1, last)
			written = written[:last-1]
		default:
			size := sizes[random.IntN(len(sizes))] + random.IntN(20)
			written = append(written, bytes.Repeat(fmt.Appendf(nil, "%d,", round), size)[:size])
			err = s.StoreLog(&raft.Log{Index: last + 1, Term: 1, Type: raft.LogNoop, Data: written[last+1]})
		}
		if err != nil {
			t.Fatal(err)
		}

		for _, index := range []int{1 + random.IntN(len(written)-1), len(written) - 1} {
			var l raft.Log
			if err := s.GetLog(uint64(index), &l); err != nil || !bytes.Equal(l.Data, written[index]) {
				t.Fatalf("round %d, entry %d: %d bytes, %v", round, index, len(l.Data), err)
			}
		}
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
}
