package reload

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"pogod/workers/hosts"
)

// brokenRelease is hosts that stay outdated, because their new code does not boot.
type brokenRelease struct {
	revised chan struct{}
	began   time.Time
	tries   []time.Duration
}

func (*brokenRelease) ReadRestartSignal()         {}
func (b *brokenRelease) Revised() <-chan struct{} { return b.revised }
func (*brokenRelease) Outdated() bool             { return true }

func (b *brokenRelease) Renew(context.Context) error {
	b.tries = append(b.tries, time.Since(b.began))
	return hosts.ErrReload
}

func TestAnotherRestartEndsThePauseAfterAFailedReload(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		b := &brokenRelease{revised: make(chan struct{}, 1), began: time.Now()}
		d := deployments{hosts: b, lock: &Lock{}, log: slog.New(slog.DiscardHandler)}
		life, cancel := context.WithTimeout(t.Context(), 20*time.Second)
		defer cancel()
		var wg sync.WaitGroup
		wg.Go(func() { d.follow(life) }) // ended by life

		for _, after := range []time.Duration{0, 10 * time.Second, time.Millisecond} {
			time.Sleep(after)
			b.revised <- struct{}{}
		}
		wg.Wait()

		const s = time.Second
		want := []time.Duration{0, s, 3 * s, 7 * s, 10 * s, 10*s + firstRevisionPause}
		if !slices.Equal(b.tries, want) {
			t.Errorf("tries after %v, want %v", b.tries, want)
		}
	})
}

// stoppingHosts begin to stop during their second reload.
type stoppingHosts struct{ brokenRelease }

func (s *stoppingHosts) Outdated() bool { return len(s.tries) < 2 }

func TestAReloadThatAStopEndsLogsNoError(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var logged strings.Builder
		s := &stoppingHosts{brokenRelease{revised: make(chan struct{}, 1)}}
		d := deployments{hosts: s, lock: &Lock{}, log: slog.New(slog.NewTextHandler(&logged, nil))}
		life, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()

		s.revised <- struct{}{}
		d.follow(life)

		if len(s.tries) != 2 || strings.Count(logged.String(), "level=ERROR") != 1 {
			t.Errorf("want two reloads, and an error only for the first:\n%s", &logged)
		}
	})
}
