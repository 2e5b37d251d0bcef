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
