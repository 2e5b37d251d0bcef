package status

import (
	"pogod/server/api"
	"pogod/server/metrics"
)

var (
	buildInfo = metrics.Gauge("build_info", "The build of this binary; always 1.", "version", "go", "php", "revision")
	ready     = metrics.Gauge("ready", "1 when the node accepts pushes and its PHP is up, as /readyz says.")
	readAge   = metrics.Gauge("read_age_seconds",
		"How old the queue statistics may be: the time since a leader confirmed this node's state.")
)

func putNode(s metrics.Sink, st *api.Status, isReady bool) {
	b, hasPHP := st.Build, "no"
	if b.PHP {
		hasPHP = "yes"
	}
	s.Put(buildInfo, 1, b.Version, b.Go, hasPHP, b.Revision)
	s.Put(ready, metrics.Flag(isReady))
	if st.Read.AgeMS != nil {
		s.Put(readAge, float64(*st.Read.AgeMS)/1000)
	}
	putMemory(s, st.Node.Memory)
}

var (
	memoryLimit   = metrics.Gauge("memory_limit_bytes", "How much memory the node and its PHP may use.")
	memoryWaiting = metrics.Gauge("memory_waiting_calls", "Large calls that wait for the node's memory.")
	memoryRefused = metrics.Counter("memory_refused_calls",
		"Large calls that have waited for memory until their deadline.")
)

func putMemory(s metrics.Sink, m api.Memory) {
	s.Put(memoryLimit, float64(m.Limit))
	s.Put(memoryWaiting, float64(m.Waiting))
	s.Put(memoryRefused, float64(m.Refused))
}
