package console

import (
	"errors"
	"fmt"
)

// ErrUsage is returned when the command line itself is wrong.
var ErrUsage = errors.New("wrong usage")

// ErrUnreachable is returned when no node answers at the admin address.
var ErrUnreachable = errors.New("no node is reachable")

// fault is an error with its own message, which hides the message of the error that it wraps.
type fault struct {
	text string
	is   error
}

func (f *fault) Error() string { return f.text }

func (f *fault) Unwrap() error { return f.is }

// Reworded returns an error that wraps err, but has this text alone.
func Reworded(text string, err error) error { return &fault{text, err} }

// Usage returns an ErrUsage with this message.
func Usage(format string, args ...any) error {
	return &fault{fmt.Sprintf(format, args...), ErrUsage}
}

// NoNode returns an ErrUnreachable with this message.
func NoNode(format string, args ...any) error {
	return &fault{fmt.Sprintf(format, args...), ErrUnreachable}
}
