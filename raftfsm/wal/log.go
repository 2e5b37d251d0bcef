// Package wal is raft's log on disk, with the node's term and vote. It adds to raft-wal what that lacks: checksums, an
// identity, a record of where the log ended, and no write after a failure.
//
// Check these workarounds for raft-wal v0.4.1 when you upgrade it:
//
//   - It checks sums only when it opens the last segment, and has none for term and vote. entrysum.go and stable.go
//     add their own.
//   - It mistakes a damaged end for an interrupted write. So a clean stop records the end.
//   - It panics on some damage. So wal-meta.db is verified first, and panics are caught.
//   - It writes an entry of 64 MiB that it cannot read. See MaxEntry.
//   - After a kill between two segments, it refuses every append. See rotation.go.
//   - It only logs a failure to begin a segment. See logfiles.go.
//   - A cut may close a segment under a read. The read is then repeated.
//   - An empty log accepts any index. See Log.follows.
//   - It keeps a buffer of the largest append for every segment. See buffers.go.
//   - It reads 64 KiB for each entry, and makes a system call for each frame. See frames.go and readahead.go.
//   - Its Close leaves the meta database locked. The log closes that itself.
//
// Do not go back to v0.4.0, which cannot reopen a truncated log.
package wal

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	raftwal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/metadb"
	"github.com/hashicorp/raft-wal/types"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/datadir"
	"pogod/internal/wake"
	"pogod/raftfsm/disk"
	"pogod/storage"
)

// MaxEntry is the largest log entry, in bytes: a command of command.MaxCommand bytes plus overhead.
// raft-wal would write a larger entry, but could not read it back.
const MaxEntry = command.MaxCommand + 1<<20

// ErrEntryTooLarge is returned for an entry over MaxEntry. Nothing was written.
var ErrEntryTooLarge = errors.New("raftfsm: log entry too large")

// Log is raft's log and its stable store (term and vote). It uses raft-wal, with one fsync per
// commit. After the first failure, this process writes nothing more.
type Log struct {
	*raftwal.WAL // its IsMonotonic tells raft that the log has no holes

	meta  *metadb.BoltMetaDB // ours to close: WAL.Close leaves it locked
	syncs *disk.Syncs
	term  atomic.Uint64 // raft's current term

	outline    outline // of what Check has read, and what was appended since
	background background

	Pending disk.Pending // its writes
	Large   disk.LargeAppends

	GiveUp func(first uint64) error // fails if the entries from first on must be kept; may be nil
	// SnapshotEnd returns the entry after which an empty log must begin. It is set before raft
	// runs. If it is nil, the log may begin anywhere.
	SnapshotEnd func() uint64
	// Appending is called before entries are written. It is set before raft runs, and may be nil.
	Appending func(first, last uint64)

	cutting sync.Mutex // held during a cut, across its fsync; only a read that has failed waits for it

	// Only raft's main goroutine uses these.
	cut      bool   // the end was truncated, and the new entries come next
	raft     bool   // raft runs, and must not see an error from writing term or vote
	voteTerm uint64 // term of a vote whose candidate raft writes next; 0: none

	checked bool         // Check found nothing wrong, and the log is open
	closed  bool         // Check found that the last process had closed it
	limit   int64        // bytes after which the next snapshot is due
	bytes   atomic.Int64 // appended since the last snapshot
	entries atomic.Int64
	full    chan struct{} // holds a signal when limit was reached

	life     context.Context // ended by the first failure, which is its cause
	fail     context.CancelCauseFunc
	writable context.Context // ended with life, or by Halt
	halt     context.CancelCauseFunc
}

// DefaultBytes is how much the log may grow before the next snapshot. The same amount is kept
// before a snapshot, so that a member that was away can catch up from the log if it lacks no more
// than that. A single node keeps a quarter of it.
const DefaultBytes = 64 << 20

// endKey is the stable store's key for the log's last index at close. The value is 0 while the log
// is open. It is needed because raft-wal mistakes a damaged end for an interrupted write, and drops
// it.
var endKey = []byte("pogod-log-end")

// Open opens or creates the log in dir. limit is the size of a segment, and how much the log may grow before Full asks
// for a snapshot. It fails with ErrDamaged.
func Open(dir string, limit int64, logger hclog.Logger) (*Log, error) {
	return OpenOn(Disk(), dir, limit, logger)
}

// OpenOn is Open on a given file system, which tests can replace.
func OpenOn(on types.VFS, dir string, limit int64, logger hclog.Logger) (*Log, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("make the log's directory: %w", err)
	}
	if err := storage.VerifyPages(filepath.Join(dir, metadb.FileName)); err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, fmt.Errorf("%w: term, vote and segments: %w", ErrDamaged, err)
	}
	if err := os.Remove(filepath.Join(dir, rewritten)); err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, err
	}

	s := &Log{
		meta: &metadb.BoltMetaDB{}, syncs: disk.NewSyncs(clock.System()), limit: limit, full: make(chan struct{}, 1),
	}
	s.Large.Clock = clock.System()
	s.life, s.fail = context.WithCancelCause(context.Background())
	s.writable, s.halt = context.WithCancelCause(s.life)
	files := logFiles{on, func(err error) { s.fail(DiskFailed(fmt.Errorf("write the log: %w", err))) }, s.syncs}
	var err error
	filer := newFrameFiler(dir, files)
	s.WAL, err = openWAL(func() (*raftwal.WAL, error) {
		if err := finishRotation(dir, s.meta, filer, limit); err != nil {
			return nil, err
		}
		return raftwal.Open(dir, raftwal.WithMetaStore(s.meta), raftwal.WithLogger(logger),
			raftwal.WithSegmentFiler(releasingFiler{filer}),
			raftwal.WithSegmentSize(int(limit))) // a truncated entry stays on disk until its segment is deleted
	})
	if err != nil {
		return nil, errors.Join(fmt.Errorf("open the log in %s: %w", dir, err), s.meta.Close())
	}
	return s, nil
}

// openWAL opens raft-wal, which panics on some kinds of damage.
func openWAL(open func() (*raftwal.WAL, error)) (w *raftwal.WAL, err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("%w: %v", ErrDamaged, p)
		}
	}()
	w, err = open()
	if _, refused := errors.AsType[syscall.Errno](err); err != nil && (!refused || errors.Is(err, os.ErrNotExist)) {
		return nil, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	return w, err
}

// StoreLog implements raft.LogStore.
func (s *Log) StoreLog(l *raft.Log) error { return s.StoreLogs([]*raft.Log{l}) }

// StoreLogs appends entries and waits for fsync. It writes none of them if one is over MaxEntry or was damaged in
// memory: such an entry would stop every node. raft then steps down, or has the leader send it again.
func (s *Log) StoreLogs(logs []*raft.Log) error { return s.accept(logs, s.storeNow) }

// accept checks entries, and gives them to store with their sums and their size.
func (s *Log) accept(logs []*raft.Log, store func(logs []*raft.Log, size int) error) error {
	size, err := sizeOf(logs)
	if err != nil {
		if s.cut { // raft notes where the log ends only after the append
			s.fail(fmt.Errorf("%w: its log was truncated for new entries, which it then refused: %w", ErrRestart, err))
		}
		return err
	}

	if err := store(sealed(logs), size); err != nil {
		return err
	}
	s.cut = false
	s.outline.add(logs...)
	return nil
}

// storeNow is store after the writes in the background.
func (s *Log) storeNow(logs []*raft.Log, size int) error {
	if err := s.Drain(); err != nil {
		return err
	}
	return s.store(logs, size)
}

// store appends sealed entries, and waits for fsync.
func (s *Log) store(logs []*raft.Log, size int) error {
	if err := s.follows(logs); err != nil {
		return err
	}
	err := s.write("append to the log", func() error {
		if s.Appending != nil && len(logs) > 0 {
			s.Appending(logs[0].Index, logs[len(logs)-1].Index)
		}
		return s.Large.Time(size, func() error { return s.storeInParts(logs) })
	})
	if err != nil {
		return err
	}

	s.entries.Add(int64(len(logs)))
	s.bytes.Add(int64(size))
	s.signalIfFull()
	return nil
}

// leastEntry is the size at which a smaller entry counts against the limit: a start takes its time for each of them.
const leastEntry = 256

func (s *Log) signalIfFull() {
	if max(s.bytes.Load(), s.entries.Load()*leastEntry) > s.limit {
		wake.Signal(s.full)
	}
}

// sizeOf returns the size of entries, and an error when one must not be written.
func sizeOf(logs []*raft.Log) (size int, err error) {
	for _, l := range logs {
		if len(l.Data) > MaxEntry {
			return 0, fmt.Errorf("%w: %d bytes, at most %d", ErrEntryTooLarge, len(l.Data), MaxEntry)
		}
		if l.Type == raft.LogCommand {
			if err := command.CheckEntry(l.Data); err != nil {
				return 0, fmt.Errorf("entry %d was not written: %w", l.Index, err)
			}
		}
		size += len(l.Data)
	}
	return size, nil
}

// follows refuses entries that would leave a gap after the snapshot, which means that raft is wrong
// about what it has. raft-wal itself accepts any index into an empty log.
func (s *Log) follows(logs []*raft.Log) error {
	if s.SnapshotEnd == nil || len(logs) == 0 {
		return nil
	}
	_, last, err := s.Indexes()
	if end := s.SnapshotEnd(); err == nil && last == 0 && logs[0].Index > end+1 {
		s.fail(fmt.Errorf("%w: raft tried to append entry %d to an empty log after a snapshot at %d",
			ErrRestart, logs[0].Index, end))
		return s.Err()
	}
	return err
}

// TermOf returns the term of an entry, 0 when it is not there.
func (s *Log) TermOf(index uint64) uint64 {
	var l raft.Log
	if err := s.GetLog(index, &l); err != nil {
		return 0
	}
	return l.Term
}

// DeleteRange implements raft.LogStore. It first waits for the entries that it deletes, and not for later ones: a busy
// node always has some that are not synced.
func (s *Log) DeleteRange(first, last uint64) error {
	if err := s.AwaitSync(last); err != nil {
		return err
	}

	isSynced := wake.Closed(s.Synced(last + 1)) // before the indexes, which then have that entry if there is one
	begin, end, err := s.Indexes()
	reachesEnd := isSynced && last == end
	// raft deletes the beginning of the log, or all of it, when a snapshot covers the deleted
	// entries. It deletes the end when a leader has different entries there; it has then already
	// compared the entry before them. That may be the whole log, too.
	conflict := reachesEnd && (first > begin || s.SnapshotEnd != nil && last > s.SnapshotEnd())
	if err == nil && conflict && s.GiveUp != nil {
		if err := s.GiveUp(first); err != nil {
			s.fail(err)
			return err
		}
	}

	if reachesEnd { // a snapshot leaves the end in place
		s.cut = true
	}
	s.outline.remove(first, last)
	s.cutting.Lock()
	err = s.write("cut the log", func() error { return s.WAL.DeleteRange(first, last) })
	s.cutting.Unlock()
	return err
}

// write changes the log, unless something has failed before. raft-wal would continue after a failure, but raft may then
// be wrong about its log, and what it reads may not be on the disk.
func (s *Log) write(what string, change func() error) error {
	return s.Pending.Do(func() error {
		if err := s.refuses(); err != nil {
			return err
		}
		if err := change(); err != nil {
			s.fail(DiskFailed(fmt.Errorf("%s: %w", what, err)))
		}
		return s.refuses() // if the disk was declared failed meanwhile, the write does not count
	})
}

// refuses returns why writes are refused, or nil while they are allowed.
func (s *Log) refuses() error { return cmp.Or(s.Err(), context.Cause(s.writable)) }

// idKey is the stable store's key of the log's id.
var idKey = []byte("pogod-log-id")

// ID returns the log's id; it is empty until Belongs or SetID has stored one.
func (s *Log) ID() ([]byte, error) { return s.Get(idKey) }

// SetID stores the log's id.
func (s *Log) SetID(id string) error { return s.put(idKey, []byte(id)) }

// Belongs checks, by an id shared with node.json, that this is the log that the node had before. With another log the
// node would have forgotten its votes and the entries that it acknowledged.
func (s *Log) Belongs(dir *datadir.Dir) error {
	id, err := s.Get(idKey)
	if err != nil {
		return err
	}

	known := dir.LogID()
	switch {
	case known != "" && string(id) != known:
		return fmt.Errorf("%w: it is not the log that node %s had before: "+
			"that log was removed or replaced", ErrDamaged, dir.NodeID())
	case known != "":
		return nil
	case len(id) == 0:
		id = []byte(datadir.NewID())
		if err := s.put(idKey, id); err != nil {
			return err
		}
	}
	return dir.SetLogID(string(id))
}

// Check reads the whole log, term and vote, and checks that the log ends where it was closed. It counts the bytes after
// the snapshot at after, so that a node that restarts often still takes snapshots.
func (s *Log) Check(after uint64) error {
	first, last, err := s.Indexes()
	if err != nil {
		return fmt.Errorf("read the log: %w", err)
	}
	for _, key := range [][]byte{currentTerm, lastVoteCand} { // what must not be forgotten
		if _, err := s.Get(key); err != nil {
			return err
		}
	}

	end, err := s.GetUint64(endKey)
	if err != nil {
		return err
	}
	s.closed = end > 0
	if last < end {
		return fmt.Errorf("%w: it ends at entry %d, and was closed at %d", ErrDamaged, last, end)
	}
	if last > 0 && first > last { // wal-meta.db has no checksum for the first index
		return fmt.Errorf("%w: it begins at entry %d, after its end at %d", ErrDamaged, first, last)
	}

	var l raft.Log
	for i := first; i <= last && last > 0; i++ {
		err := s.GetLog(i, &l)
		if errors.Is(err, raft.ErrLogNotFound) { // although wal-meta.db lists it
			err = fmt.Errorf("%w: entry %d of %d to %d is missing", ErrDamaged, i, first, last)
		}
		if err != nil {
			return err
		}
		s.outline.add(&l)
		if i > after {
			s.entries.Add(1)
			s.bytes.Add(int64(len(l.Data)))
		}
	}

	s.signalIfFull()
	return nil
}

// Opened notes that the log, which Check has read, may grow from now on. A start that fails before
// this call changes nothing.
func (s *Log) Opened() error {
	s.checked = true
	return s.put(endKey, number(0))
}

// WasClosed reports whether Check found that the last process had closed the log.
func (s *Log) WasClosed() bool { return s.closed }

// ClosedAt returns the last entry at the time when the log was closed, or 0 if it was not.
func (s *Log) ClosedAt() (uint64, error) { return s.GetUint64(endKey) }

// Syncs returns how long the syncs take.
func (s *Log) Syncs() disk.SyncStats { return s.syncs.Stats() }

// SyncTime returns how long a sync takes now.
func (s *Log) SyncTime() time.Duration { return s.syncs.Latest.Get() }

// Limit returns the limit that Open was given.
func (s *Log) Limit() int64 { return s.limit }

// Full holds a signal when the log has grown by its limit since the last snapshot. A receiver that could take no
// snapshot puts the signal back.
func (s *Log) Full() chan struct{} { return s.full }

// Trailing converts bytes to a number of entries, by the mean size of the entries since the last
// snapshot.
func (s *Log) Trailing(bytes int64) uint64 {
	n := s.entries.Load()
	if n == 0 {
		return 128
	}
	mean := max(s.bytes.Load()/n, 1)
	return uint64(min(max(bytes/mean, 16), bytes/leastEntry))
}

// SnapshotTaken starts the count for the next snapshot.
func (s *Log) SnapshotTaken() {
	s.bytes.Store(0)
	s.entries.Store(0)

	// An append during the snapshot has asked for another, which would find no entries to size the trailing log by.
	select {
	case <-s.full:
	default:
	}
}

// Indexes returns the first and the last entry on the disk, or zeros if there is none.
func (s *Log) Indexes() (first, last uint64, err error) {
	first, err1 := s.FirstIndex()
	last, err2 := s.LastIndex()
	return first, last, errors.Join(err1, err2)
}

// Close closes the log. First it records the last index, if that is known to be correct.
func (s *Log) Close() error {
	s.background.writer.Wait()

	var err error
	if _, last, bad := s.Indexes(); s.checked && s.Err() == nil && bad == nil {
		err = s.Pending.Do(func() error { return DiskFailed(s.put(endKey, number(last))) })
	}
	return errors.Join(err, s.WAL.Close(), s.meta.Close())
}
