package queue

import "pogod/internal/command"

// pause pauses a queue or resumes it. Reserve takes nothing from one that is paused, and
// Table says that nothing is ready there, so nobody asks; all else goes on: pushes, what
// comes due, and the attempts that run.
func (s *State) pause(q *queueState, c *command.Command) command.Result {
	if paused := c.Op == command.Pause; q.paused != paused {
		q.paused, q.dirty = paused, true
		q.show()
		s.publish(q)
	}
	return command.Result{Code: command.Accepted}
}
