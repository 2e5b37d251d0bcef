package api

import "time"

// Milliseconds is a duration as the documents have it.
func Milliseconds(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }

// TimeOrNil returns nil for the zero time, which the documents show as null.
func TimeOrNil(t time.Time) *time.Time {
	if t.IsZero() {
		return nil
	}
	return &t
}
