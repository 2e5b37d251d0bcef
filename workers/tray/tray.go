package tray

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"time"

	"pogod/internal/wake"
	"pogod/queue/queuejson"
)

// Env has the three descriptors of a process, each with its inode, as in "4:812 5:77 6:813". A program between may have
// put other files there.
const Env = "POGOD_WORKER_TRAY"

// Name names a delivery.
type Name = queuejson.DeliveryName

// Job is a delivery for a tray.
type Job struct {
	Name
	JSON []byte
}

// Refill is one call for a tray.
type Refill struct {
	Acks, Unstarted []Name
	Wish            string // the JSON with which the process has opened the tray
	Count           int    // of further jobs, at most
}

// Source makes that call, within a time-out of its own. After an error, any part of it may still take effect.
type Source func(Refill) ([]Job, error)

// Config is what a Tray needs.
type Config struct {
	Dir     string // for the notes
	Cluster string // the same for all feeders of one cluster, and fit for the name of a file
	Process string // its name
	Source  Source
}

// Tray feeds one process. Its methods are safe for concurrent use, and never wait for a node. A nil Tray has no jobs.
type Tray struct {
	source   Source
	requests *os.File      // the reading end
	asker    *os.File      // the writing end
	changed  chan struct{} // holds one signal for the feeder
	quit     context.CancelFunc

	mu sync.Mutex // guards the rest; not held during a call
	feeder
}

// Attach makes a tray for a command that has not started. The caller must call Close.
func Attach(cmd *exec.Cmd, cfg Config) (_ *Tray, err error) {
	t := &Tray{source: cfg.Source, changed: make(chan struct{}, 1), quit: func() {}}
	if t.notes, err = createNotes(cfg.Dir, cfg.Cluster, cfg.Process); err != nil {
		return nil, err
	}
	if t.socket, err = newSocket(); err != nil {
		t.notes.remove()
		return nil, err
	}
	if t.requests, t.asker, err = os.Pipe(); err != nil {
		t.notes.remove()
		return nil, errors.Join(err, t.socket.close())
	}

	var named []string
	for _, file := range []*os.File{t.socket.theirs, t.notes.File, t.asker} {
		info, _ := file.Stat() // it is open
		named = append(named, fmt.Sprint(3+len(cmd.ExtraFiles), ":", info.Sys().(*syscall.Stat_t).Ino))
		cmd.ExtraFiles = append(cmd.ExtraFiles, file)
	}
	cmd.Env = append(cmd.Environ(), Env+"="+strings.Join(named, " "))

	var ctx context.Context
	ctx, t.quit = context.WithCancel(context.Background())
	go t.listen()  // ended by End
	go t.feed(ctx) // ended by Close
	return t, nil
}

// Running returns the delivery that the process has begun last, unless it has noted that as done. The process settles
// that one itself, and may have done so.
func (t *Tray) Running() (id string) {
	t.do(func() {
		t.readNotes()
		id = t.running.ID
	})
	return id
}

// HasJobs reports whether jobs wait in the tray, or are yet to be acked or given back.
func (t *Tray) HasJobs() (has bool) {
	t.do(func() { has = len(t.waiting) > 0 || t.owes() })
	return has
}

// IsStuck reports whether the process hangs on to a job that it may no longer begin. Only its end gives that back.
func (t *Tray) IsStuck() (is bool) {
	t.do(func() { is = t.lateLooks >= stuckLooks })
	return is
}

// Saw takes the deliveries that a node has shown for this tray since a time. Those of a lost answer then go back.
func (t *Tray) Saw(held []Name, since time.Time) {
	t.do(func() {
		if len(held) > 0 || t.hasDoubt() {
			t.seen, t.seenAt = make(map[Name]bool, len(held)), since
			for _, name := range held {
				t.seen[name] = true
			}
			wake.Signal(t.changed)
		}
	})
}

// Stop takes the jobs back. The process gets no further one.
func (t *Tray) Stop() { t.change(func() { t.isStopped = true }) }

// End is for a process that is gone with all its descendants. The tray still settles what that has left.
func (t *Tray) End() {
	t.change(func() {
		if t.socket == nil {
			return
		}
		t.readNotes()
		t.close()
		_ = errors.Join(t.socket.close(), t.requests.Close(), t.asker.Close()) // nobody reads them any more
		t.socket, t.endedAt = nil, time.Now()
	})
}

// Discard is Close for a feeder that lives on. It leaves no notes, which would tell of its death.
func (t *Tray) Discard() {
	t.End()
	t.do(func() {
		if t.quit(); t.notes != nil {
			t.notes.remove()
			t.notes = nil
		}
	})
}

// Close is End, but makes no further call. If jobs may be left, their notes stay for FindAbandoned.
func (t *Tray) Close() {
	t.End()
	t.do(func() {
		t.quit()
		t.endedAt = time.Time{} // a supervisor that stops has given that job back, or says so
		t.dropNotesIfSettled()
		if t.notes != nil {
			_ = t.notes.Close() // it was only read
			t.notes = nil
		}
	})
}

func (t *Tray) do(f func()) {
	if t != nil {
		t.mu.Lock()
		defer t.mu.Unlock()
		f()
	}
}

// change is do, and wakes the feeder.
func (t *Tray) change(f func()) {
	t.do(func() {
		f()
		wake.Signal(t.changed)
	})
}

func (t *Tray) listen() {
	for lines := bufio.NewScanner(t.requests); lines.Scan(); {
		t.change(func() { t.hear(lines.Text(), time.Now()) })
	}
}

// feed makes one call at a time.
func (t *Tray) feed(ctx context.Context) {
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()

	for ctx.Err() == nil {
		t.mu.Lock()
		sentAt := time.Now()
		refill, pause := t.step(sentAt)
		t.mu.Unlock()

		if refill != nil {
			jobs, err := t.source(*refill)
			t.do(func() { t.refilled(refill, jobs, err, sentAt, time.Now()) })
			continue
		}

		timer.Reset(pause)
		select {
		case <-timer.C:
		case <-t.changed:
		case <-ctx.Done():
		}
	}
}
