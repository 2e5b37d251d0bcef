// Package wake has the two ends of a channel that wakes a goroutine.
package wake

import "context"

// Signal leaves a signal in a channel that holds one, unless one waits there already. It never blocks.
func Signal(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// Wait waits until c has a value or is closed. It returns false if ctx ends first.
func Wait[T any](ctx context.Context, c <-chan T) bool {
	select {
	case <-c:
		return true
	case <-ctx.Done():
		return false
	}
}

// Closed reports whether c, which nothing is sent to, is closed. It never blocks.
func Closed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
