package supervisors

import (
	"context"
	"time"

	"pogod/internal/clock"
	"pogod/server/api"
)

// askAgainAfter is the pause between two questions whether an accept has ended.
const askAgainAfter = 20 * time.Millisecond

// BeginAccept notes that a worker's accept is under way on this node, until end is called. Call it before IsStopping.
// Then either the accept knows that its process is stopping, or a consistent beat waits for it.
func (r *Registry) BeginAccept(worker string) (end func()) {
	name, number, ok := api.SupervisorOf(worker)
	if !ok {
		return func() {}
	}

	by := &acceptor{name, number}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.accepts[by] = struct{}{}
	return func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		delete(r.accepts, by)
	}
}

// acceptor is the process of one accept.
type acceptor struct {
	supervisor string
	number     uint64
}

// isAccepting reports whether an accept of a process that is stopping is under way on this node. mu is held.
func (r *Registry) isAccepting(s *supervisor) bool {
	for by := range r.accepts {
		if by.supervisor == s.name && s.isStopping(by.number) {
			return true
		}
	}
	return false
}

// awaitAccepts tells the news until no member has an accept of a process that is stopping.
func (r *Registry) awaitAccepts(ctx context.Context, s *supervisor, told []news) error {
	for {
		r.mu.Lock()
		isHere := r.isAccepting(s)
		r.mu.Unlock()
		if isElsewhere := r.tell(ctx, told); !isHere && !isElsewhere {
			return nil
		}
		if !clock.Sleep(r.cfg.Clock, askAgainAfter, ctx.Done()) {
			return ctx.Err()
		}
	}
}
