package metrics

import "pogod/server/api"

var (
	memoryLimit   = gauge("memory_limit_bytes", "How much memory the node and its PHP may use.")
	memoryWaiting = gauge("memory_waiting_calls", "Large calls that wait for the node's memory.")
	memoryRefused = counter("memory_refused_calls", "Large calls that have waited for memory until their deadline.")
)

func (s sink) memory(m api.Memory) {
	s.put(memoryLimit, float64(m.Limit))
	s.put(memoryWaiting, float64(m.Waiting))
	s.put(memoryRefused, float64(m.Refused))
}
