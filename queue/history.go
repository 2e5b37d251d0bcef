package queue

import (
	"cmp"
	"slices"
	"strings"

	"pogod/internal/command"
	"pogod/internal/cut"
	"pogod/internal/tagged"
	"pogod/queue/reason"
)

// Outcome says how an attempt ended. Numbers are append-only.
type Outcome uint8

// The outcomes.
const (
	Acked       Outcome = iota
	Failed              // its handler failed the job
	Released            // its handler released the job
	Unsettled           // its handler ended without ack, release or fail
	Broke               // its handler threw, exited or ran out of memory
	TimedOut            // it ran past its time-out
	Interrupted         // its process or its node was lost, through no fault of the job
	Crashed             // its process died
	Stopped             // somebody deleted the job while it ran
	Postponed           // its handler put the job back, and spent no attempt
)

var outcomeNames = map[Outcome]string{
	Acked: "acked", Failed: "failed", Released: "released", Unsettled: "unsettled", Broke: "error",
	TimedOut: "timed_out", Interrupted: "interrupted", Crashed: "crashed", Stopped: "stopped", Postponed: "postponed",
}

// String returns the name used in JSON.
func (o Outcome) String() string { return outcomeNames[o] }

// outcomeOf has the outcome for each cause of a release that ends an attempt.
var outcomeOf = [...]Outcome{
	command.Asked: Released, command.Unsettled: Unsettled, command.Broke: Broke,
	command.TimedOut: TimedOut, command.Interrupted: Interrupted, command.Crashed: Crashed,
}

// Attempt is one finished attempt of a job.
type Attempt struct {
	Number    uint64 // from 1
	StartedAt int64  // unix milliseconds
	EndedAt   int64
	Node      string // the node's id
	Worker    string
	Outcome   Outcome
	Reason    string // only its beginning
	Output    string // the end of what it printed

	failedStep string // see FailedStep

	OwnLine string // "FILE:LINE" of the application, also if Reason ends before it; "": not known
}

// A job is rewritten after each attempt, so its history is short. Job.Reason and Job.Output have
// more of the last attempt.
const (
	keptAttempts = 10      // the latest; the first error is kept beside them
	keptText     = 1 << 10 // bytes of each reason and output
)

// endAttempt adds a reserved job's current attempt to its history.
func (j *Job) endAttempt(env *Env, outcome Outcome, why string) {
	if j.lapsedLease != j.Lease { // it is that of an earlier attempt
		j.lapsedLease = 0
	}

	a := Attempt{
		Number: j.Attempts, StartedAt: j.ReservedAt, EndedAt: env.Now, Node: j.Node, Worker: j.Worker,
		Outcome: outcome, Reason: cut.First(why, keptText), Output: cut.Last(j.Output, keptText),
		failedStep: j.Reported.failedStep,
	}
	if why != "" && env.Features.Follows(command.ErrorsKept) {
		a.OwnLine = cmp.Or(reason.OwnLine(why), timedOutIn(outcome, j.Output))
	}

	earlier := latest(j.History, keptAttempts-1)
	if len(earlier) < len(j.History) && env.Features.Follows(command.ErrorsKept) {
		earlier = withFirstError(j.History, len(earlier))
	}
	j.History = append(earlier, a)
}

func latest(history []Attempt, n int) []Attempt { return history[max(len(history)-n, 0):] }

// withFirstError returns the latest n attempts, after the first error if that is older.
func withFirstError(history []Attempt, n int) []Attempt {
	kept := latest(history, n)
	if i := slices.IndexFunc(history[:len(history)-len(kept)], Attempt.isError); i >= 0 {
		return slices.Concat(history[i:i+1], kept)
	}
	return kept
}

// isError reports whether the job itself has gone wrong. A release without a reason, as by a rate limiter, is no error.
func (a Attempt) isError() bool {
	switch a.Outcome {
	case Failed, Unsettled, Broke, TimedOut, Crashed:
		return true
	default:
		return a.Outcome == Released && a.Reason != ""
	}
}

// timedOutIn finds the own line of an attempt that the node has timed out. The node words that reason, so the PHP
// packages print "timed out in FILE:LINE".
func timedOutIn(outcome Outcome, output string) string {
	at := strings.LastIndex(output, "timed out in ")
	if outcome != TimedOut || at < 0 {
		return ""
	}
	line, _, _ := strings.Cut(output[at:], "\n")
	return reason.OwnLine(line)
}

// CutOff returns the reason of the latest attempt that was ended from outside or by a crash, "" if none was.
func (j *Job) CutOff() string {
	for _, a := range slices.Backward(j.History) {
		if a.Outcome == Interrupted || a.Outcome == TimedOut || a.Outcome == Crashed {
			return cmp.Or(a.Reason, a.Outcome.String())
		}
	}
	return ""
}

// The reasons of an interruption whose script is no PHP host, and has ended or lost its link. It may have crashed.
const (
	ReasonAbandoned  = "the connection that reserved it was closed"
	ReasonWorkerLost = "the worker's connection was lost"
)

// ReasonInDoubt is the reason of an interruption whose job may have run, or may only have waited in its node. The
// Laravel package knows it by the words before the colon.
const ReasonInDoubt = "in doubt: the job may or may not have run, because its node ended without a record"

// Unfinished tells of the attempts that a handler did not settle, since the last one that it did.
type Unfinished struct {
	Attempts int    `json:"attempts"` // at most keptAttempts
	Reason   string `json:"reason"`   // of the latest
}

// unfinished leaves out what was cut off through no fault of the handler.
func (j *Job) unfinished() (u Unfinished) {
	for _, a := range slices.Backward(latest(j.History, keptAttempts)) {
		if a.Outcome == Released || a.Outcome == Postponed {
			break
		}
		if a.Outcome != Interrupted || a.Reason == ReasonAbandoned || a.Reason == ReasonWorkerLost {
			u.Attempts++
			u.Reason = cmp.Or(u.Reason, a.Reason, a.Outcome.String())
		}
	}
	return u
}

func encodeHistory(history []Attempt) (list []byte) {
	var buf [128]byte
	for _, a := range history {
		b := tagged.Uint(buf[:0], 1, a.Number)
		b = tagged.Uint(b, 2, uint64(a.StartedAt))
		b = tagged.Uint(b, 3, uint64(a.EndedAt))
		b = tagged.Bytes(b, 4, a.Node)
		b = tagged.Bytes(b, 5, a.Worker)
		b = tagged.Uint(b, 6, uint64(a.Outcome))
		b = tagged.Bytes(b, 7, a.Reason)
		b = tagged.Bytes(b, 8, a.Output)
		b = tagged.Bytes(b, 9, a.failedStep)
		list = tagged.Item(list, tagged.Bytes(b, 10, a.OwnLine))
	}
	return list
}

// decodeAttempt adds an item of what encodeHistory returned to the job's history.
func (j *Job) decodeAttempt(item []byte) error {
	var a Attempt
	r := tagged.Read(item)
	for tag := range r.Tags() {
		switch tag {
		case 1:
			a.Number = r.Uint()
		case 2:
			a.StartedAt = int64(r.Uint())
		case 3:
			a.EndedAt = int64(r.Uint())
		case 4:
			a.Node = string(r.Bytes())
		case 5:
			a.Worker = string(r.Bytes())
		case 6:
			a.Outcome = Outcome(r.Uint())
		case 7:
			a.Reason = string(r.Bytes())
		case 8:
			a.Output = string(r.Bytes())
		case 9:
			a.failedStep = string(r.Bytes())
		case 10:
			a.OwnLine = string(r.Bytes())
		default:
			r.Unknown(tag)
		}
	}

	j.History = append(j.History, a)
	return r.Err()
}
