package progress

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"sync"
)

// File is the name of the record in a data directory.
const File = "progress"

// Record is the file of one node. A nil Record keeps nothing.
//
// Its methods write to the page cache, so they wait only for a disk that hangs.
type Record struct {
	path string
	log  *slog.Logger

	mu      sync.Mutex // guards the rest; held during a write, so that a slot is not used again before that
	file    *os.File   // nil once the record is given up
	head    head
	found   map[uint64]stage // what the last process has left; nil once a new session has begun
	slots   map[uint64]slot  // by lease
	free    []int64          // the places of slots whose leases have ended
	end     int64            // of the slots that were ever used
	buf     [headSize]byte
	checked bool // head.entry was compared with the log
}

// slot is what the file says of a lease, and where.
type slot struct {
	at    int64
	stage stage
}

// Boot returns the id of this boot of the machine, or "" if that is not known.
func Boot() string {
	id, _ := os.ReadFile("/proc/sys/kernel/random/boot_id") // without it, no record is trusted
	return string(id)
}

// Open reads what the last process has left in the file, and goes on with it. It fails only if a file is there that
// can neither be written nor removed: a later start might trust it.
func Open(path, boot string, log *slog.Logger) (*Record, error) {
	r := &Record{path: path, log: log, slots: map[uint64]slot{}, end: headSize}
	copy(r.head.boot[:], boot)

	content, _ := os.ReadFile(path) // one that cannot be read says nothing
	if h, stages, whole := decode(content); whole && boot != "" && h.boot == r.head.boot {
		r.head, r.found = h, stages
	}

	var err error
	r.file, err = os.OpenFile(path, os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return r, r.giveUp(err)
	}
	return r, nil
}

// Close leaves the file as it is.
func (r *Record) Close() {
	if r == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.file != nil {
		_ = r.file.Close() // nothing was to be synced, and later writes fail
	}
}

// Appending must be called before these entries are written to the log.
func (r *Record) Appending(first, last uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()

	if !r.checked && r.head.entry+1 < first { // the log went on without this file
		r.head.session, r.found = 0, nil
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

	if session != r.head.session || r.found != nil {
		r.beginSession(session)
	}
	for lease, s := range r.slots {
		if !reserved(lease) {
			delete(r.slots, lease)
			r.free = append(r.free, s.at)
		}
	}
}

// beginSession empties the file. The old session has ended by now. mu is held.
func (r *Record) beginSession(session uint64) {
	r.head.session, r.found = session, nil
	clear(r.slots)
	r.free, r.end = nil, headSize

	content := make([]byte, leastSize)
	r.head.encode(content)
	if r.write(content, 0) == nil && r.file != nil {
		if err := r.file.Truncate(leastSize); err != nil {
			_ = r.giveUp(err) // the slots that remain are of leases that have ended
		}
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
	if _, err := r.file.WriteAt(b, at); err != nil {
		return r.giveUp(err)
	}
	return nil
}

// giveUp removes a file that cannot be kept up to date, and fails if it is still there. mu is held.
func (r *Record) giveUp(why error) error {
	if errors.Is(why, os.ErrClosed) { // the node has stopped, and another may have the file
		return why
	}
	if err := os.Remove(r.path); err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("write the record of which jobs have begun: %w", errors.Join(why, err))
	}

	r.log.Warn("the node cannot record which jobs have begun: until it restarts, a kill leaves them in doubt",
		"error", why)
	if r.file != nil {
		_ = r.file.Close() // it is removed
		r.file = nil
	}
	return nil
}
