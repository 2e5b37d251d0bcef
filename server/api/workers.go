package api

import (
	"slices"
	"strings"
)

// sweeperQueue is the only queue of the [[worker]] that sweeps the outboxes. Nothing is pushed to it.
const sweeperQueue = "pogod-outbox"

// IsSweeper reports whether w takes no job, but sweeps the outboxes.
func (w Worker) IsSweeper() bool { return slices.Equal(w.Queues, []string{sweeperQueue}) }

// IsBuiltIn reports whether w runs a schedule, or posts notices or webhooks. No [[worker]] has a slash in its name.
func (w Worker) IsBuiltIn() bool { return strings.Contains(w.Name, "/") }
