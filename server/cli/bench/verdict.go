package bench

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Limit is what keeps a rate from being higher.
type Limit string

// The limits.
const (
	Disk      Limit = "disk"
	Network   Limit = "network"
	Processor Limit = "processor"
	Unknown   Limit = "unknown"
)

// Verdict names a limit, with the figures that show it.
type Verdict struct {
	Limit  Limit  `json:"limit"`
	Reason string `json:"reason"` // for people
}

const (
	// full is the share from which cores count as used up. Callers that wait for each answer always leave gaps.
	full = 0.75
	// mostly is the share of the time from which syncs or a quota set the pace.
	mostly = 0.5
	// explains is the share of a call from which one commit explains it: a call also waits for the commits before.
	explains = 0.25
	// schedulingMS is how much of a sync or a round trip may be a wait for a processor, when all are busy.
	schedulingMS = 2
)

// judge says what limits calls that took callMS each.
func judge(callMS float64, members []Member) Verdict {
	quorum, networkMS := commitPath(members)
	if quorum == nil {
		return Verdict{Unknown, "the leader or a majority has sent no figures"}
	}
	working := slices.DeleteFunc(slices.Clone(members), func(m Member) bool {
		return !m.Self && !slices.Contains(quorum, m)
	})

	slowest := highest(quorum, func(m Member) float64 { return m.SyncMS })
	capped := highest(working, func(m Member) float64 { return m.Throttled })
	busiest := highest(working, func(m Member) float64 { return m.Busy })
	hottest := highest(working, func(m Member) float64 { return m.NodeCores })

	waits := slowest.Syncing >= mostly || slowest.SyncMS+networkMS >= explains*callMS
	if busiest.Busy >= full && max(slowest.SyncMS, networkMS) < schedulingMS {
		waits = false
	}

	on := func(m Member, limit Limit, format string, args ...any) Verdict {
		reason := fmt.Sprintf(format, args...)
		if len(members) > 1 {
			reason = "on " + strings.TrimSpace(m.Name+" "+m.ID) + ", " + reason
		}
		return Verdict{limit, reason}
	}
	switch {
	case capped.Throttled >= mostly:
		return on(capped, Processor, "the cgroup's quota runs out in %.0f%% of periods, with the node at %.1f cores",
			100*capped.Throttled, capped.NodeCores)
	case waits && networkMS > slowest.SyncMS:
		return Verdict{Network, fmt.Sprintf("a commit's round trips take %.2f ms, a sync %.2f ms, and a call %.2f ms",
			networkMS, slowest.SyncMS, callMS)}
	case waits:
		return on(slowest, Disk, "a sync takes %.2f ms and a call %.2f ms, and the log syncs %.0f%% of the time",
			slowest.SyncMS, callMS, 100*slowest.Syncing)
	case busiest.Busy >= full:
		return on(busiest, Processor, "the cores are %.0f%% busy, and the node uses %.1f of %d",
			100*busiest.Busy, busiest.NodeCores, busiest.Cores)
	case hottest.NodeCores >= full:
		return on(hottest, Processor, "the node uses %.1f of %d cores, and a sync is only %.2f ms of a call's %.2f ms",
			hottest.NodeCores, hottest.Cores, slowest.SyncMS, callMS)
	}
	return Verdict{Unknown, fmt.Sprintf("the cores are %.0f%% busy, and the log syncs %.0f%% of the time: "+
		"try more --callers", 100*busiest.Busy, 100*slowest.Syncing)}
}

// commitPath returns the leader and the quickest followers that make a majority, and the round trips that a commit
// needs. The list is nil if too few have sent figures.
func commitPath(members []Member) (quorum []Member, networkMS float64) {
	i := slices.IndexFunc(members, func(m Member) bool { return m.Leader && m.Measured })
	if i < 0 {
		return nil, 0
	}
	leader := members[i]

	voters := slices.DeleteFunc(slices.Clone(members), func(m Member) bool { return !m.Voter })
	needed := len(voters) / 2
	followers := slices.DeleteFunc(voters, func(m Member) bool { return m.Leader || !m.Measured || m.SyncMS == 0 })
	if len(followers) < needed {
		return nil, 0
	}

	// Only the round trips of the callers' node are known. They stand in for those of the leader.
	trip := func(m Member) float64 { return cmp.Or(m.RoundTripMS, leader.RoundTripMS) }
	slices.SortFunc(followers, func(a, b Member) int { return cmp.Compare(a.SyncMS+trip(a), b.SyncMS+trip(b)) })
	for _, m := range followers[:needed] {
		networkMS = max(networkMS, trip(m))
	}
	return append(followers[:needed], leader), leader.RoundTripMS + networkMS
}

func highest(members []Member, figure func(Member) float64) Member {
	return slices.MaxFunc(members, func(a, b Member) int { return cmp.Compare(figure(a), figure(b)) })
}
