package tray

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// BeginWithin bounds the deadline of a job. So none begins later than that after a pause or a cancellation, even if
	// its feeder is frozen.
	BeginWithin = 100 * time.Millisecond
	// TakeBackAfter is how long a job waits at its feeder and in a tray. It then goes back, for a worker that may be idle.
	TakeBackAfter = 50 * time.Millisecond
	// ShortJob is the time of a job from which a tray is of no use.
	ShortJob = 10 * time.Millisecond

	// MostJobs is the size of the largest batch.
	MostJobs = 256
	// FirstJobs is the size while nothing is known of the jobs.
	FirstJobs = 4
	// batchLasts is how long the process should take for one.
	batchLasts = 12 * time.Millisecond

	// fullFrom is the size of the notes from which they should be emptied. That takes 10,000 jobs.
	fullFrom = 256 << 10
	// allocateAhead is how much more space is set aside than a batch needs.
	allocateAhead = 16 << 10
)

// Tray is the feeder's side for one process. It is not safe for concurrent use, and its methods wait for a disk that
// hangs.
type Tray struct {
	file      *os.File
	path      string // "": it has none
	start     int64  // of the first batch
	allocated int64

	// The last batch.
	notesAt int64
	jobs    int
	laidAt  time.Time

	room int
}

// Create makes the notes in a directory, under a name that begins with prefix. They are locked for as long as the
// feeder or any of its processes has them open.
func Create(dir, prefix, process string) (*Tray, error) {
	file, err := os.CreateTemp(dir, prefix)
	if err != nil {
		return nil, err
	}
	return open(file, file.Name(), process)
}

// InMemory is Create for notes that nobody will read after their feeder.
func InMemory(process string) (*Tray, error) {
	fd, err := unix.MemfdCreate("tray", unix.MFD_CLOEXEC)
	if err != nil {
		return nil, os.NewSyscallError("memfd_create", err)
	}
	return open(os.NewFile(uintptr(fd), "tray"), "", process)
}

func open(file *os.File, path, process string) (*Tray, error) {
	t := &Tray{file: file, path: path, start: int64(len(process)), room: FirstJobs}
	t.notesAt = t.start

	_, err := unix.FcntlInt(file.Fd(), unix.F_SETFL, unix.O_APPEND)
	if err = errors.Join(err, unix.Flock(int(file.Fd()), unix.LOCK_EX)); err == nil {
		_, err = file.WriteString(process)
	}
	if err != nil {
		t.Remove()
		return nil, err
	}
	return t, nil
}

// File is what the process must get.
func (t *Tray) File() *os.File { return t.file }

// Room returns how many jobs the next batch should have.
func (t *Tray) Room() int { return t.room }

// Lay begins a batch, and returns the place of its first note. The process must have forgotten the last one.
func (t *Tray) Lay(ids []string, now time.Time) (notesAt int64, err error) {
	line := "\n" + batchMark + strings.Join(ids, " ") + "\n"
	if _, err := t.file.WriteString(line); err != nil {
		return 0, err
	}
	if notesAt, err = t.file.Seek(0, io.SeekEnd); err != nil {
		return 0, err
	}

	t.notesAt, t.jobs, t.laidAt = notesAt, len(ids), now
	return notesAt, t.allocate(notesAt + int64(2*len(ids)+1))
}

// allocate sees to it that a disk which fills up still takes the note of TakeBack.
func (t *Tray) allocate(size int64) error {
	if size <= t.allocated {
		return nil
	}

	err := unix.Fallocate(int(t.file.Fd()), unix.FALLOC_FL_KEEP_SIZE, t.notesAt, size+allocateAhead-t.notesAt)
	if err != nil && !errors.Is(err, unix.EOPNOTSUPP) {
		return fmt.Errorf("set space aside for the notes of a tray: %w", err)
	}
	t.allocated = size + allocateAhead
	return nil
}

// Taken says how far a process has come in a batch.
type Taken struct {
	Begun int
	Done  int           // as many, or one less
	Took  time.Duration // since the batch was laid
}

// Each returns the time of one job.
func (t Taken) Each() time.Duration { return t.Took / time.Duration(max(t.Begun, 1)) }

// TakeBack ends the batch of a process that may still be at it. After an error, nobody knows which jobs have begun.
func (t *Tray) TakeBack(now time.Time) (Taken, error) {
	if t.stop() != nil { // the deadline stops the process too
		time.Sleep(BeginWithin)
		_ = t.stop() // while that fails, so do the notes of the process
	}
	return t.Collect(now)
}

// stop appends, as Linux does at any offset. Unlike a write, it leaves the position at which PHP may be about to read.
func (t *Tray) stop() error {
	_, err := t.file.WriteAt([]byte(takenBack), 0)
	return err
}

// Collect is TakeBack for a process that has forgotten its batch, or is gone.
func (t *Tray) Collect(now time.Time) (Taken, error) {
	notes := make([]byte, 2*t.jobs)
	size, err := t.file.ReadAt(notes, t.notesAt)
	if err != nil && !errors.Is(err, io.EOF) {
		return Taken{}, err
	}

	taken := count(notes[:size])
	taken.Took = now.Sub(t.laidAt)
	t.adapt(taken)
	return taken, nil
}

// adapt lets a batch grow only as fast as the process shows that it takes its jobs.
func (t *Tray) adapt(taken Taken) {
	most := max(2*taken.Begun, FirstJobs)
	if taken.Done == t.jobs { // the feeder may have had fewer jobs than there was room for
		most = max(most, t.room)
	}
	lasting := int(batchLasts / max(taken.Each(), 1))
	t.room = max(min(most, lasting, MostJobs), 1)
}

// IsFull reports whether it is time for Empty.
func (t *Tray) IsFull() bool { return t.notesAt >= fullFrom }

// Empty forgets all batches. Call it between two, once no successor would need their notes.
func (t *Tray) Empty() error {
	if err := t.file.Truncate(t.start); err != nil {
		return err
	}
	t.notesAt, t.allocated = t.start, 0
	return nil
}

// Close leaves the notes for a successor.
func (t *Tray) Close() {
	_ = t.file.Close() // nothing was to be synced
}

// Remove is Close for notes that nobody needs.
func (t *Tray) Remove() {
	if t.path != "" {
		_ = os.Remove(t.path) // a successor removes what is left
	}
	t.Close()
}
