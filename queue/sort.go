package queue

import "slices"

// SortAs puts the queues that order names first: applications treat the first as their main queue.
func SortAs(all []Stats, order []string) {
	if len(all) < 2 {
		return
	}

	rank := map[string]int{"default": -len(order) - 1} // first, unless the order has it
	for i, name := range order {
		rank[name] = i - len(order) // below the 0 of all others
	}
	slices.SortStableFunc(all, func(a, b Stats) int { return rank[a.Name] - rank[b.Name] })
}
