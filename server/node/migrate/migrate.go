package migrate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/raftfsm"
	"pogod/storage"
)

// level is the feature level of migrated data. No pogod before it can have run on such data.
const level = 2

// Migration is a stopped node's data of the first format. Only one of its methods that write may be called.
type Migration struct {
	dir     *datadir.Dir
	stopped *raftfsm.Stopped
}

// Open returns nil if the directory needs no migration. It first finishes one that was interrupted after its
// decisive step.
func Open(dir *datadir.Dir) (*Migration, error) {
	if err := resume(dir); err != nil {
		return nil, fmt.Errorf("finish the migration of %s: %w", dir.Path, err)
	}
	if formatOfDirectory(dir) != first {
		return nil, nil
	}
	return &Migration{dir, raftfsm.OpenStopped(dir)}, nil
}

// Close closes the old log. It may be called again.
func (m *Migration) Close() error { return m.stopped.Close() }

// Result says what the new files hold.
type Result struct {
	raftfsm.Recovery
	Queues int
	Jobs   int64 // ready, delayed, reserved and failed
}

// Options of Run.
type Options struct {
	Progress Progress
	// Alone is for `pogod cluster recover`: the other members are left behind, and a lost log is no error.
	Alone bool
	// Proceed sees the verified result before anything changes, and can stop it with an error. It may be nil.
	Proceed func(Result) error
}

// Run migrates the data. The old files stay in Kept. After an error they are in their place, unless the next Open
// has only to move files.
func (m *Migration) Run(ctx context.Context, o Options) (r Result, err error) {
	if o.Alone {
		m.stopped.Salvage()
	}
	err = m.replace(func(work string) error {
		if r, err = m.build(ctx, work, o); err != nil {
			return err
		}
		if len(r.Members) > 0 && !o.Alone {
			if err := m.LogEnd().remember(work); err != nil {
				return err
			}
		}
		if o.Proceed == nil {
			return nil
		}
		return o.Proceed(r)
	})
	return r, err
}

// build makes the files of a migrated node in the directory work.
func (m *Migration) build(ctx context.Context, work string, o Options) (r Result, err error) {
	old, err := m.stopped.File()
	if err != nil {
		return r, err
	}
	if old == "" { // the node was killed before its first commit, and the log has everything
		old = filepath.Join(work, "empty.db")
		defer func() { err = errors.Join(err, os.Remove(old)) }()
	}

	err = withState(old, func(store *storage.Store, s *state) error {
		r.Recovery, err = m.stopped.Replay(store, func(l *raft.Log) error { return s.applyEntry(l.Data) })
		if err == nil && !o.Alone {
			err = r.LogLost
		}
		if err != nil {
			return err
		}
		r.Queues, r.Jobs = len(s.queues), s.jobs()
		return s.convert(ctx, raftfsm.DataFile(work), o.Progress)
	})
	if err == nil {
		err = raftfsm.Adopt(raftfsm.DataFile(work), clock.System(), level)
	}
	if err == nil {
		err = m.stopped.Continue(work, clock.System(), o.Alone)
	}
	return r, cmp.Or(err, ctx.Err())
}

// withState calls use with the state of a data file of the first format. The file stays as it is.
func withState(path string, use func(*storage.Store, *state) error) error {
	store, err := storage.Open(path)
	if err != nil {
		return err
	}

	err = storage.Guard(func() error {
		tx, err := store.Tx()
		if err != nil {
			return err
		}
		s, err := loadState(tx)
		if err != nil {
			return fmt.Errorf("read %s: %w", path, err)
		}
		return use(store, s)
	})
	return errors.Join(err, store.Close())
}

// File migrates the verified data file of a backup in place, if it has the first format, and reports whether it had.
func File(ctx context.Context, path string, progress Progress) (migrated bool, err error) {
	if formatOfFile(path) != first {
		return false, nil
	}

	made := path + ".db" // it still has the form of a received file, which the next start would remove
	err = withState(path, func(_ *storage.Store, s *state) error { return s.convert(ctx, made, progress) })
	if err == nil {
		err = raftfsm.Adopt(made, clock.System(), level)
	}
	if err == nil {
		err = os.Rename(made, path)
	}
	if err != nil {
		_ = os.Remove(made) // it may not be there
		return true, fmt.Errorf("migrate from the first format: %w", err)
	}
	return true, nil
}
