package wshub

import "time"

// await waits until done reports true, or for d.
func await(d time.Duration, done func() bool) bool {
	for end := time.Now().Add(d); !done(); time.Sleep(2 * time.Millisecond) {
		if time.Now().After(end) {
			return false
		}
	}
	return true
}

// sleep returns false when stop is closed first.
func sleep(stop <-chan struct{}, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-stop:
		return false
	}
}
