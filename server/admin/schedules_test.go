package admin

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/server/admin/admintest"
	"pogod/server/api"
)

// scheduled is a Source with schedules, of which a/b is there.
type scheduled struct {
	*fake
	calls []string
	err   error
}

func (s *scheduled) did(what, name string) error {
	s.calls = append(s.calls, what+" "+name)
	if name != "a/b" && s.err == nil {
		return cron.ErrUnknown
	}
	return s.err
}

func (s *scheduled) Schedules(context.Context) ([]api.Schedule, error) {
	return []api.Schedule{{Name: "a/b", Fired: 3, Timezone: "America/Santiago"}}, s.err
}

func (s *scheduled) Next(_ context.Context, name string, n int) ([]time.Time, error) {
	return []time.Time{time.Unix(1767323045, 0).UTC()}, s.did(fmt.Sprint("next ", n), name)
}

func (s *scheduled) Run(_ context.Context, name string) (command.JobID, error) {
	return command.JobID{Millis: 8, Seq: 9}, s.did("run", name)
}

func (s *scheduled) Pause(_ context.Context, name string) error { return s.did("pause", name) }

func (s *scheduled) Resume(_ context.Context, name string) error {
	return s.did("resume", name)
}

func (s *scheduled) Backfill(_ context.Context, name string, from, to time.Time) ([]command.JobID, error) {
	return []command.JobID{{Millis: 8, Seq: 9}}, s.did(fmt.Sprint("backfill ", to.Sub(from)), name)
}

func (s *scheduled) Missed(_ context.Context, name string) ([]time.Time, bool, error) {
	return nil, false, s.did("missed", name)
}

func (s *scheduled) BackfillMissed(_ context.Context, name string, from, to time.Time) ([]command.JobID, error) {
	return nil, s.did(fmt.Sprint("backfill missed ", to.Sub(from)), name)
}

func (s *scheduled) History(_ context.Context, name string) ([]api.RunDetail, error) {
	return nil, s.did("history", name)
}

func TestSchedules(t *testing.T) {
	t.Parallel()
	src := &scheduled{fake: &fake{status: some}}
	s := serve(t, src)
	post := func(path string) string {
		return "POST " + path +
			" HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 0\r\n\r\n"
	}
	from := admintest.SchedulePath("a/b", "backfill") + "?from="
	backfill := from + "2020-01-01T00:00:00Z&to="
	for _, c := range []struct {
		request string
		err     error
		status  int
		body    string // a part of it
		call    string
	}{
		{get("/api/v1/schedules"), nil, 200, `{"schedules":[{"name":"a/b",`, ""},
		{
			get(admintest.SchedulePath("a/b", "next")), nil, 200,
			`{"schedule":"a/b","next":["2026-01-02T03:04:05Z"]}`, "next 10 a/b",
		},
		{get(admintest.SchedulePath("a/b", "next") + "?limit=3"), nil, 200, `"next":`, "next 3 a/b"},
		{get(admintest.SchedulePath("a/b", "next") + "?limit=0"), nil, 400, "a number from 1 to 1000", ""},
		{post(admintest.SchedulePath("a/b", "run")), nil, 200, `{"schedule":"a/b","id":"8-9"}`, "run a/b"},
		{post(admintest.SchedulePath("a/b", "run")), queue.ErrFull, 507, "the queue is full", "run a/b"},
		{post(admintest.SchedulePath("a/b", "pause")), nil, 200, `{"schedule":"a/b","paused":true}`, "pause a/b"},
		{post(admintest.SchedulePath("a/b", "resume")), nil, 200, `{"schedule":"a/b","paused":false}`, "resume a/b"},
		{post(admintest.SchedulePath("a/b", "pause")), cron.ErrChanged, 409, "try again", "pause a/b"},
		{post(admintest.SchedulePath("a/b", "pause")), errors.New("no leader"), 503, "no leader", "pause a/b"},
		{post(admintest.SchedulePath("c", "pause")), nil, 404, "there is no schedule with this name", "pause c"},
		{get(admintest.SchedulePath("a/b", "run")), nil, 405, "POST", ""},
		{post(admintest.SchedulePath("a/b", "run")), cron.ErrRefused, 409, "not pushed", "run a/b"},
		{get(admintest.SchedulePath("a/b", "history")), nil, 200, `{"schedule":"a/b","runs":[]}`, "history a/b"},
		{post(backfill + "2020-01-02T00:00:00Z"), nil, 200, `"ids":["8-9"]`, "backfill 24h0m0s a/b"},
		{post(backfill + "2020-01-02T00:00:00Z"), cron.ErrRange, 400, "at most 1000", "backfill 24h0m0s a/b"},
		{post(backfill + "2020-01-01"), nil, 200, `"ids"`, "backfill 26h59m59s a/b"}, // 3 hours behind UTC
		{post(backfill + "2020-01-01T09:00"), nil, 200, `"ids"`, "backfill 12h0m0s a/b"},
		{post(from + "2020-09-06&to=2020-09-06"), nil, 200, `"ids"`, "backfill 22h59m59s a/b"}, // it has no midnight
		{post(backfill + "01/02/2020"), nil, 400, "to must be a day or a time", ""},
		{post(backfill + "2999-01-01"), nil, 400, "must be past times", ""},
		{post(backfill + "2019-01-01T00:00:00Z"), nil, 400, "the earlier first", ""},
		{post(backfill + "2999-01-01T00:00:00Z"), nil, 400, "must be past times", ""},
		{get("/api/v1/schedules/a"), nil, 404, "nothing at this path", ""},
		{get("/api/v1/schedulesque"), nil, 404, "nothing at this path", ""},
	} {
		src.calls, src.err = nil, c.err
		r, body := send(t, s, c.request)
		if r.StatusCode != c.status || !strings.Contains(body, c.body) || strings.Join(src.calls, "") != c.call {
			t.Errorf("%.60q: %d %s %q", c.request, r.StatusCode, body, src.calls)
		}
	}

	// What a page of elsewhere can send unasked changes nothing.
	src.calls = nil
	r, _ := send(t, s, "POST "+admintest.SchedulePath("a/b",
		"run")+" HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n")
	if r.StatusCode < 400 || len(src.calls) > 0 {
		t.Error(r.StatusCode, src.calls)
	}
}

type lagging struct{ *scheduled }

func (lagging) CatchUp(context.Context) error { return context.DeadlineExceeded }

func TestANodeThatCannotCatchUpRefusesABackfill(t *testing.T) {
	t.Parallel()
	node := lagging{&scheduled{fake: &fake{}}}
	s := serve(t, node)
	for _, path := range []string{api.BackfillSchedule.At("a/b"), api.BackfillMissedSlots.At("a/b")} {
		r, body := send(t, s, request("POST", path+"?from=2020-01-01&to=2020-01-02", asJSON, ""))
		if r.StatusCode != 503 || !strings.Contains(body, `"not_accepted":true`) || node.calls != nil {
			t.Error(path, r.StatusCode, body, node.calls)
		}
	}
}
