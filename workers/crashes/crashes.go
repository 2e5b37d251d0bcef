// Package crashes says how long a command pauses before it is started again, and when it counts as failing.
package crashes

import "time"

// The pause doubles with each crash in a row.
const (
	firstPause   = 100 * time.Millisecond
	longestPause = 10 * time.Second
)

// Many crashes in a row make a command failing.
const Many = 3

// Row counts the crashes in a row.
type Row struct {
	SteadyAfter time.Duration // a process that runs for this long ends the row
	count       int
}

// Add notes the crash of a process, or a failed start.
func (r *Row) Add(lived time.Duration) {
	if lived >= r.SteadyAfter {
		r.End()
	}
	r.count++
}

// End notes an exit that is no crash.
func (r *Row) End() { r.count = 0 }

// Pause returns the wait before the next start.
func (r *Row) Pause() time.Duration {
	if r.count == 0 {
		return 0
	}

	const enoughDoublings = 10 // more could overflow
	return min(firstPause<<min(r.count-1, enoughDoublings), longestPause)
}

// IsFailing reports whether the command keeps crashing. Its present process has run for lived, which is 0 without one.
func (r *Row) IsFailing(lived time.Duration) bool { return r.count >= Many && lived < r.SteadyAfter }
