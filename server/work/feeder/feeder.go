package feeder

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
	"pogod/workers/tray"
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

// Config is what a Feeder needs.
type Config struct {
	Dir     string // for the notes
	Cluster string // the same for all feeders of one cluster, and fit for the name of a file
	Process string // its name
	Source  Source
}

// Feeder feeds one process. Its methods are safe for concurrent use, and never wait for a node. A nil Feeder has no
// jobs.
type Feeder struct {
	source   Source
	requests *os.File      // the reading end
	asker    *os.File      // the writing end
	changed  chan struct{} // holds one signal for feed
	quit     context.CancelFunc

	mu sync.Mutex // guards the rest; not held during a call
	state
}

// Attach makes a tray for a command that has not started. The caller must call Close.
func Attach(cmd *exec.Cmd, cfg Config) (_ *Feeder, err error) {
	f := &Feeder{source: cfg.Source, changed: make(chan struct{}, 1)}
	if f.tray, err = tray.Create(cfg.Dir, filePrefix+cfg.Cluster+"-", cfg.Process); err != nil {
		return nil, err
	}
	if f.socket, err = newSocket(); err != nil {
		f.tray.Remove()
		return nil, err
	}
	if f.requests, f.asker, err = os.Pipe(); err != nil {
		f.tray.Remove()
		return nil, errors.Join(err, f.socket.close())
	}

	var named []string
	for _, file := range []*os.File{f.socket.theirs, f.tray.File(), f.asker} {
		info, _ := file.Stat() // it is open
		named = append(named, fmt.Sprint(3+len(cmd.ExtraFiles), ":", info.Sys().(*syscall.Stat_t).Ino))
		cmd.ExtraFiles = append(cmd.ExtraFiles, file)
	}
	cmd.Env = append(cmd.Environ(), Env+"="+strings.Join(named, " "))

	var ctx context.Context
	ctx, f.quit = context.WithCancel(context.Background())
	go f.listen()  // ended by End
	go f.feed(ctx) // ended by Close
	return f, nil
}

// Running returns the delivery that the process has begun and not noted as done, once its batch has ended. The process
// settles that one itself, and may have done so.
func (f *Feeder) Running() (id string) {
	f.change(func() {
		f.takeBackIfOverdue(time.Now()) // feed may be in a call that hangs
		id = f.running.ID
	})
	return id
}

// HasJobs reports whether jobs wait for the process, or are yet to be acked or given back.
func (f *Feeder) HasJobs() (has bool) {
	f.do(func() { has = len(f.waiting) > 0 || f.owes() })
	return has
}

// Saw takes the deliveries that a node has shown for this tray since a time. Those of a lost answer then go back.
func (f *Feeder) Saw(held []Name, since time.Time) {
	f.change(func() { f.doubt.see(held, since) })
}

// Stop takes the jobs back. The process gets no further one.
func (f *Feeder) Stop() {
	f.change(func() {
		f.isStopped = true
		f.takeBack(time.Now())
	})
}

// End is for a process that is gone with all its descendants. The feeder still settles what that has left.
func (f *Feeder) End() {
	f.change(func() {
		if f.socket == nil {
			return
		}
		f.close(time.Now())
		_ = errors.Join(f.socket.close(), f.requests.Close(), f.asker.Close()) // nobody reads them any more
		f.socket, f.doubt.endedAt = nil, time.Now()
	})
}

// Close is End, but makes no further call. If jobs may be left, their notes stay for FindAbandoned.
func (f *Feeder) Close() {
	f.finish(func() bool {
		f.doubt.endedAt = time.Time{} // a supervisor that stops has given that job back, or says so
		return !f.isSettled()
	})
}

// Discard is Close for a supervisor that lives on. It leaves no notes, which would tell of its death.
func (f *Feeder) Discard() { f.finish(func() bool { return false }) }

func (f *Feeder) finish(keepsNotes func() bool) {
	f.End()
	f.do(func() {
		f.quit()
		switch {
		case f.tray == nil:
		case keepsNotes():
			f.tray.Close()
		default:
			f.tray.Remove()
		}
		f.tray = nil
	})
}

func (f *Feeder) do(step func()) {
	if f != nil {
		f.mu.Lock()
		defer f.mu.Unlock()
		step()
	}
}

// change is do, and wakes feed.
func (f *Feeder) change(step func()) {
	f.do(func() {
		step()
		wake.Signal(f.changed)
	})
}

func (f *Feeder) listen() {
	for lines := bufio.NewScanner(f.requests); lines.Scan(); {
		f.change(func() { f.hear(lines.Text(), time.Now()) })
	}
}

// feed makes one call at a time.
func (f *Feeder) feed(ctx context.Context) {
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()

	for ctx.Err() == nil {
		f.mu.Lock()
		sentAt := time.Now()
		refill, pause := f.step(sentAt)
		f.mu.Unlock()

		if refill != nil {
			jobs, err := f.source(*refill)
			f.do(func() { f.refilled(refill, jobs, err, sentAt, time.Now()) })
			continue
		}

		timer.Reset(pause)
		select {
		case <-timer.C:
		case <-f.changed:
		case <-ctx.Done():
		}
	}
}
