package members

import (
	"time"

	"pogod/server/api"
	"pogod/server/cluster/compare"
	"pogod/server/metrics"
)

var (
	raftLeader    = metrics.Gauge("raft_is_leader", "1 on the leader.")
	raftTerm      = metrics.Gauge("raft_term", "The current term.")
	raftCommitted = metrics.Gauge("raft_commit_index", "Last index of the log that a quorum has.")
	raftApplied   = metrics.Gauge("raft_applied_index", "Last index of the log that this node has applied.")
	memberUp      = metrics.Gauge("member_up", "1 when the connection to the member is up, or it is this node.",
		"member")
	memberLag = metrics.Gauge("member_lag_entries", "Entries that the member is behind, as far as this node knows.",
		"member")
	clockOffset = metrics.Gauge("clock_offset_seconds", "How far the clock of a node is ahead of the median of the "+
		"voters' clocks, as this node measures it; absent while it is not known.", "member")
	certificateExpires = metrics.Gauge("certificate_expiry_timestamp_seconds", "When this node's cluster certificate "+
		"expires. It is renewed a year before. Absent on a single node.")
	clockAhead = metrics.Gauge("cluster_time_ahead_seconds",
		"How far cluster time is ahead of the median of the voters' clocks. While ahead, it runs at half speed.")
)

// Metrics needs only a status, so a node that does not serve has them too.
func Metrics(s metrics.Sink, st *api.Status) {
	putComparison(s, st.Comparison)
	s.Moment(certificateExpires, st.Node.CertificateExpiresAt, time.Second)
	s.Put(raftLeader, metrics.Flag(st.Raft.Leader != "" && st.Raft.Leader == st.Node.ID))
	s.Put(raftTerm, float64(st.Raft.Term))
	s.Put(raftCommitted, float64(st.Raft.CommitIndex))
	s.Put(raftApplied, float64(st.Raft.AppliedIndex))
	for _, m := range st.Raft.Members {
		s.Put(memberUp, metrics.Flag(m.Up), m.ID)
		s.Put(memberLag, float64(m.Lag), m.ID)
	}

	for _, k := range st.Clock.Nodes {
		if k.OffsetMS != nil {
			s.Put(clockOffset, *k.OffsetMS/1000, k.Node)
		}
	}
	s.Put(clockAhead, float64(st.Clock.AheadMS)/1000)
}

var (
	statesDiffering = metrics.Gauge("cluster_states_differing",
		"Members whose state differs from that of others. Absent until the states were compared, as is the next.")
	stateDifferences = metrics.Counter("cluster_state_differences",
		"Comparisons of the members' states that found a difference.")
	statesCompared = metrics.Gauge("cluster_states_compared_timestamp_seconds",
		"When the states of all voters were last compared; absent until then.")
)

// putComparison skips nil.
func putComparison(s metrics.Sink, c *api.Comparison) {
	if c == nil {
		return
	}
	s.Put(statesDiffering, float64(len(c.With(compare.Differs))+len(c.With(compare.Undecided))))
	s.Put(stateDifferences, float64(c.Differences))
	s.Moment(statesCompared, c.CompleteAt, time.Millisecond)
}
