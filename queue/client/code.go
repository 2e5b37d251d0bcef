package client

import (
	"errors"

	"pogod/internal/command"
	"pogod/queue"
)

// Code maps the error of a call to the result code that PHP gets.
func Code(err error) command.Code {
	switch {
	case err == nil:
		return command.Accepted
	case errors.Is(err, queue.ErrFull), errors.Is(err, queue.ErrRemoteLimit), errors.Is(err, queue.ErrTooManyPauses):
		return command.Full
	case errors.Is(err, queue.ErrPayloadTooLarge), errors.Is(err, queue.ErrNeverFits), errors.Is(err, ErrTooMany),
		errors.Is(err, command.ErrTooLarge), errors.Is(err, queue.ErrStepLimit), errors.Is(err, ErrStepPushesTooMany):
		return command.TooLarge
	case errors.Is(err, queue.ErrShuttingDown):
		return command.ShuttingDown
	case errors.Is(err, queue.ErrUnknownQueue), errors.Is(err, queue.ErrTooManyQueues):
		return command.UnknownQueue
	case errors.Is(err, queue.ErrSignalLate), errors.Is(err, queue.ErrLookAgain), errors.Is(err, queue.ErrTooDeep),
		errors.Is(err, queue.ErrChildIsDuplicate), errors.Is(err, queue.ErrChildIsBlocked),
		errors.Is(err, queue.ErrNoChildren), errors.Is(err, queue.ErrLacksLock), errors.Is(err, queue.ErrChanged):
		return command.Unmet
	}
	return command.Failure
}
