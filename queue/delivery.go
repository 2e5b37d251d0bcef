package queue

import (
	"strconv"
	"strings"
	"time"

	"pogod/internal/command"
)

// Delivery is one reservation, as the node that holds it sees it.
type Delivery struct {
	Queue      string
	Job        command.JobID
	Name       string // of the job
	Group      string // likewise
	Priority   uint64 // likewise
	Lease      uint64
	Worker     string
	Payload    []byte        // must not be changed; nil if it is shelved
	Shelved    int           // bytes of a large payload, which Reader.PayloadOf reads; 0: Payload has it
	Attempts   uint64        // including this one
	ReservedAt int64         // unix milliseconds of cluster time
	Waited     time.Duration // since then, in cluster time; set by raftfsm's FSM.Reserved
	Timeout    time.Duration
	Extra      time.Duration // how much longer than that of a node its lease lasts; only for a remote one
	Backoff    time.Duration // how long the job waits if this attempt is spent, and names no delay
	Crashes    uint64        // charged to the job before this attempt
	MaxCrashes uint64        // 0: unlimited
	Stopping   bool          // somebody has deleted the job: the attempt must stop
	Last       bool          // the job fails if this attempt is spent
	Retried    bool          // the job was made from a failed one
	IsChild    bool
	AtMostOnce bool
	IsAhead    bool // a supervisor has accepted it for a tray, so it may not have begun
	Attached   int  // what deleting its steps and its trail costs of EntryBudget
	Unfinished Unfinished
	History    []Attempt // the job's; must not be changed
}

// ID returns the delivery's id, "<job id>:<lease>".
func (d *Delivery) ID() string {
	b := append(d.Job.Append(nil), ':')
	return string(strconv.AppendUint(b, d.Lease, 10))
}

// ParseDeliveryID reads "<job id>:<lease>"; ok is false for anything else.
func ParseDeliveryID(s string) (id command.JobID, lease uint64, ok bool) {
	job, digits, _ := strings.Cut(s, ":")
	id, ok = command.ParseJobID(job)
	if !ok {
		return id, 0, false
	}
	lease, err := strconv.ParseUint(digits, 10, 64)
	return id, lease, err == nil && strconv.FormatUint(lease, 10) == digits // only the canonical form
}

func (j *Job) delivery() Delivery {
	d := Delivery{
		Queue: j.queue.name, Job: j.ID, Lease: j.Lease, Worker: j.Worker, Payload: j.Payload, Name: j.Name(),
		Group: j.Group(), Priority: j.Priority(), Attempts: j.Attempts, ReservedAt: j.ReservedAt, Timeout: j.timeout(),
		Crashes: j.Crashes, MaxCrashes: j.maxCrashes(), Stopping: j.Stopping, Unfinished: j.unfinished(),
		Last: j.maxAttempts() > 0 && j.Spent() >= j.maxAttempts(), Retried: j.FirstID() != j.ID,
		Backoff: time.Duration(j.backoff()) * time.Millisecond, Attached: j.attached(), IsChild: j.IsChild(),
		Extra:   j.grace() - graceAfterTimeout + time.Duration(j.spared)*time.Millisecond,
		IsAhead: j.acceptedOffer == withoutOffer, AtMostOnce: j.Options().AtMostOnce,
		History: latest(j.History, keptAttempts),
	}
	if j.PayloadSize() > LargePayload {
		d.Payload = nil
		d.Shelved = j.PayloadSize()
	}
	return d
}

// PayloadSize is the length of the payload, also of a shelved one.
func (d *Delivery) PayloadSize() int { return len(d.Payload) + d.Shelved }

// LeaseEnd returns the cluster time from which a Tick frees the job, unless a touch gives it more.
func (d *Delivery) LeaseEnd() int64 {
	return d.ReservedAt + (d.Timeout + graceAfterTimeout + d.Extra).Milliseconds()
}

// Release returns the command with which its node releases the job.
func (d *Delivery) Release(cause command.Cause, reason string) *command.Command {
	c := &command.Command{
		Op: command.Release, Queue: d.Queue, Job: d.Job, Lease: d.Lease, Cause: cause, Reason: reason,
		Moves: d.PayloadSize(),
	}
	if cause == command.Unstarted { // the job may have been deleted meanwhile, and is erased then
		c.Moves += d.Attached
	}
	return c
}

// AsOrigin returns the origin of the jobs that this attempt pushes.
func (d *Delivery) AsOrigin() command.Origin {
	return command.Origin{Kind: command.FromJob, Name: d.Name, Queue: d.Queue, Job: d.Job}
}
