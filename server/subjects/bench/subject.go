// Package bench is the node's side of "pogod bench": the queue of a run, and what the node has used meanwhile.
package bench

import (
	"context"
	"time"

	"pogod/raftfsm/disk"
	"pogod/server/api"
	"pogod/server/subjects"
)

// Config is what the subject needs of its node.
type Config struct {
	Keeper    Bench
	Sweep     func(life context.Context)
	Nodes     func(context.Context) []api.NodeView // asks them anew
	Syncs     func() disk.SyncStats
	StartedAt time.Time
}

// New returns the subject.
func New(cfg Config) subjects.Subject {
	return subjects.Subject{
		Handlers: cfg.handlers, Run: cfg.Sweep,
		Report: func(r *api.Report) error {
			r.Usage = readUsage(time.Since(cfg.StartedAt), cfg.Syncs())
			return nil
		},
	}
}
