package progress

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"sync"
	"time"

	"pogod/internal/clock"
	"pogod/raftfsm/disk"
)

// File is the name of the record in a data directory.
const File = "progress"

// rewriteEvery is how often a file that could not be written is made anew.
const rewriteEvery = time.Second

// Config of a Record.
type Config struct {
	Path  string
	Cache CacheID
	Clock clock.Clock
	Log   *slog.Logger
}

// Record is the file of one node. Follow, Begun, Unstarted, Done and Close do nothing on a nil Record.
//
// Its methods write to the page cache, so they wait only for a disk that hangs.
type Record struct {
	// Writes lets the node find out that the disk hangs.
	Writes disk.Pending
	// ScriptsGoOn says that scripts of the last process still run. Set it before Leftovers.
	ScriptsGoOn bool

	cfg Config

	mu        sync.Mutex    // guards the rest; held during a write, so that a slot is not used again before that
	file      *os.File      // nil while there is none
	rewriteAt time.Duration // by Clock.Mono; 0 unless a write has failed
	head      head
	buf       [headSize]byte

	// What the last process has left. head.session says whether it is trusted, and for which session.
	left    map[uint64]stage
	checked bool     // against the log
	trays   []string // the paths of their notes

	// This process's own session.
	session uint64          // 0: it has none yet
	slots   map[uint64]slot // by lease
	free    []int64         // the places of slots whose leases have ended
	end     int64           // of the slots that were ever used
}

// slot is what the file says of a lease, and where.
type slot struct {
	at    int64
	stage stage
}

// Open reads what the last process has left in the file, and goes on with it. It fails only if a file is there that
// can neither be written nor removed: a later start might trust it.
func Open(cfg Config) (*Record, error) {
	r := &Record{cfg: cfg, head: head{cache: cfg.Cache}, slots: map[uint64]slot{}, end: headSize}
	if cfg.Cache == (CacheID{}) {
		cfg.Log.Warn("the node cannot read the machine's boot id: after a kill, the jobs that it has reserved are in doubt")
	}

	content, _ := os.ReadFile(cfg.Path) // one that cannot be read says nothing
	h, stages, whole := decode(content)
	inTrays, errTrays := r.seizeTrays()
	if whole && errTrays == nil && cfg.Cache != (CacheID{}) && h.cache == cfg.Cache {
		for lease, reached := range inTrays {
			stages[lease] = max(stages[lease], reached)
		}
		r.head, r.left = h, stages
	}
	return r, r.do(r.open)
}

// Close leaves the file as it is. No job begins afterwards.
func (r *Record) Close() {
	if r == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.file != nil {
		_ = r.file.Close() // nothing was to be synced
	}
}

// Remove deletes the file, for a node that keeps no record from now on. Leftovers still knows what it said.
func (r *Record) Remove() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.file != nil {
		if err := r.remove(); err != nil {
			return err
		}
	}
	r.removeTrays()
	return nil
}

// remove deletes the file, and then closes it. mu is held.
func (r *Record) remove() error {
	if err := os.Remove(r.cfg.Path); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	if r.file != nil {
		_ = r.file.Close() // it is removed
		r.file = nil
	}
	return nil
}

// Appending must be called before these entries are written to the log.
func (r *Record) Appending(first, last uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()

	if !r.checked && r.head.entry+1 < first { // the log went on without this file
		r.head.session = 0
	}
	r.checked = true

	r.head.entry = last
	_ = r.write(r.head.encode(r.buf[:]), 0) // a record that has missed an entry says nothing
}

// Follow must be called with the node's session before any job is reserved for it. It also frees the slots of the
// leases for which reserved is false.
func (r *Record) Follow(session uint64, reserved func(lease uint64) bool) {
	if r == nil || session == 0 {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()

	isNew := session != r.session
	if isNew { // the old one has ended
		r.session, r.head.session = session, session
		r.left, r.slots = nil, map[uint64]slot{}
		r.free, r.end = nil, headSize
		r.removeTrays()
	}
	for lease, s := range r.slots {
		if !reserved(lease) {
			delete(r.slots, lease)
			r.free = append(r.free, s.at)
		}
	}

	if isNew || (r.file == nil && r.cfg.Clock.Mono() >= r.rewriteAt) {
		_ = r.do(r.rewrite) // the next mark finds out
	}
}

// Begun must be called before a script can begin the job. After an error it must not begin.
func (r *Record) Begun(lease uint64) error { return r.mark(lease, begun) }

// Unstarted takes Begun back, for a job that its script has certainly not begun.
func (r *Record) Unstarted(lease uint64) {
	_ = r.mark(lease, waiting) // otherwise a kill interrupts the job
}

// Done records that a script has acked the job.
func (r *Record) Done(lease uint64) {
	_ = r.mark(lease, done) // likewise
}

// mark changes nothing for a job that is done.
func (r *Record) mark(lease uint64, reached stage) error {
	if r == nil {
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()

	s, known := r.slots[lease]
	if !known {
		s.at = r.takeSlot()
	}
	if s.stage != done {
		s.stage = reached
	}
	r.slots[lease] = s
	return r.write(encodeSlot(r.buf[:], lease, s.stage), s.at)
}

// takeSlot returns the place of a slot that no reserved job has. So the limits of reservations bound the file. mu is
// held.
func (r *Record) takeSlot() int64 {
	if last := len(r.free) - 1; last >= 0 {
		at := r.free[last]
		r.free = r.free[:last]
		return at
	}
	r.end += slotSize
	return r.end - slotSize
}

// write returns nil if the file has the bytes, or is gone. mu is held.
func (r *Record) write(b []byte, at int64) error {
	if r.file == nil {
		return nil
	}
	return r.do(func() error {
		_, err := r.file.WriteAt(b, at)
		return err
	})
}

// open opens the file, unless it is open. mu is held.
func (r *Record) open() (err error) {
	if r.file == nil {
		r.file, err = os.OpenFile(r.cfg.Path, os.O_CREATE|os.O_WRONLY, 0o600)
	}
	return err
}

// rewrite writes the whole file. The head comes last, so that a half of it says nothing. mu is held.
func (r *Record) rewrite() error {
	if err := r.open(); err != nil {
		return err
	}

	content := make([]byte, max(r.end, leastSize))
	for lease, s := range r.slots {
		encodeSlot(content[s.at:], lease, s.stage)
	}
	if _, err := r.file.WriteAt(content, 0); err != nil {
		return err
	}
	if err := r.file.Truncate(int64(len(content))); err != nil {
		return err
	}
	if _, err := r.file.WriteAt(r.head.encode(r.buf[:]), 0); err != nil {
		return err
	}

	if r.rewriteAt != 0 {
		r.cfg.Log.Info("the node records again which jobs have begun")
		r.rewriteAt = 0
	}
	return nil
}

// do changes the file. If that fails, the file is out of date, so do removes it. It fails only if that is still there.
// mu is held.
func (r *Record) do(change func() error) error {
	return r.Writes.Do(func() error {
		why := change()
		if why == nil || errors.Is(why, os.ErrClosed) { // after Close, another process may have the file
			return why
		}
		if err := r.remove(); err != nil {
			return fmt.Errorf("write the record of which jobs have begun: %w", errors.Join(why, err))
		}

		if r.rewriteAt == 0 {
			r.cfg.Log.Warn("the node cannot record which jobs have begun: until it can, a kill leaves them in doubt",
				"error", why)
		}
		r.rewriteAt = r.cfg.Clock.Mono() + rewriteEvery
		return nil
	})
}
