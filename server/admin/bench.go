package admin

import "context"

// BenchPath serves "pogod bench": POST makes its queue, and GET is NodesPath without the cache.
const BenchPath = "/api/v1/cluster/bench"

// Bench is the part of Service that "pogod bench" needs.
type Bench interface {
	// NewBenchQueue makes a queue for one run. Queues.Remove removes it with its jobs.
	NewBenchQueue(ctx context.Context) (BenchQueue, error)
}

// BenchQueue says where a run may push.
type BenchQueue struct {
	Queue  string `json:"queue"`
	Socket string `json:"socket"` // path of the link
}

// Usage is what a node has used of its machine. Except for Cores, only the difference of two readings has a meaning.
// What cannot be read is 0.
type Usage struct {
	Seconds     float64 `json:"seconds"`      // on a steady clock
	Syncs       uint64  `json:"syncs"`        // of the log
	SyncSeconds float64 `json:"sync_seconds"` // that they took
	NodeSeconds float64 `json:"node_seconds"` // processor time of the node's process
	Cores       int     `json:"cores"`        // on which it may run
	BusySeconds float64 `json:"busy_seconds"` // of those cores, for any process
	Periods     uint64  `json:"periods"`      // of its cgroup's processor quota
	Throttled   uint64  `json:"throttled"`    // periods in which the quota ran out
}

func (s *Server) newBenchQueue(c *call) (any, error) {
	q, err := s.service.NewBenchQueue(c.ctx)
	return q, refused("the queue of pogod bench", err)
}

func (s *Server) freshNodes(c *call) (any, error) { return NodeList{list(s.service.Nodes(c.ctx))}, nil }
