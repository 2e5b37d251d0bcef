package doctor

import (
	"cmp"
	"fmt"

	"pogod/server/api"
	"pogod/server/config"
)

// What a node needs, in bytes. docs/memory.md has the same table.
const (
	nodeBytes    = 64 << 20
	phpBytes     = 64 << 20 // the program, its opcache and the front
	processBytes = 8 << 20
	keyBytes     = 200
)

// ofMemory compares a node's memory with what its settings need. st is empty if the node does not run.
func ofMemory(cfg *config.Config, st *api.Status, hasPHP bool) Finding {
	largest := cfg.Queue.LargestPayload()
	need := nodeBytes + cfg.Queue.MemoryForJobs()
	reasons := fmt.Sprintf("jobs of up to %.3g MiB", float64(largest)/(1<<20))

	if processes := phpProcesses(cfg); hasPHP && processes > 0 {
		need += phpBytes + processes*processBytes
		reasons += fmt.Sprintf(", %d PHP processes", processes)
	}
	if st.KV != nil && st.KV.Locks.Keys+st.KV.Values.Keys > 0 {
		keys := int64(st.KV.Locks.Keys + st.KV.Values.Keys)
		need += keys * keyBytes
		reasons += fmt.Sprintf(", %d locks and values", keys)
	}

	limit := cmp.Or(st.Node.Memory.Limit, cfg.Node.MemoryLimit())
	text := fmt.Sprintf("the node may use %d MiB, and needs at least %d MiB (%s)", limit>>20, need>>20, reasons)
	if limit >= need {
		return Finding{"memory", OK, text, ""}
	}
	return Finding{
		"memory", Warning, text + ": Linux may kill it under load",
		"give it more memory, or lower max_payload_bytes or the numbers of processes",
	}
}

// phpProcesses counts those that always run. The node starts more only while it has room for them.
func phpProcesses(cfg *config.Config) int64 {
	n := 0
	if cfg.Web.Enabled {
		n = cfg.Web.Processes
	}
	for _, w := range cfg.Workers {
		n += w.Processes
	}
	for _, pool := range cfg.Pools {
		n += pool.Processes
	}
	for _, s := range cfg.Schedules {
		if s.Worker != "" {
			n += s.Processes
		}
	}
	return int64(n)
}
