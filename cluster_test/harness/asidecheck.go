package harness

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"

	"pogod/internal/command"
)

// AsideJob is the payload of a job in QueueAside.
type AsideJob struct {
	Name    string
	Key     string // its unique key, or ""
	Version int    // it rises with each push of that key
}

// NamePause is a stretch of the state's counter in which a name was certainly paused.
type NamePause struct {
	From uint64 // of a job that was pushed after the pause was accepted
	To   uint64 // that was reached before the resume was sent
}

// AsideRecord is what the clients of QueueAside know. What it lacks can hide a violation, but never makes one.
type AsideRecord struct {
	Pauses map[string]NamePause  // by name; none is paused twice
	Last   map[command.JobID]int // the last version whose push was answered with that job
	Turns  []Turn
}

// The signs that CheckAside gives.
const (
	signResumed   = "jobs that ran after their pause"
	signWentOn    = "jobs of other names during a pause"
	signSucceeded = "successors of a running job"
)

// CheckAside judges pauses by name and replacing pushes. A key must have one push under way at most.
func CheckAside(r AsideRecord) Findings {
	k := asideCheck{AsideRecord: r, before: map[string]asideTurn{}}
	k.Signs = map[string]int{signResumed: 0, signWentOn: 0, signSucceeded: 0}

	turns := slices.SortedFunc(slices.Values(r.Turns), func(a, b Turn) int { return cmp.Compare(a.Lease, b.Lease) })
	for i := range turns {
		t := asideTurn{Turn: turns[i]}
		if err := json.Unmarshal([]byte(t.Payload), &t.job); err != nil {
			k.violate(Protocol, "%+v: %v", t.Turn, err)
		}
		k.pause(t)
		if t.job.Key != "" {
			k.key(t)
		}
	}

	k.attempts(QueueAside, turns)
	delete(k.Signs, signSameAttempt) // the load of limits needs it
	return k.Findings
}

type asideTurn struct {
	Turn
	job AsideJob
}

// asideCheck has a method for each feature. They take turns in the order of their leases.
type asideCheck struct {
	limitCheck
	AsideRecord
	before map[string]asideTurn // the last of each key
}

func (k *asideCheck) pause(t asideTurn) {
	own, wasPaused := k.Pauses[t.job.Name]
	switch {
	case own.has(t.Lease):
		k.violate(PausedRan, "%+v came while its name was paused, from %d to %d", t.Turn, own.From, own.To)
	case wasPaused && t.Job.Seq <= own.From && t.Lease > own.To:
		k.Signs[signResumed]++
	}

	for name, p := range k.Pauses {
		if name != t.job.Name && p.has(t.Lease) {
			k.Signs[signWentOn]++
		}
	}
}

func (p NamePause) has(lease uint64) bool { return p.From < lease && lease <= p.To }

func (k *asideCheck) key(t asideTurn) {
	before := k.before[t.job.Key]
	k.before[t.job.Key] = t
	both := fmt.Sprintf("%+v came after %+v", t.Turn, before.Turn)

	switch {
	case t.Lease <= before.HeldAt:
		k.violate(UniqueTwice, "%s, which still had its lease", both)
	case t.job.Version < before.job.Version:
		k.violate(OlderPayload, "%s", both)
	case t.job.Version < k.Last[t.Job]:
		k.violate(PayloadLost, "version %d was accepted for %+v", k.Last[t.Job], t.Turn)
	case t.Job != before.Job && t.Job.Seq <= before.HeldAt:
		k.Signs[signSucceeded]++
	}
}
