package unauthenticated

import (
	"context"
	"sync"
	"time"
)

// Limits on wrong tokens. After MaxFailures from one network within failureSpan, each further one
// is answered only after Pause. At most maxNetworks are remembered.
const (
	MaxFailures = 10
	Pause       = time.Second
	failureSpan = time.Minute
	maxNetworks = 4096
)

// Failures counts wrong tokens by network. It never blocks a right token: nobody guesses 128 bits, and a block would
// let anyone lock out the real client. The zero value is ready.
type Failures struct {
	mu   sync.Mutex
	from map[Network]*failed // maxNetworks at most
}

// failed are the last MaxFailures wrong tokens of a network.
type failed struct {
	at   [MaxFailures]time.Time
	next int // the index of the oldest in at
}

// Add counts a wrong token, and reports whether there were too many lately. The caller then calls Hold before it
// answers, and need not log it.
func (f *Failures) Add(n Network, now time.Time) (many bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	e := f.from[n]
	if e == nil {
		f.evict(now)
		e = &failed{}
		f.from[n] = e
	}
	many = now.Sub(e.at[e.next]) < failureSpan
	e.at[e.next] = now
	e.next = (e.next + 1) % MaxFailures
	return many
}

// Hold waits for Pause, or until the context ends.
func Hold(ctx context.Context) {
	select {
	case <-time.After(Pause):
	case <-ctx.Done():
	}
}

// evict makes space for one more network. It forgets those without a recent failure, or else the oldest. mu is held.
func (f *Failures) evict(now time.Time) {
	if f.from == nil {
		f.from = map[Network]*failed{}
	}
	if len(f.from) < maxNetworks {
		return
	}

	var oldest Network
	var at time.Time
	for n, e := range f.from {
		last := e.at[(e.next+MaxFailures-1)%MaxFailures]
		if now.Sub(last) > failureSpan {
			delete(f.from, n)
		} else if at.IsZero() || last.Before(at) {
			oldest, at = n, last
		}
	}

	if len(f.from) >= maxNetworks {
		delete(f.from, oldest)
	}
}
