package search_test

import (
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
	"pogod/queue/search"
)

// A job that was released while cluster time was ahead is stuck after the reset. Only "run now" frees it.
func TestChangeTakesJobsFromBeforeTimeWasSetBack(t *testing.T) {
	t.Parallel()
	const leap = int64(24 * time.Hour / time.Millisecond)
	n := newSearchNode(t, queue.Definition{})
	n.Now += leap
	n.add("x", queue.IsReady, "stuck", "", command.Options{})
	release := queuetest.Settle(command.Release, &n.Machine.Reserve("x", n.session, 1)[0])
	release.Delay = 1000
	n.Apply(release)
	n.Now -= leap

	q := inState(queue.IsDelayed)
	q.Text = "stuck"
	counted, until := n.counted(q)
	if got := n.changed(search.RunJobs, q, until, func() {}); counted != 1 || got.Count != 1 {
		t.Errorf("counted %d, changed %+v", counted, got)
	}
}
