package raftfsm

import (
	"bytes"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm/wal"
	"pogod/storage"
)

// How the state machine is read from the data file, and written to it.

var (
	metaBucket = []byte("raft")
	keyApplied = []byte("applied")
	keyTerm    = []byte("term")
	keyCounter = []byte("counter")
	keyNow     = []byte("now")
	keyEpoch   = []byte("epoch")
	keyConf    = []byte("configuration")
	keyConfIdx = []byte("configuration-index")
	keyLevel   = []byte("feature-level")

	keyComparison = []byte("comparison")
	keyHistory    = []byte("history")
)

// metaReader reads metaBucket and collects its errors: read everything, then check err.
type metaReader struct {
	bucket *storage.Bucket
	err    error
}

func readMeta(tx *storage.Tx) *metaReader {
	bucket, err := tx.Bucket(metaBucket)
	return &metaReader{bucket, err}
}

func (m *metaReader) bytes(key []byte) []byte {
	v, err := m.bucket.Get(key)
	m.err = errors.Join(m.err, err)
	return v
}

// number is 0 for a key that is not there.
func (m *metaReader) number(key []byte) uint64 {
	v := m.bytes(key)
	if len(v) == 8 {
		return binary.BigEndian.Uint64(v)
	}
	if v != nil {
		m.err = errors.Join(m.err, fmt.Errorf("%w: %s has %d bytes", storage.ErrCorrupt, key, len(v)))
	}
	return 0
}

// openMeta returns the open transaction and its bucket of raft's own values. mu is held.
func (f *FSM) openMeta() (*storage.Tx, *storage.Bucket, error) {
	tx, err := f.store.Tx()
	if err != nil {
		return nil, nil, err
	}
	meta, err := tx.Bucket(metaBucket)
	return tx, meta, err
}

// newEpoch gives the file's content a new identity. mu is held.
func (f *FSM) newEpoch(meta *storage.Bucket) error {
	f.epoch = make([]byte, 16)
	_, _ = rand.Read(f.epoch) // never fails
	return meta.Put(keyEpoch, append(make([]byte, 0, 16+storage.SealSize), f.epoch...))
}

func putNumber(meta *storage.Bucket, key []byte, n uint64) error {
	return meta.Put(key, binary.BigEndian.AppendUint64(make([]byte, 0, 8+storage.SealSize), n))
}

func (f *FSM) load() error {
	tx, meta, err := f.openMeta()
	if err != nil {
		return err
	}

	m := metaReader{bucket: meta}
	f.applied = position{m.number(keyApplied), m.number(keyTerm)}
	f.counter, f.now, f.confIdx = m.number(keyCounter), int64(m.number(keyNow)), m.number(keyConfIdx)
	f.level.Store(max(m.number(keyLevel), 1)) // no level is stored until it is first raised
	f.history = m.history()
	epoch := m.bytes(keyEpoch)
	f.comparing.load(m.bytes(keyComparison))
	if m.err != nil {
		return m.err
	}
	if err := command.CheckLevel(f.level.Load()); err != nil {
		return err
	}

	f.epoch = bytes.Clone(epoch)
	if f.epoch == nil {
		if err := f.newEpoch(meta); err != nil {
			return err
		}
	}

	if err := f.sessions.load(tx); err != nil {
		return err
	}
	if err := f.machines.load(tx, f.Level()); err != nil {
		return err
	}

	if err := f.store.Commit(); err != nil {
		return err
	}
	f.committed.Store(f.applied.index)
	f.showApplied()
	f.env = queue.Env{
		Counter: &f.counter, Live: f.sessions.live, Node: f.sessions.node, Ended: f.runEnded,
		Features: f.Features(), Locks: jobLocks{f},
	}
	f.reportLoaded(0) // a received file ends after the log
	return nil
}

// commit writes everything applied so far to the disk. mu is held.
func (f *FSM) commit() error { return storage.Guard(f.write) }

// commitOrStop commits unless the state machine has stopped, and stops it if that fails. mu is held.
func (f *FSM) commitOrStop() {
	if f.err == nil {
		f.stopOnError(f.commit())
	}
}

func (f *FSM) write() error {
	if !f.store.Dirty() {
		return nil
	}
	f.stopCommitTimer()

	tx, meta, err := f.openMeta()
	if err != nil {
		return err
	}
	err = errors.Join(
		putNumber(meta, keyApplied, f.applied.index), putNumber(meta, keyTerm, f.applied.term),
		putNumber(meta, keyCounter, f.counter), putNumber(meta, keyNow, uint64(f.now)),
		putNumber(meta, keyConfIdx, f.confIdx))
	if err != nil {
		return err
	}

	if err := errors.Join(f.sessions.flush(tx), f.machines.flush(tx)); err != nil {
		return err
	}
	if err := f.disk.DoMany(f.store.Commit, tx.Progress); err != nil {
		return wal.DiskFailed(fmt.Errorf("%s: %w", f.store.Path(), err))
	}
	f.cmds, f.inspected = 0, 0
	f.entryBytes = 0
	f.committed.Store(f.applied.index)
	return nil
}

// flush commits everything applied so far.
func (f *FSM) flush() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.commitOrStop()
}
