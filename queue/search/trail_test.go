package search_test

import (
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
	"pogod/queue/search"
)

func TestASearchFollowsATrailAndAChangeDoesNot(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{})
	n.add("other", queue.IsFailed, "other", "", command.Options{})
	ids := []command.JobID{n.add("x", queue.IsFailed, "a", "", command.Options{})}
	for i := range 2 {
		ids = append(ids, n.Apply(&command.Command{Op: command.RetryFailed, Queue: "x", Job: ids[i]}).Job)
		n.Apply(queuetest.Settle(command.Fail, &n.Reserve("x", n.session, 1)[0]))
	}

	for _, old := range ids[:2] {
		q := search.Query{ID: old, States: []queue.JobState{queue.IsFailed}}
		jobs, p, err := n.Search(t.Context(), q, nil, 9)
		if err != nil || len(jobs) != 1 || jobs[0].ID != ids[2] || p.Scanned != 1 {
			t.Errorf("%s finds %+v, %+v, %v", old, jobs, p, err)
		}
		if changed, _, err := n.Change(t.Context(), search.RetryJobs, q, nil); err != nil || changed.Count != 0 {
			t.Errorf("%s changes %+v, %v", old, changed, err)
		}
	}
}
