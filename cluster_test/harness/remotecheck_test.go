package harness

import (
	"slices"
	"testing"
	"time"
)

func TestRemoteChecker(t *testing.T) {
	// The events of a case are a second apart. Lease 20 belongs to another job than the others.
	type events = []RemoteEvent
	of := func(what RemoteWhat, lease uint64) events {
		return events{{What: what, Lease: lease, Until: time.Hour}}
	}
	got := func(lease uint64, attempts int) events {
		return events{{What: RemoteDelivered, Lease: lease, Offer: 1, Attempts: attempts, Until: time.Hour}}
	}
	end := func(lease uint64, call string) events {
		return events{{What: RemoteEnding, Lease: lease, Call: call}, {What: RemoteEnded, Lease: lease}}
	}
	lock := func(lease, fence uint64) events {
		return events{{What: RemoteLocked, Lease: lease, Lock: "l", Fence: fence}}
	}
	first, ack := got(2, 1), end(2, "ack")
	brief := events{{What: RemoteDelivered, Lease: 2, Attempts: 1, Until: time.Second}}
	again := func(attempts int) events { return slices.Concat(got(3, attempts), end(3, "ack")) }
	late := slices.Concat(end(2, "free"), of(RemoteAckingLate, 2), of(RemoteAckedLate, 2))
	rival := slices.Concat(got(20, 1), lock(20, 8), end(20, "ack"))
	locked := slices.Concat(first, lock(2, 7))
	untied := slices.Concat(locked, of(RemoteUntied, 2), ack)

	for name, c := range map[string]struct {
		want   Kind
		record []events
	}{
		"released":              {"", []events{first, end(2, "release"), again(2)}},
		"postponed":             {"", []events{first, end(2, "postpone"), again(1)}},
		"run out":               {"", []events{brief, of(RemoteNotHeld, 2), again(2)}},
		"run out in a sleep":    {"", []events{brief, end(2, "sleep"), again(2)}},
		"run out in an ack":     {"", []events{brief, ack, again(2)}},
		"run out in an accept":  {"", []events{again(2), of(RemoteMissed, 0)}},
		"acked late":            {"", []events{brief, late}},
		"lock handed on":        {"", []events{locked, ack, of(RemoteLacksLock, 2), rival}},
		"untied lock handed on": {"", []events{untied, of(RemoteHasLock, 2), of(RemoteUnlocking, 2), rival}},

		"never delivered":       {LostJob, []events{of(RemotePushed, 0)}},
		"gone after a release":  {LostJob, []events{first, end(2, "release")}},
		"beside a lease":        {Repeated, []events{first, again(2)}},
		"beside a touched one":  {Repeated, []events{brief, of(RemoteTouched, 2), again(2)}},
		"beside one past waits": {Repeated, []events{first, end(2, "wait")[:1], of(RemoteGoesOn, 2), again(2)}},
		"after an ack":          {Repeated, []events{first, ack, again(2)}},
		"during an ack":         {Repeated, []events{first, ack[:1], again(2), ack[1:]}},
		"one lease twice":       {heldTwice, []events{brief, got(2, 2), ack}},
		"the offer's lease":     {LeaseOfOffer, []events{got(1, 1), end(1, "ack")}},
		"an offer counts":       {AttemptNotRun, []events{again(2)}},
		"a sleep counts":        {AttemptNotRun, []events{first, end(2, "sleep"), again(2)}},
		"a release does not":    {attemptsKind, []events{first, end(2, "release"), again(1)}},
		"refused in time":       {LeaseLost, []events{first, ack[:1], of(RemoteNotHeld, 2)}},
		"acked after a free":    {Stale, []events{first, end(2, "free"), of(RemoteRevived, 2), again(2)}},
		"late after a free":     {Stale, []events{first, late}},
		"late after a lease":    {Stale, []events{brief, again(2), late}},
		"after a late ack":      {Repeated, []events{brief, late, again(2)}},
		"two holders":           {TwoHolders, []events{locked, rival, ack}},
		"two of an untied lock": {TwoHolders, []events{untied, rival}},
		"one fence twice":       {FenceFell, []events{first, lock(2, 8), ack, rival}},
		"stranded lock":         {LockStranded, []events{locked, ack, of(RemoteHasLock, 2)}},
		"lost lock":             {LockLost, []events{locked, of(RemoteLacksLock, 2), ack}},
		"lost untied lock":      {LockLost, []events{untied, of(RemoteLacksLock, 2)}},
	} {
		checker := NewRemoteChecker()
		for i, e := range slices.Concat(c.record...) {
			e.At = time.Duration(i) * time.Second
			if e.Lease == 20 {
				e.Job = "rival"
			}
			checker.Add(e)
		}

		var kinds Kind
		found := slices.Concat(checker.Violations, checker.Missing())
		for _, v := range found {
			kinds += v.Kind
		}
		if kinds != c.want {
			t.Errorf("%s: found %v, want %q", name, found, c.want)
		}
	}
}
