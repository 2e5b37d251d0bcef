package doctor

import (
	"cmp"
	"fmt"

	"pogod/server/api"
	"pogod/server/config"
)

// keyBytes is what a node needs for each lock or value. docs/memory.md has the whole sum.
const keyBytes = 200

// ofMemory compares a node's memory with what its settings need. st is empty if the node does not run.
func ofMemory(cfg *config.Config, st *api.Status, hasPHP bool) Finding {
	limit := cmp.Or(st.Node.Memory.Limit, cfg.Node.MemoryLimit())
	sockets := 0
	if st.Hub != nil {
		sockets = st.Hub.Connections
	}
	shares := cfg.MemoryShares(limit, hasPHP, sockets)
	need := shares.Needed
	reasons := fmt.Sprintf("jobs of up to %.3g MiB", float64(cfg.Queue.LargestPayload())/(1<<20))
	advice := "give it more memory, or lower max_payload_bytes or the numbers of processes"

	if processes := cfg.SteadyProcesses(); hasPHP && processes > 0 {
		reasons += fmt.Sprintf(", %d PHP processes", processes)
	}
	if hasPHP && len(cfg.Pools) > 0 {
		reasons += ", tasks"
	}
	if shares.Pending > 0 {
		reasons += fmt.Sprintf(", %d MiB of events", config.HubPerPending*shares.Pending>>20)
	}
	if shares.Pending > 0 && cfg.Websocket.PendingChosen {
		advice += ", or max_pending_bytes"
	}

	if sockets > 0 {
		reasons += fmt.Sprintf(", %d sockets", sockets)
	}
	if st.KV != nil && st.KV.Locks.Keys+st.KV.Values.Keys > 0 {
		keys := int64(st.KV.Locks.Keys + st.KV.Values.Keys)
		need += keys * keyBytes
		reasons += fmt.Sprintf(", %d locks and values", keys)
	}

	text := fmt.Sprintf("the node may use %d MiB, and needs at least %d MiB (%s)", limit>>20, need>>20, reasons)
	if limit >= need {
		return Finding{"memory", OK, text, ""}
	}
	return Finding{"memory", Warning, text + ": Linux may kill it under load", advice}
}
