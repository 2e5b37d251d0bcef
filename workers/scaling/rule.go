// Package scaling decides how many processes a set should have: the PHP hosts of a node, or the processes of a
// supervisor. rule.go follows the load, budget.go divides processes among sets, and machine.go knows memory and
// processors.
package scaling

import "time"

// LookEvery is the shortest time between two looks.
const LookEvery = 50 * time.Millisecond

// firstStep is how many processes may be starting for a set that has fewer ready ones. Beyond it a set at most doubles,
// so processes that hang in their start stay few, and memory and processors show the effect of one step before the next.
const firstStep = 4

// Look is a set at one moment.
type Look struct {
	Backlog  int // work that could begin, and has no process
	Working  int // ready processes that have work
	Free     int // the other ready processes
	Between  int // those of Free that do not ask for work; a script may hang there
	Starting int // places without a ready process
	Leaving  int // retired processes that have not exited yet
}

// Size leaves out those that are leaving.
func (l Look) Size() int { return l.Working + l.Free + l.Starting }

// Rule decides how many processes a set should have. It is pure: it knows only the looks that it gets, and their times.
type Rule struct {
	least, most int
	idleFor     time.Duration

	unserved int             // of the last look: the backlog that no free or starting process would take
	neededAt []time.Duration // [i]: when more than i processes were last needed; never later than the one before

	worksUntil, yieldsAt time.Duration // in a budget: see worksFor and yieldEvery
}

// NewRule returns the rule for a set that begins with size processes.
func NewRule(least, most, size int, idleFor, now time.Duration) *Rule {
	r := &Rule{least: least, most: most, idleFor: idleFor}
	r.Need(size, now)
	return r
}

// Decide returns how many processes to add, or to retire if it is negative. The caller may do less.
func (r *Rule) Decide(l Look, now time.Duration) int {
	r.Need(min(l.Working+l.Backlog, l.Size()), now)

	// Work must wait at two looks in a row. At one look it may just be on its way to a process, also of another node.
	before := r.unserved
	r.unserved = max(l.Backlog-l.Free-l.Starting, 0)
	if l.Backlog > 0 && l.Free == l.Between {
		if l.Size() == 0 {
			return max(min(before, 1, r.most-l.Leaving), 0)
		}
		if l.Working == 0 {
			return 0 // nothing shows that a process of this set would take work
		}
		step := max(firstStep, l.Working) - l.Starting
		return max(min(before, r.unserved, step, r.most-l.Size()-l.Leaving), 0)
	}

	// A quarter more than the recent peak stays, or every lull of a steady load would retire what the next peak adds.
	peak := r.peak(now)
	return min(max(peak+(peak+2)/4, r.least)-l.Size(), 0)
}

// Need notes that n processes are needed now. Call it also when a set has grown to n.
func (r *Rule) Need(n int, now time.Duration) {
	for len(r.neededAt) < n {
		r.neededAt = append(r.neededAt, now)
	}
	for i := range n {
		r.neededAt[i] = now
	}
}

// peak returns the most processes that were needed at once within idleFor. It does not matter which processes had the work,
// so a trickle of jobs that touches every process keeps only one.
func (r *Rule) peak(now time.Duration) int {
	n := len(r.neededAt)
	for n > 0 && now-r.neededAt[n-1] >= r.idleFor {
		n--
	}
	return n
}
