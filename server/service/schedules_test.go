package service

import (
	"context"
	"errors"
	"testing"
	"time"

	"pogod/internal/command"
)

func TestANodeThatCannotCatchUpRefusesABackfill(t *testing.T) {
	t.Parallel()
	a := ScheduleAPI{CatchUp: func(context.Context) error { return context.DeadlineExceeded }}
	_, errAll := a.Backfill(t.Context(), "report", time.Time{}, time.Time{})
	_, errMissed := a.BackfillMissed(t.Context(), "report", time.Time{}, time.Time{})
	if !errors.Is(errAll, command.ErrNotAccepted) || !errors.Is(errMissed, command.ErrNotAccepted) {
		t.Error(errAll, errMissed)
	}
}
