package raftfsm

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/internal/wake"
	"pogod/queue"
	"pogod/storage"
)

// The methods with which other packages read the state machine.

// unreadable returns why the state cannot be read, or nil. After a failed commit, the file and the memory can still be
// read. mu is held.
func (f *FSM) unreadable() error {
	if errors.Is(f.err, ErrDisk) {
		return nil
	}
	return f.err
}

// Queues lists the queues without waiting for the lock.
func (f *FSM) Queues() *queue.Table { return f.queue.Table() }

// Ready returns how many jobs of a queue may be reserved now, without waiting for the lock.
func (f *FSM) Ready(name string) uint64 {
	if gate := f.Gate(name); gate != nil {
		return gate.Ready(f.Now(), 0)
	}
	return f.Queues().Ready(name)
}

// Waiting is queue.Table.Waiting. It does not wait for the lock.
func (f *FSM) Waiting(prefix string) iter.Seq[string] { return f.Queues().Waiting(prefix) }

// Gate returns what limits a queue, or nil, without waiting for the lock.
func (f *FSM) Gate(name string) *queue.Gate { return f.Queues().Gate(name) }

// Now estimates cluster time, in unix milliseconds: that of the last entry, and what has passed since it was applied.
func (f *FSM) Now() int64 { return f.clockBase.Load() + f.clock.Mono().Milliseconds() }

// Paused reports whether nothing is reserved from a queue, without waiting for the lock.
func (f *FSM) Paused(name string) bool { return f.Queues().Paused(name) }

// PausedNames returns the names whose jobs are not reserved from the queue.
func (f *FSM) PausedNames(name string) []string { return f.Queues().PausedNames(name) }

// HasGroups reports whether the jobs of a queue take turns, without waiting for the lock.
func (f *FSM) HasGroups(name string) bool { return f.Queues().HasGroups(name) }

// IsOvertaken is queue.Table.IsOvertaken. It does not wait for the lock.
func (f *FSM) IsOvertaken(d *queue.Delivery) bool { return f.Queues().IsOvertaken(d) }

// Inspect calls g with the state and the open transaction. g must be quick: nothing is applied
// while it runs.
func (f *FSM) Inspect(g func(s *queue.Reader, tx *storage.Tx) error) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if err := f.unreadable(); err != nil {
		return err
	}

	err := storage.Guard(func() error {
		if f.store.Dirty() && f.hasChanges() {
			tx, err := f.store.Tx()
			if err != nil {
				return err
			}

			// Count the opened buckets. Otherwise the commit after a status of many queues would take long.
			before := tx.Opened()
			defer func() { f.inspected += tx.Opened() - before }()
			return g(&f.queue.Reader, tx)
		}
		return f.store.View(func(tx *storage.Tx) error { return g(&f.queue.Reader, tx) })
	})
	if errors.Is(err, storage.ErrCorrupt) {
		f.stopOnError(err)
	}
	return err
}

// Consult is Inspect for a read that decides something. It fails with command.ErrHalted after a failed commit, because
// the data file then lacks entries that count as applied.
func (f *FSM) Consult(g func(s *queue.Reader, tx *storage.Tx) error) error {
	return f.Inspect(func(s *queue.Reader, tx *storage.Tx) error {
		if f.err != nil {
			return fmt.Errorf("%w: %w", command.ErrHalted, f.err)
		}
		return g(s, tx)
	})
}

// View calls g with a view of the data file that includes every command applied so far. That may cost a commit, so
// what runs for each job uses Inspect.
func (f *FSM) View(g func(tx *storage.Tx) error) error {
	for {
		f.mu.Lock()
		if f.hasChanges() {
			f.commitOrStop()
		}
		err, store := f.unreadable(), f.store
		f.mu.Unlock()
		if err != nil {
			return err
		}

		err = storage.Guard(func() error { return store.View(g) })
		if errors.Is(err, storage.ErrClosed) {
			continue // Restore has replaced the file meanwhile
		}
		f.report(store, err)
		return err
	}
}

// report stops the state machine when err says that its data file is damaged.
func (f *FSM) report(store *storage.Store, err error) {
	if !errors.Is(err, storage.ErrCorrupt) {
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.store == store {
		f.stopOnError(err)
	}
}

// Reserved appends the deliveries that a session holds to buf, oldest lease first. It also returns
// the index of the last applied entry.
func (f *FSM) Reserved(buf []queue.Delivery, session uint64) (deliveries []queue.Delivery, applied uint64) {
	f.mu.Lock()
	defer f.mu.Unlock()
	deliveries = f.queue.Reserved(buf, session)
	for i := range deliveries[len(buf):] {
		d := &deliveries[len(buf)+i]
		d.Waited = time.Duration(f.now-d.ReservedAt) * time.Millisecond
	}
	return deliveries, f.applied.index
}

// Remote returns the deliveries that remote workers hold, oldest lease first.
func (f *FSM) Remote() []queue.Delivery {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.queue.Remote().All()
}

// DrainTakenFrom returns the remote workers that have lost a job since the last call, and may still run it. It knows
// only the entries that this process has applied.
func (f *FSM) DrainTakenFrom() (workers []string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	workers, f.takenFrom = f.takenFrom, nil
	return workers
}

// HasRemote reports whether a remote worker holds a delivery, without waiting for the lock.
func (f *FSM) HasRemote() bool { return f.hasRemote.Load() }

// NextTick returns when the next Tick is due for any state machine, and the cluster time, both
// in unix milliseconds.
func (f *FSM) NextTick() (due, now int64) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.machines.due(), f.now
}

// Definitions returns the current definitions of the queues and schedules, with their hash.
func (f *FSM) Definitions() (d queue.Definitions, hash string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	d = f.queue.Definitions()
	d.Schedules = f.cron.Definitions()
	return d, f.queue.DefinitionsHash()
}

// DefinitionsHash returns the hash of the definitions in force; "" before there are any.
func (f *FSM) DefinitionsHash() string {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.queue.DefinitionsHash()
}

// Sessions returns the live sessions, with the node of each.
func (f *FSM) Sessions() map[uint64]string {
	f.mu.Lock()
	defer f.mu.Unlock()
	all := make(map[uint64]string, len(f.sessions.byID))
	for id, n := range f.sessions.byID {
		all[id] = n.node
	}
	return all
}

// Applied returns the entry that was applied last.
func (f *FSM) Applied() uint64 { return f.lastIndex.Load() }

// WaitApplied waits until the entry with that index is applied here. It fails when ctx ends or the
// state machine has stopped. In a halted group it fails at once, with command.ErrHalted.
func (f *FSM) WaitApplied(ctx context.Context, index uint64) error {
	if f.lastIndex.Load() >= index {
		return nil
	}

	applied := f.Watch()
	defer f.unwatch(applied)
	for f.lastIndex.Load() < index {
		select {
		case <-applied:
		case <-f.halted:
			return command.ErrHalted
		case <-f.failed:
			if err := f.Err(); !errors.Is(err, ErrDisk) {
				return err
			}
			wake.Wait(ctx, f.halted) // the group is about to be halted
			return command.ErrHalted
		case <-ctx.Done():
			return fmt.Errorf("entry %d is not applied on this node yet, which is at %d: %w",
				index, f.lastIndex.Load(), ctx.Err())
		}
	}
	return nil
}

// Indexes returns the last entry that was applied, and the last that the data file
// holds durably.
func (f *FSM) Indexes() (applied, committed uint64) { return f.lastIndex.Load(), f.committed.Load() }

// StoreStats returns the size of the data file.
func (f *FSM) StoreStats() (storage.Stats, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.store.Stats()
}

// Watch returns a channel that gets a signal after entries were applied. It holds one signal, so
// several may merge into one.
func (f *FSM) Watch() <-chan struct{} {
	c := make(chan struct{}, 1)
	f.watchMu.Lock()
	f.watchers = append(f.watchers, c)
	f.watchMu.Unlock()
	return c
}

func (f *FSM) unwatch(c <-chan struct{}) {
	f.watchMu.Lock()
	defer f.watchMu.Unlock()
	f.watchers = slices.DeleteFunc(f.watchers, func(w chan struct{}) bool { return w == c })
}

func (f *FSM) notify() {
	f.watchMu.Lock()
	defer f.watchMu.Unlock()
	for _, c := range f.watchers {
		wake.Signal(c)
	}
}
