package configuration

import (
	"pogod/server/api"
	"pogod/server/metrics"
)

var definitionsDiffer = metrics.Gauge("definitions_differ",
	"1 while the queues are defined by another node's configuration, which differs from this node's.")

func putMetrics(s metrics.Sink, st *api.Status) {
	s.Put(definitionsDiffer, metrics.Flag(st.Defined.Differ))
}
