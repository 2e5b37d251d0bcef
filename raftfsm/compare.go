package raftfsm

import (
	"bytes"
	"errors"
	"sync/atomic"

	"pogod/internal/wake"
	"pogod/storage"
)

// The state machine's share in comparing the members' states: it hashes itself at a Compare, and stores the payload of
// a Compared. Package server/cluster/compare does the rest.

// digestRate is how many bytes of the state are hashed in a second, at most. Until the end, the pages that later entries
// free are not reused.
const digestRate = 64 << 20

// The errors of FSM.Digest.
var (
	ErrNotApplied = errors.New("the entry is not applied yet")
	ErrHashing    = errors.New("the state is being hashed")
	ErrNoDigest   = errors.New("the node has passed the entry without hashing its state")
)

// comparing is what an FSM knows of comparisons. FSM.mu guards asked, and all writes.
type comparing struct {
	asked   bool // the entry that is being applied has a Compare
	hashing atomic.Pointer[hashing]
	result  atomic.Pointer[[]byte]

	compared func(result []byte) error // is told of each result that is applied; set before raft runs, and may be nil
}

// hashing is the digest of the state at one entry.
type hashing struct {
	entry  uint64
	stop   chan struct{}
	done   chan struct{} // closed when digest and err are set
	digest Digest
	err    error
}

// Digest returns that of the state after an entry with a Compare, without waiting. Only the last such entry has one.
func (f *FSM) Digest(entry uint64) (Digest, error) {
	if f.Applied() < entry {
		return nil, ErrNotApplied
	}

	switch h := f.comparing.hashing.Load(); {
	case h == nil || h.entry != entry:
		return nil, ErrNoDigest
	case !wake.Closed(h.done):
		return nil, ErrHashing
	case h.err != nil:
		return nil, errors.Join(ErrNoDigest, h.err)
	default:
		return h.digest, nil
	}
}

// Comparison returns the payload of the last Compared, or nil, without waiting for the lock. Do not change it.
func (f *FSM) Comparison() []byte { return *f.comparing.result.Load() }

// beginDigest commits, and has a view of that commit hashed while later entries are applied. mu is held.
func (f *FSM) beginDigest() error {
	f.comparing.asked = false
	f.comparing.drop()
	if err := f.commit(); err != nil {
		return err
	}
	store := f.store
	view, err := store.Copy()
	if err != nil {
		return err
	}

	h := &hashing{entry: f.applied.index, stop: make(chan struct{}), done: make(chan struct{})}
	f.comparing.hashing.Store(h)
	f.closing.Go(func() { // ended by the end of the file, or by drop
		h.compute(view, &throttle{clock: f.clock, rate: digestRate, stop: h.stop})
		f.report(store, h.err)
	})
	return nil
}

// compute closes the view.
func (h *hashing) compute(view *storage.Copy, slowly *throttle) {
	defer close(h.done)
	err := storage.Guard(func() error {
		return view.View(func(tx *storage.Tx) (err error) {
			h.digest, err = digestOf(tx, slowly.read)
			return err
		})
	})
	h.err = errors.Join(err, view.Close())
}

// drop forgets the digest, and stops the work on it.
func (c *comparing) drop() {
	if h := c.hashing.Swap(nil); h != nil {
		close(h.stop)
	}
}

// load begins with a data file that holds that result.
func (c *comparing) load(result []byte) {
	c.drop()
	c.result.Store(new(bytes.Clone(result)))
}

func (c *comparing) store(tx *storage.Tx, result []byte) error {
	if c.compared != nil {
		if err := c.compared(result); err != nil {
			return err
		}
	}
	c.result.Store(new(bytes.Clone(result)))
	return tx.Put(metaBucket, keyComparison, bytes.Clone(result))
}
