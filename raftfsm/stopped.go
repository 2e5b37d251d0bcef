package raftfsm

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/raftfsm/wal"
	"pogod/storage"
)

// What a migration needs of the files: log, marker and raft's own values are the same in all formats.

// DataFile returns the path of the data file in a directory. That may be a received one, which the next start would
// swap in.
func DataFile(dir string) string {
	if s, _ := openSnapshotStore(dir, nil); s != nil && s.received() != "" {
		return s.received()
	}
	return filepath.Join(dir, stateFile)
}

// Files returns the names under which a directory may hold replicated data.
func Files(dir string) []string {
	received, _ := fs.Glob(os.DirFS(dir), receivedFiles) // the pattern is valid
	return append([]string{logDir, stateFile, damagedFile, snapshotFile}, received...)
}

// Stopped reads the files of a node that does not run.
type Stopped struct {
	// Lost says why all or part of the log cannot be used; nil: it is intact.
	Lost error
	// File returns the path of the verified data file, or "" if there is none.
	File func() (string, error)

	dir               *datadir.Dir
	damage            error    // of the marker
	salvage, replaced bool     // see Salvage; the log is one that a recovery has moved aside
	marker            *marker  // nil: none
	log               *wal.Log // nil: there is none, or it is closed
	found             found    // without the data file

	end     position // of all that the node has
	members raft.Configuration
	confIdx uint64
	term    uint64 // raft's current one
}

// OpenStopped opens the marker and the log. What is wrong with them is in Lost, or comes from File.
func OpenStopped(dir *datadir.Dir) *Stopped {
	s := &Stopped{dir: dir}
	snaps, damage := openSnapshotStore(dir.Path, nil)
	s.damage, s.File = damage, sync.OnceValues(s.verifyFile)
	if damage == nil && snaps.marker() != nil {
		s.marker = snaps.marker()
		meta := &s.marker.Meta
		s.end, s.members, s.confIdx = position{meta.Index, meta.Term}, meta.Configuration, meta.ConfigurationIndex
	}

	s.found.marker = s.marker
	s.Lost = s.openLog(logDir)
	if s.found.term == 0 || s.found.term == s.end.term { // see fits
		s.Entries(s.end.index+1, func(l *raft.Log) bool {
			s.reach(l)
			return true
		})
	}
	return s
}

// reach notes that the node has an entry.
func (s *Stopped) reach(l *raft.Log) {
	if l.Index > s.end.index {
		s.end = position{l.Index, l.Term}
	}
	if l.Type == raft.LogConfiguration && l.Index > s.confIdx {
		s.members, s.confIdx = raft.DecodeConfiguration(l.Data), l.Index
	}
}

// Salvage accepts what Recover does, and a start does not: a marker that is damaged or missing, and a log that an
// interrupted recovery has moved aside. Call it before File.
func (s *Stopped) Salvage() {
	s.salvage, s.Lost, s.damage = true, cmp.Or(s.Lost, s.damage), nil
	if errors.Is(s.Lost, os.ErrNotExist) && s.log == nil {
		s.replaced = true
		_ = s.openLog(replacedLog) // Lost already says that something may be missing
	}
}

func (s *Stopped) openLog(name string) error {
	known := s.dir.LogID()
	if _, err := os.Stat(s.dir.File(name)); errors.Is(err, os.ErrNotExist) {
		if known == "" {
			return nil // the node has not started since it was restored
		}
		return fmt.Errorf("%w: %w", ErrLogLost, err)
	}

	log, err := wal.Open(s.dir.File(name), wal.DefaultBytes, hclog.NewNullLogger())
	if err != nil {
		return err
	}
	if id, err := log.ID(); err != nil || known != "" && string(id) != known {
		_ = log.Close() // nothing was written
		return cmp.Or(err, fmt.Errorf("%w: it is not the log that this node had before", ErrLogLost))
	}

	s.log = log
	s.term, _ = log.LoadTerm()                     // Check reports an error
	s.found.first, s.found.last, _ = log.Indexes() // likewise
	if s.marker != nil {
		s.found.term = log.TermOf(s.marker.Meta.Index)
	}
	return log.Check(0)
}

func (s *Stopped) verifyFile() (string, error) {
	if s.damage != nil {
		return "", s.damage
	}
	path := DataFile(s.dir.Path)
	if why, err := os.ReadFile(s.dir.File(damagedFile)); err == nil && path == s.dir.File(stateFile) {
		return "", fmt.Errorf("%w: %s", ErrFileDamaged, why)
	}

	err := storage.VerifyFile(path)
	if errors.Is(err, os.ErrNotExist) {
		f := s.found
		f.fresh = true
		_, err = f.fits()
		return "", err
	}
	return path, err
}

// Close closes the log. It may be called again.
func (s *Stopped) Close() error {
	log := s.log
	if s.log = nil; log == nil {
		return nil
	}
	return log.Close()
}

// End returns the last entry that the node has.
func (s *Stopped) End() (index, term uint64) { return s.end.index, s.end.term }

// Voters returns the ids of the members with a vote.
func (s *Stopped) Voters() []string { return Voters(s.members.Servers) }

// Entries calls f with the entries of the log from an index on, until it returns false or one cannot be read.
func (s *Stopped) Entries(from uint64, f func(l *raft.Log) (more bool)) {
	for i := max(from, s.found.first, 1); s.log != nil && i <= s.found.last; i++ {
		var l raft.Log
		if s.log.GetLog(i, &l) != nil || !f(&l) {
			return
		}
	}
}

// Replay calls apply with the entries of commands that the data file in store lacks, as far as they can be used.
func (s *Stopped) Replay(store *storage.Store, apply func(l *raft.Log) error) (r Recovery, err error) {
	h, err := holds(store)
	if err != nil {
		return r, err
	}
	f := s.found
	f.file, f.epoch = h.position, h.epoch
	if s.salvage && f.marker == nil && f.first > 1 { // the log must only continue the file
		s.Lost = cmp.Or(s.Lost, errors.New("the snapshot marker is missing"))
		f.marker = &marker{Epoch: h.epoch, FSMIndex: h.index, Meta: raft.SnapshotMeta{Index: h.index, Term: h.term}}
		f.term = s.log.TermOf(h.index)
	}
	cut, unfit := f.fits()
	cut = cut || s.replaced && h.index == 0 // the recovery has put that log into the file already
	if errors.Is(unfit, ErrFileDamaged) {
		return r, unfit
	}
	r.LogLost = cmp.Or(s.Lost, unfit)

	if !cut && unfit == nil {
		s.Entries(h.index+1, func(l *raft.Log) bool {
			if s.reach(l); l.Type == raft.LogCommand {
				if err = apply(l); err != nil {
					err = fmt.Errorf("apply entry %d: %w", l.Index, err)
				}
				r.FromLog++
			}
			return err == nil
		})
	}

	if h.index > s.end.index || unfit != nil {
		s.end = h.position
	}
	if h.configurationIndex > s.confIdx {
		s.members, s.confIdx = h.configuration, h.configurationIndex
	}
	r.Index, r.Term, r.Members = s.end.index, s.end.term, others(s.members, s.dir.NodeID())
	return r, err
}

// Adopt raises the feature level of a data file that was just made, or of a new one, and checks all that it holds.
func Adopt(path string, c clock.Clock, level uint64) error {
	_, err := changeFile(path, c, func(f *FSM) (err error) {
		if f.env.Tx, err = f.store.Tx(); err != nil {
			return err
		}
		return errors.Join(f.setLevel(level), f.machines.check(f.env.Tx))
	})
	if err != nil {
		return err
	}
	return storage.VerifyFile(path)
}

// Continue makes the data file in the directory to a snapshot at the end of what Replay has applied, with an empty log
// after it. If alone, this node is its only member.
func (s *Stopped) Continue(to string, c clock.Clock, alone bool) error {
	if id := s.dir.NodeID(); alone || len(s.members.Servers) == 0 {
		s.members = raft.Configuration{Servers: []raft.Server{{ID: raft.ServerID(id), Address: raft.ServerAddress(id)}}}
		s.confIdx = s.end.index
	}

	epoch, err := changeFile(filepath.Join(to, stateFile), c, func(f *FSM) error {
		tx, err := f.store.Tx()
		if err != nil {
			return err
		}
		f.applied, f.confIdx = s.end, s.confIdx
		return tx.Put(metaBucket, keyConf, raft.EncodeConfiguration(s.members))
	})
	if err != nil {
		return err
	}

	m := &marker{Epoch: epoch, FSMIndex: s.end.index, Meta: raft.SnapshotMeta{
		Version: raft.SnapshotVersionMax, ID: fmt.Sprintf("%d-%d", s.end.term, s.end.index),
		Index: s.end.index, Term: s.end.term, Configuration: s.members, ConfigurationIndex: s.confIdx,
	}}
	return errors.Join((&snapshotStore{dir: to}).publish(m), s.EmptyLog(to))
}

// EmptyLog makes a log without entries in the directory to. It has the id and the term of the node's log, so that
// either of the two belongs to the node.
func (s *Stopped) EmptyLog(to string) error {
	log, err := wal.Open(filepath.Join(to, logDir), wal.DefaultBytes, hclog.NewNullLogger())
	if err != nil {
		return err
	}
	err = log.SetTerm(max(s.term, s.end.term))
	if id := s.dir.LogID(); id != "" {
		err = errors.Join(err, log.SetID(id))
	}
	return errors.Join(err, log.Close(), datadir.SyncDir(filepath.Join(to, logDir)))
}
