package harness

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"pogod/internal/command"
)

// A job of the load of steps does steps 1 and 2, sleeps, does step 3, waits for a signal, and does steps 4 and 5.
const (
	StepsOfJob  = 5
	BeforeSleep = 2 // the number of that step
	BeforeWait  = 3

	StepSleep   = 700 * time.Millisecond
	StepTimeout = time.Second // of a wait that has one
)

// StepEvent is a line in the record of the load of steps.
type StepEvent struct {
	What     StepWhat
	Job      int    // its number in the load, which a retry does not change
	ID       string `json:",omitzero"` // of the job that is delivered, or of the child
	Lease    uint64 `json:",omitzero"`
	Step     int    `json:",omitzero"`
	Value    uint64 `json:",omitzero"` // a step's result, which is the lease that ran it; or a signal's value
	Attempts int    `json:",omitzero"`
	Lost     int    `json:",omitzero"` // attempts that were interrupted or timed out; -1: not known
}

// StepWhat says what has happened.
type StepWhat string

// What is about to be asked is noted before the call, and an answer after it.
const (
	JobPushed StepWhat = "pushed"
	JobBegan  StepWhat = "began"  // a delivery
	JobThrew  StepWhat = "threw"  // it will be released
	JobWaited StepWhat = "waited" // the handler is past its wait; Value 0: that has timed out
	JobDone   StepWhat = "done"   // it will be acked

	StepRan    StepWhat = "ran"    // its work is done, and it will be kept
	StepPassed StepWhat = "passed" // the handler has got its result
	ChildCame  StepWhat = "child"  // a delivery

	SignalSent      StepWhat = "sent"
	SignalAccepted  StepWhat = "accepted"
	SignalDuplicate StepWhat = "duplicate" // the job had one, which may be this one if its call was repeated
	SignalLate      StepWhat = "late"      // the wait had timed out
	SignalRefused   StepWhat = "refused"   // its only call has changed nothing
)

// The signs that the load has done what it is meant to do.
const (
	SignEnded      = "jobs that ended"
	signRetried    = "jobs that failed and were retried"
	signKept       = "steps that were kept"
	signSkipped    = "steps that a later attempt skipped"
	signCutOff     = "steps that ran and were not kept"
	signStale      = "steps that ran with a stale lease"
	signChildren   = "children"
	signEarly      = "signals accepted before their wait"
	signAwaited    = "signals accepted after the step before their wait"
	signDuplicates = "signals answered as duplicates"
	signLate       = "signals that came too late"
	signTimedOut   = "waits that timed out"
	signAttempts   = "deliveries whose attempts were judged"
)

// StepFindings are what CheckSteps or CheckFamilies has found.
type StepFindings struct {
	Violations []Violation    // whatever happens later
	Missing    []Violation    // violations if the load is over
	Signs      map[string]int // how often each has come
}

// CheckSteps judges the record of the load of steps, so far.
func CheckSteps(record []StepEvent) *StepFindings {
	f := &StepFindings{Signs: map[string]int{
		SignEnded: 0, signRetried: 0, signKept: 0, signSkipped: 0, signCutOff: 0, signStale: 0, signChildren: 0,
		signEarly: 0, signAwaited: 0, signDuplicates: 0, signLate: 0, signTimedOut: 0, signAttempts: 0,
	}}
	byJob := map[int][]StepEvent{}
	for _, e := range record {
		byJob[e.Job] = append(byJob[e.Job], e)
	}

	for _, number := range slices.Sorted(maps.Keys(byJob)) {
		j := steppedJob{f, number, byJob[number]}
		for step := 1; step <= StepsOfJob; step++ {
			j.checkStep(step)
		}
		j.checkSignals()
		j.checkPause(BeforeSleep, StepSleep)
		j.checkAttempts()
	}
	return f
}

// steppedJob is the part of the record that is about one job.
type steppedJob struct {
	*StepFindings
	number int
	events []StepEvent
}

func (j steppedJob) violation(k Kind, format string, args ...any) Violation {
	return Violation{k, fmt.Sprintf("job %d: ", j.number) + fmt.Sprintf(format, args...)}
}

func (j steppedJob) violate(k Kind, format string, args ...any) {
	j.Violations = append(j.Violations, j.violation(k, format, args...))
}

func (j steppedJob) miss(k Kind, format string, args ...any) {
	j.Missing = append(j.Missing, j.violation(k, format, args...))
}

// all returns the events of one kind. step is 0 for those that are about none.
func (j steppedJob) all(what StepWhat, step int) []StepEvent {
	return slices.DeleteFunc(slices.Clone(j.events), func(e StepEvent) bool { return e.What != what || e.Step != step })
}

// children returns those of a step. One that was delivered again counts once.
func (j steppedJob) children(step int) (all []StepEvent) {
	for _, e := range j.all(ChildCame, step) {
		if !slices.Contains(all, e) {
			all = append(all, e)
		}
	}
	return all
}

func (j steppedJob) checkStep(step int) {
	children, passes := j.children(step), j.all(StepPassed, step)
	j.Signs[signChildren] += len(children)
	if len(children) > 1 {
		j.violate(ChildTwice, "step %d has pushed %s and %s", step, children[0].ID, children[1].ID)
	}
	if len(passes) == 0 {
		if len(children) > 0 {
			j.miss(ChildOrphan, "step %d has pushed %s, and no attempt got past it", step, children[0].ID)
		}
		return
	}

	kept := passes[0].Value
	j.Signs[signKept]++
	j.checkRuns(step, kept)
	for _, e := range passes {
		if e.Value != kept {
			j.violate(StepChanged, "step %d gave %d, and then %d to lease %d", step, kept, e.Value, e.Lease)
		}
		if e.Lease != kept {
			j.Signs[signSkipped]++
		}
	}

	if len(children) == 0 {
		j.miss(ChildLost, "step %d is kept by lease %d", step, kept)
	}
	for _, child := range children {
		if child.Value != kept {
			j.violate(ChildOrphan, "lease %d has pushed %s, and %d has kept step %d", child.Value, child.ID, kept, step)
		}
	}
}

// checkRuns judges each run of a step by the lease that has kept it. Leases rise, also from a job to its retry.
func (j steppedJob) checkRuns(step int, kept uint64) {
	newest, hasRun := uint64(0), false
	for _, e := range j.events {
		if e.What == JobBegan {
			newest = max(newest, e.Lease)
		}
		if e.What != StepRan || e.Step != step {
			continue
		}

		hasRun = hasRun || e.Lease == kept
		switch {
		case e.Lease > kept:
			j.violate(StepRanAgain, "lease %d ran step %d, which lease %d had kept", e.Lease, step, kept)
		case e.Lease == kept && e.Lease < newest:
			j.violate(StepStale, "lease %d has kept step %d after the delivery of lease %d", kept, step, newest)
		case e.Lease < newest:
			j.Signs[signStale]++
		case e.Lease < kept:
			j.Signs[signCutOff]++
		}
	}
	if !hasRun {
		j.violate(StepChanged, "step %d gave %d, and no such lease ran it", step, kept)
	}
}

func (j steppedJob) checkSignals() {
	waits := j.all(JobWaited, 0)
	if len(waits) == 0 {
		for _, e := range j.all(SignalAccepted, 0) {
			j.miss(SignalLost, "it never got past its wait, though signal %d was accepted", e.Value)
		}
		return
	}

	got := waits[0].Value
	if got == 0 {
		j.Signs[signTimedOut]++
		j.checkPause(BeforeWait, StepTimeout)
	} else if !slices.ContainsFunc(j.all(SignalSent, 0), func(e StepEvent) bool { return e.Value == got }) {
		j.violate(SignalGot, "it got %d, which was not sent to it", got)
	}

	accepted := signEarly
	for _, e := range j.events {
		switch {
		case e.What == StepRan && e.Step == BeforeWait:
			accepted = signAwaited
		case e.What == JobWaited && e.Value != got:
			j.violate(StepChanged, "its wait gave %d, and then %d to lease %d", got, e.Value, e.Lease)
		case e.What == SignalAccepted && e.Value != got, e.What == SignalDuplicate && got == 0:
			j.violate(SignalLost, "signal %d was answered %q, and its wait gave %d", e.Value, e.What, got)
		case e.What == SignalRefused && e.Value == got, e.What == SignalLate && got != 0:
			j.violate(SignalGot, "signal %d was answered %q, and its wait gave %d", e.Value, e.What, got)
		case e.What == SignalAccepted:
			j.Signs[accepted]++
		case e.What == SignalDuplicate:
			j.Signs[signDuplicates]++
		case e.What == SignalLate:
			j.Signs[signLate]++
		}
	}
}

// checkPause requires so much cluster time between the child of a step and that of the next.
func (j steppedJob) checkPause(step int, least time.Duration) {
	before, after := j.children(step), j.children(step+1)
	if len(before) == 0 || len(after) == 0 {
		return
	}

	from, _ := command.ParseJobID(before[0].ID)
	to, _ := command.ParseJobID(after[0].ID)
	if took := time.Duration(to.Millis-from.Millis) * time.Millisecond; took < least {
		j.violate(WokeEarly, "it went on %s after step %d, and not after %s", took, step, least)
	}
}

// checkAttempts requires a cause for each attempt, and an end.
func (j steppedJob) checkAttempts() {
	thrown := map[string]int{} // by each id that the job has had
	for _, e := range j.events {
		switch e.What {
		case JobThrew:
			thrown[e.ID]++
		case JobBegan:
			thrown[e.ID] += 0
			if e.Lost < 0 {
				continue
			}
			j.Signs[signAttempts]++
			if e.Attempts > 1+thrown[e.ID]+e.Lost {
				j.violate(AttemptSpent, "lease %d is attempt %d, after %d that threw and %d that were lost",
					e.Lease, e.Attempts, thrown[e.ID], e.Lost)
			}
		}
	}

	if len(thrown) > 1 {
		j.Signs[signRetried]++
	}
	if len(j.all(JobDone, 0)) > 0 {
		j.Signs[SignEnded]++
	} else {
		j.miss(NeverEnded, "the last that is known of it is %+v", j.events[len(j.events)-1])
	}
}
