package queue

import (
	"slices"
	"strings"
)

// In a worker's list of queues, a name that ends in '*' is a pattern: it stands for the queues that begin with the
// rest. Nodes expand patterns before they propose anything, so to the state machine such a name is like any other.

// CutPattern returns the prefix of a pattern.
func CutPattern(name string) (prefix string, isPattern bool) { return strings.CutSuffix(name, "*") }

// IsPattern reports whether a name in a worker's list is a pattern.
func IsPattern(name string) bool { return strings.HasSuffix(name, "*") }

// PlaceIn returns the place of a queue in a worker's list: that of its name, or else of the first pattern that matches
// it, or -1.
func PlaceIn(list []string, name string) int {
	if i := slices.Index(list, name); i >= 0 {
		return i
	}
	return slices.IndexFunc(list, func(entry string) bool {
		prefix, isPattern := CutPattern(entry)
		return isPattern && strings.HasPrefix(name, prefix)
	})
}
