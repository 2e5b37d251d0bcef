package queue

import (
	"errors"
	"fmt"
	"strings"

	"pogod/internal/parse"
)

// What the error of an unknown queue advises is decided here.

// ErrInvalidName is returned for a name that no queue can have. It comes with ErrUnknownQueue, whose code it shares.
var ErrInvalidName = errors.New("the queue's name is invalid")

// nameError is ErrInvalidName with its cause.
type nameError struct{ why error }

func (e nameError) Error() string { return ErrInvalidName.Error() + ": it " + e.why.Error() }

func (nameError) Unwrap() []error { return []error{ErrInvalidName, ErrUnknownQueue} }

// Unknown returns the error for a name that no queue has, without advice. It matches ErrUnknownQueue. If no queue
// could have that name, the error says why.
func Unknown(name string) error {
	if why := parse.CheckName(name); why != nil {
		return nameError{why}
	}
	return ErrUnknownQueue
}

// Unknown returns the error for a call that needs a queue to exist. auto_create would not help such a call.
func (t *Table) Unknown(name string) error {
	if t.settings.Load().autoCreate {
		return t.advise(name, "push a job to create it")
	}
	return t.advise(name, "add it to [queue]")
}

// Undeclared returns the error for a call that auto_create would let through: a push, or a wait for jobs.
func (t *Table) Undeclared(name string) error {
	if t.settings.Load().autoCreate { // this node and the leader differ for a moment
		return t.advise(name, "add it to [queue]")
	}
	return t.advise(name, "add it to [queue] or turn auto_create on")
}

// advise adds the nearest name and a remedy to Unknown, unless no queue could have the name.
func (t *Table) advise(name, remedy string) error {
	err := Unknown(name)
	if errors.Is(err, ErrInvalidName) {
		return err
	}
	if meant := t.nearest(name); meant != "" {
		return fmt.Errorf("%w: did you mean %s? If not, %s", err, meant, remedy)
	}
	return fmt.Errorf("%w: %s", err, remedy)
}

// A refused push must stay cheap, because an application may repeat it all day. So among more than mostCompared
// queues none is suggested, and only names of about the same length are searched for slips.
const (
	mostCompared = 1000
	longestSlip  = 3 // letters too many or too few
)

// nearest returns the queue that accepts pushes and was probably meant by a name, or "".
func (t *Table) nearest(name string) string {
	var similar []string
	seen := 0
	t.queues.Range(func(key, entry any) bool {
		other := key.(string)
		longer := len(other) - len(name)
		mayBeMeant := max(longer, -longer) <= longestSlip || strings.HasPrefix(other, name)
		if mayBeMeant && other != name && entry.(*tableEntry).declared {
			similar = append(similar, other)
		}
		seen++
		return seen <= mostCompared
	})

	if seen > mostCompared {
		return ""
	}
	return parse.Nearest(name, similar)
}
