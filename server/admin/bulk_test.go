package admin

import (
	"context"
	"encoding/json"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/search"
	"pogod/server/api"
)

// timed is a Source whose work on many jobs answers, as its count, how many hours it was given.
type timed struct{ *complete }

func hoursLeft(ctx context.Context) (uint64, error) {
	end, _ := ctx.Deadline()
	return uint64(max(time.Until(end).Round(time.Hour)/time.Hour, 0)), nil
}

func (timed) Clear(ctx context.Context, _ string) (uint64, error)       { return hoursLeft(ctx) }
func (timed) PurgeFailed(ctx context.Context, _ string) (uint64, error) { return hoursLeft(ctx) }

func (timed) RetryAll(ctx context.Context, _ string, _ queue.Filter) (uint64, error) {
	return hoursLeft(ctx)
}

func (timed) Count(ctx context.Context, _ string, _ search.Selection) (uint64, error) {
	return hoursLeft(ctx)
}

func (timed) DeleteThose(ctx context.Context, _ string, _ ...search.Selection) (uint64, error) {
	return hoursLeft(ctx)
}

func (timed) RetryThese(ctx context.Context, _ string, _ []command.JobID) (n, skipped uint64, err error) {
	n, err = hoursLeft(ctx)
	return n, 0, err
}

func TestWorkOnManyJobsMayTakeADay(t *testing.T) {
	t.Parallel()
	s := serve(t, timed{newComplete(false, nil)})

	for _, c := range []struct{ method, path, body string }{
		{"DELETE", "/jobs", ""},
		{"DELETE", "/jobs?name=n", ""},
		{"GET", "/jobs/count?state=ready", ""},
		{"DELETE", "/failed", ""},
		{"DELETE", "/failed?name=n", ""},
		{"POST", "/failed/retry", `{"name":"n"}`},
		{"POST", "/jobs/1-2/children/retry", `{"name":"step"}`},
	} {
		_, body := send(t, s, request(c.method, api.ListQueues.Path+"/mail"+c.path, asJSON, c.body))
		var hours api.Removed
		if err := json.Unmarshal([]byte(body), &hours); err != nil || hours.Count != 24 {
			t.Errorf("%s %s: %s", c.method, c.path, body)
		}
	}
}
