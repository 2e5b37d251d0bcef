package queue

import (
	"errors"
	"fmt"
)

// The errors of calls that concern queues. The state machine answers with a command.Result, and package client turns
// that into one of these.
var (
	// ErrFull is returned when the queue's max_messages or max_bytes would be
	// exceeded. Code 0.
	ErrFull = errors.New("the queue is full")
	// ErrPayloadTooLarge is returned for a payload over the queue's
	// max_payload_bytes, or over 16 MiB once quoted as JSON. Code 3.
	ErrPayloadTooLarge = errors.New("the payload is over the queue's max_payload_bytes")
	// ErrShuttingDown is returned for a push when the node has drained. Code 4.
	ErrShuttingDown = errors.New("the queue is shutting down on this node")
	// ErrPayloadNotUTF8 is returned for a payload that is not UTF-8. Code 5.
	ErrPayloadNotUTF8 = errors.New("payload is not UTF-8: base64-encode it")
	// ErrUnknownQueue is returned for a queue that is not declared. Table.Unknown adds advice to it. Code 6.
	ErrUnknownQueue = errors.New("the queue is not declared")
	// ErrNotHeld is returned when a delivery's lease is not the job's current lease. The job was
	// settled, went to another worker after its time-out, or never existed. Code 5.
	ErrNotHeld = errors.New("this delivery is not held: " +
		"it was settled already, its lease was lost, or the id is not a delivery id")
	// ErrRemoteLimit is returned for an offer that would exceed MaxRemoteJobs or MaxRemoteBytes. Code 0.
	ErrRemoteLimit = errors.New("remote workers run at most 10,000 jobs at once, with 1 GiB of payloads")
	// ErrNotRemote is returned for a job that is to be freed, and that no remote worker runs, or not the named one.
	ErrNotRemote = errors.New("it was not freed")
	// ErrUnknownJob is returned for a failed job that does not exist. Code 5.
	ErrUnknownJob = errors.New("there is no failed job with this id")
	// ErrNotCompleted is returned when a job that is to run again is not among the completed jobs.
	ErrNotCompleted = errors.New("there is no completed or stopped job with this id")
	// ErrNotEnded is returned when a job that is to be corrected is not among the failed or completed jobs.
	ErrNotEnded = errors.New("there is no failed, completed or stopped job with this id")
	// ErrPayloadCut is returned when a completed job is to run again, and has only a part of its payload.
	ErrPayloadCut = errors.New("it cannot run again, because only the first 16 KiB of its payload were kept: " +
		"push it anew, or retry it with a corrected payload")
	// ErrPayloadOfRun is returned for the correction of a job in a queue of runs.
	ErrPayloadOfRun = errors.New("only its schedule writes the payload of a run: change the schedule, and run it")
	// ErrKeyTaken is returned for the retry of a job whose unique key another job has. Code 5.
	ErrKeyTaken = errors.New("another job has its unique key")
	// ErrDeclared is returned for the removal of a queue that the configuration declares.
	ErrDeclared = errors.New("the queue is declared: take it out of the configuration of all nodes, and reload them")
	// ErrNotEmpty is returned for the removal of a queue that has jobs.
	ErrNotEmpty = errors.New("the queue has jobs: clear deletes the waiting jobs, and purge deletes the failed jobs")
	// ErrStepLimit is returned for a step or a signal that its job has no room for. Code 3.
	ErrStepLimit = errors.New("a job keeps at most 1,000 steps, sleeps and signals, with 1 MiB in total")
	// ErrNoReceiver is returned for a signal to a job that will not run again. Code 5.
	ErrNoReceiver = errors.New("there is no such job, or it is done or deleted")
	// ErrSignalLate is returned for a signal after the time-out of the wait for it. Code 7.
	ErrSignalLate = errors.New("it comes too late: the job's wait for it has timed out")
	// ErrFamilyLimit is returned for children that their parent has no room for. Code 3.
	ErrFamilyLimit = fmt.Errorf("%w, and gets no further children once their outcomes may have 64 MiB", ErrStepLimit)
	// ErrTooDeep is returned for children beyond MaxGenerations. Code 7.
	ErrTooDeep = errors.New("children may be nested at most 10 deep")
	// ErrChildIsDuplicate is returned for a child whose unique key is taken. Code 7.
	ErrChildIsDuplicate = errors.New("another job has its unique key, so it would never run")
	// ErrChildIsBlocked is returned for a child in the ordered group of a job above it. Code 7.
	ErrChildIsBlocked = errors.New("in its ordered group it would stand behind a job that waits for it: " +
		"give it another group or queue")
	// ErrNoChildren is returned for children that were not pushed, or not since a retry of their parent. Code 7.
	ErrNoChildren = errors.New("the job has pushed no children under this name")
	// ErrLacksLock is returned for a push that cannot take its lock, unless another push has that. Code 7.
	ErrLacksLock = errors.New("its lock was taken without a push, or there is no room for another lock")
	// ErrLookAgain is returned for the push of a row that may be gone, or that must wait for an earlier row. Code 7.
	ErrLookAgain = errors.New("a new round has begun, or an earlier row of its group waits: read the rows again")
	// ErrNeverFits is returned for the row of an outbox that even an empty queue has no room for. Code 3.
	ErrNeverFits = errors.New("the payload is over the queue's max_bytes")
	// ErrOutboxLimit is returned beyond MaxOutboxes or MaxReceipts. Code 5.
	ErrOutboxLimit = errors.New("there is no room for another outbox or receipt")
	// ErrNoOutbox is returned for the removal of an outbox that does not exist.
	ErrNoOutbox = errors.New("there is no outbox with this name")
	// ErrChanged is returned for a job that no longer has the version which a call has named. Code 7.
	ErrChanged = errors.New("it has changed since it was shown, so nothing was done")
	// ErrNoJob is returned for a job that does not exist.
	ErrNoJob = errors.New("there is no job with this id: " +
		"it is done or deleted, it was retried with another id, or it never existed")
)
