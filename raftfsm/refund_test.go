package raftfsm_test

import (
	"testing"

	"pogod/internal/command"
	"pogod/queue"
)

func TestAJobThatIsGivenBackUsesNoRate(t *testing.T) {
	t.Parallel()
	for _, limits := range []queue.Limits{{Rate: weekly}, {GroupRate: weekly}} {
		for level, refunds := range map[uint64]bool{2: false, command.MaxLevel(): true} {
			q := newIdleQueue(t, level, limits)
			q.time += 8 * dayMillis
			if !q.startsJob() {
				t.Fatal("no job starts after a week")
			}

			job := q.held(q.session)[0]
			q.leader(command.Command{
				Op: command.Release, Queue: "q", Job: job.Job, Lease: job.Lease, Cause: command.Unstarted,
			})
			if got := q.startsJob(); got != refunds {
				t.Errorf("%+v at level %d: a job starts in its place: %v", limits, level, got)
			}
			if q.startsJob() {
				t.Errorf("%+v at level %d: one more starts", limits, level)
			}
		}
	}
}
