package queue

import (
	"maps"
	"slices"
)

// Same reports whether both have the same settings, whatever their sources.
func (d Definition) Same(other Definition) bool {
	d.Source = other.Source
	return slices.Equal(d.encode(), other.encode())
}

// Equal reports whether both have the same settings and sources.
func (d Definitions) Equal(other Definitions) bool {
	sameSource := func(a, b Definition) bool { return a.Source == b.Source }
	return len(d.Differences(other)) == 0 && maps.EqualFunc(d.Queues, other.Queues, sameSource) &&
		d.Default.Source == other.Default.Source && maps.Equal(d.Schedules, other.Schedules)
}

// ScheduleDifferences returns the sorted names of the schedules that differ, or that only one side has.
func (d Definitions) ScheduleDifferences(other Definitions) (names []string) {
	return differences(d.Schedules, other.Schedules, func(a, b string) bool { return a == b })
}

// Differences does the same for queues. The name "" stands for the defaults.
func (d Definitions) Differences(other Definitions) (names []string) {
	if !d.Default.Same(other.Default) || d.AutoCreate != other.AutoCreate {
		names = append(names, "")
	}
	return append(names, differences(d.Queues, other.Queues, Definition.Same)...)
}

func differences[V any](a, b map[string]V, same func(a, b V) bool) (names []string) {
	for name, mine := range a {
		if theirs, ok := b[name]; !ok || !same(mine, theirs) {
			names = append(names, name)
		}
	}
	for name := range b {
		if _, ok := a[name]; !ok {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}
