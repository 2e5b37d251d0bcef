package workers

import (
	"pogod/internal/command"
	"pogod/internal/link"
)

// JobOf returns the job that a connection works on, as the origin of what it pushes. For a script with its own loop
// that is the job it has reserved, until it asks for the next. ok is false if there is none, or more than one.
func (rs *Runners) JobOf(c *link.Conn) (job command.Origin, ok bool) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if r := rs.runners[c]; r != nil && r.running != nil {
		return r.running.delivery.AsOrigin(), true
	}

	res := rs.reservers[c]
	if res == nil || len(res.held)+len(res.settled) != 1 {
		return job, false
	}
	for _, a := range res.held {
		return a.delivery.AsOrigin(), true
	}
	return res.settled[0].AsOrigin(), true
}
