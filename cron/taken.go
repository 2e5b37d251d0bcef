package cron

import (
	"slices"
	"time"

	"pogod/cron/slots"
)

// spans cover all slots that a schedule has taken, in time order. They matter only after cluster
// time was set back. Otherwise all of them are in the past.
type spans []span

// span is a range in unix milliseconds, both ends included.
type span struct{ from, to int64 }

// keptSpans is how many past spans are kept separately. Beyond that, the two nearest are joined, and then
// also cover missed slots. A wide gap stays, because time may have jumped over it and may come back.
const keptSpans = 8

// past is how many spans have ended by a time.
func (s spans) past(millis int64) int {
	n := len(s)
	for n > 0 && s[n-1].to > millis {
		n--
	}
	return n
}

// after returns a copy of the spans that have not ended by a time.
func (s spans) after(millis int64) spans { return slices.Clone(s[s.past(millis):]) }

// firstAfter returns the beginning of the first span after a time, or Never.
func (s spans) firstAfter(millis int64) int64 {
	if i := slices.IndexFunc(s, func(taken span) bool { return taken.from > millis }); i >= 0 {
		return s[i].from
	}
	return Never
}

// take adds the next slot to those that were taken.
func (x *schedule) take() {
	past := x.taken.past(x.slot)
	if x.inRow && past > 0 {
		x.taken[past-1].to = x.slot
		return
	}

	x.taken, x.inRow = slices.Insert(x.taken, past, span{x.slot, x.slot}), true
	if past >= keptSpans {
		x.taken = x.taken.joinNearest(past)
	}
}

// joinNearest closes the narrowest gap between the first n spans.
func (s spans) joinNearest(n int) spans {
	at := 1
	for i := 2; i < n; i++ {
		if s[i].from-s[i-1].to < s[at].from-s[at-1].to {
			at = i
		}
	}

	s[at-1].to = s[at].to
	return slices.Delete(s, at, at+1)
}

// next returns the first slot of a rule after a time that no span covers, or Never.
func (s spans) next(r *slots.Rule, millis int64) int64 {
	slot := after(r, millis)
	for _, taken := range s {
		if taken.from <= slot && slot <= taken.to {
			slot = after(r, taken.to)
		}
	}
	return slot
}

func after(r *slots.Rule, millis int64) int64 {
	next, ok := r.Next(time.UnixMilli(millis))
	if !ok {
		return Never
	}
	return next.UnixMilli()
}
