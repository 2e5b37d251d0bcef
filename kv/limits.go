package kv

import (
	"errors"
	"fmt"
	"time"
	"unicode/utf8"

	"pogod/internal/command"
)

// Level is the feature level that has locks and values.
const Level = 2

// The limits of one call. Texts count in bytes.
const (
	MaxKey   = command.MaxLockName // also of a lock's name
	MaxOwner = command.MaxLockOwner
	MaxValue = 1 << 20
	MaxTTL   = 10 * 365 * 24 * time.Hour
	MaxWait  = 24 * time.Hour

	MaxKeys  = command.MaxRecords
	MaxBytes = 2 << 20 // of the values of several keys
)

// Size is how much a space holds. Bytes counts keys, values, owners and the descriptions of holders.
type Size struct{ Keys, Bytes uint64 }

// Capacity is the most that locks may take, and also the most that values may take. So values never crowd out a lock.
// It is a replicated rule: a change needs a feature level.
var Capacity = Size{Keys: 2_000_000, Bytes: 256 << 20}

// The errors of a Client, beside those of its Proposer.
var (
	// ErrHeld is returned when a lock is held, whoever its owner is. Code 7.
	ErrHeld = errors.New("the lock is held")
	// ErrNotOwner is returned when a lock is free, or held by somebody else. Code 7.
	ErrNotOwner = errors.New("the lock is free, or has another holder")
	// ErrFree is returned when nobody holds a lock. Code 7.
	ErrFree = errors.New("the lock is free")
	// ErrAbsent is returned when a key has no value. Code 7.
	ErrAbsent = errors.New("the key has no value")
	// ErrPresent is returned by Add when a key has a value. Code 7.
	ErrPresent = errors.New("the key has a value already")
	// ErrDiffers is returned when a key has no value, or not the expected one. Code 7.
	ErrDiffers = errors.New("the key has another value, or none")
	// ErrOverLimit is returned when a counter would pass the caller's limit. Code 7.
	ErrOverLimit = errors.New("the counter would pass its limit")

	// ErrLeaseEnded is returned for a lock that is to be tied to a remote lease which is not held. Code 5.
	ErrLeaseEnded = errors.New("the delivery that the lock is to be tied to has ended")
	// ErrFull is wrapped when locks or values would pass Capacity, or an attempt MaxTied. Code 0.
	ErrFull = errors.New("the store is full")
	// ErrTooManyWaiters is wrapped when too many calls wait for locks on this node. Code 0.
	ErrTooManyWaiters = errors.New("too many calls wait for locks on this node")
	// ErrTooLarge is wrapped for a key, an owner or a value that is over its limit. Code 3.
	ErrTooLarge = errors.New("too long")
	// ErrInvalid is wrapped for an argument that is empty, is not UTF-8 or is out of range. Code 5.
	ErrInvalid = errors.New("invalid")
	// ErrNotInteger is returned when a value cannot be incremented. Code 5.
	ErrNotInteger = errors.New("the value is not a decimal integer, or the sum does not fit into 64 bits")
)

// Code maps an error of a Client to the result code that PHP gets.
func Code(err error) command.Code {
	if err == nil {
		return command.Accepted
	}
	for _, known := range codes {
		if errors.Is(err, known.err) {
			return known.code
		}
	}
	return command.Failure
}

var codes = []struct {
	err  error
	code command.Code
}{
	{ErrHeld, command.Unmet},
	{ErrNotOwner, command.Unmet},
	{ErrFree, command.Unmet},
	{ErrAbsent, command.Unmet},
	{ErrPresent, command.Unmet},
	{ErrDiffers, command.Unmet},
	{ErrOverLimit, command.Unmet},
	{ErrFull, command.Full},
	{ErrTooManyWaiters, command.Full},
	{ErrTooLarge, command.TooLarge},
	{command.ErrClosed, command.ShuttingDown},
	{command.ErrHalted, command.ShuttingDown},
}

func errFull(what string) error {
	return fmt.Errorf("%w: it holds at most %d %s with %d MiB, and evicts nothing; delete some, or let them expire",
		ErrFull, Capacity.Keys, what, Capacity.Bytes>>20)
}

// checkText checks an argument that may be empty.
func checkText(what, text string, most int) error {
	switch {
	case len(text) > most:
		return fmt.Errorf("%w: the %s has %d bytes, and may have %d", ErrTooLarge, what, len(text), most)
	case !utf8.ValidString(text):
		return fmt.Errorf("%w: the %s is not UTF-8: base64-encode it", ErrInvalid, what)
	}
	return nil
}

// checkName checks an argument that may not be empty.
func checkName(what, text string, most int) error {
	if text == "" {
		return fmt.Errorf("%w: the %s is empty", ErrInvalid, what)
	}
	return checkText(what, text, most)
}

func checkTTL(ttl time.Duration) error {
	if ttl < 0 || ttl > MaxTTL {
		return fmt.Errorf("%w: the time to live must be from 0 (for ever) to ten years", ErrInvalid)
	}
	return nil
}

// millis rounds a time to live up, because 0 would mean for ever.
func millis(ttl time.Duration) uint64 { return uint64((ttl + time.Millisecond - 1).Milliseconds()) }
