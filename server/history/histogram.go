package history

import (
	"encoding/binary"
	"math"
	"math/bits"
	"slices"
)

// buckets is how many a histogram has. They begin at 0, 1, 2, 3, 4, 6, 8, 12, 16, 24… milliseconds. The last has no
// end.
const buckets = 48

// histogram counts times in milliseconds.
type histogram struct {
	n           uint64
	least, most uint64 // valid unless n is 0
	counts      [buckets]uint64
}

func bucketOf(millis uint64) int {
	if millis < 4 {
		return int(millis)
	}
	octave := bits.Len64(millis) - 1
	return min(2*octave+int(millis>>(octave-1)&1), buckets-1)
}

func bucketStart(bucket int) uint64 {
	if bucket < 4 {
		return uint64(bucket)
	}
	return uint64(2+bucket%2) << (bucket/2 - 1)
}

// add counts a time. It is negative if cluster time was set back meanwhile.
func (h *histogram) add(millis int64) {
	t := uint64(max(millis, 0))
	h.grow(1, t, t)
	h.counts[bucketOf(t)]++
}

func (h *histogram) grow(n, least, most uint64) {
	if h.n == 0 {
		h.least = least
	}
	h.n, h.least, h.most = h.n+n, min(h.least, least), max(h.most, most)
}

func (h *histogram) merge(other *histogram) {
	if other.n == 0 {
		return
	}
	h.grow(other.n, other.least, other.most)
	for i, n := range other.counts {
		h.counts[i] += n
	}
}

// quantile returns the seconds below which a share of the times lie, or nil if there are none.
func (h *histogram) quantile(share float64) *float64 {
	if h.n == 0 {
		return nil
	}

	bucket, rank := 0, share*float64(h.n)
	for ; bucket < buckets-1 && rank > float64(h.counts[bucket]); bucket++ {
		rank -= float64(h.counts[bucket])
	}

	from, to := max(bucketStart(bucket), h.least), h.most
	if bucket < buckets-1 {
		to = min(to, bucketStart(bucket+1)-1)
	}
	millis := float64(from) + float64(to-from)*rank/float64(h.counts[bucket])
	return new(math.Round(millis) / 1000)
}

// pack appends the stored form: a unit, the least and the greatest time, and one byte for each bucket between them,
// which counts in units. Each bucket passes its remainder on to the next, so no rank is wrong by more than one unit.
func (h *histogram) pack(b []byte) []byte {
	if h.n == 0 {
		return append(b, 0)
	}

	counts := h.counts[bucketOf(h.least) : bucketOf(h.most)+1]
	unit := (slices.Max(counts) + math.MaxUint8 - 1) / math.MaxUint8
	b = appendNumbers(b, unit, h.least, h.most)

	rest := unit / 2
	for _, n := range counts {
		b, rest = append(b, byte((n+rest)/unit)), (n+rest)%unit
	}
	return b
}

// mergePacked adds what pack wrote.
func (h *histogram) mergePacked(r *numbers) {
	unit := r.next()
	if unit == 0 {
		return
	}
	least, most := r.next(), r.next()
	first := bucketOf(least)

	var total uint64
	for i, n := range r.bytes(bucketOf(most) + 1 - first) {
		h.counts[first+i] += uint64(n) * unit
		total += uint64(n) * unit
	}
	h.grow(total, least, most)
}

func appendNumbers(b []byte, all ...uint64) []byte {
	for _, n := range all {
		b = binary.AppendUvarint(b, n)
	}
	return b
}

// numbers reads what appendNumbers wrote. Beyond the end it reads zeros.
type numbers []byte

func (r *numbers) next() uint64 {
	n, size := binary.Uvarint(*r)
	if size <= 0 {
		*r = nil
		return 0
	}
	*r = (*r)[size:]
	return n
}

func (r *numbers) bytes(n int) (b []byte) {
	n = min(max(n, 0), len(*r))
	b, *r = (*r)[:n], (*r)[n:]
	return b
}

// figures are what happened to the jobs of one series in some time.
type figures struct {
	pushed, done, failed, released uint64
	postponed                      uint64
	waiting                        uint64 // the most ready jobs in a sample
	ran                            uint64 // the sum of a name's run, in milliseconds; it is not packed
	wait, run                      histogram
}

func (f *figures) count(pushed, done, failed, released, waiting uint64) {
	f.pushed += pushed
	f.done += done
	f.failed += failed
	f.released += released
	f.waiting = max(f.waiting, waiting)
}

func (f *figures) merge(other *figures) {
	f.count(other.pushed, other.done, other.failed, other.released, other.waiting)
	f.postponed += other.postponed
	f.ran += other.ran
	f.wait.merge(&other.wait)
	f.run.merge(&other.run)
}

// pack appends the stored form. It may end early, because a reader takes what is missing for zeros, and ignores the
// rest that it does not know.
func (f *figures) pack(b []byte) []byte {
	b = f.run.pack(f.wait.pack(appendNumbers(b, f.pushed, f.done, f.failed, f.released, f.waiting)))
	if f.postponed > 0 {
		b = appendNumbers(b, f.postponed)
	}
	return b
}

func (f *figures) mergePacked(r numbers) {
	f.count(r.next(), r.next(), r.next(), r.next(), r.next())
	f.wait.mergePacked(&r)
	f.run.mergePacked(&r)
	f.postponed += r.next()
}

// events says how busy a series was.
func (f *figures) events() uint64 { return f.pushed + f.done + f.failed + f.released + f.postponed }
