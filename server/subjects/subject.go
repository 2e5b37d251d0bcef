// Package subjects says what a subject of the node is. Each folder below is one, with its handlers, status, problems
// and metrics. No subject imports another, and only package node imports them.
package subjects

import (
	"context"
	"time"

	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/config"
	"pogod/server/metrics"
)

// Subject is all that a node says and does about one thing. Each function may be nil.
type Subject struct {
	// Handlers makes those for one listener, which has its own limits. They are called from many goroutines at once.
	Handlers func() []call.Handler

	// Each fills only its own members of a document. Overview runs beside those of the other subjects, and may ask the
	// members. Status and Overview come before the Problems that go into the document.
	Status   func(context.Context, *api.Status) error
	Overview func(context.Context, *api.Overview) error
	Report   func(*api.Report) error
	Metrics  func(metrics.Sink, *api.Status)

	// Problems runs for each probe of readiness, so it waits for nothing. What is costly to find, it takes from the
	// last call of one of the other functions.
	Problems func() []Problem
	// Posted are the kinds of its problems that cause a notice.
	Posted []*Kind

	// Check runs each second. Its context ends after a moment, because a node that lags must still be watched.
	Check func(context.Context, time.Time)
	// Probe is Check for what reads files. It may hang with a disk, and then holds up only the other probes.
	Probe func()
	// Survey runs before each look for notices, while the node keeps up with its cluster. It may ask the members.
	Survey func(context.Context, Round) error
	// Run works in the background until its context ends.
	Run func(context.Context)
}

// Round is one look for notices.
type Round struct {
	Now   time.Time // cluster time
	Began time.Time // Now of the first round since the node was out of touch, or the time was set back
	Rules *config.Notices

	// IsFirst says that what a subject remembers of earlier rounds no longer holds.
	IsFirst bool
}

// leeway is how far ahead of a round a time may be for no other reason than that the round has taken a while.
const leeway = time.Minute

// IsAhead reports whether a time is from before cluster time was set back.
func IsAhead(t, now time.Time) bool { return t.Sub(now) > leeway }
