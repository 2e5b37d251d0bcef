package command

import (
	"fmt"

	"pogod/internal/tagged"
)

// Bounds of a lock, in bytes.
const (
	MaxLockName  = 1 << 10
	MaxLockOwner = 256
)

// JobLock is the lock that a Push takes with its job. The zero value is none.
type JobLock struct {
	Name, Owner string
	TTL         uint64 // milliseconds; 0: for ever
}

// fields has its tags. Append-only.
func (l *JobLock) fields() tagged.Fields { return tagged.Fields{1: &l.Name, 2: &l.Owner, 3: &l.TTL} }

// Encode returns Command.Lock.
func (l JobLock) Encode() []byte {
	if l.Name == "" {
		return nil
	}
	return l.fields().Append(nil)
}

// DecodeJobLock reads what Encode returned. It fails with ErrMalformed, also for values out of bounds.
func DecodeJobLock(p []byte) (l JobLock, err error) {
	if l.fields().Decode(p) != nil || l.Name == "" || len(l.Name) > MaxLockName || l.Owner == "" ||
		len(l.Owner) > MaxLockOwner || l.TTL > uint64(MaxTime.Milliseconds()) {
		return l, fmt.Errorf("%w: the lock of a job", ErrMalformed)
	}
	return l, nil
}

func checkLock(p []byte) error {
	if len(p) == 0 {
		return nil
	}
	_, err := DecodeJobLock(p)
	return err
}
