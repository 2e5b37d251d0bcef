package admin

import (
	"errors"
	"time"

	"pogod/internal/typed"
)

// SinceReload is the word for the last reload or start of the node that answers, wherever a past time is asked for.
const SinceReload = "reload"

// aPastTime describes what readPast takes.
const aPastTime = `"` + SinceReload + `", a duration such as 2h, or a time such as 2026-12-31T23:59:00Z`

// readPast reads a point in the past: SinceReload, how long ago it was, or a time, by default in UTC.
func (s *Server) readPast(text string) (time.Time, error) {
	switch {
	case isReload(text):
		return s.service.JobHistory().LastReload(), nil
	case typed.LooksLikeTime(text):
		at, err := typed.Time(text)
		return at.In(time.UTC), err
	}

	ago, err := typed.Duration(text)
	if err == nil && ago < 0 {
		err = errors.New("must not be negative")
	}
	return time.Now().Add(-ago).UTC(), err
}
