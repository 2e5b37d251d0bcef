// Package rate limits how many jobs go in a time, by the generic cell rate algorithm (GCRA). It owns no bucket: a queue
// and each of its groups store their own [Meter].
package rate

import (
	"fmt"
	"math"
	"time"

	"pogod/internal/parse"
)

// Rate limits how many jobs are reserved in a time. The zero Rate is no limit.
type Rate struct {
	Count uint64
	Per   time.Duration // whole seconds
	Burst uint64        // how many may go at once after a rest; 0 is as 1
}

// Bounds of a Rate.
const (
	maxRatePer     = 31 * 24 * time.Hour
	maxRateASecond = 10_000 // beyond it, rounding to microseconds would cost over 1% of the rate
)

// rateUnits are those in which a rate is written. Every release reads them.
var rateUnits = []struct {
	length time.Duration
	name   string
}{{24 * time.Hour, "d"}, {time.Hour, "h"}, {time.Minute, "m"}, {time.Second, "s"}}

// Parse reads a rate as parse.Rate does, and checks its bounds. Its errors begin with a verb.
func Parse(text string) (Rate, error) {
	written, err := parse.Rate(text)
	if err != nil {
		return Rate{}, err
	}

	r := Rate(written)
	if r.Burst == 1 {
		r.Burst = 0
	}
	if !r.IsBounded() {
		return Rate{}, r.outOfBounds(text)
	}
	return r, nil
}

// outOfBounds names the bound that a rate breaks. text is what parse.Rate has read it from.
func (r Rate) outOfBounds(text string) error {
	given := fmt.Sprintf("%.80q", text)
	if text != r.String() {
		given += ", which is " + r.String()
	}

	switch {
	case r.Per > maxRatePer:
		return fmt.Errorf("must count whole jobs in at most 31 days, not %s", given)
	case r.Burst > r.Count:
		return fmt.Errorf("must have a burst of at most its count, %d, not %s", r.Count, given)
	}
	return fmt.Errorf("must be at most %d jobs a second, not %s", maxRateASecond, given)
}

// IsBounded reports whether Parse could return the rate, or it is no limit.
func (r Rate) IsBounded() bool {
	return r == Rate{} || (r.Count > 0 && r.Per >= time.Second && r.Per <= maxRatePer && r.Per%time.Second == 0 &&
		r.Count <= maxRateASecond*uint64(r.Per/time.Second) && r.Burst <= r.Count)
}

// String returns what Parse reads, or "" for no limit.
func (r Rate) String() string {
	if r.Count == 0 {
		return ""
	}
	unit := rateUnits[0]
	for _, unit = range rateUnits {
		if r.Per%unit.length == 0 {
			break
		}
	}

	text := fmt.Sprintf("%d/%d%s", r.Count, r.Per/unit.length, unit.name)
	if r.Per == unit.length {
		text = fmt.Sprintf("%d/%s", r.Count, unit.name)
	}
	if r.Burst > 1 {
		text += fmt.Sprintf(" burst %d", r.Burst)
	}
	return text
}

// pace is all that GCRA remembers: when the last job would have gone, had all kept their distance. It counts
// microseconds of steady time. 0 means that none has gone. Unlike the time of the next job, it stays true when the
// rate changes.
type pace int64

// slack is the tolerance of a rate without a burst, in microseconds. It is the same whatever the period, for it is
// also a burst that nobody has asked for.
const slack = 30_000

// steps returns the distance between two jobs, and how much sooner than that a job may go, in microseconds.
//
// Without a tolerance, each millisecond that the leader is late would be lost. With one, a window could get a job too
// many. So the jobs are spread over the period and its tolerance: no period has over Count, and 0.97 of it can be used.
func (r Rate) steps() (interval, tolerance int64) {
	per, count := r.Per.Microseconds(), int64(r.Count)
	interval = max((per+slack+count-1)/count, 1)
	return interval, slack + int64(max(r.Burst, 1)-1)*interval
}

// The following methods take and return steady time, in milliseconds.

// allows returns how many jobs may go now.
func (r Rate) allows(p pace, now int64) uint64 {
	if r.Count == 0 {
		return math.MaxUint64
	}
	interval, tolerance := r.steps()
	ahead := int64(r.spend(p, now)) - now*1000
	if ahead > tolerance {
		return 0
	}
	return uint64((tolerance-ahead)/interval) + 1
}

// spend returns the pace after one more job.
func (r Rate) spend(p pace, now int64) pace {
	if r.Count == 0 {
		return 0
	}
	if p == 0 {
		return pace(now * 1000)
	}
	interval, _ := r.steps()
	return max(p+pace(interval), pace(now*1000))
}

// refund undoes the spend of a job that went at a time, if the pace shows that no other has gone since. Otherwise the
// next job would come too close to that other one.
func (r Rate) refund(p pace, went int64) pace {
	if r.Count == 0 || p == 0 {
		return p
	}
	interval, _ := r.steps()
	ahead := int64(p) - went*1000
	if ahead < 0 || ahead > slack || ahead >= interval {
		return p
	}
	return p - pace(interval)
}

// adopt returns the pace with which this rate follows another one.
func (r Rate) adopt(p pace, now int64) pace {
	if r.Count == 0 {
		return 0
	}
	_, tolerance := r.steps()
	return min(p, pace(now*1000+tolerance))
}

// times returns when the next job may go, and from when the pace may be forgotten. Both are 0 without a pace.
func (r Rate) times(p pace) (next, recovered int64) {
	if r.Count == 0 || p == 0 {
		return 0, 0
	}
	interval, tolerance := r.steps()
	return (int64(p) + interval - tolerance + 999) / 1000, (int64(p) + interval + 999) / 1000
}

// Room returns how many more jobs a limit of concurrency allows.
func Room(limit, reserved uint64) uint64 {
	if limit == 0 {
		return math.MaxUint64
	}
	return limit - min(reserved, limit)
}
