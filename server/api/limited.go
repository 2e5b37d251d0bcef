package api

import (
	"fmt"

	"pogod/internal/command"
	"pogod/kv"
	"pogod/queue"
)

// Limited is a type for members of a body that have a form of their own.
type Limited interface {
	// Check says whether the value is allowed. form completes the message "NAME must be ...".
	Check() (form string, ok bool)
}

// Bounded is a type that has the same bounds in every document.
type Bounded interface {
	// Bounds returns keywords of JSON Schema.
	Bounds() map[string]any
}

func upTo(most int) map[string]any { return map[string]any{"minimum": 0, "maximum": most} }

// Span is a time in seconds, such as that of a pause or a delay.
type Span float64

// Check implements Limited.
func (v Span) Check() (form string, ok bool) {
	return "seconds, up to ten years", v >= 0 && float64(v) <= command.MaxTime.Seconds()
}

// Bounds implements Bounded.
func (Span) Bounds() map[string]any { return upTo(int(command.MaxTime.Seconds())) }

// TTL is the time to live of a lock or a value.
//
// Seconds from now; 0: for ever.
type TTL float64

// Check implements Limited.
func (v TTL) Check() (form string, ok bool) {
	return "seconds, from 0 (for ever) to ten years", v >= 0 && float64(v) <= kv.MaxTTL.Seconds()
}

// Bounds implements Bounded.
func (TTL) Bounds() map[string]any { return upTo(int(kv.MaxTTL.Seconds())) }

// Wait is how long a caller waits for a lock.
type Wait float64

// Check implements Limited.
func (v Wait) Check() (form string, ok bool) {
	return "seconds, from 0 to a day", v >= 0 && float64(v) <= kv.MaxWait.Seconds()
}

// Bounds implements Bounded.
func (Wait) Bounds() map[string]any { return upTo(int(kv.MaxWait.Seconds())) }

// Fence names one holder of a lock. Answers have 0 for a free lock. Sent back, that must not free a later holder's.
type Fence uint64

// Check implements Limited.
func (v Fence) Check() (form string, ok bool) {
	return "a holder's fencing number, which is never 0", v != 0
}

// Bounds implements Bounded.
func (Fence) Bounds() map[string]any { return map[string]any{"minimum": 1} }

// GroupName names a group of jobs.
type GroupName string

// Check implements Limited.
func (v GroupName) Check() (form string, ok bool) {
	return fmt.Sprintf("a string of 1 to %d bytes", command.MaxGroup), v != "" && len(v) <= command.MaxGroup
}

// Bounds implements Bounded.
func (GroupName) Bounds() map[string]any {
	return map[string]any{"minLength": 1, "maxLength": command.MaxGroup}
}

// JobName is the name of some jobs, such as their class.
type JobName string

// Check implements Limited.
func (v JobName) Check() (form string, ok bool) {
	return fmt.Sprintf("a string of 1 to %d bytes", command.MaxName), v != "" && len(v) <= command.MaxName
}

// Bounds implements Bounded.
func (JobName) Bounds() map[string]any {
	return map[string]any{"minLength": 1, "maxLength": command.MaxName}
}

// Concurrency is how many jobs may run at once.
type Concurrency uint64

// Check implements Limited.
func (v Concurrency) Check() (form string, ok bool) {
	return fmt.Sprintf("a whole number from 0 (no limit) to %d", queue.MaxConcurrency), v <= queue.MaxConcurrency
}

// Bounds implements Bounded.
func (Concurrency) Bounds() map[string]any { return upTo(queue.MaxConcurrency) }

// Rate is a text for queue.ParseRate, which says best what is wrong with one.
type Rate string

// Check implements Limited.
func (Rate) Check() (form string, ok bool) {
	return `a string such as "10/s", or "" for no limit`, true
}
