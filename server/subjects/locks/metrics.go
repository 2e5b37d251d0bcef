package locks

import (
	"pogod/server/api"
	"pogod/server/metrics"
)

var (
	kvKeys = metrics.Gauge("cluster_kv_keys",
		"Held locks, and keys with a value.", "space")
	kvBytes    = metrics.Gauge("cluster_kv_bytes", "Size of the locks, and of the values.", "space")
	kvMaxKeys  = metrics.Gauge("cluster_kv_max_keys", "The most locks, and also the most values.")
	kvMaxBytes = metrics.Gauge("cluster_kv_max_bytes", "The largest size of the locks, and also of the values.")
	kvFull     = metrics.Counter("cluster_kv_full",
		"Writes refused because the locks or the values were at their limit.")

	locksAcquired  = metrics.Counter("cluster_locks_acquired", "Locks taken.")
	locksContended = metrics.Counter("cluster_locks_contended", "Tries that found their lock held.")
	locksExpired   = metrics.Counter("cluster_locks_expired", "Locks freed because their time to live had ended.")
	locksOrphaned  = metrics.Counter("cluster_locks_orphaned",
		"Tied locks freed because their node's session had ended.")
	locksForced = metrics.Counter("cluster_locks_forced", "Locks released without their owner.")
	lockWaiters = metrics.Gauge("lock_waiters", "Calls that wait for a lock on this node.")
)

func putMetrics(s metrics.Sink, status *api.Status) {
	st := status.KV
	if st == nil {
		return
	}
	for space, size := range map[string]api.KVSize{"locks": st.Locks, "values": st.Values} {
		s.Put(kvKeys, float64(size.Keys), space)
		s.Put(kvBytes, float64(size.Bytes), space)
	}
	s.Put(kvMaxKeys, float64(st.Capacity.Keys))
	s.Put(kvMaxBytes, float64(st.Capacity.Bytes))
	s.Put(kvFull, float64(st.Totals.Full))

	s.Put(locksAcquired, float64(st.Totals.Acquired))
	s.Put(locksContended, float64(st.Totals.Contended))
	s.Put(locksExpired, float64(st.Totals.Expired))
	s.Put(locksOrphaned, float64(st.Totals.Orphaned))
	s.Put(locksForced, float64(st.Totals.Forced))
	s.Put(lockWaiters, float64(st.Waiters))
}
