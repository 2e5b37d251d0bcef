package queues

import (
	"slices"
	"testing"
	"time"

	"pogod/internal/lists"
	"pogod/server/api"
)

func TestQueuesAreRankedByTheirWait(t *testing.T) {
	t.Parallel()
	since := func(second int64) *time.Time { return new(time.Unix(second, 0)) }
	all := []*api.Queue{
		{Queue: "idle"},
		{Queue: "failing", Failed: 900},
		{Queue: "paused", Pending: 1, WaitingSince: since(1), Paused: true},
		{Queue: "full", Pending: 500, WaitingSince: since(3)},
		{Queue: "behind", Pending: 1, WaitingSince: since(2)},
	}

	slices.SortFunc(all, byWait)

	got := lists.Map(all, func(q *api.Queue) string { return q.Queue })
	if want := []string{"behind", "full", "paused", "failing", "idle"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
