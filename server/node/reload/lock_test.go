package reload

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"pogod/workers/hosts"
)

func TestOneReloadAtATime(t *testing.T) {
	t.Parallel()
	for takes, want := range map[time.Duration]error{time.Second: nil, time.Minute: hosts.ErrSuperseded} {
		synctest.Test(t, func(t *testing.T) {
			var all Lock
			began, first := time.Now(), make(chan error, 1)
			go func() { // ended by its time, or by the second
				first <- all.Run(t.Context(), func(ctx context.Context) error {
					select {
					case <-time.After(takes):
					case <-ctx.Done():
					}
					return context.Cause(ctx)
				})
			}()
			synctest.Wait()

			err := all.Run(t.Context(), func(ctx context.Context) error { return ctx.Err() })
			if waited := time.Since(began); err != nil || waited != min(takes, supersedeAfter) {
				t.Errorf("behind one of %s, the second ran after %s: %v", takes, waited, err)
			}
			if err := <-first; !errors.Is(err, want) {
				t.Errorf("one of %s: %v", takes, err)
			}
		})
	}
}

// The submitter of definitions tries again at once if its last try took long, as it does while the node catches up.
func TestAReloadThatWaitsComesBeforeTheNextTry(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var all Lock
		began, ran := time.Now(), make(chan struct{})
		hangs := func(ctx context.Context) error {
			select {
			case <-ctx.Done():
			case <-ran:
			}
			return nil
		}
		go func() { // ended by the reload
			for range 10 {
				_ = all.Try(t.Context(), hangs)
			}
		}()
		synctest.Wait()

		err := all.Run(t.Context(), func(context.Context) error { close(ran); return nil })
		if waited := time.Since(began); err != nil || waited != supersedeAfter {
			t.Errorf("it ran after %s: %v", waited, err)
		}
	})
}
