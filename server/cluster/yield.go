package cluster

import (
	"time"

	"github.com/hashicorp/raft"

	"pogod/raftfsm/disk"
)

// yieldPause is the time between two attempts to hand over.
const yieldPause = 10 * time.Second

// yielder hands leadership over when this node's disk is nearly full, before it must refuse pushes. It also does when
// that disk is much slower than a follower's. If the other disks are no better, the node goes on leading.
type yielder struct {
	*thisNode
	services   *Services
	membership *Membership

	// Guarded by mu:
	notBefore time.Duration // by Mono: the next attempt
	slowness  slowness
}

// check is called at every checkEvery, while this node leads.
func (y *yielder) check(servers []raft.Server) {
	own := fitness{lowSpace: y.services.LowSpace(), disk: new(y.services.Group.Latency())}
	if !own.lowSpace && own.disk.Sync < disk.SlowSync {
		return
	}
	next, err := y.membership.successor("", servers)
	if err != nil {
		return
	}

	now := y.clock.Mono()
	y.mu.Lock()
	forSpeed := own.yieldsForSpeed(next) && y.slowness.lasts(now, own.disk.Sync)
	yields := (forSpeed || own.yieldsForSpace(next)) && now >= y.notBefore
	if yields {
		y.notBefore = now + yieldPause
	}
	y.mu.Unlock()

	switch {
	case !yields:
		return
	case forSpeed:
		y.log.Warn("this node's disk is much slower than that of another node: handing leadership to it", "node", next.id,
			"sync", own.disk.Sync.Round(time.Millisecond), "sync_there", next.disk.Sync.Round(10*time.Microsecond))
	default:
		y.log.Warn("this node has little space on its disk: handing leadership to another node", "node", next.id)
	}
	if err := y.membership.handTo(next.id); err != nil && y.membership.roster.leads() {
		y.log.Warn("leadership was not handed over", "error", err)
	} else if forSpeed {
		y.mu.Lock()
		defer y.mu.Unlock()
		y.slowness.yield(now)
	}
}

// keepsLeading reports whether a successor would not hand back. Space matters more than speed, because a leader without
// it refuses all pushes.
func (f fitness) keepsLeading(leaderLacksSpace bool) bool {
	return !f.differs && (!f.lowSpace || leaderLacksSpace)
}

func (f fitness) yieldsForSpace(next fitness) bool { return f.lowSpace && !next.lowSpace }

func (f fitness) yieldsForSpeed(next fitness) bool {
	return next.keepsLeading(f.lowSpace) &&
		next.disk != nil && f.disk.Sync >= max(disk.SlowSync, muchSlower*next.disk.Worst())
}

// crawling is the sync time from which a leader may start no jobs.
const crawling = 600 * time.Millisecond

// muchSlower is the least ratio of two sync times that is worth an election.
const muchSlower = 4

const (
	// slowFor is how long a leader must be much slower. If all disks slow down at once, it hears of that sooner.
	slowFor = 3 * time.Second
	// A disk may be slow only while its node leads. So that leadership does not go round for ever, each hand-over
	// doubles that time for the next one, until there has been none for calmFor.
	calmFor      = time.Hour
	mostDoubling = 8
)

// slowness says when a leader has been much slower for long enough. Its times are by Mono.
type slowness struct {
	since, seen time.Duration // the first and the last check in a row that has found it so
	yielded     time.Duration
	doublings   int
}

// lasts notes that the leader is much slower, and reports whether it has been for long enough.
func (s *slowness) lasts(now, sync time.Duration) bool {
	if s.seen == 0 || now-s.seen > 3*checkEvery {
		s.since = now
	}
	s.seen = now

	if s.since-s.yielded >= calmFor || sync >= crawling {
		s.doublings = 0
	}
	return now-s.since >= slowFor<<s.doublings
}

func (s *slowness) yield(now time.Duration) {
	s.yielded = now
	s.doublings = min(s.doublings+1, mostDoubling)
}
