package metrics

import (
	"time"

	"pogod/server/api"
	"pogod/server/cluster/compare"
)

var (
	statesDiffering = gauge("cluster_states_differing",
		"Members whose state differs from that of others. Absent until the states were compared, as is the next.")
	stateDifferences = counter("cluster_state_differences", "Comparisons of the members' states that found a difference.")
	statesCompared   = gauge("cluster_states_compared_timestamp_seconds",
		"When the states of all voters were last compared; absent until then.")
	keptFiles = gauge("data_files_kept", "Data files that this node has replaced because they differed, and keeps.")
)

// comparison skips nil.
func (s sink) comparison(c *api.Comparison) {
	if c == nil {
		return
	}
	s.put(statesDiffering, float64(len(c.With(compare.Differs))+len(c.With(compare.Undecided))))
	s.put(stateDifferences, float64(c.Differences))
	s.moment(statesCompared, c.CompleteAt, time.Millisecond)
}
