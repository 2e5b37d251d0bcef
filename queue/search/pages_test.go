package search_test

import (
	"context"
	"errors"
	"os"
	"runtime"
	"slices"
	"strings"
	"testing"

	"golang.org/x/sys/unix"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
	"pogod/queue/queuetest"
	"pogod/queue/search"
)

// overAPage is more jobs than one page reads.
const overAPage = 11_000

var waiting = []search.Selection{{State: queue.IsDelayed}, {State: queue.IsReady}}

// pushNamed pushes jobs with the name "n", by the thousand.
func pushNamed(n *queuetest.Node, jobs int, delay uint64) {
	o := command.Options{Name: "n"}
	for ; jobs > 0; jobs -= 1000 {
		cmd := &command.Command{Op: command.PushMany, Queue: "q", Delay: delay, Options: o.Encode()}
		for range min(jobs, 1000) {
			cmd.Items = tagged.Item(cmd.Items, "payload")
		}
		n.Apply(cmd)
	}
}

func failReady(n *queuetest.Node, session uint64) {
	for n.Stats("q").Gauges.Ready > 0 {
		for _, d := range n.Reserve("q", session, 1000) {
			n.Apply(queuetest.Settle(command.Fail, &d))
		}
	}
}

func TestAPageEndsByWhatItHasRead(t *testing.T) {
	t.Parallel()
	c, n, _ := queuetest.NewClient(t, queue.Definition{})
	pages := func(f queue.Filter) (sizes []int) {
		which := []search.Selection{{State: queue.IsReady, Filter: f}}
		n.OK(c.EachPage(t.Context(), "q", which, func(ids []command.JobID, _ queue.Mark) error {
			sizes = append(sizes, len(ids))
			return nil
		}))
		return sizes
	}

	pushNamed(n, overAPage, 0)
	n.Push("q", "last")
	if got := pages(queue.Filter{}); !slices.Equal(got, []int{10_000, 1001}) {
		t.Error("all:", got)
	}
	if got := pages(queue.Filter{Text: "last"}); !slices.Equal(got, []int{0, 1}) {
		t.Error("the last:", got)
	}
	if got, err := c.Count(t.Context(), "q", waiting[1]); got != overAPage+1 || err != nil {
		t.Error(got, err)
	}

	for range 14 {
		n.Push("q", strings.Repeat("L", 5<<20))
	}
	if got := pages(queue.Filter{Text: "L"}); !slices.Equal(got, []int{0, 13, 1}) {
		t.Error("large ones:", got)
	}
}

func TestADeletionLeavesLaterJobs(t *testing.T) {
	t.Parallel()
	c, n, _ := queuetest.NewClient(t, queue.Definition{})
	pushNamed(n, overAPage, 50)
	pushNamed(n, overAPage, 0)

	var later uint64
	n.During = func() {
		if later == 0 { // they come due, also those beyond the first page
			for range overAPage / command.MaxRecords {
				n.Tick(n.Now + 50)
			}
		}
		pushNamed(n, 300, 60_000)
		pushNamed(n, 300, 0)
		if later += 300; later > 100*300 {
			t.Fatal("it does not end")
		}
	}

	got, err := c.DeleteThose(t.Context(), "q", waiting...)
	if g := n.Stats("q").Gauges; got != 2*overAPage || err != nil || g.Ready != later || g.Delayed != later {
		t.Errorf("%d were deleted, %d pushed later: %+v, %v", got, later, g, err)
	}
	n.Check()
}

func TestADeletionTakesJobsThatBackOffMeanwhile(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{})
	pushNamed(n, 10, 60_000)
	pushNamed(n, 10, 0)
	n.During = func() {
		n.During = nil
		for _, d := range n.Reserve("q", session, 5) {
			release := queuetest.Settle(command.Release, &d)
			release.Delay = 60_000
			n.Apply(release)
		}
	}

	if got, err := c.DeleteThose(t.Context(), "q", waiting...); got != 20 || err != nil {
		t.Error(got, err)
	}
}

func TestAJobThatFailsAgainIsNotRetriedAgain(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{MaxFailed: 2 * overAPage})
	pushNamed(n, overAPage, 0)
	failReady(n, session)
	n.During = func() {
		if failReady(n, session); len(n.Proposed) > 100 {
			t.Fatal("it does not end")
		}
	}

	got, err := c.RetryAll(t.Context(), "q", queue.Filter{Name: "n"})
	if st := n.Stats("q"); got != overAPage || err != nil || st.Counters.Retried != overAPage {
		t.Errorf("%d were retried: %+v, %v", got, st, err)
	}
	n.Check()
}

func TestAJobThatFailsMeanwhileIsNotDeleted(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{MaxFailed: 2 * overAPage})
	pushNamed(n, overAPage, 0)
	failReady(n, session)
	pushNamed(n, 3, 0)
	n.During = func() { failReady(n, session) }

	got, err := c.DeleteThose(t.Context(), "q", search.Selection{State: queue.IsFailed})
	if g := n.Stats("q").Gauges; got != overAPage || err != nil || g.Failed != 3 {
		t.Errorf("%d were deleted: %+v, %v", got, g, err)
	}
}

func TestADeletionThatIsEndedSaysHowFarItGot(t *testing.T) {
	t.Parallel()
	c, n, _ := queuetest.NewClient(t, queue.Definition{})
	pushNamed(n, overAPage, 0)
	ctx, cancel := context.WithCancel(t.Context())
	n.During = cancel // the fake goes on proposing, so only the next page notices

	if got, err := c.DeleteThose(ctx, "q", waiting...); got != 10_000 || !errors.Is(err, context.Canceled) {
		t.Error(got, err)
	}
}

func TestADeletionTakesJobsThatRanBeforeTimeWasSetBack(t *testing.T) {
	t.Parallel()
	for _, back := range []int64{1000, 3_600_000} {
		c, n, session := queuetest.NewClient(t, queue.Definition{})
		pushNamed(n, 3, 0)
		for _, d := range n.Reserve("q", session, 3) {
			release := queuetest.Settle(command.Release, &d)
			release.Delay = 600_000
			n.Apply(release)
		}
		pushNamed(n, overAPage, 300_000)
		n.SetTime(-back)

		if got, err := c.Count(t.Context(), "q", waiting[0]); got != overAPage+3 || err != nil {
			t.Errorf("%d ms back: %d were counted, %v", back, got, err)
		}
		n.During = func() { n.Now += 2000 } // the time catches up
		if got, err := c.DeleteThose(t.Context(), "q", waiting[0]); got != overAPage+3 || err != nil {
			t.Errorf("%d ms back: %d were deleted, %v", back, got, err)
		}
	}
}

func TestADeletionDoesNotWaitForTheDiskAtEachPage(t *testing.T) {
	t.Parallel()
	const jobs = 4000
	c, n, _ := queuetest.NewClient(t, queue.Definition{})
	for range jobs {
		n.Push("q", strings.Repeat("x", 1000))
	}
	n.Restart()
	file, err := os.Open(n.Path)
	n.OK(err)
	n.OK(errors.Join(unix.Fadvise(int(file.Fd()), 0, 0, unix.FADV_DONTNEED), file.Close()))

	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	var before, after unix.Rusage
	n.OK(unix.Getrusage(unix.RUSAGE_THREAD, &before))
	got, err := c.DeleteThose(t.Context(), "q", waiting...)
	n.OK(unix.Getrusage(unix.RUSAGE_THREAD, &after))

	if after.Inblock == before.Inblock {
		t.Skip("the temporary directory is on no disk")
	}
	if waits := after.Majflt - before.Majflt; got != jobs || err != nil || waits > jobs/10 {
		t.Errorf("%d jobs took %d waits for the disk: %v", got, waits, err)
	}
}
