package command

import (
	"errors"
	"fmt"

	"pogod/internal/tagged"
)

// Code is how a command ended; the numbers are those that PHP sees.
type Code int8

// The codes.
const (
	Full         Code = 0 // max_messages or max_bytes would be exceeded
	Accepted     Code = 1 // committed and fsynced
	Unavailable  Code = 2 // no node is reachable; never from the state machine
	TooLarge     Code = 3 // over max_payload_bytes
	ShuttingDown Code = 4 // never from the state machine
	Failure      Code = 5 // lost lease, unknown id
	UnknownQueue Code = 6
	Unmet        Code = 7 // a lock is held, a key has no value, or another condition does not hold
)

// Result is what the state machine answers to one command.
type Result struct {
	Code      Code
	Duplicate bool   // nothing was added. A push, a retry of one job: Job is the job that has the key
	Replaced  bool   // Push: nothing was added, and Job has its payload now
	Changed   bool   // nothing was done, because the job has another Version
	Running   bool   // Delete: the job runs, and was asked to stop
	Job       JobID  // Push, a retry of one job: the new job; PushMany: the first, and the next numbers follow
	Session   uint64 // OpenSession: the session's id
	Count     uint64 // the jobs that the command concerned
	More      bool   // PurgeFailed, Clear, RetryAll: there was more than one entry may move, call again
	Next      uint64 // Clear, RetryAll: From for the next call; with a list of ids: how many it has handled
	To        uint64 // RetryAll: To for the next call
}

// These rare answers have no field of their own. Each uses a field that its command does not need.

// KeyLimit returns the queue's max_idempotency_keys if that limit made a push return Full, and otherwise 0.
func (r Result) KeyLimit() uint64 { return r.Count }

// OutboxLimit returns the limit of outboxes or of receipts if one of them made a command return Full, and otherwise 0.
func (r Result) OutboxLimit() uint64 { return r.To }

// LacksLock reports whether its lock made a push return Unmet.
func (r Result) LacksLock() bool { return r.Running }

// NewLease is the lease that an Accept has given its job, an Ack the next job, or an AcceptAhead its first job. 0: it
// has accepted none.
func (r Result) NewLease() uint64 { return r.Next }

// TrimmedJobs is how many failed jobs a Tick has deleted, because their queues keep them no longer.
func (r Result) TrimmedJobs() uint64 { return r.Next }

// RemovedQueues is how many idle queues a Tick has removed.
func (r Result) RemovedQueues() uint64 { return r.To }

// RefusedPush returns which of its pushes has made a KeepStep fail, and the answer to that push. ok is false if no push
// is the reason.
func (r Result) RefusedPush() (index int, answer Result, ok bool) {
	return int(r.Next) - 1, Result{Code: r.Code, Count: r.Count}, r.Next > 0
}

// AppendResult appends the length and the encoded result to b.
func AppendResult(b []byte, r Result) []byte {
	b = append(b, 0) // the length: all fields take under 80 bytes
	at := len(b)
	b = tagged.Uint(b, 1, uint64(r.Code))
	b = tagged.Uint(b, 2, uint64(r.Job.Millis))
	b = tagged.Uint(b, 3, r.Job.Seq)
	b = tagged.Uint(b, 4, r.Session)
	b = tagged.Uint(b, 5, r.Count)
	b = tagged.Bool(b, 6, r.More)
	b = tagged.Uint(b, 7, r.Next)
	b = tagged.Uint(b, 8, r.To)
	b = tagged.Bool(b, 9, r.Duplicate)
	b = tagged.Bool(b, 10, r.Running)
	b = tagged.Bool(b, 11, r.Replaced)
	b = tagged.Bool(b, 12, r.Changed)
	b[at-1] = byte(len(b) - at)
	return b
}

// DecodeResult reads one result from the front of b and returns what follows.
func DecodeResult(b []byte) (r Result, rest []byte, err error) {
	fields, rest, err := cut(b)
	if err != nil {
		return r, nil, err
	}

	t := tagged.Read(fields)
	for tag := range t.Tags() {
		switch tag {
		case 1:
			r.Code = Code(t.Uint())
		case 2:
			r.Job.Millis = int64(t.Uint())
		case 3:
			r.Job.Seq = t.Uint()
		case 4:
			r.Session = t.Uint()
		case 5:
			r.Count = t.Uint()
		case 6:
			r.More = t.Uint() == 1
		case 7:
			r.Next = t.Uint()
		case 8:
			r.To = t.Uint()
		case 9:
			r.Duplicate = t.Uint() == 1
		case 10:
			r.Running = t.Uint() == 1
		case 11:
			r.Replaced = t.Uint() == 1
		case 12:
			r.Changed = t.Uint() == 1
		default:
			t.Unknown(tag)
		}
	}

	if t.Err() != nil {
		return r, nil, errors.Join(ErrMalformed, t.Err())
	}
	return r, rest, nil
}

var (
	// ErrNotAccepted is returned by a proposer when a command was certainly not accepted. The
	// wrapping error says why.
	ErrNotAccepted = errors.New("not accepted")
	// ErrNotTaken is the ErrNotAccepted of a command that no leader took in time.
	ErrNotTaken = fmt.Errorf("%w: no leader took the command in time", ErrNotAccepted)
	// ErrOutcomeUnknown is returned by a proposer when a command was sent but its answer did not
	// come in time. It may be applied now, later or never. The node keeps trying, and never applies
	// it twice.
	ErrOutcomeUnknown = errors.New("the outcome is unknown: the command was sent and not answered in time")
	// ErrClosed is returned by a proposer that was closed. Nothing was accepted.
	ErrClosed = errors.New("the node is shutting down")
	// ErrHalted ends the wait for an entry that this node will not apply, as after its disk has failed. Its state may
	// still be shown, but nothing may be concluded from what that state lacks.
	ErrHalted = errors.New("this node has stopped following its cluster")
)

// UnlessHalted returns nil for ErrHalted. It is for a read that may show an old state.
func UnlessHalted(err error) error {
	if errors.Is(err, ErrHalted) {
		return nil
	}
	return err
}

// Urgency says when a proposer must send a command that nobody waits for.
type Urgency uint8

// The urgencies.
const (
	AtOnce Urgency = iota
	Soon           // with the next batch, or after a few milliseconds
)

// IsNotAccepted reports whether an answer gets "not_accepted": the command of its call is in no log. A call of several
// commands may have had earlier ones. ErrHeldBack says the same, and has a field of its own.
func IsNotAccepted(err error) bool {
	return errors.Is(err, ErrNotAccepted) && !errors.Is(err, ErrHeldBack)
}
