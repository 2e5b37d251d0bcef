package harness

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// The faults, as the record names them. What they strike is a node's number; of a
// partition, the ways that are cut, as "0>1,1>0".
const (
	FaultKill   = "kill"   // SIGKILL; over when the node is ready again
	FaultPause  = "pause"  // SIGSTOP; over after SIGCONT
	FaultAlone  = "alone"  // cut from both others, both ways
	FaultBridge = "bridge" // two nodes hear the third one, and not each other
	FaultOneWay = "oneway" // a node does not hear another, which hears it
	FaultLeave  = "leave"  // SIGTERM, and a start; over when the node is ready again
	FaultDisk   = "disk"   // writes or syncs fail; over when the node is ready again
	FaultFull   = "full"   // the same, for there is no room
	FaultWipe   = "wipe"   // SIGKILL, its data is gone, and it joins again; over when it is ready, and votes if it did
	FaultFlip   = "flip"   // SIGKILL, and a flipped bit in the data file; over when the node is ready again
	FaultClock  = "clock"  // its clock is set wrong; over when it is right
	FaultStop   = "stop"   // as pause, for a moment, of the node that leads
	FaultSlow   = "slow"   // syncs of its disk take long
	FaultReads  = "reads"  // reads of its log take long
	FaultLoss   = "loss"   // all nodes lose single calls
	FaultStream = "stream" // it needs the data file while another node is down; over when all are ready again
	FaultOutage = "outage" // it has no quorum for long, by faults that are recorded too
	FaultReload = "reload" // its file changes

	FaultTransfer = "transfer" // it is asked for another leader; over when it has answered

	FaultExit = "exit" // SIGTERM while its disk fails or hangs, which is recorded too; over when it is ready again

	FaultThrottle = "throttle" // all syncs of its disk take long, for minutes
	FaultStall    = "stall"    // no sync returns
	FaultHang     = "hang"     // the same, for so long that it may restart by itself
	FaultStarve   = "starve"   // it gets little processor time
	FaultLink     = "link"     // its link is slow

	FaultClone    = "clone"    // a copy of its disk boots beside it; the pause for the copy is recorded too
	FaultNamesake = "namesake" // an empty node with its name waits while it restarts, which is recorded too

	FaultDiffer = "differ" // its state is made to differ, and perhaps another's; the repairs are recorded too
	FaultRepair = "repair" // it may restart by itself, to fetch a data file; over when it is ready again
)

// parseWays is the reverse of FormatWays; nil for what names a node.
func parseWays(where string) (ways []Way) {
	for s := range strings.SplitSeq(where, ",") {
		var w Way
		if n, _ := fmt.Sscanf(s, "%d>%d", &w.From, &w.To); n == 2 {
			ways = append(ways, w)
		}
	}
	return ways
}

// FormatWays writes ways as the record has them.
func FormatWays(ways []Way) string {
	all := make([]string, len(ways))
	for i, w := range ways {
		all[i] = fmt.Sprintf("%d>%d", w.From, w.To)
	}
	return strings.Join(all, ",")
}

// span is a stretch of time, in microseconds since the load began.
type span struct{ from, to int64 }

// A session ends 6 s after the last word of its node. That may have been said, and lost
// its way, before a fault began; and a node takes a moment to be heard again.
const (
	sessionSilence = 4 * time.Second // of a node, at least, for its session to end
	heardAfter     = 2 * time.Second // silences with less between them are one
	startedLate    = time.Second     // a node that is woken may yet start what it was starting
)

// silences returns for each node when it may not have been heard by whoever led: it was
// down or paused, had no other node, or not one that could lead. Two of three nodes elect a
// leader and hear each other, so the third one's faults are no excuse of theirs.
func silences(faults []Event, nodes, workers int, end int64) [][]span {
	all := make([][]span, nodes)
	for i := range nodes {
		silent := func(active []Event) bool { return silentNodes(active, nodes, workers)[i] }
		for _, s := range during(faults, end, silent) {
			if n := len(all[i]); n > 0 && Micros(s.from-all[i][n-1].to) < heardAfter {
				all[i][n-1].to = s.to
				continue
			}
			all[i] = append(all[i], s)
		}
	}
	return all
}

// stalls returns when nodes had accepted nothing for as long as a call may take.
func (h *History) stalls() (all []span) {
	at := h.acceptedAt()
	for i := 1; i < len(at) && h.pushTimeout > 0; i++ {
		if Micros(at[i]-at[i-1]) >= h.pushTimeout {
			all = append(all, span{at[i-1], at[i]})
		}
	}
	return all
}

// dueWithin is how long after its push or its last delivery a job may wait for the next one.
const dueWithin = time.Minute

// unseen returns how many deliveries of a failed job the load may not have seen, beside those
// that it saw. A node that cannot start a job gives it back. When that is not accepted in time,
// the lease ends by itself, and an attempt is spent.
func (h *History) unseen(j *jobHistory, seen int) int {
	p := h.Pushes[j.n]
	if j.failed == nil || p == nil {
		return 0
	}

	last := p.At
	for _, a := range j.deliveries {
		last = max(last, a.At)
	}
	if !slices.ContainsFunc(h.stuck, func(s span) bool { return s.to >= p.At && Micros(s.from-last) < dueWithin }) {
		return 0
	}
	return max(0, j.failed.Attempts-seen)
}

// during returns when the faults that lasted were such.
func during(faults []Event, end int64, such func(active []Event) bool) (spans []span) {
	var active []Event
	since := int64(-1)
	note := func(is bool, at int64) {
		switch {
		case is && since < 0:
			since = at
		case !is && since >= 0:
			spans = append(spans, span{since, at})
			since = -1
		}
	}
	for _, e := range faults {
		active = slices.DeleteFunc(active, func(a Event) bool { return e.What == evHeal && a.round == e.round })
		if e.What == EvFault {
			active = append(active, e)
		}
		note(such(active), e.At)
	}
	note(false, end)
	return spans
}

// acceptedAt returns when pushes were answered that were accepted, in order. The fast way must not hide that
// the other pushes stand still, so it is left out.
func (h *History) acceptedAt() (at []int64) {
	for _, p := range h.Pushes {
		if p.Code == 1 && !isFast(p.Queue) {
			at = append(at, p.EndAt)
		}
	}
	slices.Sort(at)
	return at
}

// longestGaps are the longest times between two answers to accepted pushes: in all, and
// less what of it no two nodes could talk, with the faults of that time.
func (h *History) longestGaps() (gap, quorate time.Duration, beside []string) {
	at := h.acceptedAt()
	none := during(h.Faults, h.At, func(active []Event) bool {
		// The steps of a stream are faults of their own.
		active = slices.DeleteFunc(slices.Clone(active), func(e Event) bool { return e.fault == FaultStream })
		return !slices.Contains(silentNodes(active, h.nodes, h.workers), false)
	})
	var worst span
	for i := 1; i < len(at); i++ {
		d := at[i] - at[i-1]
		gap = max(gap, Micros(d))
		for _, s := range none {
			d -= max(0, min(s.to, at[i])-max(s.from, at[i-1]))
		}
		if Micros(d) > quorate {
			quorate, worst = Micros(d), span{at[i-1], at[i]}
		}
	}
	for _, e := range h.Faults {
		if e.What != EvFault || e.At > worst.to {
			continue
		}
		end := h.At
		if i := slices.IndexFunc(h.Faults, func(o Event) bool {
			return o.What == evHeal && o.round == e.round
		}); i >= 0 {
			end = h.Faults[i].At
		}
		if end >= worst.from {
			beside = append(beside, fmt.Sprintf("%d %s %s from %s to %s", e.round, e.fault, e.Where,
				Micros(e.At-worst.from).Round(time.Millisecond), Micros(end-worst.from).Round(time.Millisecond)))
		}
	}
	return gap, quorate, beside
}

// silentNodes says which nodes may not be heard while these faults last. The last nodes are workers.
func silentNodes(active []Event, nodes, workers int) []bool {
	down, cut := make([]bool, nodes), map[Way]bool{}
	for _, e := range active {
		for _, w := range parseWays(e.Where) {
			cut[w], cut[Way{w.To, w.From}] = true, true // without answers, no way is of use
		}
		silences := IsGray(e.fault) || slices.Contains([]string{
			FaultKill, FaultPause, FaultStop, FaultDisk, FaultFull, FaultWipe, FaultFlip, FaultStream, FaultRepair,
		}, e.fault)
		var node int
		if n, _ := fmt.Sscan(e.Where, &node); n == 1 && silences {
			down[node] = true
		}
	}
	voters := nodes - workers
	others := make([]int, nodes) // voters that each one can talk to
	for i := range nodes {
		for k := range voters {
			if i != k && !down[i] && !down[k] && !cut[Way{i, k}] {
				others[i]++
			}
		}
	}
	silent := make([]bool, nodes)
	quorum := slices.ContainsFunc(others[:voters], func(n int) bool { return n > 0 })
	for i := range nodes {
		silent[i] = others[i] == 0 || !quorum
		for k := range voters {
			silent[i] = silent[i] || cut[Way{i, k}] && others[k] > 0
		}
	}
	return silent
}
