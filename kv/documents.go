package kv

import (
	"errors"
	"time"

	"pogod/internal/command"
)

// The JSON of the PHP functions, which the HTTP API answers too. Each is for the codes 1 and 7.

// Outcome begins each document.
type Outcome struct {
	OK      bool         `json:"ok"`
	Code    command.Code `json:"code"`              // 1: done; 7: the condition does not hold
	Message string       `json:"message,omitempty"` // only with "condition not met" (7)
}

// Refusal is the document of a call that was not decided.
type Refusal struct {
	Outcome
	HeldBack    bool `json:"held_back,omitzero"`    // the feature level is too low
	NotAccepted bool `json:"not_accepted,omitzero"` // see command.IsNotAccepted
}

// RefusalOf returns the document for an error.
func RefusalOf(err error) Refusal {
	return Refusal{OutcomeOf(err), errors.Is(err, command.ErrHeldBack), command.IsNotAccepted(err)}
}

// OutcomeOf returns the outcome of a call that ended with err, which may be nil.
func OutcomeOf(err error) Outcome {
	if err == nil {
		return Outcome{OK: true, Code: command.Accepted}
	}
	return Outcome{Code: Code(err), Message: err.Error()}
}

// Decided reports whether a call was answered with code 1 or 7, and so has a document.
func Decided(err error) bool { return err == nil || Code(err) == command.Unmet }

// Changed answers set, add, delete and extend.
type Changed struct {
	Outcome
	ExpiresIn *float64 `json:"expires_in"` // seconds; null: never, or there is nothing
	Clock     int64    `json:"clock"`      // when it was decided, in milliseconds of cluster time without its jumps
}

// Changed returns the document of a call that ended with err.
func (l Life) Changed(err error) Changed { return Changed{OutcomeOf(err), l.seconds(), l.Clock} }

func (l Life) seconds() *float64 {
	if l.Expires == 0 {
		return nil
	}
	return new(float64(l.Expires-l.Clock) / 1000)
}

// Counted answers increment.
type Counted struct {
	Changed
	Count int64 `json:"count"` // the value of the counter
}

// Counted returns the document of an Increment that ended with err.
func (a Answer) Counted(err error) Counted { return Counted{a.Changed(err), a.Count} }

// Fenced answers release, force release and refresh.
type Fenced struct {
	Changed
	Fence uint64 `json:"fence"` // the fencing number of the holder; 0: the lock was free
}

// Fenced returns the document of such a call that ended with err.
func (a Answer) Fenced(err error) Fenced { return Fenced{a.Changed(err), a.Fence} }

// Acquired answers acquire.
type Acquired struct {
	Fenced
	Tied bool `json:"tied"` // over HTTP, only with a delivery
}

// Acquired returns the document of an Acquire that ended with err.
func (g Grant) Acquired(err error) Acquired { return Acquired{g.Fenced(err), g.tied && err == nil} }

// Got answers the get of a value.
type Got struct {
	Changed
	Value *string `json:"value,omitempty"`
}

// Got returns the document of a Get that ended with err.
func (v Value) Got(err error) Got {
	if err != nil {
		return Got{Changed: v.Changed(err)}
	}
	return Got{v.Changed(nil), &v.Text}
}

// GotMany answers the get of several values.
type GotMany struct {
	Outcome
	Values []*string `json:"values"` // of the first keys, in their order; null: that key has none
}

// Looked answers the look at a lock.
type Looked struct {
	Outcome
	Sight
}

// Cleared answers clear.
type Cleared struct {
	Outcome
	Count uint64 `json:"count"`
}

// Held answers the get of a lock.
type Held struct {
	Outcome
	Lock  *LockStatus `json:"lock,omitempty"`
	Clock int64       `json:"clock"` // when it was decided, in milliseconds of cluster time without its jumps
}

// Held returns the document of a Holder that ended with err.
func (l *Lock) Held(err error) Held {
	if err != nil {
		return Held{Outcome: OutcomeOf(err), Clock: l.Clock}
	}
	return Held{OutcomeOf(nil), new(l.Status()), l.Clock}
}

// LockStatus is a held lock in JSON.
type LockStatus struct {
	Name      string                `json:"name"`
	Owner     string                `json:"owner"`
	Fence     uint64                `json:"fence"` // each holder has a higher one
	Since     time.Time             `json:"since"`
	ExpiresIn *float64              `json:"expires_in"` // seconds; null: never
	Node      string                `json:"node"`       // id of the node through which it was taken
	Tied      bool                  `json:"tied"`       // it is freed when the handler of its job has ended
	Origin    *command.OriginStatus `json:"origin"`     // what has taken it; null: not known

	// Only in the list: whether what took it is running, has ended, or is unknown.
	Holder HolderState `json:"holder,omitempty"`
}

// Status returns l in JSON.
func (l *Lock) Status() LockStatus {
	return LockStatus{
		Name: l.Name, Owner: l.Owner, Fence: l.Fence, Since: l.Since.UTC(), ExpiresIn: l.seconds(), Node: l.Node,
		Tied: l.Tied, Origin: command.StatusOfOrigin(l.Origin), Holder: l.Holder,
	}
}
