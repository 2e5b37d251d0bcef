package admin

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"pogod/queue"
	"pogod/queue/search"
	"pogod/server/admin/admintest"
	"pogod/server/api"
	"pogod/server/subjects/jobs"
)

var someProgress = search.Progress{
	Scanned: 7, Total: 9, Until: queue.Mark{Counter: 6, Time: 5},
	Next: &search.Cursor{
		State: queue.IsFailed, After: queue.Position{Place: 3, Seq: 4}, Until: queue.Mark{Counter: 6, Time: 5},
	},
}

// queryText shows what a handler has made of a request.
func queryText(q search.Query, from *search.Cursor) string {
	text := fmt.Sprint(q.States)
	for _, part := range []string{q.Queue, q.Name, q.Tag, q.Text, q.Reason, q.ReasonKey, q.Words} {
		text += "|" + part
	}
	return fmt.Sprint(text, " ", q.ID, " ", q.Unnamed, " ", from)
}

type searcher struct{ *queued }

func (q *queued) Searcher() jobs.Searcher { return searcher{q} }

func (q searcher) Search(
	_ context.Context, asked search.Query, from *search.Cursor, limit int,
) ([]search.Found, search.Progress, error) {
	j := &queue.Job{Payload: fmt.Append(nil, queryText(asked, from), " ", limit), Reason: "boom\n#0 stack"}
	return []search.Found{{Job: j, Queue: "mail", MaxAttempts: 3}}, someProgress, q.err
}

func (q searcher) Count(context.Context, search.Query, *search.Cursor) (uint64, search.Progress, error) {
	return 2, someProgress, q.err
}

func (q searcher) Contents(context.Context, search.Query, *search.Cursor) (search.Contents, search.Progress, error) {
	return search.Contents{Count: 3, Names: search.Shares{"a": 1, "b": 2}}, someProgress, q.err
}

func (q searcher) Reasons(_ context.Context, of search.Query) (search.Reasons, error) {
	line := of.Queue + of.Name
	if of.Unnamed {
		line += ", unnamed"
	}
	return search.Reasons{Groups: []search.Reason{{Key: "k", Line: line, Count: 2, Newest: 1000}}}, q.err
}

func (q searcher) Change(
	_ context.Context, a search.Action, asked search.Query, from *search.Cursor,
) (search.Changed, search.Progress, error) {
	return search.Changed{Count: 2, Skipped: 1}, someProgress, q.did("change %d %s", a, queryText(asked, from))
}

func (q *queued) RunVersion(_ context.Context, name, id, _ string, timesOut bool) (uint64, error) {
	if timesOut {
		return 1, q.did("time out %s [%s]", name, id)
	}
	return 1, q.did("run %s [%s]", name, id)
}

func TestSearchRequests(t *testing.T) {
	t.Parallel()
	find := func(query string) string { return get(api.SearchJobs.Path + query) }
	post := func(what, body string) string { return request("POST", api.SearchJobs.Path+what, asJSON, body) }
	const progress = `"scanned":7,"total":9,"next_cursor":"failed.3-4.5-6"`

	node := &queued{fake: &fake{}}
	s := serve(t, node)
	for _, c := range []struct {
		request    string
		code       int
		want, call string // a part of the answer; what was done
	}{
		{find(""), 200, `"max_attempts":3,"reason":"boom","stopping":false,"worker":"","group":"","waits_for":"",`, ""},
		{find(""), 200, `"step_count":0,"awaits":null}],` + progress, ""},
		{find("?queue=a&name=b&tag=c&text=d&error=e&q=+g+h+&state=Failed"), 200, `"[failed]|a|b|c|d|e||g h `, ""},
		{find("?reason=2hcd0xq7tfn5s"), 200, `|2hcd0xq7tfn5s|`, ""},
		{find("?q=+1763849472123-57:60+"), 200, "| 1763849472123-57 false", ""},
		{find("?id=1-2&unnamed=1&limit=9&cursor=ready.3-4.5-6"), 200, "| 1-2 true ready.3-4.5-6 9", ""},
		{find("?q=2026-12"), 200, "|2026-12 0-0 ", ""},
		{find("?q=+"), 400, "q must be more than spaces", ""},
		{find("?tag="), 400, "tag must not be empty", ""},
		{find("?tags=a"), 400, `unknown parameter \"tags\"`, ""},
		{find("?id=0-0"), 400, "id must be", ""},
		{find("?name=a&unnamed=1"), 400, "unnamed must be", ""},
		{find("?state=failed&cursor=ready.3-4.5-6"), 400, "cursor must be", ""},
		{find("/count?q=a"), 200, `{"count":2,"left_out":0,` + progress + `,"until":"5-6"}`, ""},
		{find("/reasons?queue=a&name=b"), 200, `{"reasons":[{"key":"k","reason":"ab","count":2,`, ""},
		{find("/reasons?queue=a&unnamed=1"), 200, `"reason":"a, unnamed"`, ""},
		{find("/reasons?tags=a"), 400, "unknown parameter", ""},
		{find("/reasons?state=ready"), 400, "state must be failed", ""},
		{find("/count?contents=1"), 200, `"names":[{"text":"b","count":2},{"text":"a","count":1}]`, ""},
		{find("/count?since=2025-03-01+12:00%2B01"), 200, `"since":"2025-03-01T11:00:00Z"`, ""},
		{find("/count?since=1h&cursor=ready.3-4.5-6"), 400, "since must be a time beside", ""},
		{find("?since=yesterday"), 400, "since must be", ""},
		{find("?since=1970-01-01"), 400, "after 1970", ""},
		{find("?before=1970-01-01"), 400, "before must be", ""},
		{find("?reason=timeout"), 400, "reason must be a key", ""},
		{find("?name_contains=a&unnamed=1"), 400, "unnamed must be", ""},

		{
			post("/retry", `{"state":"failed","name":"a","until":"1-2","cursor":null}`), 200,
			`{"count":2,"skipped":1,"left_out":0,` + progress, "change 0 [failed]||a||||| 0-0 false failed.0-0.1-2",
		},
		{post("/delete", `{"state":"ready","unnamed":true}`), 200, "", "change 1 [ready]||||||| 0-0 true <nil>"},
		{post("/run", `{"state":"delayed"}`), 200, "", "change 2 [delayed]||||||| 0-0 false <nil>"},
		{
			post("/run", `{"state":"delayed","time_out_waits":true}`), 200, "",
			"change 4 [delayed]||||||| 0-0 false <nil>",
		},
		{post("/run", `{"state":"delayed","time_out_waits":"soon"}`), 400, "time_out_waits must be", ""},
		{post("/delete", `{"state":"delayed","time_out_waits":true}`), 400, "time_out_waits", ""},
		{post("/run", `{"state":"failed"}`), 400, "state must be delayed", ""},
		{post("/delete", `{"queue":"mail"}`), 400, "state is required", ""},
		{post("/delete", `{"state":"ready","queue":null}`), 400, "is no string", ""},
		{post("/delete", `{"state":"ready","queue":""}`), 400, "queue must not be empty", ""},
		{post("/delete?queue=mail", `{"state":"ready"}`), 400, "in the body", ""},
		{post("/delete", `{"state":"ready","until":"1-2","cursor":"ready.3-4.5-6"}`), 400, "the same until", ""},
		{post("/delete", `{"state":"ready","q":"a: 1","wide":"very"}`), 400, "wide must be", ""},
		{post("/delete", ""), 400, "must be an object", ""},
		{post("/delete", `{"state":"ready","tag":"a","tag":"b"}`), 400, "only once", ""},
		{post("/delete", `{"state":"ready","before":"60","until":"1-2"}`), 400, "before must be a time beside", ""},
		{
			request("POST", admintest.QueuePath("a", "failed", "retry"), asJSON, `{"tag":"a","tag":"b"}`), 400,
			"only once", "",
		},
		{
			request("DELETE", admintest.QueuePath("a", "jobs", "1-2")+"?state=failed", asJSON, ""), 400,
			"takes no filter", "",
		},
	} {
		node.calls = nil
		r, body := send(t, s, c.request)
		if r.StatusCode != c.code || !strings.Contains(body, c.want) || strings.Join(node.calls, ",") != c.call {
			t.Errorf("%q: %d %s, done: %q", c.request, r.StatusCode, body, node.calls)
		}
	}
}

func TestChangeOfManyReportsAFullQueue(t *testing.T) {
	t.Parallel()
	s := serve(t, &queued{fake: &fake{}, err: queue.ErrFull})
	r, body := send(t, s, request("POST", api.SearchJobs.Path+"/retry", asJSON, `{"state":"failed"}`))
	if r.StatusCode != 507 || !strings.Contains(body, `"count":2,`) || !strings.Contains(body, `"until":"5-6"`) {
		t.Error(r.StatusCode, body)
	}
}

func TestChangesOfManyLogTheirFilter(t *testing.T) {
	t.Parallel()
	var log bytes.Buffer
	s, headers := serveComplete(t, newComplete(false, nil), &log)
	as := headers[api.RoleOperate]
	send(t, s, request("POST", api.SearchJobs.Path+"/delete", as, `{"state":"failed","queue":"mail","until":"1-2"}`))
	send(t, s, request("DELETE", admintest.QueuePath("mail", "failed")+"?name=Send", as, ""))
	if err := s.Shutdown(t.Context()); err != nil {
		t.Fatal(err)
	}

	for _, want := range []string{`filter="queue=mail&state=failed" count=2 skipped=1`, `filter="name=Send"`} {
		if !strings.Contains(log.String(), want) {
			t.Errorf("no %s in\n%s", want, &log)
		}
	}
}

// spread is a node whose jobs are in so many queues.
type spread struct {
	*viewed
	queues   int
	searches atomic.Int64
}

type spreadSearcher struct {
	jobs.Searcher
	*spread
}

func (s *spread) Searcher() jobs.Searcher { return spreadSearcher{spread: s} }

func (s spreadSearcher) Search(
	context.Context, search.Query, *search.Cursor, int,
) ([]search.Found, search.Progress, error) {
	return nil, search.Progress{Queues: s.queues, Scanned: uint64(s.searches.Add(1))}, nil
}

// It does not run in parallel, because the changes of other tests would count too.
func TestFirstPagesOfManyQueuesAreSharedUntilAChange(t *testing.T) {
	const fewQueues = 100
	first := api.SearchJobs.Path + "?state=failed"
	many := &spread{viewed: newViewed(), queues: fewQueues + 1}
	few := &spread{viewed: newViewed(), queues: fewQueues}
	servers := map[*spread]*Server{many: serve(t, many), few: serve(t, few)}
	searches := func(node *spread, path string, times int) int64 {
		before := node.searches.Load()
		for range times {
			if r, body := send(t, servers[node], get(path)); r.StatusCode != 200 {
				t.Fatal(path, r.StatusCode, body)
			}
		}
		return node.searches.Load() - before
	}

	begin := time.Now()
	if n := searches(many, first, 5); n > 1+int64(time.Since(begin)/time.Second) {
		t.Errorf("%d searches in %s", n, time.Since(begin))
	}
	send(t, servers[many], request("POST", admintest.QueuePath("Q01", "pause"), asJSON, ""))
	if searches(many, first, 1) != 1 || searches(many, api.SearchJobs.Path+"?state=ready", 1) != 1 {
		t.Error("a page was shared after a change, or with another filter")
	}

	if searches(few, first, 2) != 2 {
		t.Error("a page of few queues was shared")
	}
	for _, more := range []string{"&limit=51", "&queue=mail", "&cursor=" + someProgress.Next.String()} {
		if searches(many, first+more, 2) != 2 {
			t.Errorf("a page with %s was shared", more)
		}
	}
}
