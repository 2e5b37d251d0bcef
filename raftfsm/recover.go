package raftfsm

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/raftfsm/wal"
	"pogod/storage"
)

// Recovery describes the data that a node can continue with after it has lost its log or its majority.
type Recovery struct {
	Index   uint64    // of the last entry that it holds
	Term    uint64    // of that entry; the node with the higher Term, then the higher Index, has more
	FromLog uint64    // entries of the log that the data file did not hold
	LeftOut []LeftOut // skipped entries, up to Index
	Members []string  // ids of the other members, which are left behind
	LogLost error     // why all or part of the log cannot be used; nil: it is intact
}

// ErrNotRecoverable is returned when there is no usable data file, or no need to recover.
var ErrNotRecoverable = errors.New("this node cannot be recovered")

const (
	replacedLog  = "log.replaced" // the new name of the old log
	recoverFiles = "recover-*"    // the copy of the log that is read
)

// Recover makes a stopped node the only member of a new group, with everything in its data file and in the readable
// part of its log. Entries that only other nodes had are missing, and so are entries that this version cannot apply.
// The old log is kept as log.replaced.
//
// proceed sees the result before anything changes, and can stop it with an error. copied reports the progress. A crash
// leaves the old state, the new one, or a directory with which no node starts until Recover runs again. It fails with
// ErrNotRecoverable.
//
// It does not use raft's RecoverCluster, which ignores errors of entries and cannot handle a partly lost log.
func Recover(
	dir *datadir.Dir, c clock.Clock, proceed func(Recovery) error, copied func(done, total int64),
) (r Recovery, err error) {
	no := func(what string, err error) error { return fmt.Errorf("%w: %s: %w", ErrNotRecoverable, what, err) }
	s, _ := openSnapshotStore(dir.Path, nil) // a damaged marker is not needed
	if s == nil {
		return r, no("the snapshot's marker", os.ErrPermission)
	}

	path := dir.File(stateFile)
	if received := s.received(); received != "" {
		path = received // swapped in at the next start
	} else if why, err := os.ReadFile(dir.File(damagedFile)); err == nil {
		return r, no("its data file is damaged", errors.New(string(why)))
	}
	if err := storage.VerifyFile(path); err != nil {
		return r, no("its data file cannot be used", err)
	}

	from := dir.File(logDir)
	if _, err := os.Lstat(from); errors.Is(err, os.ErrNotExist) {
		from = dir.File(replacedLog) // an earlier call was interrupted
	}
	log, err := copyLog(dir, from)
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(log)) }()

	write := func(w io.Writer) error { return copyState(path, w, copied) }
	err = s.begin(dir.NodeID(), write, func(copy string) (epoch []byte, err error) {
		if err := r.replay(copy, log, dir, s.marker(), c); err != nil {
			return nil, err
		}
		if err := proceed(r); err != nil {
			return nil, err
		}
		if err := noteRestore(copy, c); err != nil {
			return nil, err
		}
		if epoch, err = rebase(copy, c); err != nil {
			return nil, err
		}
		// From here on, no node can start until Recover has finished.
		if to := dir.File(replacedLog); from != to {
			err = errors.Join(os.RemoveAll(to), os.Rename(from, to), datadir.SyncDir(dir.Path))
		}
		return epoch, err
	})
	if err != nil {
		return r, err
	}
	return r, dir.SetLogID("")
}

// copyLog copies a log, because opening it changes it, and returns the copy's path. A missing log gives an empty copy.
func copyLog(dir *datadir.Dir, from string) (path string, err error) {
	stray, err := filepath.Glob(dir.File(recoverFiles))
	for _, path := range stray {
		err = errors.Join(err, os.RemoveAll(path))
	}
	if err != nil {
		return "", err
	}
	if path, err = os.MkdirTemp(dir.Path, recoverFiles); err != nil {
		return "", err
	}
	if err := os.CopyFS(path, os.DirFS(from)); err != nil && !errors.Is(err, os.ErrNotExist) {
		return "", errors.Join(fmt.Errorf("copy the log: %w", err), os.RemoveAll(path))
	}
	return path, nil
}

// copyState writes a copy of a data file that nobody has open.
func copyState(path string, w io.Writer, copied func(done, total int64)) error {
	store, err := storage.Open(path)
	if err != nil {
		return err
	}
	c, err := store.Copy()
	if err != nil {
		return errors.Join(err, store.Close())
	}
	err = c.Send(io.MultiWriter(w, &metered{read: copied, total: c.Size()}))
	return errors.Join(err, c.Close(), store.Close())
}

// replay applies the log entries that the data file lacks, as far as they can be read.
func (r *Recovery) replay(path, logPath string, dir *datadir.Dir, m *marker, c clock.Clock) error {
	f, err := openFile(path, c)
	if err != nil {
		return err
	}

	log, lost := wal.Open(logPath, wal.DefaultBytes, hclog.NewNullLogger())
	if lost == nil {
		lost, err = r.fromLog(f, log, dir.LogID(), m)
		_ = log.Close() // a copy
	}
	r.LogLost = lost
	r.Index, r.Term = f.applied.index, f.applied.term
	err = errors.Join(err, f.Close())
	if err != nil {
		return err
	}

	h, err := fileHolds(path)
	if h.configurationIndex == 0 && m != nil {
		h.configuration = m.Meta.Configuration
	}
	r.Members = others(h.configuration, dir.NodeID())
	return err
}

// others returns the ids of all members but one.
func others(c raft.Configuration, own string) (ids []string) {
	for _, s := range c.Servers {
		if string(s.ID) != own {
			ids = append(ids, string(s.ID))
		}
	}
	return ids
}

// fromLog is replay for a log that could be opened. lost says why part of the log cannot be used.
// err is set if the state machine refused an entry.
func (r *Recovery) fromLog(f *FSM, log *wal.Log, id string, m *marker) (lost, err error) {
	got, err := log.ID()
	if err != nil {
		return err, nil //nolint:nilerr // it is why the log is lost
	}
	if string(got) != id {
		return fmt.Errorf("%w: it is not the log that this node had before", ErrLogLost), nil
	}
	first, last, err := log.Indexes()
	end, err2 := log.ClosedAt()
	if err := errors.Join(err, err2); err != nil {
		return err, nil //nolint:nilerr // likewise
	}

	// The log must continue the data file.
	at := f.applied
	floor := at.index // entries up to here are not needed
	if m != nil && m.FSMIndex <= at.index {
		floor = max(floor, m.Meta.Index)
	}
	var l raft.Log
	switch {
	case last < floor:
		lost = fmt.Errorf("%w: it ends at entry %d, and the data file is at %d", ErrLogLost, last, floor)
		if last == 0 && m != nil && at.index == m.FSMIndex {
			lost = nil // emptied, after the file was received
		}
		return lost, nil
	case first > floor+1:
		return fmt.Errorf("%w: it begins at entry %d, and the data file is at %d", ErrLogLost, first, floor), nil
	case first <= at.index:
		if err := log.GetLog(at.index, &l); err != nil {
			return err, nil //nolint:nilerr // likewise
		}
		if l.Term != at.term {
			return fmt.Errorf("%w: its history differs from the data file's", ErrLogLost), nil
		}
	}
	if last < end {
		lost = fmt.Errorf("%w: it ends at entry %d, and was closed at %d", ErrLogLost, last, end)
	}

	p := passing{fsm: f, gaps: map[batchID]bool{}}
	defer func() { r.LeftOut = p.left }()
	for i := max(first, at.index+1); i <= last; i++ {
		l = raft.Log{}
		if err := log.GetLog(i, &l); err != nil {
			return err, nil //nolint:nilerr // likewise
		}
		if l.Type != raft.LogCommand && l.Type != raft.LogConfiguration {
			continue
		}
		applied, err := p.apply(&l)
		if err != nil {
			return nil, err
		}
		if applied {
			r.FromLog++
		}
	}
	return lost, nil
}
