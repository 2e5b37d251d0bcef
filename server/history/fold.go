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

		all := s.unpack(func(id uint64) uint64 { return id })
		r.steps[i] = s.with(all.folded(bytes))
	}
}

// unpack returns the figures of a step's series. heir says under which id each counts.
func (s *step) unpack(heir func(id uint64) uint64) sums {
	all := sums{}
	for _, start := range s.starts {
		id, packed := s.cellAt(start)
		all.of(heir(id)).mergePacked(packed)
	}
	return all
}

func (s *step) size() int { return len(s.cells) + len(s.starts)*startBytes }

// What a step takes beside the figures of its series, in bytes.
const (
	startBytes  = 4    // for each series
	idBytes     = 6    // likewise, with the length of its figures
	othersBytes = 1200 // for the two that are "other", with all buckets full
)

// folded returns the sums with the idlest series counted as "other", so that they pack into so many bytes. Those with
// failures or a backlog go last, because people look for them.
func (s sums) folded(bytes int) sums {
	trouble := func(id uint64) uint64 { return min(s[id].failed+s[id].waiting, 1) }
	ranked := slices.SortedFunc(maps.Keys(s), func(a, b uint64) int {
		return cmp.Or(cmp.Compare(trouble(b), trouble(a)), cmp.Compare(s[b].events(), s[a].events()), cmp.Compare(a, b))
	})

	kept := sums{foldedID: {}}
	bytes -= othersBytes
	var packed []byte
	for _, id := range ranked {
		packed = s[id].pack(packed[:0])
		bytes -= len(packed) + idBytes + startBytes
		if bytes < 0 && id >= firstID {
			kept.of(uint64(kindOf(id))).merge(s[id])
		} else {
			kept.of(id).merge(s[id])
		}
	}
	return kept
}

// isFolded reports whether a series that the step lacks may be among its others.
func (s *step) isFolded() bool { return s.find(foldedID) != nil }
