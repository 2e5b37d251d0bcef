package node

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"pogod/internal/wake"
	"pogod/workers/hosts"
)

// turnLasts is how long a reload may keep a later one waiting. Then it is told to give up: its hosts may hang in their
// start, and the later reload may be the roll-back.
const turnLasts = 3 * time.Second

// turns lets one reload run at a time, of whatever kind. The zero value is ready for use.
type turns struct {
	waiting atomic.Int32 // calls of run that have not ended

	mu     sync.Mutex
	holder *turn // nil: none
}

type turn struct {
	began  time.Time
	cancel context.CancelCauseFunc
	over   chan struct{}
}

// run calls f when no other runs. A later call may end f's context, with the cause hosts.ErrSuperseded.
func (t *turns) run(ctx context.Context, f func(context.Context) error) error {
	t.waiting.Add(1)
	defer t.waiting.Add(-1)

	for {
		other, err := t.take(ctx, f)
		if other == nil {
			return err
		}

		impatient := time.AfterFunc(turnLasts-time.Since(other.began), func() { other.cancel(hosts.ErrSuperseded) })
		free := wake.Wait(ctx, other.over)
		impatient.Stop()
		if !free {
			return fmt.Errorf("another reload was still running: %w", ctx.Err())
		}
	}
}

// try is run without the wait: it does not call f if another has the turn, or waits for it.
func (t *turns) try(ctx context.Context, f func(context.Context) error) (err error) {
	if t.waiting.Load() == 0 {
		_, err = t.take(ctx, f)
	}
	return err
}

// take calls f if the turn is free. Otherwise it returns who has it.
func (t *turns) take(ctx context.Context, f func(context.Context) error) (other *turn, err error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	mine := &turn{time.Now(), cancel, make(chan struct{})}

	t.mu.Lock()
	if other = t.holder; other == nil {
		t.holder = mine
	}
	t.mu.Unlock()
	if other != nil {
		return other, nil
	}

	defer func() {
		t.mu.Lock()
		t.holder = nil
		t.mu.Unlock()
		close(mine.over)
	}()
	return nil, f(ctx)
}
