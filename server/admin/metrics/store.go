package metrics

import "pogod/server/api"

var (
	kvKeys = gauge("cluster_kv_keys",
		"Held locks, and keys with a value.", "space")
	kvBytes    = gauge("cluster_kv_bytes", "Size of the locks, and of the values.", "space")
	kvMaxKeys  = gauge("cluster_kv_max_keys", "The most locks, and also the most values.")
	kvMaxBytes = gauge("cluster_kv_max_bytes", "The largest size of the locks, and also of the values.")
	kvFull     = counter("cluster_kv_full", "Writes refused because the locks or the values were at their limit.")

	locksAcquired  = counter("cluster_locks_acquired", "Locks taken.")
	locksContended = counter("cluster_locks_contended", "Tries that found their lock held.")
	locksExpired   = counter("cluster_locks_expired", "Locks freed because their time to live had ended.")
	locksOrphaned  = counter("cluster_locks_orphaned", "Tied locks freed because their node's session had ended.")
	locksForced    = counter("cluster_locks_forced", "Locks released without their owner.")
	lockWaiters    = gauge("lock_waiters", "Calls that wait for a lock on this node.")
)

// store skips nil.
func (s sink) store(st *api.KVStatus) {
	if st == nil {
		return
	}
	for space, size := range map[string]api.KVSize{"locks": st.Locks, "values": st.Values} {
		s.put(kvKeys, float64(size.Keys), space)
		s.put(kvBytes, float64(size.Bytes), space)
	}
	s.put(kvMaxKeys, float64(st.Capacity.Keys))
	s.put(kvMaxBytes, float64(st.Capacity.Bytes))
	s.put(kvFull, float64(st.Totals.Full))

	s.put(locksAcquired, float64(st.Totals.Acquired))
	s.put(locksContended, float64(st.Totals.Contended))
	s.put(locksExpired, float64(st.Totals.Expired))
	s.put(locksOrphaned, float64(st.Totals.Orphaned))
	s.put(locksForced, float64(st.Totals.Forced))
	s.put(lockWaiters, float64(st.Waiters))
}
