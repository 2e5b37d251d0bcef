package harness

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	jobs "pogod/queue"
	"pogod/server/api"
)

// The settings of the supervisors under test.
const (
	FreeJobsAfter = 20 * time.Second // the least there is
	StopTimeout   = 25 * time.Second
)

// The faults of a supervisor's machine. The record of the load lacks them, because they excuse nothing there.
const (
	FaultSupervisorKill   = "supervisor killed" // SIGKILL; never over, because the next one has another name
	FaultSupervisorPause  = "supervisor frozen" // its processes go on
	FaultSupervisorDrain  = "supervisor drained"
	FaultSupervisorReload = "supervisor reloaded" // it excuses nothing
	FaultMachinePause     = "machine frozen"
	FaultMachineCut       = "machine cut off"
	FaultNodeCut          = "drained without one node" // that which it has called first
	FaultProcessKill      = "process killed"

	FaultElection = "election" // a fault of the nodes that also comes by itself
)

// What the product promises, and how much a busy machine may add.
const (
	overdueBefore = 5 * time.Second  // the end of a lease: the process may be killed
	overdueCalm   = 30 * time.Second // without a fault, before it must be
	overdueWithin = 20 * time.Second // after its time-out
	signalBefore  = 10 * time.Second // StopTimeout: a process gets SIGTERM, whatever it does
	actsWithin    = 5 * time.Second  // a cancelled job is ended, and that of a dead process is back

	untoldFor   = 7 * time.Second // what a node has heard in this time is lost if it fails
	findsWithin = 7 * time.Second // a supervisor passes two nodes that do not answer
	settlesIn   = 6 * time.Second // after a fault, nodes have caught up and lost offers are back

	never = time.Duration(math.MaxInt64 / 2)
)

// SupervisedEvent is a line in the record of supervisors and their processes.
type SupervisedEvent struct {
	What  SupervisedWhat
	At    time.Duration // by SharedClock
	Asked time.Duration `json:",omitzero"` // when the call was first sent
	Who   string        `json:",omitzero"` // the name of a process or a supervisor; "": the nodes

	Job     string        `json:",omitzero"`
	Queue   string        `json:",omitzero"`
	Lease   uint64        `json:",omitzero"`
	Plan    string        `json:",omitzero"`
	Timeout time.Duration `json:",omitzero"`
	Beside  []uint64      `json:",omitzero"` // the leases with which living processes run the same job

	PID    int    `json:",omitzero"`
	Fault  string `json:",omitzero"`
	Number int    `json:",omitzero"` // of a fault, among those with the same Who
}

// SupervisedWhat says what has happened.
type SupervisedWhat string

// A fault is noted before it begins, and a death after it has happened.
const (
	SupervisedPushed     SupervisedWhat = "pushed"
	SupervisedCancelling SupervisedWhat = "cancelling"
	SupervisedCancelled  SupervisedWhat = "cancelled"

	SupervisedStarted SupervisedWhat = "started"
	supervisedIdle    SupervisedWhat = "idle" // a poll has waited in vain
	SupervisedBegan   SupervisedWhat = "began"
	supervisedAcking  SupervisedWhat = "acking"
	supervisedAcked   SupervisedWhat = "acked"
	supervisedNotHeld SupervisedWhat = "not held"
	SupervisedDied    SupervisedWhat = "died"

	SupervisedHeard  SupervisedWhat = "heard" // a node has accepted a call of the supervisor, or of one of its workers
	SupervisedFault  SupervisedWhat = "fault"
	SupervisedHealed SupervisedWhat = "healed"
)

// The signs that the rules of CheckSupervised have had something to judge.
const (
	signRuns      = "attempts"
	signFreed     = "jobs freed from a silent supervisor"
	signRenewed   = "attempts that outlasted their first lease"
	signTwice     = "jobs that ran twice at once, with a reason"
	signEndedBy   = "attempts ended by "
	signHeldTo    = "held to their time: "
	reasonKill    = "a kill"
	reasonCancel  = "a cancellation"
	reasonOverdue = "their time-out"
	reasonLost    = "the loss of their lease"
	reasonDrain   = "the stop time-out"
)

// period is a stretch of SharedClock.
type period struct{ from, to time.Duration }

func (p period) within(o period) period { return period{max(p.from, o.from), min(p.to, o.to)} }
func (p period) length() time.Duration  { return p.to - p.from }

type supervisedFault struct {
	SupervisedEvent
	healedAt time.Duration
}

// isOrderly reports whether the supervisor goes on to do all its work.
func (f *supervisedFault) isOrderly() bool {
	return f.Fault == FaultSupervisorDrain || f.Fault == FaultSupervisorReload
}

// supervisedRun is one attempt. What has not happened has the time never.
type supervisedRun struct {
	SupervisedEvent // its beginning
	supervisor      string

	ackingAt, answeredAt, diedAt time.Duration
	isAcked                      bool
}

func (r *supervisedRun) leaseEnd() time.Duration { return r.Asked + r.Timeout + SureGrace }

type supervisedJob struct {
	runs                      []*supervisedRun // by their leases
	cancellingAt, cancelledAt time.Duration
}

type supervisedHistory struct {
	jobs     map[string]*supervisedJob
	faults   []*supervisedFault
	silences map[string][]period // by supervisor
	idle     []SupervisedEvent
	end      time.Duration

	found []Violation
	signs map[string]int
}

// CheckSupervised judges a whole record, in any order. It also counts what its rules have met.
func CheckSupervised(events []SupervisedEvent) (found []Violation, signs map[string]int) {
	h := readSupervised(events)
	for _, id := range slices.Sorted(maps.Keys(h.jobs)) {
		job := h.jobs[id]
		wasDone := slices.ContainsFunc(job.runs, func(r *supervisedRun) bool { return r.ackingAt < never })
		if !wasDone && job.cancellingAt == never {
			h.found = append(h.found, Violation{LostJob, "job " + id + " was neither acked nor cancelled"})
		}

		for i, run := range job.runs {
			var next *supervisedRun
			if i+1 < len(job.runs) {
				next = job.runs[i+1]
				h.checkRepeat(job, run, next)
			}
			h.checkDeath(job, run, next)
			h.checkEnded(job, run)
			h.checkReturn(job, run, next)
		}
	}
	return h.found, h.signs
}

func readSupervised(events []SupervisedEvent) *supervisedHistory {
	h := &supervisedHistory{jobs: map[string]*supervisedJob{}, silences: map[string][]period{}, signs: map[string]int{}}
	running := map[string]*supervisedRun{} // by process
	heardAt := map[string]time.Duration{}

	byTime := func(a, b SupervisedEvent) int { return cmp.Compare(a.At, b.At) }
	for _, e := range slices.SortedStableFunc(slices.Values(events), byTime) {
		if e.Job != "" && h.jobs[e.Job] == nil {
			h.jobs[e.Job] = &supervisedJob{cancellingAt: never, cancelledAt: never}
		}
		job, run := h.jobs[e.Job], running[e.Who]
		h.end = e.At

		switch e.What {
		case SupervisedCancelling:
			job.cancellingAt = min(job.cancellingAt, e.At)
		case SupervisedCancelled:
			job.cancelledAt = min(job.cancelledAt, e.At)
		case supervisedIdle:
			h.idle = append(h.idle, e)
		case SupervisedBegan:
			run = &supervisedRun{SupervisedEvent: e, ackingAt: never, answeredAt: never, diedAt: never}
			run.supervisor, _, _ = api.SupervisorOf(e.Who)
			running[e.Who], job.runs = run, append(job.runs, run)
			slices.SortFunc(job.runs, func(a, b *supervisedRun) int { return cmp.Compare(a.Lease, b.Lease) })
			h.signs[signRuns]++
		case supervisedAcking:
			run.ackingAt = e.At
		case supervisedAcked, supervisedNotHeld:
			run.answeredAt, run.isAcked = e.At, e.What == supervisedAcked
			delete(running, e.Who)
			if run.isAcked && run.Timeout == NoTimeout && e.At-run.At > jobs.RenewedFor+SureGrace {
				h.signs[signRenewed]++
			}
		case SupervisedDied:
			if run != nil {
				run.diedAt = e.At
			}
		case SupervisedHeard: // at some time between its question and its answer
			h.silences[e.Who] = append(h.silences[e.Who], period{heardAt[e.Who], e.At})
			heardAt[e.Who] = max(heardAt[e.Who], e.Asked)
		case SupervisedFault:
			h.faults = append(h.faults, &supervisedFault{e, never})
		case SupervisedHealed:
			for _, f := range h.faults {
				if f.Who == e.Who && f.Number == e.Number {
					f.healedAt = min(f.healedAt, e.At)
				}
			}
		}
	}

	for supervisor, at := range heardAt {
		h.silences[supervisor] = append(h.silences[supervisor], period{at, never})
	}
	return h
}

func (h *supervisedHistory) violate(k Kind, r *supervisedRun, format string, args ...any) {
	text := fmt.Sprintf("job %s, lease %d, which %s began at %s: ", r.Job, r.Lease, r.Who, r.At)
	h.found = append(h.found, Violation{k, text + fmt.Sprintf(format, args...)})
}

// checkRepeat requires a reason for the attempt that follows run. If that is a death, checkDeath judges it.
func (h *supervisedHistory) checkRepeat(job *supervisedJob, run, next *supervisedRun) {
	isTwice := slices.Contains(next.Beside, run.Lease)
	switch {
	case run.isAcked && run.answeredAt < next.Asked, job.cancelledAt < next.Asked:
		h.violate(Repeated, run, "lease %d came after the job had ended", next.Lease)
		return
	case h.wasUnheard(run, next.At):
		h.signs[signFreed]++
	case next.At >= run.leaseEnd():
	case isTwice || run.diedAt == never:
		h.violate(Repeated, run, "lease %d came at %s, though the process lived and was heard", next.Lease, next.At)
		return
	}

	if isTwice {
		h.signs[signTwice]++
	}
}

// checkDeath requires a reason for the end of a process that had a job. A process has none to end by itself.
func (h *supervisedHistory) checkDeath(job *supervisedJob, run, next *supervisedRun) {
	hasAckArrived := run.ackingAt < never && next == nil
	if run.diedAt == never || hasAckArrived {
		return
	}

	reason := ""
	switch at := run.diedAt; {
	case h.hasStruck(FaultProcessKill, run.Who, at), h.hasStruck(FaultSupervisorKill, run.supervisor, at):
		reason = reasonKill
	case job.cancellingAt <= at:
		reason = reasonCancel
	case at >= run.leaseEnd()-overdueBefore:
		reason = reasonOverdue
	case h.wasUnheard(run, at):
		reason = reasonLost
	case h.hasStruck(FaultSupervisorDrain, run.supervisor, at-StopTimeout+signalBefore):
		reason = reasonDrain
	default:
		h.violate(EndedHealthy, run, "the process was ended at %s", at)
		return
	}
	h.signs[signEndedBy+reason]++
}

// checkEnded requires that a job is ended when it is overdue or cancelled.
func (h *supervisedHistory) checkEnded(job *supervisedJob, run *supervisedRun) {
	check := func(what string, calm period) {
		if run.ackingAt < calm.to || !h.isWell(run.supervisor, calm) {
			return
		}
		h.signs[signHeldTo+what]++
		if run.diedAt > calm.to {
			h.violate(NotEnded, run, "it is among the %s, and still ran at %s", what, calm.to)
		}
	}

	due := run.At + run.Timeout + overdueWithin
	if run.diedAt >= run.leaseEnd()-overdueBefore {
		check("overdue jobs", period{min(run.At, run.leaseEnd()-overdueBefore-overdueCalm), due})
	}
	if at := max(job.cancelledAt, run.At); run.diedAt >= job.cancellingAt {
		check("cancelled jobs", period{run.At, at + actsWithin})
	}
}

// checkReturn requires that no worker waits in vain for the job of a dead process.
func (h *supervisedHistory) checkReturn(job *supervisedJob, run, next *supervisedRun) {
	if run.diedAt == never || run.ackingAt < never || job.cancellingAt < never {
		return
	}

	// Nobody reports the processes of a dead supervisor.
	what, due, reporter := "jobs of dead processes", run.diedAt+actsWithin, run.supervisor
	if h.hasStruck(FaultSupervisorKill, run.supervisor, run.diedAt) {
		what, due, reporter = "jobs of dead supervisors", due+FreeJobsAfter, ""
	}

	i := slices.IndexFunc(h.idle, func(poll SupervisedEvent) bool { return poll.Asked >= due })
	if i < 0 || !h.isWell(reporter, period{run.diedAt, h.idle[i].At}) {
		return
	}
	poll := h.idle[i]
	if next != nil && next.Asked <= poll.At {
		h.signs[signHeldTo+what]++
		return
	}

	// A worker that has got the offer, or the job, may have been struck before it could note that.
	if !slices.ContainsFunc(h.faults, func(f *supervisedFault) bool {
		return f.At > run.diedAt && f.At <= poll.At && !f.isOrderly()
	}) {
		h.violate(NotBack, run, "the process died at %s, and a poll of %s got nothing", run.diedAt, poll.Asked)
	}
}

func (h *supervisedHistory) hasStruck(fault, who string, by time.Duration) bool {
	return slices.ContainsFunc(h.faults, func(f *supervisedFault) bool {
		return f.Fault == fault && f.Who == who && f.At <= by
	})
}

// isWell reports whether nothing has hindered the nodes or the supervisor in a time that the record covers.
func (h *supervisedHistory) isWell(supervisor string, p period) bool {
	return p.to <= h.end && !slices.ContainsFunc(h.faults, func(f *supervisedFault) bool {
		hinders := f.Who == "" || f.Who == supervisor && !f.isOrderly()
		return hinders && p.within(period{f.At, f.healedAt + settlesIn}).length() >= 0
	})
}

// wasUnheard reports whether the leader had the right to free an attempt by that time. A silence counts only while the
// supervisor has a fault, because an outage of the nodes is never held against a job.
func (h *supervisedHistory) wasUnheard(run *supervisedRun, by time.Duration) bool {
	for _, f := range h.faults {
		if f.Who != run.supervisor || f.isOrderly() {
			continue
		}

		struck := period{f.At - findsWithin, f.healedAt + findsWithin}.within(period{run.Asked, by})
		for _, silence := range h.silences[run.supervisor] {
			silence = silence.within(struck)
			if silence.length() >= FreeJobsAfter ||
				silence.length() >= FreeJobsAfter-untoldFor && !h.isWell("", period{silence.from, silence.from + untoldFor}) {
				return true
			}
		}
	}
	return false
}
