package workers

import (
	"log/slog"
	"os"
	"path/filepath"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/workers/ahead"
	"pogod/workers/progress"
)

// recordingBench returns a bench with a record, and a function that says whether a kill would give a job back.
func recordingBench(t *testing.T) (b *bench, wouldGoBack func(lease uint64) bool) {
	t.Helper()
	path := filepath.Join(t.TempDir(), progress.File)
	open := func(path string) *progress.Record {
		record, err := progress.Open(progress.Config{
			Path: path, Cache: progress.CacheID{1}, Clock: newSpyClock(), Log: slog.New(slog.DiscardHandler),
		})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(record.Close)
		return record
	}
	b = &bench{t: t, state: newFakeState(), clock: newSpyClock(), progress: open(path)}
	b.start(nil)

	return b, func(lease uint64) bool {
		content, _ := os.ReadFile(path)
		if err := os.WriteFile(path+"-copy", content, 0o600); err != nil {
			t.Fatal(err)
		}
		all := open(path+"-copy").Leftovers(b.state.Session(), []queue.Delivery{{Lease: lease}})
		return len(all) == 1 && all[0].Cause == command.Unstarted
	}
}

func TestAJobHasBegunOnlyWhileItsScriptMayRunIt(t *testing.T) {
	t.Parallel()
	b, wouldGoBack := recordingBench(t)
	k := b.runner("mail")
	waiting := k.wait(time.Minute, 1)
	b.state.await(t, "a credit", func() bool { return b.state.free("mail") == 1 })
	d := b.state.reserve(job("mail", "q", "x"))
	get(t, waiting)
	if !wouldGoBack(d.Lease) {
		t.Error("a tentative attempt has begun")
	}

	if code, _, err := k.c.Call(link.Request(nil, link.Accept).Int(int64(d.Lease))); code != 1 || err != nil {
		t.Fatal(code, err)
	}
	if wouldGoBack(d.Lease) {
		t.Error("an accepted attempt has not begun")
	}

	b.state.settle(d.Lease)
	if d = b.deliver(k, job("mail", "q", "y")); wouldGoBack(d.Lease) {
		t.Error("a delivery has not begun")
	}
}

func TestAJobGoesBackIfTheRecordFails(t *testing.T) {
	t.Parallel()
	b, _ := recordingBench(t)
	b.runner("mail").next()
	b.state.await(t, "a credit", func() bool { return b.state.free("mail") == 1 })
	b.progress.Close()

	d := b.state.reserve(job("mail", "q", "x"))
	b.onlyEnd(d.Lease, command.Unstarted, "")
	b.state.await(t, "its runner waits on", func() bool { return b.state.free("mail") == 1 })
}

func TestAnIdleNodeAsksForNoJobsAhead(t *testing.T) {
	t.Parallel()
	b, k, running := aheadBench(t)
	b.state.settle(running.Lease)
	k.next()
	b.state.await(t, "a credit", func() bool { return b.state.free("mail") == 1 })
	b.wantAhead(ahead.MaxJobs)

	b.clock.Advance(ahead.IdleAfter)
	b.state.await(t, "it asks for none", func() bool { return b.state.credits.Workers[0].Ahead == 0 })
}
