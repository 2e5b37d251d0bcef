package raftfsm

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/hashicorp/raft"

	"pogod/raftfsm/wal"
	"pogod/storage"
)

// receivedFiles matches the files in the data directory that streams are received into.
const receivedFiles = "received-*.db"

// contents says what a data file, or a copy, holds.
type contents struct {
	position
	epoch              []byte
	configuration      raft.Configuration
	configurationIndex uint64 // 0: none
	comparison         []byte // the last result; nil: none
}

// viewer is a store, or a copy.
type viewer interface {
	View(f func(tx *storage.Tx) error) error
}

func holds(v viewer) (c contents, err error) {
	err = v.View(func(tx *storage.Tx) error {
		m := readMeta(tx)
		c.index, c.term, c.epoch = m.number(keyApplied), m.number(keyTerm), bytes.Clone(m.bytes(keyEpoch))
		c.comparison = bytes.Clone(m.bytes(keyComparison))
		if index, conf := m.number(keyConfIdx), m.bytes(keyConf); len(conf) > 0 {
			c.configuration, c.configurationIndex = raft.DecodeConfiguration(conf), index // copies
		}
		return m.err
	})
	return c, err
}

// fileHolds reads the contents of a file that nobody has open.
func fileHolds(path string) (c contents, err error) {
	err = storage.Guard(func() error {
		s, err := storage.Open(path)
		if err != nil {
			return err
		}
		c, err = holds(s)
		return errors.Join(err, s.Close())
	})
	return c, err
}

// withStore calls use with the data file, outside the lock, and again if Restore has replaced the file meanwhile.
// Damage that use finds stops the state machine.
func (f *FSM) withStore(use func(*storage.Store) error) error {
	for {
		f.mu.Lock()
		store, err := f.store, f.err
		f.mu.Unlock()
		if err != nil {
			return err
		}

		if err := use(store); !errors.Is(err, storage.ErrClosed) {
			f.report(store, err)
			return err
		}
	}
}

// copy begins a copy of the data file with all that is applied. A member refuses a file that is behind its own state.
func (f *FSM) copy() (c *storage.Copy, err error) {
	f.flush()
	err = f.withStore(func(s *storage.Store) error {
		c, err = s.Copy()
		return err
	})
	return c, err
}

// receivedFile is a file that waits for Restore.
type receivedFile struct{ *os.File }

// Restore makes the received file the data file and loads it. Watchers are woken as after any entry. Any other
// stream is of this node's own file, and changes nothing.
func (f *FSM) Restore(rc io.ReadCloser) error {
	if w, ok := rc.(raft.ReadCloserWrapper); ok {
		rc = w.WrappedReadCloser()
	}
	r, ok := rc.(*receivedFile)
	if !ok {
		return nil // raft closes it
	}

	f.mu.Lock()
	if f.err == nil {
		err := f.swap(r.Name())
		if Refused(err) { // the marker names the file, so the next start finishes the swap
			err = wal.DiskFailed(err)
		}
		f.stopOnError(err)
	}
	err := f.err
	f.mu.Unlock()
	if err == nil {
		f.notify()
	}
	return err
}

// swap replaces the data file with the file at path. mu is held.
func (f *FSM) swap(path string) error {
	f.stopCommitTimer()
	if err := f.store.Rollback(); err != nil {
		return fmt.Errorf("drop the open transaction: %w", err)
	}
	if f.keepOld != nil {
		if err := f.keepOld(); err != nil {
			return err
		}
	}
	if err := replace(path, f.store.Path()); err != nil {
		return fmt.Errorf("swap in the received data file: %w", err)
	}

	old := f.store
	store, err := storage.Open(old.Path())
	if err != nil {
		return err
	}
	f.store = store
	// Close waits for readers, which raft's goroutine must not do.
	f.closing.Go(func() { _ = old.Close() })
	f.cmds = 0
	f.entryBytes = 0
	if err := storage.Guard(f.load); err != nil {
		return fmt.Errorf("read the received data file: %w", err)
	}
	return nil
}
