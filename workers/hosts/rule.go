package hosts

import "time"

// firstStep is how many hosts may be starting for a set that has fewer ready ones. Beyond it a set at most doubles,
// so hosts that hang in their start stay few, and memory and processors show the effect of one step before the next.
const firstStep = 4

// look is a set at one moment.
type look struct {
	backlog  int // work that could begin, and has no host
	working  int // ready hosts that have work
	free     int // the other ready hosts
	between  int // those of free that do not ask for work; a script may hang there
	starting int // places without a ready host
	leaving  int // retired hosts that have not exited yet
}

func (l look) size() int { return l.working + l.free + l.starting }

// rule decides how many hosts a set should have. It is pure: it knows only the looks that it gets, and their times.
type rule struct {
	least, most int
	idleFor     time.Duration

	unserved int             // of the last look: the backlog that no free or starting host would take
	neededAt []time.Duration // [i]: when more than i hosts were last needed; never later than the one before
}

// newRule returns the rule for a set that begins with size hosts.
func newRule(least, most, size int, idleFor, now time.Duration) *rule {
	r := &rule{least: least, most: most, idleFor: idleFor}
	r.need(size, now)
	return r
}

// decide returns how many hosts to add, or to retire if it is negative. The caller may do less.
func (r *rule) decide(l look, now time.Duration) int {
	r.need(min(l.working+l.backlog, l.size()), now)

	// Work must wait at two looks in a row. At one look it may just be on its way to a process, also of another node.
	before := r.unserved
	r.unserved = max(l.backlog-l.free-l.starting, 0)
	if l.backlog > 0 && l.free == l.between {
		if l.working == 0 {
			return 0 // nothing shows that a host of this set would take work
		}
		step := max(firstStep, l.working) - l.starting
		return max(min(before, r.unserved, step, r.most-l.size()-l.leaving), 0)
	}

	// A quarter more than the recent peak stays, or every lull of a steady load would retire what the next peak adds.
	peak := r.peak(now)
	return min(max(peak+(peak+2)/4, r.least)-l.size(), 0)
}

// need notes that n hosts are needed now. Call it also when a set has grown to n.
func (r *rule) need(n int, now time.Duration) {
	for len(r.neededAt) < n {
		r.neededAt = append(r.neededAt, now)
	}
	for i := range n {
		r.neededAt[i] = now
	}
}

// peak returns the most hosts that were needed at once within idleFor. It does not matter which hosts had the work,
// so a trickle of jobs that touches every host keeps only one.
func (r *rule) peak(now time.Duration) int {
	n := len(r.neededAt)
	for n > 0 && now-r.neededAt[n-1] >= r.idleFor {
		n--
	}
	return n
}
