package queue

import (
	"fmt"

	"pogod/internal/command"
)

// MaxQueues is how many queues a push or a Define may bring into being. The status of so many, with the longest
// names, fits one answer to PHP. The job of a schedule and the dead letter of a failure may still create their
// queues: the configuration bounds those.
const MaxQueues = 20_000

// ErrTooManyQueues is returned for a push or for definitions that would create a queue beyond MaxQueues. Code 6.
var ErrTooManyQueues = fmt.Errorf("there may be at most %d queues, so no further one is created: "+
	`use an existing queue, or remove unused ones with "pogod queue remove"`, MaxQueues)

// tooManyQueues is the state machine's answer for ErrTooManyQueues. Count tells it from a queue that is not declared.
var tooManyQueues = command.Result{Code: command.UnknownQueue, Count: MaxQueues}

// Refusal returns ErrTooManyQueues if that is the result of a push or a Define, and otherwise nil.
func Refusal(r command.Result) error {
	if r == tooManyQueues {
		return ErrTooManyQueues
	}
	return nil
}

// exceeds reports whether creating more queues would pass the limit.
func (rd *Reader) exceeds(f *command.Features, more int) bool {
	return more > 0 && len(rd.queues.all)+more > MaxQueues && f.Follows(command.QueuesBounded)
}

// pushExceeds reports whether a push would create a queue beyond the limit.
func (rd *Reader) pushExceeds(f *command.Features, name string) bool {
	return rd.exceeds(f, 1) && rd.autoCreate && rd.queues.byName[name] == nil && ValidName(name)
}

// missing counts the queues of d that do not exist.
func (rd *Reader) missing(d *Definitions) (n int) {
	for name := range d.Queues {
		if rd.queues.byName[name] == nil {
			n++
		}
	}
	return n
}
