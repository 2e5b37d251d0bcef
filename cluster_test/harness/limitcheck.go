package harness

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sort"
	"time"

	"pogod/internal/command"
)

// Rate is a limit on deliveries. The zero value is none.
type Rate struct {
	Count int
	Per   time.Duration // whole seconds
	Burst int           // from 1
}

// Limits are those of a queue. 0 is none.
type Limits struct {
	Concurrency, GroupConcurrency int
	Rate, GroupRate               Rate
}

// String returns the limits as keys of a queue's section.
func (l Limits) String() (text string) {
	leases := func(key string, most int) {
		if most > 0 {
			text += fmt.Sprintf("%s = %d\n", key, most)
		}
	}
	rate := func(key string, r Rate) {
		if r.Count > 0 {
			text += fmt.Sprintf("%s = \"%d/%ds burst %d\"\n", key, r.Count, r.Per/time.Second, r.Burst)
		}
	}

	leases("concurrency", l.Concurrency)
	leases("group_concurrency", l.GroupConcurrency)
	rate("rate", l.Rate)
	rate("group_rate", l.GroupRate)
	return text
}

// Ending is what a consumer did with a delivery.
type Ending string

// The endings.
const (
	EndAck      Ending = "ack"
	EndFail     Ending = "fail"
	EndRelease  Ending = "release"
	EndPostpone Ending = "postpone"
	EndLeave    Ending = "leave" // to its time-out
)

// Turn is a delivery from a queue with limits, as its consumer saw it.
type Turn struct {
	Job      command.JobID
	Group    string // as it was pushed
	Payload  string
	Lease    uint64
	Attempts int
	Node     int

	// Lost is how many of the job's attempts were interrupted or timed out, by its history; -1: not known.
	Lost int

	End Ending
	// HeldAt is a value that the state's counter had reached before the consumer settled. It is 0 unless that call was
	// accepted, which proves that the lease still existed.
	HeldAt uint64
}

// The signs that a limit was put to the test. Without them, a record would pass whatever the limits do.
const (
	signConcurrency      = "concurrency reached"
	signGroupConcurrency = "group_concurrency reached"
	signRate             = "rate reached"
	signGroupRate        = "group_rate reached"
	signHeadStayed       = "head stayed after: "
	signSameAttempt      = "same attempt after a postponement"
)

// Findings are what CheckLimits has seen in one queue.
type Findings struct {
	Violations []Violation
	Signs      map[string]int // how often each came that these limits should give, 0 included
}

// CheckLimits judges the deliveries of a queue. marks are the ids of jobs of any queue. All may be incomplete: what is
// missing can hide a violation, but never makes one. Jobs must have been pushed without a delay, and cluster time must
// not have been set back.
func CheckLimits(queue string, l Limits, turns []Turn, marks []command.JobID) Findings {
	k := limitCheck{Findings{Signs: map[string]int{}}, slices.Clone(marks)}
	slices.SortFunc(k.marks, func(a, b command.JobID) int { return cmp.Compare(a.Seq, b.Seq) })
	turns = slices.Clone(turns)
	slices.SortFunc(turns, func(a, b Turn) int { return cmp.Compare(a.Lease, b.Lease) })

	k.leases(queue, turns, l.Concurrency, signConcurrency)
	k.rate(queue, turns, l.Rate, signRate)
	k.attempts(queue, turns)

	groups := map[string][]Turn{}
	for _, t := range turns {
		groups[t.Group] = append(groups[t.Group], t)
	}
	delete(groups, "") // jobs without a group have no limit of their own
	for _, name := range slices.Sorted(maps.Keys(groups)) {
		who := fmt.Sprintf("%s, group %s", queue, name)
		k.leases(who, groups[name], l.GroupConcurrency, signGroupConcurrency)
		k.rate(who, groups[name], l.GroupRate, signGroupRate)
		if l.GroupConcurrency == 1 {
			k.order(who, groups[name])
		}
	}
	return k.Findings
}

// limitCheck has a method for each rule. They take turns in the order of their leases.
type limitCheck struct {
	Findings
	marks []command.JobID // in the order of the counter
}

func (k *limitCheck) violate(kind Kind, format string, args ...any) {
	k.Violations = append(k.Violations, Violation{kind, fmt.Sprintf(format, args...)})
}

func (k *limitCheck) expect(sign string) { k.Signs[sign] += 0 }

// leases counts, at the making of each lease, those that certainly existed.
func (k *limitCheck) leases(who string, turns []Turn, most int, sign string) {
	if most == 0 {
		return
	}
	k.expect(sign)

	var held []Turn
	for _, t := range turns {
		held = append(slices.DeleteFunc(held, func(h Turn) bool { return h.HeldAt < t.Lease }), t)
		if len(held) == most {
			k.Signs[sign]++
		} else if len(held) > most {
			k.violate(TooManyLeases, "%s may have %d, and had %+v", who, most, held)
		}
	}
}

// span returns the most cluster time that can have passed between two leases. Each was made after the push before it,
// and before the next. A jump of time only lengthens the span.
func (k *limitCheck) span(from, to uint64) (most time.Duration, known bool) {
	after := func(lease uint64) int {
		return sort.Search(len(k.marks), func(i int) bool { return k.marks[i].Seq > lease })
	}
	first, last := after(from)-1, after(to)
	if first < 0 || last == len(k.marks) {
		return 0, false
	}
	return time.Duration(k.marks[last].Millis-k.marks[first].Millis) * time.Millisecond, true
}

// rate requires that n*Count+Burst deliveries span n periods. Long rows show an excess that the marks are too coarse
// to show in short ones.
func (k *limitCheck) rate(who string, turns []Turn, r Rate, sign string) {
	if r.Count == 0 {
		return
	}
	k.expect(sign)

	for i, last := range turns {
		for n := 1; n*r.Count+r.Burst <= i+1; n *= 2 {
			row := n*r.Count + r.Burst
			first := turns[i+1-row]
			span, known := k.span(first.Lease, last.Lease)
			if known && span < time.Duration(n)*r.Per {
				k.violate(TooFast, "%s may have %+v, and had %d deliveries within %s, from lease %d to %d",
					who, r, row, span, first.Lease, last.Lease)
				break
			}
			if known && n == 1 && span < 2*r.Per {
				k.Signs[sign]++
			}
		}
	}
}

// order requires that no job of a group is delivered after a later one.
func (k *limitCheck) order(who string, turns []Turn) {
	for _, end := range []Ending{EndRelease, EndPostpone, EndLeave} {
		k.expect(signHeadStayed + string(end))
	}

	for i := 1; i < len(turns); i++ {
		before, t := turns[i-1], turns[i]
		if t.Job.Seq < before.Job.Seq {
			k.violate(OutOfOrder, "in %s, %+v came after %+v", who, t, before)
		}

		// It is a sign only if the next job was there to overtake.
		next := slices.IndexFunc(turns[i:], func(o Turn) bool { return o.Job != t.Job })
		if t.Job == before.Job && next > 0 && turns[i+next].Job.Seq < before.Lease &&
			(before.HeldAt > 0 || before.End == EndLeave) {
			k.Signs[signHeadStayed+string(before.End)]++
		}
	}
}

// attempts requires that only a release, an interruption or a time-out raises a job's attempts.
func (k *limitCheck) attempts(queue string, turns []Turn) {
	k.expect(signSameAttempt)

	type past struct {
		sent, accepted int // releases
		last           Turn
	}
	jobs := map[command.JobID]past{}
	for _, t := range turns {
		p := jobs[t.Job]
		switch {
		case t.Lost >= 0 && t.Attempts > 1+p.sent+t.Lost:
			k.violate(AttemptSpent, "in %s, %+v came after at most %d releases", queue, t, p.sent)
		case t.Attempts < 1+p.accepted:
			k.violate(attemptsKind, "in %s, %+v came after %d releases", queue, t, p.accepted)
		case p.last.End == EndPostpone && p.last.HeldAt > 0 && t.Attempts == p.last.Attempts:
			k.Signs[signSameAttempt]++
		}

		if p.last = t; t.End == EndRelease {
			p.sent++
			if t.HeldAt > 0 {
				p.accepted++
			}
		}
		jobs[t.Job] = p
	}
}
