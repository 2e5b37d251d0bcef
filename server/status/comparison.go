package status

import (
	"strings"

	"pogod/server/api"
	"pogod/server/cluster/compare"
	"pogod/server/watch/notices"
)

// LastComparison returns the last comparison of the members' states. It returns nil before the first one, and on a
// single node, whose comparer is nil.
func LastComparison(c *compare.Comparer) *api.Comparison {
	if c == nil {
		return nil
	}
	return api.NewComparison(c.Last())
}

// comparisonNotes tell which states differ, and who keeps a data file that has differed. kept are this node's own.
func comparisonNotes(c *api.Comparison, node string, kept []string) (notes []string) {
	const lookInto = `it may have accepted jobs that the cluster lacks. ` +
		`See "pogod cluster compare --help", and then delete `
	if c != nil && c.Problem != "" {
		notes = append(notes, c.Note())
	}
	if len(kept) > 0 {
		notes = append(notes, "this node keeps a data file that differed: "+lookInto+strings.Join(kept, " and "))
	}
	if c != nil && c.Keepers(node) != "" {
		notes = append(notes, "a data file that differed is kept on "+c.Keepers(node)+": "+lookInto+"it there")
	}
	return notes
}

// DifferingMembers returns the members whose states have differed, for notices.
func DifferingMembers(c *api.Comparison) (all []notices.Difference) {
	if c == nil {
		return nil
	}
	for _, m := range c.Members {
		if m.DifferedAt == nil {
			continue
		}
		d := notices.Difference{Node: c.Title(m), At: *m.DifferedAt}
		if m.IsOpen() {
			d.Problem, d.Advice = c.Problem, c.Advice
		}
		all = append(all, d)
	}
	return all
}
