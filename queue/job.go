package queue

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/storage"
)

// JobState is where a job is. Numbers are append-only.
type JobState uint8

// The states, with the order in which their jobs are listed.
const (
	IsReady     JobState = iota // the next one first
	IsDelayed                   // the first due first
	IsReserved                  // in an attempt; the oldest first
	IsFailed                    // the newest first
	IsCompleted                 // acked, or stopped while it ran; the newest first

	jobStates = 5
)

var stateNames = [jobStates]string{"ready", "delayed", "reserved", "failed", "completed"}

// String returns the name used in JSON.
func (s JobState) String() string { return stateNames[s] }

// ParseJobState reads what String returned; ok is false for anything else.
func ParseJobState(name string) (s JobState, ok bool) {
	i := slices.Index(stateNames[:], name)
	return JobState(max(i, 0)), i >= 0
}

func (s JobState) waits() bool { return s == IsReady || s == IsDelayed }

// Ended reports whether jobs in this state will not run again under their ids.
func (s JobState) Ended() bool { return s == IsFailed || s == IsCompleted }

// Job is one job as it is stored.
type Job struct {
	ID      command.JobID
	First   command.JobID // the first of its chain of retries; zero: itself
	Payload []byte
	Omitted uint64    // bytes at the end of a completed job's payload that were not kept
	History []Attempt // the latest finished attempts, oldest first

	Schedule string // the id of the schedule that pushed it; "": none did
	PushedBy string // its origin, as command.Origin encodes it; "": not known

	Attempts      uint64 // handlers started
	Interruptions uint64 // attempts that ended through no fault of the handler
	Crashes       uint64 // of its PHP process, charged against max_crashes
	Reason        string // why its last attempt ended badly
	Output        string // the end of that attempt's output, if its node reported it
	EndedAt       int64  // unix milliseconds; failed and completed jobs only
	DueAt         int64  // unix milliseconds; delayed jobs only
	WaitsFor      Wait   // ready jobs only; not stored, but set by State.Job and State.Explain
	Stopped       bool   // a completed job that was deleted while it ran; not stored, but read from its History

	Progress string // JSON: the last that any of its attempts has reported; "": none has
	Result   []byte // JSON; completed jobs only

	Kept   StepTotals // of its steps, which are stored beside it
	Awaits StepKey    // the sleep or the signal for which it is delayed; zero: none
	Steps  []Step     // in their order; not stored with the job, but set by State.Follow

	// Only for a reserved job.
	Lease      uint64 // new at every reservation
	Session    uint64 // the session that holds it; 0: a remote worker does
	Node       string // the id of that node
	Worker     string // the worker that it is for
	ReservedAt int64  // unix milliseconds
	Deadline   int64  // unix milliseconds; the lease expires then
	Stopping   bool   // somebody has deleted it: this attempt is its last
	Reported   Reported

	State JobState

	stored        bool             // it is stored as reserved in the transaction
	keyListed     bool             // it has failed, and is in the bucket failedKeys
	failedWithKey bool             // it has failed, and is in the bucket lastHolders until a later job takes its key
	isDeadLetter  bool             // it reports a failed job, and gets no dead letter of its own when it fails
	options       *command.Options // nil: none. Never changed: jobs share them
	queue         *queueState
	shelved       int           // bytes of a payload that only the data file has; see shelf.go
	leaseList     *leaseList    // only for a reserved job
	before, after *Job          // its neighbours in leaseList
	group         *group        // that counts it, or has until now in this command; not for a job that was only read
	order         uint64        // its place in line before it was reserved
	keptPlace     uint64        // the place to which it returns after its delay; 0: it joins the end
	delayedAt     uint64        // the counter when its delay began, if cluster time lagged then
	delayEndedAt  int64         // unix milliseconds; 0: it had no delay, or that ended before the rule DelayEndsKept
	expiryShift   int64         // milliseconds by which leaps have moved its stored expiry
	acceptedOffer uint64        // the lease that its Accept or Ack has named; 0: no remote worker runs it
	spared        int64         // milliseconds that outages have added to its remote lease
	trailWeight   uint64        // see Trail.weight; 0: it has no trail
	turnBefore    uint64        // of an offer or a remote lease: the turn that its group had before
	lapsedLease   uint64        // the remote lease of its last attempt, if that has run out; 0: it takes no late ack
	replacement   command.JobID // of a job that stops: the delayed job that waits for its end; zero: none
}

var noOptions command.Options

// Options returns what the job was pushed with. Do not change them.
func (j *Job) Options() *command.Options { return cmp.Or(j.options, &noOptions) }

// Name says what kind of job it is, such as its class. It may be "".
func (j *Job) Name() string { return j.Options().Name }

// Group returns the name of its group, or "".
func (j *Job) Group() string { return j.Options().Group }

// IsDeadLetter reports whether the job tells of a failed job.
func (j *Job) IsDeadLetter() bool { return j.isDeadLetter }

// Priority is from 0 to 9, larger first.
func (j *Job) Priority() uint64 { return j.Options().Priority.Or(DefaultPriority) }

func (j *Job) rank() byte {
	return byte(command.MaxPriority - j.Priority())
}

// ExpiresAt returns the time from which no attempt begins, in unix milliseconds. 0 means never.
func (j *Job) ExpiresAt() int64 {
	if after := j.Options().Expires; after > 0 {
		return j.ID.Millis + after.Milliseconds() + j.expiryShift
	}
	return 0
}

// FirstID returns the id of the first job of its chain of retries.
func (j *Job) FirstID() command.JobID { return cmp.Or(j.First, j.ID) }

// bytes is what the job counts against its queue's max_bytes, while it waits or runs.
func (j *Job) bytes() uint64 { return uint64(j.PayloadSize()) + j.Kept.Bytes }

func bySeq(a, b *Job) int   { return cmp.Compare(a.ID.Seq, b.ID.Seq) }
func byLease(a, b *Job) int { return cmp.Compare(a.Lease, b.Lease) }

// The following methods are for reserved jobs. The job's own options override its queue's settings.

func (j *Job) maxAttempts() uint64 {
	return j.AttemptLimit(j.queue.def.MaxAttempts)
}

func (j *Job) maxCrashes() uint64 {
	return j.limit(j.Options().MaxCrashes, j.queue.def.MaxCrashes)
}

func (j *Job) limit(own command.Optional, ofQueue uint64) uint64 {
	if j.Options().AtMostOnce {
		return 1
	}
	return own.Or(ofQueue)
}

// deadline returns when the lease expires if the attempt may take run from now on. A run of 0 means
// the job's time-out.
func (j *Job) deadline(now int64, run time.Duration) int64 {
	return now + (cmp.Or(run, j.Options().Timeout, j.queue.def.VisibilityTimeout) + j.grace()).Milliseconds()
}

// Spent returns how many attempts count against max_attempts.
func (j *Job) Spent() uint64 { return j.Attempts - min(j.Interruptions, j.Attempts) }

// backoff is how long the job waits after an unsuccessful attempt, in milliseconds. Each spent
// attempt and each crash moves one step along the list of waits.
func (j *Job) backoff() uint64 {
	waits := j.Options().Backoff
	if len(waits) == 0 {
		waits = j.queue.def.Backoff
	}
	nth := min(j.Spent()+j.Crashes, uint64(len(waits)))
	if nth == 0 {
		return 0
	}
	return uint64(waits[nth-1].Milliseconds())
}

// timeout is the hard limit of a reserved job's current attempt, as it was when the job was
// reserved or touched. A later change to the queue's definition does not affect it.
func (j *Job) timeout() time.Duration {
	return time.Duration(j.Deadline-j.spared-j.ReservedAt)*time.Millisecond - j.grace()
}

// The tags of a stored job. Append-only.
const (
	jobMillis        = 1
	jobSeq           = 2
	jobPayload       = 3
	jobAttempts      = 4
	jobInterruptions = 5
	jobReason        = 6
	jobFirstMillis   = 7
	jobFirstSeq      = 8
	jobEndedAt       = 9
	jobLease         = 10
	jobSession       = 11
	jobWorker        = 12
	jobReservedAt    = 13
	jobDeadline      = 14
	jobQueue         = 15 // the queue's number; reserved jobs only, which share one bucket
	jobOrder         = 16 // its place in line; reserved jobs only, others have it in their key
	jobCrashes       = 17
	jobOutput        = 18
	jobOptions       = 19
	jobHistory       = 20
	jobNode          = 21
	jobStopping      = 22
	jobIsDeadLetter  = 23
	jobOmitted       = 24
	jobSchedule      = 25
	jobDelayedAt     = 26
	jobExpiryShift   = 27
	jobPushedBy      = 28
	jobKeptPlace     = 29
	jobDelayEndedAt  = 30
	jobTrailWeight   = 31
	jobStepCount     = 32
	jobStepBytes     = 33
	jobAwaitsKind    = 34
	jobAwaitsName    = 35
	jobKeyListed     = 36
	jobFailedWithKey = 37
	jobAcceptedOffer = 38
	jobSpared        = 39
	jobTurnBefore    = 40
	jobLapsedLease   = 41

	jobReplacementMillis = 42
	jobReplacementSeq    = 43

	jobProgress        = 44
	jobResult          = 45
	jobReportedOutput  = 46
	jobReportMadeAt    = 47
	jobReportWrittenAt = 48
)

// encode returns the stored form, with space for the seal. The payload is copied.
func (j *Job) encode() []byte {
	var options []byte
	if j.options != nil {
		options = j.options.Encode()
	}
	history := encodeHistory(j.History)

	size := len(j.Payload) + len(j.Reason) + len(j.Output) + len(j.Worker) + len(j.Node) + len(options) + len(history)
	size += j.reportedSize()
	numbers := 64 // bytes that most jobs need for their other fields
	if size > LargePayload {
		numbers = storage.PageSize // all do, so that this one is not copied again
	}
	b := make([]byte, 0, numbers+size+len(j.Schedule)+len(j.PushedBy)+storage.SealSize)
	b = tagged.Uint(b, jobMillis, uint64(j.ID.Millis))
	b = tagged.Uint(b, jobSeq, j.ID.Seq)
	b = tagged.Bytes(b, jobPayload, j.Payload)
	b = tagged.Uint(b, jobAttempts, j.Attempts)
	b = tagged.Uint(b, jobInterruptions, j.Interruptions)
	b = tagged.Bytes(b, jobReason, j.Reason)
	b = tagged.Uint(b, jobFirstMillis, uint64(j.First.Millis))
	b = tagged.Uint(b, jobFirstSeq, j.First.Seq)
	b = tagged.Uint(b, jobEndedAt, uint64(j.EndedAt))

	b = tagged.Uint(b, jobLease, j.Lease)
	b = tagged.Uint(b, jobSession, j.Session)
	b = tagged.Bytes(b, jobWorker, j.Worker)
	b = tagged.Uint(b, jobReservedAt, uint64(j.ReservedAt))
	b = tagged.Uint(b, jobDeadline, uint64(j.Deadline))
	if j.stored {
		b = tagged.Uint(b, jobQueue, uint64(j.queue.id))
		b = tagged.Uint(b, jobOrder, j.order)
	}

	b = tagged.Uint(b, jobCrashes, j.Crashes)
	b = tagged.Bytes(b, jobOutput, j.Output)
	b = tagged.Bytes(b, jobOptions, options)
	b = tagged.Bytes(b, jobHistory, history)
	b = tagged.Bytes(b, jobNode, j.Node)
	b = tagged.Bool(b, jobStopping, j.Stopping)
	b = tagged.Bool(b, jobIsDeadLetter, j.isDeadLetter)
	b = tagged.Uint(b, jobOmitted, j.Omitted)
	b = tagged.Bytes(b, jobSchedule, j.Schedule)
	b = tagged.Uint(b, jobDelayedAt, j.delayedAt)
	b = tagged.Uint(b, jobExpiryShift, uint64(j.expiryShift))
	b = tagged.Bytes(b, jobPushedBy, j.PushedBy)
	b = tagged.Uint(b, jobKeptPlace, j.keptPlace)
	b = tagged.Uint(b, jobDelayEndedAt, uint64(j.delayEndedAt))
	b = tagged.Uint(b, jobTrailWeight, j.trailWeight)

	b = tagged.Uint(b, jobStepCount, j.Kept.Count)
	b = tagged.Uint(b, jobStepBytes, j.Kept.Bytes)
	b = tagged.Uint(b, jobAwaitsKind, uint64(j.Awaits.Kind))
	b = tagged.Bytes(b, jobAwaitsName, j.Awaits.Name)
	b = tagged.Bool(b, jobKeyListed, j.keyListed)
	b = tagged.Bool(b, jobFailedWithKey, j.failedWithKey)
	b = tagged.Uint(b, jobAcceptedOffer, j.acceptedOffer)
	b = tagged.Uint(b, jobSpared, uint64(j.spared))

	b = tagged.Uint(b, jobTurnBefore, j.turnBefore)
	b = tagged.Uint(b, jobLapsedLease, j.lapsedLease)
	b = tagged.Uint(b, jobReplacementMillis, uint64(j.replacement.Millis))
	b = tagged.Uint(b, jobReplacementSeq, j.replacement.Seq)

	b = tagged.Bytes(b, jobProgress, j.Progress)
	b = tagged.Bytes(b, jobResult, j.Result)
	b = tagged.Bytes(b, jobReportedOutput, j.Reported.Output)
	b = tagged.Uint(b, jobReportMadeAt, uint64(j.Reported.madeAt))
	return tagged.Uint(b, jobReportWrittenAt, uint64(j.Reported.writtenAt))
}

// spareJobs holds empty Jobs for reuse. A Job is larger than most payloads, and each reservation needs one.
var spareJobs = sync.Pool{New: func() any { return new(Job) }}

// Recycle takes back a job that nothing points to any more.
func (j *Job) Recycle() {
	*j = Job{}
	spareJobs.Put(j)
}

// decodeJob reads a stored job and its queue's number, 0 when it has none. Payload and result alias b.
func decodeJob(b []byte) (j *Job, queue uint64, err error) {
	j = spareJobs.Get().(*Job)
	r := tagged.Read(b)
	for tag := range r.Tags() {
		switch tag {
		case jobMillis:
			j.ID.Millis = int64(r.Uint())
		case jobSeq:
			j.ID.Seq = r.Uint()
		case jobPayload:
			j.Payload = r.Bytes()
		case jobAttempts:
			j.Attempts = r.Uint()
		case jobInterruptions:
			j.Interruptions = r.Uint()
		case jobReason:
			j.Reason = string(r.Bytes())
		case jobFirstMillis:
			j.First.Millis = int64(r.Uint())
		case jobFirstSeq:
			j.First.Seq = r.Uint()
		case jobEndedAt:
			j.EndedAt = int64(r.Uint())

		case jobLease:
			j.Lease = r.Uint()
		case jobSession:
			j.Session = r.Uint()
		case jobWorker:
			j.Worker = string(r.Bytes())
		case jobReservedAt:
			j.ReservedAt = int64(r.Uint())
		case jobDeadline:
			j.Deadline = int64(r.Uint())
		case jobQueue:
			queue = r.Uint()
		case jobOrder:
			j.order = r.Uint()

		case jobCrashes:
			j.Crashes = r.Uint()
		case jobOutput:
			j.Output = string(r.Bytes())
		case jobOptions:
			j.options, err = command.DecodeOptions(r.Bytes())
		case jobHistory:
			err = errors.Join(err, tagged.Each(r.Bytes(), j.decodeAttempt))
		case jobNode:
			j.Node = string(r.Bytes())
		case jobStopping:
			j.Stopping = r.Uint() == 1
		case jobIsDeadLetter:
			j.isDeadLetter = r.Uint() == 1
		case jobOmitted:
			j.Omitted = r.Uint()
		case jobSchedule:
			j.Schedule = string(r.Bytes())
		case jobDelayedAt:
			j.delayedAt = r.Uint()
		case jobDelayEndedAt:
			j.delayEndedAt = int64(r.Uint())
		case jobExpiryShift:
			j.expiryShift = int64(r.Uint())
		case jobPushedBy:
			j.PushedBy = string(r.Bytes())
		case jobKeptPlace:
			j.keptPlace = r.Uint()
		case jobTrailWeight:
			j.trailWeight = r.Uint()

		case jobStepCount:
			j.Kept.Count = r.Uint()
		case jobStepBytes:
			j.Kept.Bytes = r.Uint()
		case jobAwaitsKind:
			j.Awaits.Kind = StepKind(r.Uint())
		case jobAwaitsName:
			j.Awaits.Name = string(r.Bytes())
		case jobKeyListed:
			j.keyListed = r.Uint() == 1
		case jobFailedWithKey:
			j.failedWithKey = r.Uint() == 1
		case jobAcceptedOffer:
			j.acceptedOffer = r.Uint()
		case jobSpared:
			j.spared = int64(r.Uint())

		case jobTurnBefore:
			j.turnBefore = r.Uint()
		case jobLapsedLease:
			j.lapsedLease = r.Uint()
		case jobReplacementMillis:
			j.replacement.Millis = int64(r.Uint())
		case jobReplacementSeq:
			j.replacement.Seq = r.Uint()

		case jobProgress:
			j.Progress = string(r.Bytes())
		case jobResult:
			j.Result = r.Bytes()
		case jobReportedOutput:
			j.Reported.Output = string(r.Bytes())
		case jobReportMadeAt:
			j.Reported.madeAt = int64(r.Uint())
		case jobReportWrittenAt:
			j.Reported.writtenAt = int64(r.Uint())
		default:
			r.Unknown(tag)
		}
	}

	if err != nil || r.Err() != nil {
		return nil, 0, fmt.Errorf("a stored job: %w", cmp.Or(err, r.Err()))
	}
	return j, queue, nil
}

// Keys of the buckets. Numbers are big-endian so that they sort.

func pairKey(a, seq uint64) []byte {
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(make([]byte, 0, 16), a), seq)
}

func seqKey(seq uint64) []byte { return binary.BigEndian.AppendUint64(make([]byte, 0, 8), seq) }

// Detached returns a copy that outlives the transaction and the state's lock.
func (j *Job) Detached() *Job {
	own := *j
	own.Payload = bytes.Clone(j.Payload)
	own.Result = bytes.Clone(j.Result)
	return &own
}

// QueueNumber returns the number of a reserved job's queue.
func (j *Job) QueueNumber() uint32 { return j.queue.id }

// AttemptLimit returns the job's max_attempts, given that of its queue. 0 means unlimited.
func (j *Job) AttemptLimit(ofQueue uint64) uint64 { return j.limit(j.Options().MaxAttempts, ofQueue) }
