package admin

import (
	"errors"
	"strings"
	"time"

	"pogod/internal/typed"
)

// Words for a past time, wherever one is asked for.
const (
	SinceReload         = "reload"          // the last reload or start of the node that answers
	SincePreviousReload = "previous-reload" // the one before: after a fix is deployed, the broken code began there
)

// aPastTime describes what readPast takes.
const aPastTime = `"` + SinceReload + `", "` + SincePreviousReload +
	`", a duration such as 2h, or a time such as 2026-12-31T23:59:00Z`

// ReloadWord returns SinceReload or SincePreviousReload if a text is one of them, and otherwise "".
func ReloadWord(text string) string {
	word := strings.ToLower(strings.TrimSpace(text))
	if word != SinceReload && word != SincePreviousReload {
		return ""
	}
	return word
}

// readPast reads a point in the past: a ReloadWord, how long ago it was, or a time, by default in UTC.
func (s *Server) readPast(text string) (time.Time, error) {
	switch {
	case ReloadWord(text) == SinceReload:
		return s.service.JobHistory().LastReload(), nil
	case ReloadWord(text) == SincePreviousReload:
		at, known := s.service.JobHistory().PreviousReload()
		if !known {
			return at, errors.New("names a reload that this node has not had")
		}
		return at, nil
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
