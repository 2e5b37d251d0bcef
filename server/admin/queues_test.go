package admin

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuejson"
	"pogod/queue/search"
	"pogod/server/admin/admintest"
	"pogod/server/api"
)

// queued is a Source with queues, of which mail has jobs that have failed. It notes what
// it is asked to change.
type queued struct {
	*fake
	mu    sync.Mutex
	calls []string
	err   error
}

func (q *queued) did(format string, args ...any) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.calls = append(q.calls, fmt.Sprintf(format, args...))
	return q.err
}

func (q *queued) Queues(context.Context) ([]api.Queue, error) {
	return []api.Queue{{Queue: "mail", Pending: 2, PausedNames: []queuejson.PausedName{}}}, q.err
}

func (q *queued) Queue(_ context.Context, name string) (api.Queue, error) {
	if name == "nowhere" {
		return api.Queue{}, queue.ErrUnknownQueue
	}
	return api.Queue{Queue: name, PausedNames: []queuejson.PausedName{}}, q.err
}

func (q *queued) failedPage(name string, f queue.Filter, before uint64, limit int) ([]*queue.Job, uint64, error) {
	if before == 77 {
		return nil, 0, nil
	}
	return []*queue.Job{
		{
			ID:      command.JobID{Millis: 5, Seq: 6},
			Payload: []byte(fmt.Sprint(name, " ", before, " ", limit, chosenText(f))), Reason: "boom",
			EndedAt: 1767323045000, Attempts: 3, Output: "o",
		},
		{ID: command.JobID{Millis: 3, Seq: 4}, First: command.JobID{Millis: 1, Seq: 2}},
	}, 77, nil
}

func (q *queued) List(
	_ context.Context, name string, which search.Selection, after queue.Position, limit int,
) ([]*queue.Job, queue.Position, error) {
	if q.err != nil {
		return nil, queue.Position{}, q.err
	}
	state := which.State
	if state == queue.IsFailed {
		jobs, next, err := q.failedPage(name, which.Filter, after.Place, limit)
		return jobs, queue.Position{Place: next}, err
	}
	j := &queue.Job{
		State: state, ID: command.JobID{Millis: 1767323045000, Seq: 6},
		Payload: []byte(fmt.Sprint(name, " ", state, " ", after, " ", limit, chosenText(which.Filter))), Attempts: 1,
	}
	switch state {
	case queue.IsDelayed:
		j.DueAt = 1767323046000
	case queue.IsReserved:
		j.ReservedAt, j.Worker = 1767323047000, "jobs"
	}
	if after.Place == 77 {
		return []*queue.Job{j}, queue.Position{}, nil
	}
	return []*queue.Job{j}, queue.Position{Place: 77, Seq: 78}, nil
}

func (q *queued) RetryAll(_ context.Context, name string, f queue.Filter) (uint64, error) {
	return 4, q.did("retry all %s %q %s", name, f.Reason, f.Age)
}

func (q *queued) Pause(_ context.Context, name string) error { return q.did("pause %s", name) }

func (q *queued) Resume(_ context.Context, name string) error { return q.did("resume %s", name) }

func (q *queued) Remove(_ context.Context, name string) error { return q.did("remove %s", name) }

func (q *queued) Clear(_ context.Context, name string) (uint64, error) {
	return 5, q.did("clear %s", name)
}

func (q *queued) DeleteVersion(_ context.Context, name, id, _ string) (bool, error) {
	return id == "7-7", q.did("delete %s %s", name, id)
}

func (q *queued) DeleteThose(_ context.Context, name string, which ...search.Selection) (n uint64, err error) {
	for _, w := range which {
		err = q.did("delete %s %s%s", name, w.State, chosenText(w.Filter))
	}
	return 3, err
}

func (q *queued) Count(context.Context, string, search.Selection) (uint64, error) { return 3, q.err }

func (q *queued) Job(_ context.Context, _, id string) (*queue.Job, error) {
	if job, ok := command.ParseJobID(id); ok {
		return &queue.Job{ID: job}, q.err
	}
	return nil, queue.ErrNoJob
}

func (q *queued) Follow(ctx context.Context, name, id string) (*queue.Job, *queue.Trail, error) {
	if id == "0-0" {
		return nil, nil, queue.ErrNoJob
	}
	j, err := q.Job(ctx, name, id)
	return j, &queue.Trail{}, err
}

func (q *queued) Rerun(_ context.Context, name, id string) (command.JobID, error) {
	return command.JobID{Millis: 8, Seq: 9}, q.did("rerun %s %s", name, id)
}

func (q *queued) Correct(_ context.Context, name, id string, _ []byte) (command.JobID, error) {
	return command.JobID{Millis: 8, Seq: 9}, q.did("correct %s %s", name, id)
}

func (q *queued) PushWith(_ context.Context, name string, payload []byte, o client.PushOptions) (client.Pushed, error) {
	text := string(payload)
	if len(text) > 100 {
		text = strconv.Itoa(len(text)) + " bytes"
	}
	return client.Pushed{ID: command.JobID{Millis: 8, Seq: 9}}, q.did("push %s %q %s", name, text, o.Delay)
}

func (q *queued) RetryFailed(_ context.Context, name, id string) (command.JobID, error) {
	return command.JobID{Millis: 8, Seq: 9}, q.did("retry %s %s", name, id)
}

func (q *queued) ForgetFailed(_ context.Context, name, id string) (uint64, error) {
	if id == "0-0" {
		return 0, nil
	}
	return 1, q.did("forget %s %s", name, id)
}

func (q *queued) PurgeFailed(_ context.Context, name string) (uint64, error) {
	return 3, q.did("purge %s", name)
}

func (q *queued) FailedReasons(
	_ context.Context, name string, f queue.Filter, _ time.Time,
) ([]search.ReasonGroup, error) {
	return []search.ReasonGroup{
		{Reason: name + chosenText(f), Count: 7, Oldest: 1000, Newest: 2000, Job: command.JobID{Millis: 5, Seq: 6}},
	}, q.err
}

// chosenText says what a filter means; "": all.
func chosenText(f queue.Filter) string {
	if f == (queue.Filter{}) {
		return ""
	}
	return fmt.Sprintf(" of %q after %s%s%s", f.Reason, f.Age, f.Tag, f.Text)
}

// request is one with a body that its length tells of, unless it is empty.
func request(method, path, headers, body string) string {
	if body != "" {
		headers += "Content-Length: " + strconv.Itoa(len(body)) + "\r\n"
	}
	return method + " " + path + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n" + body
}

// This test is long because it has a row for each request about queues, good or wrong.
func TestQueues(t *testing.T) {
	t.Parallel()
	jobs, failedPath := api.ListQueues.Path+"/mail/jobs", api.ListQueues.Path+"/mail/failed"
	const pushed = `{"queue":"mail","id":"8-9"}`
	for _, c := range []struct {
		name, request string
		code          int
		want, call    string // a part of the answer; what was done, "": nothing
	}{
		{"list", get(api.ListQueues.Path), 200, `{"queues":[{"queue":"mail",`, ""},
		{"one", get(api.ListQueues.Path + "/mail"), 200, `{"queue":"mail","ready":false,`, ""},
		{"one unknown", get(api.ListQueues.Path + "/nowhere"), 404, "queue nowhere: the queue is not declared", ""},
		{"one with a name to escape", get(admintest.QueuePath("å%2f?#")), 200, `{"queue":"å%2f?#",`, ""},
		{"one whose name is two dots", get(admintest.QueuePath("..")), 200, `{"queue":"..",`, ""},
		{
			"remove", request("DELETE", api.ListQueues.Path+"/mail", asJSON, ""), 200,
			`{"queue":"mail","removed":true}`, "remove mail",
		},
		{"head", request("HEAD", api.ListQueues.Path+"/mail", "", ""), 200, "", ""},
		{"peek", get(jobs), 200, `{"queue":"mail","state":"ready","jobs":[{"id":"1767323045000-6","queue":"mail",` +
			`"name":"","group":"","state":"ready","version":"0.ready.1","waits_for":"",` +
			`"payload":"mail ready 0-0 100",` +
			`"pushed_at":"2026-01-02T03:04:05Z",`, ""},
		{"peek has more", get(jobs), 200, `}],"next_cursor":"77-78"}`, ""},
		{
			"peek at delayed ones", get(jobs + "?state=delayed"), 200,
			`"attempts":1,"due_at":"2026-01-02T03:04:06Z",`, "",
		},
		{
			"peek at reserved ones", get(jobs + "?state=reserved"), 200,
			`"reserved_at":"2026-01-02T03:04:07Z","worker":"jobs",`, "",
		},
		{"peek at the next", get(jobs + "?cursor=77-78"), 200, `77-78 100"`, ""},
		{"peek at the last", get(jobs + "?cursor=77-78"), 200, `}],"next_cursor":null}`, ""},
		{
			"peek at lost ones", get(jobs + "?state=lost"), 400,
			"state must be ready, delayed, reserved, failed or completed", "",
		},
		{
			"peek by filter", get(jobs + "?state=completed&tag=T&text=X&before=2"), 200,
			`mail completed 0-0 100 of \"\" after 2sTX`, "",
		},
		{"count", get(jobs + "/count?tag=T"), 200, `{"queue":"mail","count":6}`, ""},
		{"peek at two", get(jobs + "?state=ready&state=delayed"), 400, "given only once", ""},
		{"peek cursor null", get(jobs + "?cursor=null"), 400, "cursor must be the next_cursor of a page", ""},
		{"peek cursor twice", get(jobs + "?cursor=1-2&cursor=1-2"), 400, "given only once", ""},
		{"peek at some", get(jobs + "?limit=7"), 200, `"payload":"mail ready 0-0 7"`, ""},
		{"peek at none", get(jobs + "?limit=0"), 400, "limit must be a number from 1 to 1000", ""},
		{"failed", get(api.ListQueues.Path + "/mail/failed"), 200, `{"queue":"mail","failed":[` +
			`{"id":"5-6","queue":"mail","original_id":"5-6","payload":"mail 0 100","reason":"boom",` +
			`"failed_at":"2026-01-02T03:04:05Z","attempts":3,"output":"o","name":"","group":"","origin":null},` +
			`{"id":"3-4","queue":"mail","original_id":"1-2",`, ""},
		{"failed next", get(api.ListQueues.Path + "/mail/failed?limit=1&cursor=5"), 200, `"mail 5 1"`, ""},
		{"failed cursor", get(api.ListQueues.Path + "/mail/failed"), 200, `"next_cursor":"77"}`, ""},
		{
			"failed by reason", get(api.ListQueues.Path + "/mail/failed?error=a%20b&before=1.5"), 200,
			`"mail 0 100 of \"a b\" after 1.5s"`, "",
		},
		{
			"failed before?", get(api.ListQueues.Path + "/mail/failed?before=NaN"), 400,
			"before must be a number of seconds from 0 to", "",
		},
		{
			"reasons", get(api.ListQueues.Path + "/mail/failed/reasons"), 200,
			`{"queue":"mail","reasons":[{"reason":"mail",` +
				`"count":7,"oldest_at":"1970-01-01T00:00:01Z","newest_at":"1970-01-01T00:00:02Z","newest_id":"5-6",` +
				`"key":"","label":""}]}`, "",
		},
		{
			"purge some", request("DELETE", api.ListQueues.Path+"/mail/failed?error=x", asJSON, ""), 200,
			`{"queue":"mail","count":3}`, `delete mail failed of "x" after 0s`,
		},
		{
			"purge some?", request("DELETE", api.ListQueues.Path+"/mail/failed?before=soon", asJSON, ""), 400,
			"before must be", "",
		},
		{
			"failed last", get(api.ListQueues.Path + "/mail/failed?cursor=77"), 200,
			`{"queue":"mail","failed":[],"next_cursor":null}`, "",
		},
		{
			"failed limit", get(api.ListQueues.Path + "/mail/failed?limit=1001"), 400,
			"limit must be a number from 1 to 1000", "",
		},
		{"failed limit 0", get(api.ListQueues.Path + "/mail/failed?limit=0"), 400, "", ""},
		{"failed limit twice", get(api.ListQueues.Path + "/mail/failed?limit=1&limit=2"), 400, "given only once", ""},
		{
			"failed cursor null", get(api.ListQueues.Path + "/mail/failed?cursor=null"), 400,
			"cursor must be the next_cursor of a page, which is null on the last page", "",
		},
		{"failed cursor empty", get(api.ListQueues.Path + "/mail/failed?cursor="), 400, "", ""},
		{"failed cursor +1", get(api.ListQueues.Path + "/mail/failed?cursor=%2B1"), 400, "", ""},

		{"push", request("POST", jobs, asJSON, `{"payload":"{\"a\":1}"}`), 200, pushed, `push mail "{\"a\":1}" 0s`},
		{"push empty", request("POST", jobs, asJSON, `{"payload":""}`), 200, pushed, `push mail "" 0s`},
		{
			"push later", request("POST", jobs, asJSON, ` {"delay": 1.5, "payload": "\u00e9\ud83d\ude00\\ud800"} `),
			200, pushed, `push mail "é😀\\ud800" 1.5s`,
		},
		{
			"push in ten years", request("POST", jobs, asJSON, `{"payload":"a","delay":315360000}`), 200, pushed,
			`push mail "a" 87600h0m0s`,
		},
		{
			"push much", request("POST", jobs, asJSON, `{"payload":"`+strings.Repeat("x", 16<<20)+`"}`), 200, pushed,
			`push mail "16777216 bytes" 0s`,
		},
		{
			"push too much", request("POST", jobs, asJSON+"Content-Length: "+strconv.Itoa(api.LongBody+1)+"\r\n",
				"") + "{",
			413, "over 25165824 bytes", "",
		},
		{
			"push much as a form", request("POST", jobs, "Content-Type: text/plain\r\n",
				`{"payload":"`+strings.Repeat("x", api.ShortBody)+`"}`), 413, "over 4096 bytes", "",
		},
		{
			"push much of elsewhere", request("POST", jobs, asJSON+"Origin: https://evil.example\r\n",
				`{"payload":"`+strings.Repeat("x", api.ShortBody)+`"}`), 413, "over 4096 bytes", "",
		},
		{
			"much for another path", request("POST", api.ListQueues.Path+"/mail/failed",
				asJSON, strings.Repeat(" ", api.ShortBody+1)), 413, "over 4096 bytes", "",
		},
		{
			"push early", request("POST", jobs, asJSON, `{"payload":"a","delay":-1}`), 400,
			"delay must be a number of seconds from 0 to 315360000", "",
		},
		{"push never", request("POST", jobs, asJSON, `{"payload":"a","delay":315360001}`), 400, "", ""},
		{"push beyond", request("POST", jobs, asJSON, `{"payload":"a","delay":1e999}`), 400, "delay must be", ""},
		{"push at a text", request("POST", jobs, asJSON, `{"payload":"a","delay":"5s"}`), 400, "delay must be", ""},
		{"push at null", request("POST", jobs, asJSON, `{"payload":"a","delay":null}`), 400, "delay must be", ""},
		{
			"push an object", request("POST", jobs, asJSON, `{"payload":{"a":1}}`), 400,
			"payload is required, and must be a string", "",
		},
		{"push nothing", request("POST", jobs, asJSON, `{}`), 400, "payload is required, and must be a string", ""},
		{"push null", request("POST", jobs, asJSON, `null`), 400, "the body must be an object", ""},
		{"push without a body", request("POST", jobs, asJSON, ""), 400, "the body must be an object", ""},
		{"push two", request("POST", jobs, asJSON, `{"payload":"a"}{}`), 400, "the body must be an object", ""},
		{"push other members", request("POST", jobs, asJSON, `{"Payload":"a"}`), 400, `unknown option \"Payload\"`, ""},
		{
			"push bytes", request("POST", jobs, asJSON, "{\"payload\":\"\xff\"}"), 400,
			"payload is not UTF-8: base64-encode it", "",
		},
		{
			"push half a pair", request("POST", jobs, asJSON, `{"payload":"\ud800"}`), 400,
			"half of a surrogate pair", "",
		},
		{
			"push the other half", request("POST", jobs, asJSON, `{"payload":"\ude00"}`), 400,
			"half of a surrogate pair", "",
		},
		{
			"push two halves", request("POST", jobs, asJSON, `{"payload":"\ud800\ud800"}`), 400,
			"half of a surrogate pair", "",
		},
		{
			"push half a pair and more", request("POST", jobs, asJSON, `{"payload":"\ud800\n"}`), 400,
			"half of a surrogate pair", "",
		},
		{
			"push of elsewhere", request("POST", jobs, asJSON+"Origin: https://evil.example\r\n", `{"payload":"a"}`),
			403, "pages of other sites", "",
		},
		{"push as a form", request("POST", jobs, "Content-Type: text/plain\r\n", `{"payload":"a"}`), 415, "", ""},
		{
			"push to a rebound host", strings.Replace(request("POST", jobs, asJSON, `{"payload":"a"}`), "localhost",
				"evil.example", 1), 403, "", "",
		},

		{
			"retry", request("POST", api.ListQueues.Path+"/mail/failed/1-2/retry", asJSON, ""), 200, pushed,
			"retry mail 1-2",
		},
		{
			"retry escaped", request("POST", admintest.QueuePath("a b", "failed", "1/2", "retry"), asJSON, "{}"), 200,
			`{"queue":"a b","id":"8-9"}`, "retry a b 1/2",
		},
		{
			"retry of elsewhere", request("POST", api.ListQueues.Path+"/mail/failed/1-2/retry",
				asJSON+"Origin: null\r\n", ""),
			403, "", "",
		},
		{"retry bare", request("POST", api.ListQueues.Path+"/mail/failed/1-2/retry", "", ""), 415, "", ""},
		{"retry wishes", request("POST", api.ListQueues.Path+"/mail/failed/1-2/retry", asJSON, `{"n":1}`), 400, "", ""},
		{
			"forget", request("DELETE", api.ListQueues.Path+"/mail/failed/1-2", asJSON, ""), 200,
			`{"queue":"mail","count":1}`, "forget mail 1-2",
		},
		{
			"forget none", request("DELETE", api.ListQueues.Path+"/mail/failed/0-0", asJSON, ""), 404,
			"queue mail, job 0-0: there is no failed job with this id", "",
		},
		{
			"forget of elsewhere", request("DELETE", api.ListQueues.Path+"/mail/failed/1-2", asJSON+"Origin: null\r\n",
				""),
			403, "", "",
		},
		{
			"purge", request("DELETE", api.ListQueues.Path+"/mail/failed", asJSON, ""), 200,
			`{"queue":"mail","count":3}`, "purge mail",
		},
		{"purge bare", request("DELETE", api.ListQueues.Path+"/mail/failed", "", ""), 415, "", ""},
		{
			"purge of elsewhere", request("DELETE", api.ListQueues.Path+"/mail/failed", asJSON+"Origin: null\r\n", ""),
			403, "",
			"",
		},

		{
			"retry all", request("POST", failedPath+"/retry", asJSON, ""), 200, `{"queue":"mail","count":4}`,
			`retry all mail "" 0s`,
		},
		{
			"retry some", request("POST", failedPath+"/retry", asJSON, ` {"error":"<é>","before":1.0005}`), 200,
			`{"queue":"mail","count":4}`, `retry all mail "<é>" 1.001s`,
		},
		{"retry wrong", request("POST", failedPath+"/retry", asJSON, `{"error":5}`), 400, "error must be a string", ""},
		{
			"retry wrong age", request("POST", failedPath+"/retry", asJSON, `{"before":"1M"}`), 400,
			"before must be a number of seconds", "",
		},
		{
			"retry no age", request("POST", failedPath+"/retry", asJSON, `{"before":null}`), 400,
			"before must be a number of seconds", "",
		},
		{
			"retry other", request("POST", failedPath+"/retry", asJSON, `{"reason":"a"}`), 400,
			`reason must be a key`, "",
		},
		{
			"retry null", request("POST", failedPath+"/retry", asJSON, `null`), 400,
			"the body must be empty or an object", "",
		},
		{"retry all bare", request("POST", failedPath+"/retry", "", ""), 415, "", ""},
		{"retry all of elsewhere", request("POST", failedPath+"/retry", asJSON+"Origin: null\r\n", ""), 403, "", ""},
		{"read retry", get(failedPath + "/retry"), 405, "allows only POST", ""},
		{
			"pause", request("POST", api.ListQueues.Path+"/mail/pause", asJSON, ""), 200,
			`{"queue":"mail","paused":true}`, "pause mail",
		},
		{"pause bare", request("POST", api.ListQueues.Path+"/mail/pause", "", ""), 415, "", ""},
		{
			"pause of elsewhere", request("POST", api.ListQueues.Path+"/mail/pause", asJSON+"Origin: null\r\n", ""),
			403,
			"", "",
		},
		{"read pause", get(api.ListQueues.Path + "/mail/pause"), 405, "allows only POST", ""},
		{
			"resume", request("POST", api.ListQueues.Path+"/mail/resume", asJSON, "{}"), 200,
			`{"queue":"mail","paused":false}`, "resume mail",
		},
		{"resume wishes", request("POST", api.ListQueues.Path+"/mail/resume", asJSON, `{"n":1}`), 400, "", ""},
		{"clear", request("DELETE", jobs, asJSON, ""), 200, `{"queue":"mail","count":5}`, "clear mail"},
		{"clear bare", request("DELETE", jobs, "", ""), 415, "", ""},
		{"clear of elsewhere", request("DELETE", jobs, asJSON+"Origin: null\r\n", ""), 403, "", ""},
		{
			"delete", request("DELETE", admintest.QueuePath("a b", "jobs", "1/2"), asJSON, ""), 200,
			`{"queue":"a b","count":1}`, "delete a b 1/2",
		},
		{"delete bare", request("DELETE", jobs+"/1-2", "", ""), 415, "", ""},
		{"stop one", request("DELETE", jobs+"/7-7", asJSON, ""), 200, `"count":1,"stopping":true}`, "delete mail 7-7"},
		{"read one", get(jobs + "/1-2"), 200, `{"id":"1-2","queue":"mail","name":"","group":"","state":"ready",`, ""},
		{"read none", get(jobs + "/x"), 404, "there is no job with this id", ""},
		{"post to one", request("POST", jobs+"/1-2", asJSON, ""), 405, "allows only GET, HEAD, DELETE", ""},
		{
			"clear a state", request("DELETE", jobs+"?state=delayed", asJSON, ""), 200, `"count":3`,
			"delete mail delayed",
		},
		{"clear by a misspelt filter", request("DELETE", jobs+"?tags=a", asJSON, ""), 400, "unknown parameter", ""},
		{"clear by an empty filter", request("DELETE", jobs+"?tag=", asJSON, ""), 400, "tag must not be empty", ""},
		{"clear by two tags", request("DELETE", jobs+"?tag=a&tag=b", asJSON, ""), 400, "given only once", ""},
		{"retry by a query", request("POST", failedPath+"/retry?tag=a", asJSON, ""), 400, "filter in the body", ""},

		{"no name", get(api.ListQueues.Path + "/"), 404, "there is nothing at this path", ""},
		{"more in the name", get(api.ListQueues.Path + "x"), 404, "there is nothing at this path", ""},
		{"slash behind", get(api.ListQueues.Path + "/mail/"), 404, "there is nothing at this path", ""},
		{"bad escape", get(api.ListQueues.Path + "/%zz"), 404, "there is nothing at this path", ""},
		{"below", get(api.ListQueues.Path + "/mail/jobs/1-2/x"), 404, "there is nothing at this path", ""},
		{
			"below a job", request("POST", api.ListQueues.Path+"/mail/failed/1-2/fail", asJSON, ""), 404,
			"there is nothing at this path", "",
		},
		{"delete all", request("DELETE", api.ListQueues.Path, asJSON, ""), 405, "allows only GET, HEAD", ""},
		{"put jobs", request("PUT", jobs, asJSON, ""), 405, "allows only GET, HEAD, POST, DELETE", ""},
		{
			"post to failed", request("POST", api.ListQueues.Path+"/mail/failed", asJSON, ""), 405,
			"allows only GET, HEAD, DELETE", "",
		},
		{"read one failed", get(api.ListQueues.Path + "/mail/failed/1-2"), 405, "allows only DELETE", ""},
		{"read a retry", get(api.ListQueues.Path + "/mail/failed/1-2/retry"), 405, "allows only POST", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			src := &queued{fake: &fake{}}
			r, body := send(t, serve(t, src), c.request)
			if r.StatusCode != c.code || !strings.Contains(body, c.want) {
				t.Error(r.StatusCode, body)
			}
			if got := strings.Join(src.calls, ", "); got != c.call {
				t.Errorf("it did %q, not %q", got, c.call)
			}
			kind := r.Header.Get("Content-Type")
			if (kind == "application/problem+json") != (c.code != 200) ||
				r.Header.Get("Cache-Control") != "no-store" && c.code != 413 {
				t.Error(r.Header)
			}
			if allow := r.Header.Get("Allow"); (c.code == 405) != (allow != "") || !strings.Contains(c.want, allow) {
				t.Errorf("Allow: %q", allow)
			}
		})
	}
}

// Each error has its status, and says whether something may have changed.
func TestQueuesFail(t *testing.T) {
	t.Parallel()
	change := []string{
		request("POST", api.ListQueues.Path+"/mail/jobs", asJSON, `{"payload":"a"}`),
		request("POST", api.ListQueues.Path+"/mail/failed/1-2/retry", asJSON, ""),
		request("DELETE", api.ListQueues.Path+"/mail/failed/1-2", asJSON, ""),
		request("DELETE", api.ListQueues.Path+"/mail/failed", asJSON, ""),
		request("POST", api.ListQueues.Path+"/mail/failed/retry", asJSON, ""),
		request("POST", api.ListQueues.Path+"/mail/pause", asJSON, ""),
		request("POST", api.ListQueues.Path+"/mail/resume", asJSON, ""),
		request("DELETE", api.ListQueues.Path+"/mail/jobs", asJSON, ""),
		request("DELETE", api.ListQueues.Path+"/mail/jobs/1-2", asJSON, ""),
	}
	read := []string{
		get(api.ListQueues.Path), get(api.ListQueues.Path + "/mail"), get(api.ListQueues.Path + "/mail/failed"),
		get(api.ListQueues.Path + "/mail/jobs"),
	}

	for _, c := range []struct {
		err      error
		requests []string
		code     int
		want     string
	}{
		{queue.ErrUnknownQueue, change, 404, "the queue is not declared"},
		{queue.ErrUnknownJob, change[1:2], 404, "queue mail, job 1-2: there is no failed job with this id"},
		{queue.ErrNoJob, change[8:], 404, "queue mail, job 1-2: there is no job with this id"},
		{queue.ErrKeyTaken, change[1:2], 409, "queue mail, job 1-2: another job has its unique key"},
		{queue.ErrFull, change[4:5], 507, "queue mail, after 4 failed jobs were retried: the queue is full"},
		{queue.ErrFull, change[:2], 507, "the queue is full: try again when jobs are done, or raise its max_messages"},
		{queue.ErrPayloadTooLarge, change[:1], 413, "the payload is over the queue's max_payload_bytes"},
		{command.ErrTooLarge, change[:1], 413, ""},
		{queue.ErrPayloadNotUTF8, change[:1], 400, "base64-encode it"},
		{queue.ErrShuttingDown, change[:1], 503, "the queue is shutting down on this node"},
		{command.ErrClosed, change, 503, "the node is shutting down"},
		{command.ErrNotTaken, change, 503, "no leader took the command in time: nothing was changed"},
		{
			fmt.Errorf("%w: x", command.ErrOutcomeUnknown), change, 504,
			"The change may be done, or may still happen: check the queue before you try again",
		},
		{context.DeadlineExceeded, read, 503, "deadline"},
		{queue.ErrUnknownQueue, read[1:], 404, "queue mail: the queue is not declared"},
		{errors.New("the file is closed"), append(read, change...), 503, "the file is closed"},
	} {
		s := serve(t, &queued{fake: &fake{}, err: c.err})
		for _, request := range c.requests {
			r, body := send(t, s, request)
			var p struct {
				Title, Detail string
				Status        int
			}
			err := json.Unmarshal([]byte(body), &p)
			if r.StatusCode != c.code || err != nil || p.Status != c.code || p.Title == "" ||
				!strings.Contains(p.Detail, c.want) {
				t.Errorf("%v: %d %s\n%s", c.err, r.StatusCode, body, request)
			}
		}
	}

	// A purge says how far it came.
	s := serve(t, &queued{fake: &fake{}, err: command.ErrNotAccepted})
	_, body := send(t, s, change[3])
	if !strings.Contains(body, "queue mail, after 3 failed jobs were deleted: not accepted") {
		t.Error(body)
	}

	// A Source without queues.
	if r, body := send(t, serve(t, &fake{}), get(api.ListQueues.Path)); r.StatusCode != 503 {
		t.Error(r.StatusCode, body)
	}
}
