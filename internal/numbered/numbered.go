// Package numbered carries the number of a call over HTTP from the endpoint to the proposer, in the call's context.
// With that number the cluster can tell a repeat from a new call. Package raftfsm/answers has the rules.
package numbered

import (
	"context"
	"errors"
	"time"
)

// Client is the random id of a caller that makes one call at a time.
type Client [16]byte

// Call is one try of a numbered call. Only the goroutine that serves it may use it.
type Call struct {
	Client Client
	Number uint64 // from 1 on, and higher than that of the client's last call
	Sum    uint32 // of the request; all tries of a call have the same
	OfJob  bool   // a remote job makes it, and so may repeat it for long

	// Age returns how long ago the first try was sent. It is nil for that try.
	Age func() time.Duration

	// IsDecided is set when the log has answered. Until then, nothing is known of what earlier tries have done.
	IsDecided bool
}

// IsRepeat reports whether an earlier try may have taken effect. c may be nil.
func (c *Call) IsRepeat() bool { return c != nil && c.Age != nil }

var (
	// ErrForgotten is returned for a repeat if the cluster cannot tell whether an earlier try has taken effect.
	ErrForgotten = errors.New("the outcome is unknown: the cluster keeps no answers from the time of the first try")
	// ErrOutdated is returned when the client has used this number for another call, or a higher one.
	ErrOutdated = errors.New("the client has made another call with this number, or with a higher one")
)

type contextKey struct{}

// With returns the context of a numbered call.
func With(ctx context.Context, c *Call) context.Context {
	return context.WithValue(ctx, contextKey{}, c)
}

// From returns the call of a context, or nil.
func From(ctx context.Context) *Call {
	c, _ := ctx.Value(contextKey{}).(*Call)
	return c
}
