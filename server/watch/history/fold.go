package history

import (
	"cmp"
	"maps"
	"slices"
)

// Keep bounds the bytes of all steps together. In a step that would take more than its part, the idlest queues and names
// count as "other". Call it before the first entry.
func (h *History) Keep(bytes int64) {
	h.kept.Lock()
	defer h.kept.Unlock()

	steps := int64(0)
	for _, r := range ranges {
		steps += r.steps
	}
	for i := range h.rings {
		h.rings[i].keep(int(bytes / steps))
	}
}

// keep bounds each step, also those that were loaded.
func (r *ring) keep(bytes int) {
	r.mostBytes = bytes
	for i, s := range r.steps {
		if s == nil || s.size() <= bytes {
			continue
		}

		all := sums{}
		for _, start := range s.starts {
			id, packed := s.cellAt(start)
			all.of(id).mergePacked(packed)
		}
		r.steps[i] = s.with(all.folded(bytes))
	}
}

func (s *step) size() int { return len(s.cells) + len(s.starts)*startBytes }

// startBytes is what a step takes for each series beside its figures.
const startBytes = 8

// folded returns the sums with the idlest series counted as "other", so that the rest packs into so many bytes.
func (s sums) folded(bytes int) sums {
	events := func(id uint64) uint64 { f := s[id]; return f.pushed + f.done + f.failed + f.released + f.waiting }
	busiestFirst := slices.SortedFunc(maps.Keys(s), func(a, b uint64) int {
		return cmp.Or(cmp.Compare(events(b), events(a)), cmp.Compare(a, b))
	})

	kept := sums{}
	var packed []byte
	for _, id := range busiestFirst {
		packed = s[id].pack(packed[:0])
		bytes -= len(packed) + startBytes
		if bytes < 0 && id >= firstID {
			kept.of(uint64(kindOf(id))).merge(s[id])
		} else {
			kept.of(id).merge(s[id])
		}
	}
	return kept
}
