package raftfsm

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/storage"
)

// ErrHasData is returned when a data directory holds a node's data already.
var ErrHasData = errors.New("the directory already holds a node's data")

// Vacant checks that a data directory, which need not exist, holds no data of a node. It fails with
// ErrHasData.
func Vacant(dir string) error {
	for _, name := range []string{stateFile, damagedFile, snapshotFile, logDir} {
		if _, err := os.Lstat(filepath.Join(dir, name)); err == nil {
			return fmt.Errorf("%w: %s", ErrHasData, filepath.Join(dir, name))
		} else if !errors.Is(err, os.ErrNotExist) {
			return err
		}
	}
	return nil
}

// RestoreBackup fills a vacant data directory from a backup of size bytes, for a new node or the first of a new
// cluster. Jobs that were running are ready again. read reports the progress. prepare may replace the data file at
// path, to migrate it. It fails as VerifyBackup does, and then leaves the directory vacant.
func RestoreBackup(
	dir *datadir.Dir, c clock.Clock, f io.ReaderAt, size int64, read func(done, total int64),
	prepare func(path string) error,
) (BackupHeader, error) {
	if err := Vacant(dir.Path); err != nil {
		return BackupHeader{}, err
	}
	m := &metered{read: read, total: size}
	h, _, err := readBackupHeader(io.NewSectionReader(f, 0, size))
	if err != nil {
		return h, err
	}

	s := &snapshotStore{dir: dir.Path}
	if err := s.swap(); err != nil { // frees the space of a restore that was cut off
		return h, err
	}
	return h, backupDamaged(s.begin(dir.NodeID(), func(w io.Writer) error {
		_, err := io.Copy(io.MultiWriter(w, m), io.NewSectionReader(f, h.begin, size-h.begin))
		return err
	}, func(path string) ([]byte, error) {
		if err := prepare(path); err != nil {
			return nil, err
		}
		if err := noteRestore(path, c); err != nil {
			return nil, err
		}
		return rebase(path, c)
	}))
}

// begin starts a group of one from the data file that write produces, and replaces whatever was there. The file is
// received and checked. The function then rebases it and returns its new epoch. The file is published as a snapshot at
// entry 1, and the log begins after it, so that members that join get the file. A crash leaves the old state or the new
// one.
func (s *snapshotStore) begin(
	node string, write func(w io.Writer) error, then func(path string) (epoch []byte, err error),
) error {
	m := marker{Received: receivedName()}
	in, err := storage.Receive(s.path(m.Received))
	if err != nil {
		return err
	}

	if err = write(in); err == nil {
		err = in.Finish()
	}
	if err == nil {
		m.Epoch, err = then(s.path(m.Received))
	}
	if err != nil {
		return errors.Join(err, in.Cancel())
	}

	one := raft.Configuration{Servers: []raft.Server{{ID: raft.ServerID(node), Address: raft.ServerAddress(node)}}}
	m.Meta = raft.SnapshotMeta{
		Version: raft.SnapshotVersionMax, ID: "1-1-received", Index: 1, Term: 1, Configuration: one,
		ConfigurationIndex: 1,
	}
	if err := s.keepOld(); err != nil {
		return err
	}
	s.mu.Lock()
	s.cur = nil // it belongs to another history
	s.mu.Unlock()
	if err := s.publish(&m); err != nil {
		return err
	}
	return s.swap()
}

// openFile opens the state machine of a data file that nobody has open.
func openFile(path string, c clock.Clock) (*FSM, error) {
	store, err := storage.Open(path)
	if err != nil {
		return nil, err
	}
	f, err := OpenFSM(store, c)
	if err != nil && !errors.Is(err, storage.ErrCorrupt) { // after ErrCorrupt, bbolt may hold its locks
		err = errors.Join(err, store.Close())
	}
	return f, err
}

// rebase resets a closed data file to index 0, and returns its new epoch. Otherwise entries of a new log would be
// skipped up to the file's index, and lost. Cluster time continues. Sessions and remote leases end, and their jobs are
// ready again.
func rebase(path string, c clock.Clock) (epoch []byte, err error) {
	return changeFile(path, c, (*FSM).rebase)
}

// unusedFrom returns a number that no counter has reached by now, because none takes a step each microsecond. A restored
// file goes on from there: workers outside pogod may still hold leases and fences from after its backup.
func unusedFrom(now time.Time) uint64 {
	beforeAllData := time.Date(2025, time.January, 1, 0, 0, 0, 0, time.UTC)
	return uint64(max(now.Sub(beforeAllData), 0).Microseconds())
}

// changeFile opens a closed data file, commits what change does with mu held, and returns the file's epoch.
func changeFile(path string, c clock.Clock, change func(f *FSM) error) (epoch []byte, err error) {
	err = storage.Guard(func() error {
		f, err := openFile(path, c)
		if err != nil {
			return err
		}
		f.mu.Lock()
		err = change(f)
		epoch = f.epoch
		f.mu.Unlock()
		return errors.Join(err, f.Close())
	})
	return epoch, err
}

// rebase does the work of the function rebase. No entries may be applied meanwhile. mu is held.
func (f *FSM) rebase() error {
	tx, meta, err := f.openMeta()
	if err != nil {
		return err
	}
	bucket, err := tx.Bucket(sessionsBucket)
	if err != nil {
		return err
	}

	for node := range f.sessions.byNode {
		if err := bucket.Delete([]byte(node)); err != nil {
			return err
		}
	}
	f.sessions = newSessions()
	f.env.Tx, f.env.Now, f.env.Live = tx, f.now, f.sessions.live
	if err := f.machines.endSessions(); err != nil {
		return err
	}

	f.counter = max(f.counter, unusedFrom(f.clock.Now()))
	f.applied, f.confIdx = position{}, 0
	f.history = nil
	return errors.Join(meta.Delete(keyConf), meta.Delete(keyComparison), meta.Delete(keyHistory), f.newEpoch(meta))
}
