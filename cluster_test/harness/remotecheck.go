package harness

import (
	"fmt"
	"maps"
	"slices"
	"time"
)

const (
	// RemoteGrace is how much longer than its time-out the lease of a remote worker lasts.
	RemoteGrace = 15 * time.Second

	// SureGrace is the part of it that a test relies on, because cluster time is not exactly the test's.
	SureGrace = RemoteGrace - 2*time.Second
)

// RemoteEvent is a line in the record of the remote workers.
type RemoteEvent struct {
	What     RemoteWhat
	At       time.Duration // since the load began
	Job      string        // its id
	Lease    uint64        `json:",omitzero"`
	Offer    uint64        `json:",omitzero"` // the lease of the offer that was accepted
	Attempts int           `json:",omitzero"`
	Until    time.Duration `json:",omitzero"` // the lease does not run out before
	Call     string        `json:",omitzero"` // the last part of its path
	Lock     string        `json:",omitzero"`
	Fence    uint64        `json:",omitzero"`
}

// RemoteWhat says what has happened.
type RemoteWhat string

// What may end a lease or free a lock is noted before its call. All else is noted after the answer.
const (
	RemotePushed    RemoteWhat = "pushed"
	RemoteDelivered RemoteWhat = "delivered"
	RemoteMissed    RemoteWhat = "missed" // an accept was repeated for so long that a lease may have come and gone
	RemoteTouched   RemoteWhat = "touched"
	RemoteEnding    RemoteWhat = "ending"   // the call may end the lease
	RemoteGoesOn    RemoteWhat = "goes on"  // it has not: a wait had its signal already
	RemoteEnded     RemoteWhat = "ended"    // the lease is over, by that call or otherwise
	RemoteNotHeld   RemoteWhat = "not held" // and no earlier try of the call can be the reason
	RemoteRevived   RemoteWhat = "revived"  // a call was accepted after RemoteEnded

	RemoteAckingLate RemoteWhat = "acking late" // after RemoteEnded, with a lease that may have run out
	RemoteAckedLate  RemoteWhat = "acked late"  // that has counted

	RemoteLocked    RemoteWhat = "locked"
	RemoteUntied    RemoteWhat = "untied"
	RemoteUnlocking RemoteWhat = "unlocking"
	RemoteHasLock   RemoteWhat = "has lock" // by a look at the holder
	RemoteLacksLock RemoteWhat = "lacks lock"
)

// RemoteChecker judges the events of remote workers in the order in which they happen. It knows of no fault, because
// none excuses anything.
type RemoteChecker struct {
	Violations []Violation

	jobs    map[string]*remoteJob
	leases  map[uint64]*remoteLease
	holders map[string]*remoteLease // the newest of each lock
}

type remoteJob struct {
	last       *remoteLease // nil: it was never delivered
	missed     int          // attempts that nobody may have seen
	mayBeEnded bool         // an ack or a fail was sent

	// A count of attempts that is too high. A worker that still repeats its accept may yet explain it.
	surplus     int
	surplusText string
}

type remoteLease struct {
	RemoteEvent // its delivery, with the newest Until, and its lock

	ending    string // the call
	isEnded   bool
	isCertain bool // that call has ended it, because it had not run out by the answer
	isUntied  bool // its lock is held until it is released
}

func (l *remoteLease) holdsAt(at time.Duration) bool { return l.ending == "" && at < l.Until }

func (l *remoteLease) hasLockAt(at time.Duration) bool { return l.isUntied || l.holdsAt(at) }

func endsJob(call string) bool { return call == "ack" || call == "fail" }

func spendsNothing(call string) bool { return call == "postpone" || call == "sleep" || call == "wait" }

// NewRemoteChecker returns one that has seen nothing.
func NewRemoteChecker() *RemoteChecker {
	return &RemoteChecker{
		jobs: map[string]*remoteJob{}, leases: map[uint64]*remoteLease{}, holders: map[string]*remoteLease{},
	}
}

// Add judges the next event.
func (c *RemoteChecker) Add(e RemoteEvent) {
	if c.jobs[e.Job] == nil {
		c.jobs[e.Job] = &remoteJob{}
	}
	job, lease := c.jobs[e.Job], c.leases[e.Lease]

	switch e.What {
	case RemotePushed:
	case RemoteDelivered:
		c.deliver(job, e)
	case RemoteMissed:
		job.missed++
	case RemoteTouched:
		lease.Until = max(lease.Until, e.Until)
	case RemoteEnding:
		lease.ending = e.Call
		job.mayBeEnded = job.mayBeEnded || endsJob(e.Call)
	case RemoteGoesOn:
		lease.ending = ""
	case RemoteEnded:
		lease.isEnded, lease.isCertain = true, e.At < lease.Until
		if lease.isCertain && endsJob(lease.ending) && job.last != lease {
			c.violate(Repeated, e, "lease %d came during its %s", job.last.Lease, lease.ending)
		}
	case RemoteNotHeld:
		if !lease.isEnded && e.At < lease.Until {
			c.violate(LeaseLost, e, "its %s was refused %s before its time was over", e.Call, lease.Until-e.At)
		}
	case RemoteRevived:
		c.violate(Stale, e, "its %s was accepted after its %s", e.Call, lease.ending)
	case RemoteAckingLate:
		job.mayBeEnded = true
	case RemoteAckedLate:
		if lease.isCertain || job.last.Lease > lease.Lease {
			c.violate(Stale, e, "its late ack has counted after its %s, or after another lease", lease.ending)
		}
		lease.ending, lease.isCertain = "ack", true
	default:
		c.addOfLock(lease, e)
	}
}

// Missing returns what is a violation once all calls are answered and the queues are empty.
func (c *RemoteChecker) Missing() (found []Violation) {
	for _, id := range slices.Sorted(maps.Keys(c.jobs)) {
		job := c.jobs[id]
		if !job.mayBeEnded {
			found = append(found, Violation{LostJob, "job " + id + " was neither acked nor failed"})
		}
		if job.surplus > job.missed {
			found = append(found, Violation{AttemptNotRun, "job " + id + ": " + job.surplusText})
		}
	}
	return found
}

func (c *RemoteChecker) violate(k Kind, e RemoteEvent, format string, args ...any) {
	text := fmt.Sprintf("job %s, lease %d: ", e.Job, e.Lease) + fmt.Sprintf(format, args...)
	c.Violations = append(c.Violations, Violation{k, text})
}

func (c *RemoteChecker) deliver(job *remoteJob, e RemoteEvent) {
	if c.leases[e.Lease] != nil {
		c.violate(heldTwice, e, "it was delivered before")
	}
	if e.Lease <= e.Offer {
		c.violate(LeaseOfOffer, e, "its offer had lease %d", e.Offer)
	}

	switch last := job.last; {
	case last == nil:
	case last.holdsAt(e.At):
		c.violate(Repeated, e, "lease %d holds for another %s", last.Lease, last.Until-e.At)
	case last.isCertain && endsJob(last.ending):
		c.violate(Repeated, e, "it came after the %s of lease %d", last.ending, last.Lease)
	}

	least, most := job.nextAttempt(e.At)
	if e.Attempts < least {
		c.violate(attemptsKind, e, "it is attempt %d, and not %d", e.Attempts, least)
	}
	if e.Attempts > most {
		job.surplus += e.Attempts - most
		job.surplusText = fmt.Sprintf("lease %d is attempt %d, and not %d", e.Lease, e.Attempts, most)
	}

	job.last = &remoteLease{RemoteEvent: e}
	c.leases[e.Lease] = job.last
}

// nextAttempt returns the numbers that a delivery may have. There are two only if the last lease may have run out.
func (j *remoteJob) nextAttempt(at time.Duration) (least, most int) {
	switch last := j.last; {
	case last == nil:
		return 1, 1
	case !spendsNothing(last.ending):
		return last.Attempts + 1, last.Attempts + 1
	case last.isCertain || at < last.Until:
		return last.Attempts, last.Attempts
	default:
		return last.Attempts, last.Attempts + 1
	}
}

func (c *RemoteChecker) addOfLock(lease *remoteLease, e RemoteEvent) {
	switch e.What {
	case RemoteLocked:
		c.lock(lease, e)
	case RemoteUntied:
		lease.isUntied = true
	case RemoteUnlocking:
		lease.isUntied = false
	case RemoteHasLock:
		if lease.isEnded && !lease.isUntied {
			c.violate(LockStranded, e, "it has %s after its %s", e.Lock, lease.ending)
		}
	case RemoteLacksLock:
		if lease.Lock != "" && lease.hasLockAt(e.At) {
			c.violate(LockLost, e, "it no longer has %s", e.Lock)
		}
	}
}

func (c *RemoteChecker) lock(lease *remoteLease, e RemoteEvent) {
	if !lease.holdsAt(e.At) { // the lock may have a newer holder by now
		return
	}

	switch last := c.holders[e.Lock]; {
	case last == nil:
	case last.hasLockAt(e.At):
		c.violate(TwoHolders, e, "it got %s, which lease %d has", e.Lock, last.Lease)
	case e.Fence <= last.Fence:
		c.violate(FenceFell, e, "it got %s with fence %d, after %d", e.Lock, e.Fence, last.Fence)
	}
	lease.Lock, lease.Fence = e.Lock, e.Fence
	c.holders[e.Lock] = lease
}
