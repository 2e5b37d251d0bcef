package doctor

import (
	"cmp"
	"fmt"

	"pogod/server/api"
	"pogod/server/config"
)

// What a node needs, in bytes. docs/memory.md has the whole sum.
const (
	keyBytes     = 200      // for each lock or value
	queueBytes   = 8 << 10  // for each queue, with its part of a status and of a start
	fileMiBBytes = 24 << 10 // for each MiB of its data file: bbolt's maps of the pages that are free or used again
)

// ofMemory compares a node's memory with what its settings need. st is empty if the node does not run.
func ofMemory(cfg *config.Config, st *api.Status, hasPHP bool) api.Finding {
	limit := cmp.Or(st.Node.Memory.Limit, cfg.Node.MemoryLimit())
	use := config.MemoryUse{
		Limit: limit, HasPHP: hasPHP, InCluster: len(st.Raft.Members) > 1,
		Pending: cfg.PendingWithin(limit, hasPHP),
	}
	if st.Hub != nil {
		use.Sockets, use.Subscriptions = st.Hub.Connections, st.Hub.Subscriptions
		use.Pending = cmp.Or(st.Hub.MaxPending, use.Pending)
	}

	shares := cfg.MemoryShares(use)
	need := shares.Needed
	reasons := fmt.Sprintf("jobs of up to %.3g MiB", float64(cfg.Queue.LargestPayload())/(1<<20))
	advice := "give it more memory, or lower max_payload_bytes or the numbers of processes"

	if processes := cfg.SteadyProcesses(); hasPHP && processes > 0 {
		reasons += fmt.Sprintf(", %d PHP processes", processes)
	}
	if hasPHP && len(cfg.Pools) > 0 {
		reasons += ", tasks"
	}
	if use.Pending > 0 {
		reasons += fmt.Sprintf(", %d MiB of events with max_pending_bytes = %d", shares.Hub>>20, use.Pending)
	}
	if use.Pending > 0 && cfg.Websocket.PendingChosen {
		advice += ", or max_pending_bytes"
	}

	if use.Sockets > 0 {
		reasons += fmt.Sprintf(", %d sockets", use.Sockets)
	}
	if use.Subscriptions > 0 {
		reasons += fmt.Sprintf(", %d subscriptions", use.Subscriptions)
	}
	if queues := int64(len(st.Queues)); queues*queueBytes >= 1<<20 {
		need += queues * queueBytes
		reasons += fmt.Sprintf(", %d queues", queues)
	}
	if st.KV != nil && st.KV.Locks.Keys+st.KV.Values.Keys > 0 {
		keys := int64(st.KV.Locks.Keys + st.KV.Values.Keys)
		need += keys * keyBytes
		reasons += fmt.Sprintf(", %d locks and values", keys)
	}
	if pages := (st.Storage.FileBytes >> 20) * fileMiBBytes; pages >= 1<<20 {
		need += pages
		reasons += fmt.Sprintf(", a data file of %d MiB", st.Storage.FileBytes>>20)
	}

	text := fmt.Sprintf("the node may use %d MiB, and needs at least %d MiB (%s)", limit>>20, need>>20, reasons)
	if limit >= need {
		return api.Finding{Check: "memory", Level: api.OK, Text: text, Advice: ""}
	}
	return api.Finding{
		Check: "memory", Level: api.Warning, Text: text + ": Linux may kill it under load",
		Advice: advice,
	}
}
