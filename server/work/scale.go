package work

import (
	"math"
	"slices"
	"time"

	"pogod/workers/scaling"
)

// scale grows or shrinks each command by the node's rule, and those of one budget together.
func (s *supervisor) scale(backlogs map[string]uint64, now time.Duration) {
	for _, c := range s.commands {
		group := s.sharersWith(c)
		if group[0] != c || !slices.ContainsFunc(group, func(c *command) bool { return c.Most() > c.Processes }) {
			continue
		}

		members := make([]scaling.Member, len(group))
		for i, c := range group {
			look, _ := c.look(int(min(backlogs[c.Name], math.MaxInt32)))
			members[i] = scaling.Member{Look: look, Rule: c.rule, Failing: c.isFailing()}
		}
		for i, verdict := range scaling.Decide(s.cfg.Budgets.Of(c.Budget), members, now) {
			group[i].follow(members[i], verdict, now, s.machine)
		}
	}
}

// sharersWith returns the commands of a command's budget, also those that were removed and still have a process.
// Without a budget it is alone.
func (s *supervisor) sharersWith(c *command) []*command {
	if c.Budget == "" {
		return []*command{c}
	}
	return slices.DeleteFunc(slices.Clone(s.commands), func(other *command) bool { return other.Budget != c.Budget })
}

// hasRoomFor reports whether a command's budget, if it has one, allows another process.
func (s *supervisor) hasRoomFor(c *command) bool {
	budget, taken := s.cfg.Budgets.Of(c.Budget), 0
	for _, sharer := range s.sharersWith(c) {
		taken += len(sharer.places) + len(sharer.leaving)
	}
	return budget == 0 || taken < budget
}
