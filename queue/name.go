package queue

import (
	"errors"

	"pogod/internal/typed"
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
