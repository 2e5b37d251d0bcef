package queue

import (
	"errors"

	"pogod/internal/tagged"
	"pogod/queue/internal/groups"
	"pogod/queue/internal/rate"
)

// Limits say how many jobs of a queue may be reserved, in the whole cluster. Zero values mean unlimited.
type Limits struct {
	Concurrency      uint64 // at a time
	GroupConcurrency uint64 // at a time in each group; 1 also means order
	Rate             Rate
	GroupRate        Rate
}

// Rate limits how many jobs are reserved in a time. The zero Rate is no limit.
type Rate = rate.Rate

// ParseRate reads a rate as parse.Rate does, and checks its bounds. Its errors begin with a verb.
func ParseRate(text string) (Rate, error) { return rate.Parse(text) }

// MaxConcurrency is the largest limit of concurrency.
const MaxConcurrency = 1_000_000

func (l *Limits) ofGroups() groups.Limits {
	return groups.Limits{Concurrency: l.GroupConcurrency, Rate: l.GroupRate}
}

func (l *Limits) ordered() bool { return l.GroupConcurrency == 1 }

// Override replaces some limits of a queue. Those that are nil stay as configured.
type Override struct {
	Concurrency, GroupConcurrency *uint64
	Rate, GroupRate               *Rate
}

// override is an Override as it is stored.
type override struct {
	Limits
	hasConcurrency, hasGroupConcurrency, hasRate, hasGroupRate bool
}

// fields has the tags of an override. Append-only, and a further one needs a feature level's rule.
func (o *override) fields() tagged.Fields {
	return tagged.Fields{
		1: &o.hasConcurrency, 2: &o.Concurrency, 3: &o.hasGroupConcurrency, 4: &o.GroupConcurrency,
		5: &o.hasRate, 6: &o.Rate.Count, 7: &o.Rate.Per, 8: &o.Rate.Burst,
		9: &o.hasGroupRate, 10: &o.GroupRate.Count, 11: &o.GroupRate.Per, 12: &o.GroupRate.Burst,
	}
}

// Encode returns the payload of a SetLimits.
func (o Override) Encode() []byte {
	var stored override
	stored.Concurrency, stored.hasConcurrency = given(o.Concurrency)
	stored.GroupConcurrency, stored.hasGroupConcurrency = given(o.GroupConcurrency)
	stored.Rate, stored.hasRate = given(o.Rate)
	stored.GroupRate, stored.hasGroupRate = given(o.GroupRate)
	return stored.fields().Append(nil)
}

func given[T any](p *T) (value T, ok bool) {
	if p == nil {
		return value, false
	}
	return *p, true
}

// ErrLimits is returned for an Override with a limit that is out of range.
var ErrLimits = errors.New("a limit is out of range")

func (o *override) decode(p []byte) error {
	if err := o.fields().Decode(p); err != nil {
		return err
	}
	if max(o.Concurrency, o.GroupConcurrency) > MaxConcurrency || !o.Rate.IsBounded() || !o.GroupRate.IsBounded() {
		return ErrLimits
	}
	return nil
}

// over returns the limits that are in force.
func (o *override) over(l Limits) Limits {
	if o.hasConcurrency {
		l.Concurrency = o.Concurrency
	}
	if o.hasGroupConcurrency {
		l.GroupConcurrency = o.GroupConcurrency
	}
	if o.hasRate {
		l.Rate = o.Rate
	}
	if o.hasGroupRate {
		l.GroupRate = o.GroupRate
	}
	return l
}
