package queue

import "pogod/internal/command"

// pause pauses or resumes a queue. Reserve takes nothing from a paused queue, and Table reports no
// ready jobs, so nobody asks. Pushes, due jobs and running attempts continue as usual.
func (s *State) pause(q *queueState, c *command.Command) command.Result {
	if paused := c.Op == command.Pause; q.paused != paused {
		q.paused, q.dirty = paused, true
		q.show()
		s.publish(q)
	}
	return command.Result{Code: command.Accepted}
}
