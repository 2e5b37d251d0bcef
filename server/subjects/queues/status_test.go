package queues

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"pogod/internal/lists"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/subjects"
)

// lagging belongs to a node that never applies its own last write.
type lagging struct{ QueueStatus }

func (lagging) Queues(ctx context.Context) ([]api.Queue, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

func (lagging) QueuesNow() ([]api.Queue, error) { return []api.Queue{{Queue: "mail", Pending: 3}}, nil }

func TestANodeThatLagsShowsWhatItHasAndSaysSo(t *testing.T) {
	t.Parallel()
	s := New(Config{
		Status: lagging{}, Unserved: func() []string { return nil }, Restored: func() string { return "" },
	})
	synctest.Test(t, func(t *testing.T) {
		var doc api.Status
		err := s.Status(t.Context(), &doc)
		if found := s.Problems(); err != nil || len(doc.Queues) != 1 || len(found) != 1 || found[0].Kind != lags {
			t.Errorf("queues %+v, problems %+v: %v", doc.Queues, found, err)
		}
		if time.Sleep(lagsFor); len(s.Problems()) > 0 {
			t.Error("the problem outlasts the lag")
		}

		doc.Read.Consistent = true
		if err := s.Status(t.Context(), &doc); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("a consistent status, while its own writes are missing: %v", err)
		}
	})
}

func TestQueuesThatAreNotWell(t *testing.T) {
	t.Parallel()
	long, short := time.Now().Add(-2*time.Hour), time.Now().Add(-time.Minute)
	s := &subject{}
	s.judge([]api.Queue{
		{Queue: "well", Pending: 9, WaitingSince: &short},
		{Queue: "mail", Failed: 3},
		{Queue: queue.BenchName(1), Failed: 3},
		{Queue: "just", Pending: 1, WaitingSince: &short, Paused: true},
		{Queue: "night", Pending: 2, WaitingSince: &long, Paused: true, PausedUntil: new(time.Unix(0, 0).UTC())},
	})

	got := lists.Map(s.ofCounts.Get(), func(p subjects.Problem) string {
		return fmt.Sprint(p.Doc(false).Level, " ", p.Note())
	})
	want := []string{
		`warning queue “mail” has 3 failed jobs: "pogod queue reasons mail"`,
		`hint queue “just” is paused: "pogod queue resume just"`,
		"warning queue “night” is paused until 1970-01-01T00:00:00Z, and 2 of its jobs wait",
	}
	if !slices.EqualFunc(got, want, strings.HasPrefix) {
		t.Errorf("%q", got)
	}

	if s.judge(slices.Repeat([]api.Queue{{Queue: "q", Failed: 1}}, 50)); len(s.ofCounts.Get()) != api.MostNamed+1 {
		t.Error(len(s.ofCounts.Get()), "problems")
	}
}
