package traffic

import (
	"math"
	"slices"
	"time"
)

// bounds are where the buckets end, in microseconds: seven in each decade, from 100 µs to 700 s. One more bucket has
// the longer times. They are stored, so they never change.
var bounds = func() (all [49]uint64) {
	decade := uint64(10)
	for i := range all {
		all[i] = decade * [...]uint64{10, 15, 20, 25, 35, 50, 70}[i%7]
		if i%7 == 6 {
			decade *= 10
		}
	}
	return all
}()

func bucketOf(micros uint64) int {
	i, _ := slices.BinarySearch(bounds[:], micros)
	return i
}

// Figures sum up some pages. The zero value has none.
type Figures struct {
	Requests, Failed uint64

	sum, least, most uint64 // of the times, in microseconds
	counts           [len(bounds) + 1]uint64
}

func (f *Figures) add(took time.Duration, failed bool) {
	micros := uint64(max(took.Microseconds(), 0))
	f.widen(micros, micros)
	f.Requests++
	f.sum += micros
	f.counts[bucketOf(micros)]++
	if failed {
		f.Failed++
	}
}

// widen comes before the pages with those times are counted.
func (f *Figures) widen(least, most uint64) {
	if f.Requests == 0 {
		f.least = least
	}
	f.least, f.most = min(f.least, least), max(f.most, most)
}

// Merge adds the pages of other.
func (f *Figures) Merge(other *Figures) {
	if other.Requests == 0 {
		return
	}

	f.widen(other.least, other.most)
	f.Requests += other.Requests
	f.Failed += other.Failed
	f.sum += other.sum
	for i, n := range other.counts {
		f.counts[i] += n
	}
}

// Seconds returns how long all pages took together.
func (f *Figures) Seconds() float64 { return float64(f.sum) / 1e6 }

// Within returns how many pages took at most that long. It is exact for a time at which a bucket ends.
func (f *Figures) Within(limit time.Duration) (n uint64) {
	for _, count := range f.counts[:bucketOf(uint64(limit.Microseconds()))+1] {
		n += count
	}
	return n
}

// quantile returns the seconds below which a share of the times lie, or nil if there are none.
func (f *Figures) quantile(share float64) *float64 {
	if f.Requests == 0 {
		return nil
	}

	bucket, rank := bucketOf(f.least), share*float64(f.Requests)
	for ; bucket < bucketOf(f.most) && rank > float64(f.counts[bucket]); bucket++ {
		rank -= float64(f.counts[bucket])
	}

	from, to := f.least, f.most
	if bucket > 0 {
		from = max(from, bounds[bucket-1])
	}
	if bucket < len(bounds) {
		to = min(to, bounds[bucket])
	}
	micros := float64(from) + float64(to-from)*rank/float64(max(f.counts[bucket], 1))
	return new(math.Round(micros) / 1e6)
}

// append appends the stored form. It has the buckets from the least time to the greatest.
func (f *Figures) append(b []byte) []byte {
	b = appendNumbers(b, f.Requests, f.Failed, f.sum, f.least, f.most)
	return appendNumbers(b, f.counts[bucketOf(f.least):bucketOf(f.most)+1]...)
}

func (r *reader) figures() (f Figures) {
	for _, to := range [...]*uint64{&f.Requests, &f.Failed, &f.sum, &f.least, &f.most} {
		*to = r.number()
	}
	if f.least > f.most {
		r.fail()
	}

	for i, last := bucketOf(f.least), bucketOf(f.most); i <= last; i++ {
		f.counts[i] = r.number()
	}
	return f
}
