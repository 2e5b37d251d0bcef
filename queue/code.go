package queue

import (
	"errors"

	"pogod/internal/command"
)

// Code maps an error of a Client to the result code that PHP gets.
func Code(err error) command.Code {
	switch {
	case err == nil:
		return command.Accepted
	case errors.Is(err, ErrFull):
		return command.Full
	case errors.Is(err, ErrPayloadTooLarge), errors.Is(err, ErrTooMany),
		errors.Is(err, command.ErrTooLarge):
		return command.TooLarge
	case errors.Is(err, ErrShuttingDown):
		return command.ShuttingDown
	case errors.Is(err, ErrUnknownQueue), errors.Is(err, ErrTooManyQueues):
		return command.UnknownQueue
	}
	return command.Failure
}
