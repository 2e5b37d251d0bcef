package config

import (
	"os"

	nodememory "pogod/internal/memory"
)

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
