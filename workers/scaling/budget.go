package scaling

import (
	"slices"
	"time"
)

const (
	// yieldEvery is the time between two processes that a member gives up for others.
	yieldEvery = time.Second
	// worksFor is how long a set counts as taking work after a look has seen that. Looks often miss short jobs.
	worksFor = 5 * time.Second
)

// Member is a set of a budget, at one look.
type Member struct {
	Look
	Rule    *Rule
	Failing bool // more processes would not help it
}

// Verdict is what a member should do.
type Verdict struct {
	Change int  // as from Rule.Decide
	Yields bool // it must retire a process, a working one if none is idle
	Held   bool // it would grow, but for the budget
}

// Decide is Rule.Decide for sets that may have so many processes together. A budget of 0 limits nothing.
//
// Leaving processes count until they exit. So a member goes on retiring its own while another waits, and the first of
// its jobs to end makes room, not the one that was picked first.
func Decide(budget int, members []Member, now time.Duration) []Verdict {
	verdicts := make([]Verdict, len(members))
	for i, m := range members {
		verdicts[i].Change = m.Rule.Decide(m.Look, now)
	}
	if budget == 0 {
		return verdicts
	}

	claims, free, staying := make([]claim, len(members)), budget, 0
	for i, m := range members {
		claims[i] = m.claim(now)
		free, staying = free-m.count(), staying+m.Size()
	}
	shares := split(budget, claims)

	anyWaits := false
	for i, m := range members {
		if v := &verdicts[i]; v.Change > 0 && !m.Failing {
			v.Change = max(min(v.Change, shares[i]-m.count(), free), 0)
			v.Held = v.Change == 0
			anyWaits = anyWaits || v.Held && m.count() < shares[i]
			free -= v.Change
		} else {
			v.Change = min(v.Change, 0)
		}
	}

	for i, m := range members {
		isInTheWay := anyWaits && m.count() > shares[i] || staying > budget && m.Size() > shares[i]
		if isInTheWay && m.Size() > m.Rule.least && now >= m.Rule.yieldsAt {
			m.Rule.yieldsAt = now + yieldEvery
			verdicts[i].Change, verdicts[i].Yields = min(verdicts[i].Change, -1), true
		}
	}
	return verdicts
}

func (m Member) count() int { return m.Size() + m.Leaving }

// claim is what a member keeps in any case, and how many processes it could use.
type claim struct{ least, wants int }

// claim asks for no more processes if they would take no work, as in maintenance mode.
func (m Member) claim(now time.Duration) claim {
	r := m.Rule
	if m.Working > 0 || m.Size() == 0 {
		r.worksUntil = now + worksFor
	}

	wants := min(m.Working+m.Leaving+m.Backlog, r.most)
	if m.Failing || now >= r.worksUntil {
		wants = min(wants, m.count())
	}
	return claim{r.least, wants}
}

// split gives each member its least, and deals out the rest evenly, up to what each wants. Those with the fewest
// processes are dealt first, so one that has none is never left out.
func split(budget int, claims []claim) []int {
	shares, turns := make([]int, len(claims)), make([]int, len(claims))
	for i, c := range claims {
		shares[i], turns[i] = c.least, i
		budget -= c.least
	}
	slices.SortStableFunc(turns, func(a, b int) int { return shares[a] - shares[b] })

	for budget > 0 && len(turns) > 0 {
		turns = slices.DeleteFunc(turns, func(i int) bool { return shares[i] >= claims[i].wants })
		for _, i := range turns[:min(len(turns), budget)] {
			shares[i]++
			budget--
		}
	}
	return shares
}
