package reload

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"pogod/internal/wake"
	"pogod/workers/hosts"
)

// supersedeAfter is how long a reload may keep a later one waiting. Then it is told to give up: its hosts may hang in
// their start, and the later reload may be the roll-back.
const supersedeAfter = 3 * time.Second

// Lock lets one reload run at a time, of whatever kind. The zero value is ready for use.
type Lock struct {
	runs atomic.Int32 // calls of Run that have not ended

	mu      sync.Mutex     // guards running
	running *runningReload // nil: the lock is free
}

type runningReload struct {
	began  time.Time
	cancel context.CancelCauseFunc
	over   chan struct{}
}

// Run calls f when no other runs. A later call may end f's context, with the cause hosts.ErrSuperseded.
func (l *Lock) Run(ctx context.Context, f func(context.Context) error) error {
	l.runs.Add(1)
	defer l.runs.Add(-1)

	for {
		other, err := l.take(ctx, f)
		if other == nil {
			return err
		}

		impatient := time.AfterFunc(supersedeAfter-time.Since(other.began), func() {
			other.cancel(hosts.ErrSuperseded)
		})
		free := wake.Wait(ctx, other.over)
		impatient.Stop()
		if !free {
			return fmt.Errorf("another reload was still running: %w", ctx.Err())
		}
	}
}

// Try is Run without the wait: it does not call f if another holds the lock, or waits for it.
func (l *Lock) Try(ctx context.Context, f func(context.Context) error) (err error) {
	if l.Runs() == 0 {
		_, err = l.take(ctx, f)
	}
	return err
}

// Runs returns how many calls of Run hold the lock or wait for it.
func (l *Lock) Runs() int { return int(l.runs.Load()) }

// take calls f if the lock is free. Otherwise it returns who has it.
func (l *Lock) take(ctx context.Context, f func(context.Context) error) (other *runningReload, err error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	mine := &runningReload{time.Now(), cancel, make(chan struct{})}

	l.mu.Lock()
	other = l.running
	if other == nil {
		l.running = mine
	}
	l.mu.Unlock()
	if other != nil {
		return other, nil
	}

	defer func() {
		l.mu.Lock()
		l.running = nil
		l.mu.Unlock()
		close(mine.over)
	}()
	return nil, f(ctx)
}
