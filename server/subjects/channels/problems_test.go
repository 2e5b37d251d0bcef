package channels

import (
	"context"
	"strings"
	"testing"
	"time"

	"pogod/queue"
	"pogod/queue/search"
)

// webhooks has one job in a state.
type webhooks struct {
	gauges queue.Gauges
	state  queue.JobState
	reason string
}

func (w webhooks) Seen(string) ([]queue.Stats, error) { return []queue.Stats{{Gauges: w.gauges}}, nil }

func (w webhooks) List(_ context.Context, _ string, which search.Selection, _ queue.Position, _ int) (
	jobs []*queue.Job, _ queue.Position, _ error,
) {
	if which.State == w.state {
		jobs = append(jobs, &queue.Job{Reason: w.reason})
	}
	return jobs, queue.Position{}, nil
}

func TestWebhooksThatAreRetriedAreNamed(t *testing.T) {
	t.Parallel()
	for waiting, want := range map[webhooks]string{
		{queue.Gauges{Delayed: 2, Ready: 1}, queue.IsDelayed, "502"}: "3 wait in the queue pogod-webhooks: 502",
		{queue.Gauges{Reserved: 1}, queue.IsReserved, "no answer"}:   "1 wait in the queue pogod-webhooks: no answer",
		{queue.Gauges{Reserved: 1}, queue.IsReserved, ""}:            "",
	} {
		s := New(Config{Queues: waiting})
		s.Check(t.Context(), time.Now())

		got := ""
		for _, p := range s.Problems() {
			got += new(p.Doc(false)).Finding().Text
		}
		if (got == "") != (want == "") || !strings.HasSuffix(got, want) {
			t.Errorf("%+v: %q", waiting, got)
		}
	}
}
