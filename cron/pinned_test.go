package cron

import (
	"maps"
	"slices"
	"testing"

	"pogod/internal/pinned"
)

func TestPinned(t *testing.T) {
	t.Parallel()
	pinned.Record(t, "schedule", (*schedule).encode, decodeSchedule)
	pinned.Offered.Check(t, "run-outcome", slices.Collect(maps.Values(outcomeNames)))
}
