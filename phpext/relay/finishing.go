package relay

import (
	"sync"
	"time"
)

// finishing knows whether a script keeps running after its answer. Frameworks do that in each request, and a timer
// would wake another thread each time. So the server looks when the earliest possible script would be overdue.
type finishing struct {
	mu    sync.Mutex    // guards the rest, and is held while Config.Overdue runs
	since time.Time     // zero: no script does
	ended chan struct{} // given to Config.Overdue; nil: the script is not overdue
}

func (f *finishing) begin() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.since = time.Now()
}

func (f *finishing) end() {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.ended != nil {
		close(f.ended)
	}
	f.since, f.ended = time.Time{}, nil
}

// look reports a script that has become overdue, and returns when to look again.
func (f *finishing) look(cfg *Config) time.Duration {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.since.IsZero() || f.ended != nil {
		return cfg.FinishTimeout
	}
	if left := cfg.FinishTimeout - time.Since(f.since); left > 0 {
		return left
	}

	f.ended = make(chan struct{})
	cfg.Overdue(f.ended)
	return cfg.FinishTimeout
}
