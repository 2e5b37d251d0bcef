package queue

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/queue/internal/families"
	"pogod/queue/internal/groups"
	"pogod/queue/internal/keys"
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

	Predecessor command.JobID // whose unique key it has taken, and for whose end it waits; zero once it is ready

	Schedule string // the id of the schedule that pushed it; "": none did
	PushedBy string // its origin, as command.Origin encodes it; "": not known

	Attempts      uint64 // handlers started
	Interruptions uint64 // attempts that ended through no fault of the handler
	Crashes       uint64 // of its PHP process, charged against max_crashes
	Reason        string // why its last attempt ended badly
	Output        string // the end of that attempt's output, if its node reported it
	EndedAt       int64  // unix milliseconds; failed and completed jobs only
	DueAt         int64  // unix milliseconds; delayed jobs only, unless they are set aside
	WaitsFor      Wait   // not stored; of a ready job, it is set by Reader.Job and Reader.Explain
	Stopped       bool   // a completed job that was deleted while it ran; not stored, but read from its History

	Progress string // JSON: the last that any of its attempts has reported; "": none has
	Result   []byte // JSON; completed jobs only

	Kept   StepTotals // of its steps, which are stored beside it
	Awaits StepKey    // the sleep, the signal or the children for which it is delayed; zero: none
	Steps  []Step     // in their order; not stored with the job, but set by Reader.Follow

	// Not stored with the job, but set by Reader.Follow and Reader.Explain.
	Parent   *Parent
	Handled  bool    // a failed child, which a retry of many leaves out
	Children *Family // for which it waits

	Reservation

	State JobState

	stored        bool             // it is stored as reserved in the transaction
	isWithheld    bool             // only within the command that has taken it from the ready jobs
	keyTrace      keys.Trace       // of a failed job
	isDeadLetter  bool             // it reports a failed job, and gets no dead letter of its own when it fails
	options       *command.Options // nil: none. Never changed: jobs share them
	queue         *queueHeader     // of a job that is reserved, or was in this command
	shelved       int              // bytes of a payload that only the data file has; see leasesshelf.go
	leaseList     *leaseList       // only for a reserved job
	before, after *Job             // its neighbours in leaseList
	group         *groups.Group    // that counts it, or has until now in this command; not for a job that was only read
	order         uint64           // its place in line before it was reserved
	keptPlace     uint64           // the place to which it returns after its delay; 0: it joins the end
	delayedAt     uint64           // the counter when its delay began, if cluster time lagged then
	replacedAt    uint64           // the counter when a push last replaced its payload; 0: none has
	delayEndedAt  int64            // unix milliseconds; 0: it had no delay, or that ended before the rule DelayEndsKept
	expiryShift   int64            // milliseconds by which leaps have moved its stored expiry
	acceptedOffer uint64           // the lease that its Accept or Ack has named, see also hasOutlived; 0: not remote
	spared        int64            // milliseconds that outages have added to its remote lease; see also isRenewed
	trailWeight   uint64           // see Trail.weight; 0: it has no trail
	lapsedLease   uint64           // the remote lease of its last attempt, if that has run out; 0: it takes no late ack
	replacement   command.JobID    // of a job that stops: the delayed job that waits for its end; zero: none
	child         families.ChildID
}

// Reservation is what only a reserved job has.
type Reservation struct {
	Lease      uint64 // new at every reservation
	Session    uint64 // the session that holds it; 0: a remote worker does
	Node       string // the id of that node
	Worker     string // the worker that it is for
	ReservedAt int64  // unix milliseconds
	Deadline   int64  // unix milliseconds; the lease expires then
	Stopping   bool   // it was deleted or recalled: this attempt is its last
	Reported   Reported

	recalled   bool   // it stops because its parent's wait has timed out, and then fails
	turnBefore uint64 // of an offer or a remote lease: the turn that its group had before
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
// attempt and each crash moves one step along the list of waits. A lack of memory may be both, and counts once.
func (j *Job) backoff() uint64 {
	waits := j.Options().Backoff
	if len(waits) == 0 {
		waits = j.queue.def.Backoff
	}
	nth := min(j.Spent()+min(j.Crashes, j.Interruptions), uint64(len(waits)))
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
