package config

import (
	"os"
	"runtime"

	nodememory "pogod/internal/memory"
)

// How a node's memory is divided. docs/memory.md has the same figures, and internal/memory/DESIGN.md the reasons.

// MemoryLimit returns how many bytes a node in this process may use, together with its PHP.
func (n *Node) MemoryLimit() int64 {
	limit := nodememory.Machine{Root: os.DirFS("/")}.Limit()
	if n.MemoryBytes > 0 {
		return min(n.MemoryBytes, limit)
	}
	return limit
}

// LargestPayload returns the greatest max_payload_bytes of any queue.
func (q *Queues) LargestPayload() (largest int) {
	if q.AutoCreate {
		largest = q.Defaults.MaxPayloadBytes
	}
	for i := range q.Declared {
		largest = max(largest, q.Declared[i].MaxPayloadBytes)
	}
	return largest
}

// MemoryForJobs returns how many bytes a node needs for the jobs that are on their way through it.
func (q *Queues) MemoryForJobs() int64 {
	const copies = 12
	return copies * int64(q.LargestPayload())
}

// SteadyProcesses counts the PHP processes that always run. The node starts more only while it has room for them.
func (c *Config) SteadyProcesses() (n int) {
	if c.Web.Enabled {
		n = c.Web.Processes
	}
	for _, w := range c.Workers {
		n += w.Processes
	}
	for _, pool := range c.Pools {
		n += pool.Processes
	}
	for _, s := range c.Schedules {
		if s.Worker != "" {
			n += s.Processes
		}
	}
	return n
}

// What a node needs, in bytes.
const (
	nodeBytes    = 64 << 20
	phpBytes     = 64 << 20 // the program, its opcache and the front
	processBytes = 8 << 20

	socketBytes    = 2 << 10
	tlsSocketBytes = 48 << 10 // with the kernel's buffer of its relay

	// A node that has no memory to spare still gives so much to each.
	leastPending = 4 << 20
	leastTasks   = 16 << 20
	leastBuffers = 4 << 20
)

// HubPerPending is how many times max_pending_bytes the hub takes with its history, its cache and its peers.
const HubPerPending = 3

// MemoryShares has the bytes that a node gives to what grows with its load.
type MemoryShares struct {
	Pending int64 // max_pending_bytes; 0 without a hub
	Tasks   int64 // their messages and results
	Buffers int64 // each: the front's slow clients, its encoders, and the history

	// Needed is for the node, its jobs, its PHP and its hub, with the least for tasks.
	Needed int64
}

// MemoryShares divides the memory of a node with that limit. Of the shares, only Tasks depends on its sockets.
func (c *Config) MemoryShares(limit int64, hasPHP bool, sockets int) MemoryShares {
	base := nodeBytes + c.Queue.MemoryForJobs()
	if processes := int64(c.SteadyProcesses()); hasPHP && processes > 0 {
		base += phpBytes + processes*processBytes
	}
	spare := max(limit-base, 0)

	s := MemoryShares{Buffers: max(spare/16, leastBuffers)}
	if len(c.Websocket.Apps) > 0 {
		s.Pending = c.Websocket.pendingWithin(spare / 4)
	}
	hub := HubPerPending*s.Pending + int64(sockets)*c.bytesOfSocket()
	s.Tasks = max(spare/4*3-hub, leastTasks)

	s.Needed = base + hub
	if hasPHP && len(c.Pools) > 0 {
		s.Needed += leastTasks
	}
	return s
}

func (c *Config) bytesOfSocket() int64 {
	pagesHaveTLS := c.Web.Enabled && (c.Web.TLS != TLS{} || len(c.Web.HTTPS.Domains) > 0)
	if c.Websocket.TLS != (TLS{}) || c.Websocket.OnWeb && pagesHaveTLS {
		return tlsSocketBytes
	}
	return socketBytes
}

// pendingWithin returns max_pending_bytes as it is written, or else as far as the hub's share allows its default.
func (w *Websocket) pendingWithin(share int64) int64 {
	if w.PendingChosen {
		return w.MaxPendingBytes
	}

	shards := max(runtime.GOMAXPROCS(0), 2) // an event counts once in each, and each may take half
	least := max(leastPending, 2*int64(shards*max(w.MaxEventBytes, w.MaxHTTPEventBytes)))
	return min(w.MaxPendingBytes, max(share/HubPerPending, least))
}
