package raftfsm

import (
	"pogod/internal/command"
	"pogod/queue"
)

// seededCommand does what only newer builds know, see command.Probe, and reports whether nothing is left to do.
func seededCommand(env *queue.Env, c *command.Command) (done bool) {
	if c.Op == command.Push && c.Reason != "" {
		c.Payload = []byte(c.Reason)
	}
	if c.Op == command.Push && env.Features.Follows(command.SkippedNumbers) {
		*env.Counter++
	}
	return c.Op == command.Probe
}
