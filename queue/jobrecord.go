package queue

import (
	"cmp"
	"errors"
	"fmt"
	"sync"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/storage"
)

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

	jobFamilyBytes  = 49
	jobFamilyQueue  = 50
	jobFamilyNumber = 51
	jobChildPlace   = 52
	jobRecalled     = 53

	jobPredecessorMillis = 54
	jobPredecessorSeq    = 55
	jobReplacedAt        = 56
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
	b = tagged.Bool(b, jobKeyListed, j.keyTrace.IsListed)
	b = tagged.Bool(b, jobFailedWithKey, j.keyTrace.IsLastHolder)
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
	b = tagged.Uint(b, jobReportWrittenAt, uint64(j.Reported.writtenAt))

	b = tagged.Uint(b, jobFamilyBytes, j.Kept.FamilyBytes)
	b = tagged.Uint(b, jobFamilyQueue, j.child.Family.Queue)
	b = tagged.Uint(b, jobFamilyNumber, j.child.Family.Number)
	b = tagged.Uint(b, jobChildPlace, j.child.Place)
	b = tagged.Bool(b, jobRecalled, j.recalled)

	b = tagged.Uint(b, jobPredecessorMillis, uint64(j.Predecessor.Millis))
	b = tagged.Uint(b, jobPredecessorSeq, j.Predecessor.Seq)
	return tagged.Uint(b, jobReplacedAt, j.replacedAt)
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
			j.keyTrace.IsListed = r.Uint() == 1
		case jobFailedWithKey:
			j.keyTrace.IsLastHolder = r.Uint() == 1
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

		case jobFamilyBytes:
			j.Kept.FamilyBytes = r.Uint()
		case jobFamilyQueue:
			j.child.Family.Queue = r.Uint()
		case jobFamilyNumber:
			j.child.Family.Number = r.Uint()
		case jobChildPlace:
			j.child.Place = r.Uint()
		case jobRecalled:
			j.recalled = r.Uint() == 1

		case jobPredecessorMillis:
			j.Predecessor.Millis = int64(r.Uint())
		case jobPredecessorSeq:
			j.Predecessor.Seq = r.Uint()
		case jobReplacedAt:
			j.replacedAt = r.Uint()
		default:
			r.Unknown(tag)
		}
	}

	if err != nil || r.Err() != nil {
		return nil, 0, fmt.Errorf("a stored job: %w", cmp.Or(err, r.Err()))
	}
	return j, queue, nil
}
