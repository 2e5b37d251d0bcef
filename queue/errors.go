package queue

import (
	"errors"

	"pogod/internal/typed"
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
	// ErrUnknownQueue is returned for a queue that is not declared, and wrapped for an invalid name. Code 6.
	ErrUnknownQueue = errors.New("the queue is not declared: add it to [queue] or turn auto_create on")
	// ErrNotHeld is returned when a delivery's lease is not the job's current lease. The job was
	// settled, went to another worker after its time-out, or never existed. Code 5.
	ErrNotHeld = errors.New("this delivery is not held: " +
		"it was settled already, its lease was lost, or the id is not a delivery id")
	// ErrUnknownJob is returned for a failed job that does not exist. Code 5.
	ErrUnknownJob = errors.New("there is no failed job with this id")
	// ErrKeyTaken is returned for the retry of a failed job whose unique key another job has. Code 5.
	ErrKeyTaken = errors.New("another job has its unique key")
	// ErrDeclared is returned for the removal of a queue that the configuration declares.
	ErrDeclared = errors.New("the queue is declared: take it out of the configuration of all nodes, and reload them")
	// ErrNotEmpty is returned for the removal of a queue that has jobs.
	ErrNotEmpty = errors.New("the queue has jobs: clear deletes the waiting jobs, and purge deletes the failed jobs")
	// ErrNoJob is returned for a job that does not exist.
	ErrNoJob = errors.New("there is no job with this id: " +
		"it is done or deleted, it was retried with another id, or it never existed")
)

// ErrInvalidName is returned for a name that no queue can have. It comes with ErrUnknownQueue, whose code it shares.
var ErrInvalidName = errors.New("the queue's name is invalid")

// Unknown returns the error for a name that no queue has. It matches ErrUnknownQueue. If no queue
// could have that name, the error says why, and does not advise declaring it.
func Unknown(name string) error {
	if why := typed.CheckName(name); why != nil {
		return nameError{why}
	}
	return ErrUnknownQueue
}

// nameError is ErrInvalidName with its cause.
type nameError struct{ why error }

func (e nameError) Error() string { return ErrInvalidName.Error() + ": it " + e.why.Error() }

func (nameError) Unwrap() []error { return []error{ErrInvalidName, ErrUnknownQueue} }
