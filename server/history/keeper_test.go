package history

import (
	"context"
	"log/slog"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"pogod/internal/clock"
	"pogod/queue"
)

func TestANodeThatIsCutOffSamplesOnlyItsProcesses(t *testing.T) {
	t.Parallel()
	dir := openDir(t)
	synctest.Test(t, func(t *testing.T) {
		var seconds, ofQueues, ofProcesses int
		from := Source{
			UpToDate:  func() bool { seconds++; return seconds <= 3 },
			Backlogs:  func([]queue.Backlog) []queue.Backlog { ofQueues++; return nil },
			Processes: func() []Usage { ofProcesses++; return nil },
		}
		life, cancel := context.WithTimeout(t.Context(), saveAtMostEvery+time.Second/2)
		defer cancel()
		Open(dir, clock.System(), slog.New(slog.DiscardHandler)).Run(life, from)

		if ofQueues != 3 || ofProcesses != 61 {
			t.Errorf("%d samples of the queues, and %d of the processes", ofQueues, ofProcesses)
		}
		if _, err := os.Stat(dir.File(historyFile)); err != nil {
			t.Error("it was not saved:", err)
		}
	})
}

func TestSavesThatFailInARowAreLoggedOnce(t *testing.T) {
	t.Parallel()
	dir := openDir(t)
	var log strings.Builder
	k := Open(dir, clock.System(), slog.New(slog.NewTextHandler(&log, nil)))

	for outage := 1; outage <= 2; outage++ {
		_ = os.Remove(dir.File(historyFile))
		if err := os.Mkdir(dir.File(historyFile), 0o700); err != nil { // no file can replace it
			t.Fatal(err)
		}
		k.saveOrWarn()
		k.saveOrWarn()
		if got := strings.Count(log.String(), "was not saved"); got != outage {
			t.Fatalf("%d lines after %d outages", got, outage)
		}

		_ = os.Remove(dir.File(historyFile))
		k.saveOrWarn()
	}
}

func TestAKeeperThatBeginsLateLeavesTheLastReloadAlone(t *testing.T) {
	t.Parallel()
	c := clock.NewFake(noon)
	k := Open(openDir(t), c, slog.New(slog.DiscardHandler))
	k.History.Mark(Reload)
	c.Advance(time.Second)

	life, cancel := context.WithCancel(t.Context())
	cancel()
	k.Run(life, Source{})
	if got := k.History.LastReload(); !got.Equal(noon) {
		t.Errorf("a reload at %s is dated %s", noon, got)
	}
}
