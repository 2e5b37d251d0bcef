package harness

import (
	"math/bits"

	"github.com/anishathalye/porcupine"
)

// Amounts is how many powers of two the increments of a counter use in turn. If all added 1, any increment of unknown
// outcome that was never applied would hide one that was applied twice.
const Amounts = 48

// amounts counts increments of unknown outcome, by their power of two.
type amounts [Amounts]uint16

func (a *amounts) add(by int64) { a[bits.TrailingZeros64(uint64(by))]++ }

// take removes increments that make up a sum, and reports whether there are such. It prefers large ones, because the
// smaller ones that it leaves can later stand in for them.
func (a *amounts) take(sum int64) bool {
	for power := Amounts - 1; power >= 0 && sum > 0; power-- {
		n := min(int64(a[power]), sum>>power)
		a[power] -= uint16(n)
		sum -= n << power
	}
	return sum == 0
}

type counterState struct {
	clock, count int64
	doubts       amounts
}

// counterModel is a counter that never expires.
var counterModel = porcupine.Model{
	Init: func() any { return counterState{} },
	Step: func(state, input, _ any) (bool, any) {
		s := state.(counterState)
		if d, ok := input.(doubt); ok {
			s.doubts.add(d.By)
			return true, s
		}

		c := input.(*KeyCall)
		fits := c.Clock >= s.clock && c.Done() == (c.Count > 0) && s.doubts.take(c.Count-c.By-s.count)
		s.clock, s.count = c.Clock, c.Count
		return fits, s
	},
}

// checkSum checks that a counter ends as the sum of its accepted increments, and of some of unknown outcome.
func checkSum(calls []*KeyCall) []Violation {
	var accepted int64
	var doubts amounts
	var final []*KeyCall // the reads that began after all increments
	last := calls[0].Began
	for _, c := range calls {
		switch {
		case c.Verb == Increment:
			final, last = nil, max(last, c.Ended)
			if c.Done() {
				accepted += c.By
			} else if c.Doubts > 0 {
				doubts.add(c.By)
			}
		case c.Decided() && c.Began >= last:
			final = append(final, c)
		}
	}

	if len(final) == 0 {
		return violation(Miscounted, "%s was not read in the end", calls[0].Key)
	}
	for _, c := range final {
		if left := doubts; !left.take(c.Count - accepted) {
			return violation(Miscounted, "%s: that is %+d from its accepted increments, and those of unknown outcome "+
				"do not explain it", c, c.Count-accepted)
		}
	}
	return nil
}
