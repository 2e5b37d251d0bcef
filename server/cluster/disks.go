package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/wake"
	"pogod/raftfsm/disk"
)

// Group is the part of *raftfsm.Group that depends on the speed of disks. Only Transfer waits for the disk.
type Group interface {
	Latency() disk.Latency
	ExpectSyncs(own, voter time.Duration)
	Resign(why string)
	Transfer(to string) error
}

const (
	// disksEvery is the time between two looks at the disks. It is shorter than a follower waits for its leader.
	disksEvery = 250 * time.Millisecond
	// syncsOfWrite is more than any one write needs, such as an append that begins a segment while the log is cut.
	syncsOfWrite = 10
)

// diskWatch compares this node's disk with those of the other voters. It gives elections the time that they need, and
// makes a leader resign whose write hangs. It never waits for raft, which may hang with that write.
type diskWatch struct {
	*thisNode
	services   *Services
	roster     *Roster
	membership *Membership

	wasPending bool // a write was, at the last look; only the goroutine of run uses it
}

// run watches until Close.
func (w *diskWatch) run() {
	for wake.OnBeat(w.ctx, disksEvery) {
		servers := w.roster.list().servers
		own, others := w.services.Group.Latency(), w.roster.otherVoters(servers)
		w.services.Group.ExpectSyncs(own.Sync, others.neededSync())

		// After a pause of the process, a write looks old at one look.
		if w.wasPending && w.roster.leads() && others.doBetterAlone(own) && w.hasSuccessor(servers) {
			w.services.Group.Resign(describeStall(own))
		}
		w.wasPending = max(own.Pending, own.InARow) >= disk.StallsAfter/2
	}
}

func describeStall(own disk.Latency) string {
	const grain = 100 * time.Millisecond
	text := fmt.Sprint("a write to its disk has not returned for ", own.Pending.Round(grain))
	if own.Pending < disk.StallsAfter {
		text = fmt.Sprint("two writes in a row to its disk have taken ", own.InARow.Round(grain))
	}
	return text + ", and the other voters report quicker disks"
}

func (w *diskWatch) hasSuccessor(servers []raft.Server) bool {
	next, err := w.membership.successor("", servers)
	return err == nil && next.keepsLeading(w.services.LowSpace())
}

// voterDisks are the disks of the other voters that are up.
type voterDisks struct {
	known    []disk.Latency
	majority int // of all voters
}

func (r *Roster) otherVoters(servers []raft.Server) (v voterDisks) {
	now, voters := r.clock.Now(), 0
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, s := range servers {
		if s.Suffrage != raft.Voter {
			continue
		}
		voters++
		if p := r.peers[string(s.ID)]; p != nil && p.disk != nil && p.isUp(now) {
			v.known = append(v.known, *p.disk)
		}
	}
	v.majority = voters/2 + 1
	return v
}

// neededSync returns the sync time of the slowest voter that this node needs for a majority, or 0 if that is not known.
func (v voterDisks) neededSync() time.Duration {
	times := []time.Duration{0} // this node's own vote
	for _, l := range v.known {
		times = append(times, l.Sync)
	}
	if len(times) < v.majority {
		return 0
	}
	slices.Sort(times)
	return times[v.majority-1]
}

// doBetterAlone reports whether they have a majority that is much quicker than the leader's pending write.
func (v voterDisks) doBetterAlone(leader disk.Latency) bool {
	quicker, isShared := 0, v.shareTheTrouble(leader)
	for _, l := range v.known {
		if stallsBeside(leader, l) || crawlsBeside(leader, l) && !isShared {
			quicker++
		}
	}
	return quicker >= v.majority
}

// stallsBeside reports whether the leader's write takes too long. An entry that takes long on all disks must not
// make each leader resign in turn.
func stallsBeside(leader, voter disk.Latency) bool {
	forItsSize := min(2*voter.LargeAppend, leader.Allowance)
	return leader.Pending >= max(disk.StallsAfter, syncsOfWrite*voter.Sync, 2*voter.Pending, forItsSize)
}

// crawlsBeside reports whether two slow writes in a row make a stall. A session waits for up to four writes, so it
// would be overdue before such a leader had handed over.
func crawlsBeside(leader, voter disk.Latency) bool {
	each := max(syncsOfWrite*voter.Sync, muchSlower*voter.Pending)
	return leader.InARow >= max(disk.StallsAfter, 2*each)
}

// shareTheTrouble reports whether they have a majority that has recently had a write like the leader's two. They have
// little to write while it crawls, so nothing else shows that.
func (v voterDisks) shareTheTrouble(leader disk.Latency) bool {
	alike := 0
	for _, l := range v.known {
		longest := l.LastLong
		if leader.WroteLarge {
			longest = max(longest, l.LargeAppend)
		}
		if leader.InARow < muchSlower*longest {
			alike++
		}
	}
	return alike >= v.majority
}

// SlowDisks returns the sync time of each other member that says that its disk is slow, by its name.
func (r *Roster) SlowDisks() map[string]time.Duration {
	slow, names := map[string]time.Duration{}, r.Others()
	r.mu.Lock()
	defer r.mu.Unlock()
	for id, name := range names {
		if p := r.peers[id]; p != nil && p.disk != nil && p.disk.Slow() > 0 {
			slow[cmp.Or(name, id)] = p.disk.Slow()
		}
	}
	return slow
}

// noteDisk takes what a peer has said of its disk.
func (r *Roster) noteDisk(pc *peerConn, l disk.Latency) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if p := r.peers[pc.node]; p != nil && p.conn == pc {
		p.disk = &l
	}
}

// longestLatency bounds the times in an opDisk, so that their multiples do not overflow.
const longestLatency = time.Hour

func appendLatency(b []byte, l disk.Latency) []byte {
	for _, d := range []time.Duration{l.Sync, l.Pending, l.LastLong, l.LargeAppend, l.SlowMedian} {
		b = appendUint(b, uint64(min(max(d, 0), longestLatency)))
	}
	return b
}

func (f *fields) latency() disk.Latency {
	next := func() time.Duration { return time.Duration(f.uint(uint64(longestLatency))) }
	return disk.Latency{Sync: next(), Pending: next(), LastLong: next(), LargeAppend: next(), SlowMedian: next()}
}
