package jobs

import (
	"context"
	"net/url"
	"strconv"
	"strings"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/server/history"
)

func TestBeforeAsTyped(t *testing.T) {
	t.Parallel()
	for body, want := range map[string]time.Duration{
		`1.5`: 1500 * time.Millisecond, `"7d"`: 168 * time.Hour, `"1h 30m"`: 90 * time.Minute,
	} {
		if f, err := new(filters).readRetry([]byte(`{"before":` + body + `}`)); err != nil || f.Age != want {
			t.Errorf("%s: %v, %v", body, f.Age, err)
		}
	}

	day := time.Now().UTC().AddDate(0, 0, -3).Truncate(24 * time.Hour)
	f, err := new(filters).readRetry([]byte(`{"before":` + strconv.Quote(day.Format(time.DateOnly)) + `}`))
	if err != nil || f.Age != 0 || f.Before != day.UnixMilli() {
		t.Errorf("%v: %v, %v", day, f, err)
	}

	for text, cause := range map[string]string{
		"1M": "minutes or months", "01/02/2026": "order of day and month", "2999-01-01": "a past time", "-1d": "from 0",
	} {
		if _, err := readBefore(text); err == nil || !strings.Contains(err.Error(), cause) {
			t.Errorf("%s: %v", text, err)
		}
	}
}

func TestAJobIsEitherBeforeAReloadOrSinceIt(t *testing.T) {
	t.Parallel()
	const reloadedAt = 1_700_000_000_250
	h := filters{history.New(clock.NewFake(time.UnixMilli(reloadedAt))), noRemoteWorkers{}}
	h.history.Mark(history.Reload)

	for bound, want := range map[string][2]bool{"before": {true, false}, "since": {false, true}} {
		f, err := h.filterOf(url.Values{bound: {"reload"}})
		got := [2]bool{f.MatchesTime(reloadedAt-1, reloadedAt), f.MatchesTime(reloadedAt, reloadedAt)}
		if err != nil || got != want {
			t.Errorf("%s selects the millisecond before the reload, and that of the reload: %v, %v", bound, got, err)
		}
	}
}

type noRemoteWorkers struct{ Deployments }

func (noRemoteWorkers) WereActiveSince(context.Context, time.Time) bool { return false }
