package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/search"
	"pogod/server/api"
)

// queued is the admin endpoint's fake node with a queue, mail, of failed jobs.
type queued struct {
	source
	mu       sync.Mutex
	failed   []*queue.Job // the newest first; Attempts is their place
	capacity int          // jobs that mail can still take
	calls    []string
	hold     chan struct{}    // RetryAll waits for it
	now      func(*api.Queue) // says what mail is now
}

// withFailed serves a node with n failed jobs, the first one with number n, and with capacity for
// as many jobs.
func withFailed(t *testing.T, n, capacity int) (address string, q *queued) {
	t.Helper()
	q = &queued{capacity: capacity}
	for i := n; i > 0; i-- {
		q.failed = append(q.failed, &queue.Job{
			ID: command.JobID{Millis: 1767322985000, Seq: uint64(i)}, Payload: fmt.Appendf(nil, "job %d\n", i),
			Reason: "it broke", EndedAt: noon.Add(-time.Duration(n-i) * time.Minute).UnixMilli(), Attempts: uint64(i),
		})
	}
	a := serveOpen(t, q, nil)
	return a.Addr().String(), q
}

func (q *queued) mail() api.Queue {
	at := noon.Add(-185 * time.Second)
	return api.Queue{
		Queue: "mail", Ready: true, Pending: 12, Delayed: 3, Reserved: 2, Failed: uint64(len(q.failed)), Enqueued: 100,
		ReservedTotal: 98, Acked: 90,
		Released: 5, FailedTotal: 7, DroppedFull: 1, DroppedPayloadTooLarge: 2, DroppedShutdown: 3, BackendErrors: 4,
		MaxPayloadBytes: 1 << 20, WaitingSince: &at, Deleted: 5, Purged: 6, Retried: 7, Trimmed: 8,
	}
}

func (q *queued) Queues(context.Context) ([]api.Queue, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	return []api.Queue{{Queue: "default"}, q.mail()}, nil
}

func (q *queued) Queue(_ context.Context, name string) (api.Queue, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	switch name {
	case "mail":
		doc := q.mail()
		if q.now != nil {
			q.now(&doc)
		}
		return doc, nil
	case "..":
		return api.Queue{Queue: ".."}, nil
	}
	return api.Queue{}, queue.ErrUnknownQueue
}

func (q *queued) failedPage(
	name string, f queue.Filter, before uint64, limit int,
) (jobs []*queue.Job, next uint64, err error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if name != "mail" {
		return nil, 0, queue.ErrUnknownQueue
	}
	limit = min(limit, 4) // as if they were large
	for _, j := range q.failed {
		switch {
		case !strings.Contains(j.Reason, f.Reason):
		case before != 0 && j.Attempts >= before:
		case len(jobs) == limit:
			return jobs, jobs[limit-1].Attempts, nil
		default:
			jobs = append(jobs, j)
		}
	}
	return jobs, 0, nil
}

func (q *queued) List(
	_ context.Context, name string, which search.Selection, after queue.Position, limit int,
) ([]*queue.Job, queue.Position, error) {
	state := which.State
	if state == queue.IsFailed {
		jobs, next, err := q.failedPage(name, which.Filter, after.Place, limit)
		return jobs, queue.Position{Place: next}, err
	}
	switch name {
	case "mail":
		all := []*queue.Job{
			{ID: command.JobID{Millis: 1767322985000, Seq: 6}, Payload: []byte("a\x1b[2Jb\n"), Attempts: 1},
			{ID: command.JobID{Millis: 1767323045000, Seq: 60}, Payload: []byte(strings.Repeat("é", 100))},
		}
		for _, j := range all {
			switch state {
			case queue.IsDelayed:
				j.DueAt = noon.Add(90 * time.Second).UnixMilli()
			case queue.IsReserved:
				j.ReservedAt, j.Worker = noon.Add(-90*time.Second).UnixMilli(), "jobs"
			}
		}
		if after.Place == 7 {
			return all[1:], queue.Position{}, nil
		}
		if limit < 2 {
			return all[:limit], queue.Position{Place: 7, Seq: 6}, nil
		}
		return all, queue.Position{}, nil
	case "empty":
		return nil, queue.Position{}, nil
	}
	return nil, queue.Position{}, queue.ErrUnknownQueue
}

// note keeps what was asked for.
func (q *queued) note(format string, args ...any) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.calls = append(q.calls, fmt.Sprintf(format, args...))
}

func (q *queued) RetryAll(_ context.Context, name string, f queue.Filter) (uint64, error) {
	q.note("retry all %s %q %s%s", name, f.Reason, f.Age, inGroup(f.InGroup))
	if q.hold != nil {
		<-q.hold
	}
	if name != "mail" {
		return 0, queue.ErrUnknownQueue
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	n := min(len(q.failed), q.capacity)
	q.failed = q.failed[:len(q.failed)-n]
	if q.capacity -= n; q.capacity == 0 && len(q.failed) > 0 {
		return uint64(n), queue.ErrFull
	}
	return uint64(n), nil
}

func (q *queued) Remove(_ context.Context, name string) error {
	q.note("remove %s", name)
	if name == "mail" {
		return queue.ErrNotEmpty
	}
	return nil
}

func (q *queued) Pause(_ context.Context, name string) error {
	q.note("pause %s", name)
	return known(name)
}

func (q *queued) Resume(_ context.Context, name string) error {
	q.note("resume %s", name)
	return known(name)
}

func (q *queued) Clear(_ context.Context, name string) (uint64, error) {
	q.note("clear %s", name)
	return 15, known(name)
}

func (q *queued) DeleteVersion(_ context.Context, name, id, _ string) (bool, error) {
	q.note("delete %s %s", name, id)
	return id == "1-2", known(name)
}

func (q *queued) Follow(context.Context, string, string) (*queue.Job, *queue.Trail, error) {
	return nil, nil, queue.ErrNoJob
}

func (q *queued) Count(ctx context.Context, name string, which search.Selection) (n uint64, err error) {
	groups, err := q.FailedReasons(ctx, name, which.Filter, which.Now)
	for _, g := range groups {
		n += g.Count
	}
	return n, err
}

func inGroup(group string) string {
	if group == "" {
		return ""
	}
	return " in " + group
}

func known(name string) error {
	if name != "mail" {
		return queue.ErrUnknownQueue
	}
	return nil
}

func (q *queued) PushWith(_ context.Context, name string, payload []byte, o client.PushOptions) (client.Pushed, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(payload) > 100 {
		payload = fmt.Appendf(nil, "%d bytes", len(payload))
	}
	q.calls = append(q.calls, fmt.Sprintf("push %s %q %s%s", name, payload, o.Delay, inGroup(o.Group)))
	if name == "full" {
		return client.Pushed{}, queue.ErrFull
	}
	return client.Pushed{ID: command.JobID{Millis: 8, Seq: 9}}, nil
}

// take removes a failed job, and says whether there was one.
func (q *queued) take(id string) bool {
	n := len(q.failed)
	q.failed = slices.DeleteFunc(q.failed, func(j *queue.Job) bool { return j.ID.String() == id })
	return len(q.failed) < n
}

func (q *queued) RetryFailed(_ context.Context, _, id string) (command.JobID, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	switch {
	case q.capacity == 0:
		return command.JobID{}, queue.ErrFull
	case strings.HasSuffix(id, "-6"): // somebody else is quicker
		q.take(id)
		return command.JobID{}, queue.ErrUnknownJob
	case !q.take(id):
		return command.JobID{}, queue.ErrUnknownJob
	}
	q.capacity--
	return command.JobID{Millis: 8, Seq: 9}, nil
}

func (q *queued) ForgetFailed(_ context.Context, _, id string) (uint64, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.take(id) {
		return 1, nil
	}
	return 0, nil
}

func (q *queued) PurgeFailed(ctx context.Context, name string) (uint64, error) {
	return q.DeleteThose(ctx, name, search.Selection{})
}

func (q *queued) DeleteThose(_ context.Context, _ string, which ...search.Selection) (uint64, error) {
	f := which[0]
	q.mu.Lock()
	defer q.mu.Unlock()
	n := len(q.failed)
	q.failed = slices.DeleteFunc(q.failed, func(j *queue.Job) bool { return strings.Contains(j.Reason, f.Reason) })
	return uint64(n - len(q.failed)), nil
}

func (q *queued) FailedReasons(
	_ context.Context, name string, f queue.Filter, _ time.Time,
) (all []search.ReasonGroup, err error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if name != "mail" {
		return nil, queue.ErrUnknownQueue
	}
	for _, j := range q.failed {
		switch {
		case !strings.Contains(j.Reason, f.Reason):
		case len(all) == 0:
			all = append(all, search.ReasonGroup{
				Reason: j.Reason, Count: 1, Oldest: j.EndedAt, Newest: j.EndedAt, Job: j.ID,
			})
		default:
			all[0].Count++
			all[0].Oldest = j.EndedAt
		}
	}
	return all, nil
}

// What reasons shows is what chooses jobs for the others.
func TestFailedByReason(t *testing.T) {
	t.Parallel()
	addr, _ := withFailed(t, 3, 10)
	for _, c := range []struct {
		args, out string
		code      int
	}{
		{
			"reasons mail",
			"JOBS   FIRST    LAST  NEWEST           REASON\n   3  2m ago  0s ago  1767322985000-3  it broke\n", 0,
		},
		{"reasons mail --error other", "no failed job\n", 0},
		{"reasons mail --before -1s", "", ExitUsage},
		{"failed mail --error other", "no failed job\n", 0},
		{"retry mail --all --dry-run", "3 failed jobs would be retried\n", 0},
		{"retry mail --all --dry-run --error other --json", `{"queue":"mail","count":0,"dry_run":true}` + "\n", 0},
		{"retry mail 1-2 --dry-run", "", ExitUsage},
		{"purge mail --error other", "0 failed jobs deleted\n", 0},
		{"purge mail --error broke", "3 failed jobs deleted\n", 0},
		{"reasons mail", "no failed job\n", 0},
	} {
		code, out, errs := run(Deps{}, append(append([]string{"queue"}, strings.Fields(c.args)...), "--admin", addr)...)
		if code != c.code || out != c.out {
			t.Errorf("%s: %d %q %q", c.args, code, out, errs)
		}
	}
}

func TestQueueTables(t *testing.T) {
	t.Parallel()
	addr, q := withFailed(t, 6, 0)
	for name, args := range map[string][]string{
		"ls": {"ls"}, "show": {"show", "mail"}, "peek": {"peek", "mail"},
		"delayed": {"peek", "mail", "--state", "delayed"}, "reserved": {"peek", "mail", "--state", "reserved"},
		"failed": {"failed", "mail"},
	} {
		args = append(append([]string{"queue"}, args...), "--admin", addr)
		code, out, errs := run(Deps{}, args...)
		if code != 0 || errs != "" || strings.Contains(out, "\x1b") {
			t.Errorf("%s: %d %q %q", name, code, out, errs)
		}
		golden(t, "queue_"+name+".txt", out)
		code, out, errs = run(Deps{}, append(args, "--json")...)
		if code != 0 || errs != "" || !json.Valid([]byte(out)) || strings.Count(out, "\n") != 1 {
			t.Errorf("%s: %d %q %q", name, code, out, errs)
		}
	}

	doc := q.mail()
	doc.Ready, doc.Paused = false, true
	golden(t, "queue_show.colour.txt", outputFor(t, doc, true, "queue", "show", "mail"))

	code, out, errs := run(Deps{}, "queue", "failed", "mail", "--cursor", "3", "--limit", "2", "--admin", addr)
	if code != 0 || errs != "" || strings.Count(out, "\n") != 3 || !strings.Contains(out, "1767322985000-1 ") ||
		strings.Contains(out, "older") {
		t.Errorf("%d %q %q", code, out, errs)
	}

	code, out, errs = run(Deps{}, "queue", "failed", "mail", "--cursor", "1", "--admin", addr)
	if code != 0 || out != "no failed job\n" {
		t.Errorf("%d %q %q", code, out, errs)
	}

	code, out, errs = run(Deps{}, "queue", "peek", "mail", "--limit", "1", "--admin", addr)
	if code != 0 || strings.Count(out, "\n") != 3 || !strings.HasSuffix(out, "there are more: add --cursor 7-6\n") {
		t.Errorf("%d %q %q", code, out, errs)
	}
	if code, out, errs := run(Deps{}, "queue", "peek", "empty", "--admin", addr); code != 0 || out != "no ready job\n" {
		t.Errorf("%d %q %q", code, out, errs)
	}

	code, out, errs = run(Deps{}, "queue", "show", "..", "--json", "--admin", addr)
	if code != 0 || !strings.HasPrefix(out, `{"queue":"..",`) {
		t.Errorf("%d %q %q", code, out, errs)
	}
	for _, args := range [][]string{
		{"show", "nowhere"}, {"peek", "nowhere"}, {"failed", "nowhere"}, {"retry", "nowhere", "--all"},
	} {
		code, out, errs := run(Deps{}, append(append([]string{"queue"}, args...), "--admin", addr)...)
		want := "answers 404: queue nowhere: the queue is not declared\n"
		if code != ExitFailed || out != "" || !strings.HasSuffix(errs, want) {
			t.Errorf("%v: %d %q %q", args, code, out, errs)
		}
	}

	code, _, errs = run(Deps{}, "queue", "failed", "mail", "--limit", "0", "--admin", addr)
	if code != ExitFailed || !strings.Contains(errs, "limit must be a number from 1 to 1000") {
		t.Errorf("%d %q", code, errs)
	}
}

func TestQueuePush(t *testing.T) {
	t.Parallel()
	addr, q := withFailed(t, 0, 0)
	for _, c := range []struct {
		args      []string
		stdin     string
		code      int
		out, errs string // errs: its end
		call      string
	}{
		{[]string{"mail", `{"a":"<b>"}`}, "", 0, "8-9\n", "", `push mail "{\"a\":\"<b>\"}" 0s`},
		{[]string{"mail", "a", "--delay", "1m30.0015s"}, "", 0, "8-9\n", "", `push mail "a" 1m30.002s`},
		{[]string{"mail", "a", "--json"}, "", 0, `{"queue":"mail","id":"8-9"}` + "\n", "", `push mail "a" 0s`},
		{[]string{"mail", ""}, "", 0, "8-9\n", "", `push mail "" 0s`},
		{[]string{"mail", "-"}, "two\nlines\n", 0, "8-9\n", "", `push mail "two\nlines\n" 0s`},
		{[]string{"mail", "-"}, strings.Repeat("<", 15<<20), 0, "8-9\n", "", `push mail "15728640 bytes" 0s`},
		{[]string{"--", "mail", "-x"}, "", 0, "8-9\n", "", `push mail "-x" 0s`},
		{[]string{"full", "a"}, "", 1, "", "answers 507: queue full: the queue is full: " +
			"try again when jobs are done, or raise its max_messages or max_bytes\n", `push full "a" 0s`},
		{[]string{"mail", "\xff"}, "", 1, "", "the payload is not UTF-8: encode it, with base64 for example\n", ""},
		{
			[]string{"mail", "-"},
			strings.Repeat("x", 17<<20), 1, "",
			"the payload is over 16 MiB as a JSON string: no queue accepts it\n", "",
		},
		{[]string{"mail", "a", "--delay", "-1s"}, "", 2, "", "--delay must not be negative\n", ""},
		{
			[]string{"mail", "a", "--delay", "90000h"},
			"", 1, "",
			"delay must be a number of seconds from 0 to 315360000 (ten years)\n", "",
		},
		{[]string{"mail", "a", "--delay", "5"}, "", 2, "", "add ms, s, m, h, d or w\n", ""},
		{[]string{"", "a"}, "", 2, "", "a queue must not be empty\n", ""},
		{[]string{"mail"}, "", 2, "", `pogod queue push takes a queue and a payload, ` +
			`as in "pogod queue push QUEUE PAYLOAD": "pogod queue push --help" has examples` + "\n", ""},
	} {
		q.calls = nil
		code, out, errs := run(Deps{Stdin: strings.NewReader(c.stdin)},
			append([]string{"queue", "push", "--admin", addr}, c.args...)...)
		if code != c.code || out != c.out || !strings.HasSuffix(errs, c.errs) || (errs == "") != (c.code == 0) ||
			strings.Join(q.calls, "") != c.call {
			t.Errorf("%.40q: %d %q %q %q", c.args, code, out, errs, q.calls)
		}
	}
}

func TestQueueRetry(t *testing.T) {
	t.Parallel()
	addr, q := withFailed(t, 11, 100)
	code, out, errs := run(Deps{}, "queue", "retry", "mail", "1767322985000-11", "--admin", addr)
	if code != 0 || out != "8-9\n" || errs != "" || len(q.failed) != 10 {
		t.Errorf("%d %q %q %d", code, out, errs, len(q.failed))
	}

	code, out, errs = run(Deps{}, "queue", "retry", "mail", "1767322985000-11", "--admin", addr)
	if code != ExitFailed || out != "" ||
		!strings.Contains(errs, "answers 404: queue mail, job 1767322985000-11: there is no failed job with this id") {
		t.Errorf("%d %q %q", code, out, errs)
	}

	code, out, errs = run(Deps{}, "queue", "retry", "mail", "--all", "--error", "it <broke>", "--before",
		"1h0.0005s", "--admin", addr)
	if code != 0 || out != "10 failed jobs retried\n" ||
		strings.Join(q.calls, "") != `retry all mail "it <broke>" 1h0m0.001s` || errs != "" || len(q.failed) != 0 {
		t.Errorf("%d %q %q %d", code, out, errs, len(q.failed))
	}

	code, out, _ = run(Deps{}, "queue", "retry", "mail", "--all", "--json", "--admin", addr)
	if code != 0 || out != `{"queue":"mail","count":0}`+"\n" {
		t.Errorf("%d %q", code, out)
	}
	addr, q = withFailed(t, 3, 1)
	code, out, errs = run(Deps{}, "queue", "retry", "mail", "--all", "--admin", addr)
	if code != ExitFailed || out != "" || !strings.Contains(errs,
		" answers 507: queue mail, after 1 failed jobs were retried: the queue is full") || len(q.failed) != 2 {
		t.Errorf("%d %q %q %d", code, out, errs, len(q.failed))
	}

	for args, want := range map[string]string{
		"mail":                    `takes a queue and the id of a failed job, as in "pogod queue retry QUEUE ID"`,
		"mail 1-2 --all":          `takes a queue, as in "pogod queue retry QUEUE --all"`,
		"--all":                   `takes a queue, as in "pogod queue retry QUEUE --all"`,
		"mail --error x":          "filters and --dry-run need --all: add it, and give no ID",
		"mail 1-2 --before 1h":    "filters and --dry-run need --all: add it, and give no ID",
		"mail --all --before -1h": "--before must not be negative",
	} {
		code, _, errs := run(Deps{}, append([]string{"queue", "retry"}, strings.Fields(args)...)...)
		if code != ExitUsage || !strings.Contains(errs, want) {
			t.Errorf("%s: %d %q", args, code, errs)
		}
	}

	code, _, errs = run(Deps{}, "queue", "retry", "mail", "")
	if code != ExitUsage || !strings.Contains(errs, "the id of a failed job must not be empty") {
		t.Errorf("%d %q", code, errs)
	}
}

func TestQueueForget(t *testing.T) {
	t.Parallel()
	addr, q := withFailed(t, 3, 0)
	code, out, errs := run(Deps{}, "queue", "forget", "mail", "1767322985000-2", "--admin", addr)
	if code != 0 || out != "1 failed job deleted\n" || errs != "" || len(q.failed) != 2 {
		t.Errorf("%d %q %q %d", code, out, errs, len(q.failed))
	}

	code, out, errs = run(Deps{}, "queue", "forget", "mail", "1-2", "--admin", addr)
	if code != ExitFailed || !strings.Contains(errs, "404") || len(q.failed) != 2 {
		t.Errorf("%d %q %q", code, out, errs)
	}
}

func TestQueuePurge(t *testing.T) {
	t.Parallel()
	const asked = "delete the failed jobs of queue mail, 3 now? [y/N] "
	for _, c := range []struct {
		on        screens
		flags     []string
		stdin     string
		code      int
		out, errs string
	}{
		{screens{}, nil, "", 0, "3 failed jobs deleted\n", ""},
		{screens{}, []string{"--json"}, "", 0, `{"queue":"mail","count":3}` + "\n", ""},
		{screens{stdout: true}, nil, "", 0, "3 failed jobs deleted\n", ""},
		{screens{stderr: true}, nil, "y\n", 0, "3 failed jobs deleted\n", asked},
		{screens{stderr: true}, nil, "Yes", 0, "3 failed jobs deleted\n", asked},
		{screens{true, true}, []string{"--yes"}, "", 0, "3 failed jobs deleted\n", ""},
		{screens{true, true}, nil, "", 1, "", asked + "pogod: nothing was deleted\n"},
		{screens{true, true}, nil, "n\ny\n", 1, "", asked + "pogod: nothing was deleted\n"},
		{screens{true, true}, nil, "yellow\n", 1, "", asked + "pogod: nothing was deleted\n"},
	} {
		addr, q := withFailed(t, 3, 0)
		code, out, errs := runOn(c.on, Deps{Stdin: strings.NewReader(c.stdin)},
			append([]string{"queue", "purge", "mail", "--admin", addr}, c.flags...)...)
		if code != c.code || out != c.out || errs != c.errs || (len(q.failed) == 0) != (c.code == 0) {
			t.Errorf("%+v: %d %q %q %d", c, code, out, errs, len(q.failed))
		}
	}
	addr, _ := withFailed(t, 0, 0)
	code, _, errs := runOn(screens{true, true}, Deps{}, "queue", "purge", "nowhere", "--admin", addr)
	if code != ExitFailed || !strings.Contains(errs, "404") {
		t.Errorf("%d %q", code, errs)
	}
}

// seenBy tells when something was written.
type seenBy struct {
	bytes.Buffer
	once sync.Once
	seen chan struct{} // closed then
}

func (w *seenBy) Write(b []byte) (int, error) {
	w.once.Do(func() { close(w.seen) })
	return w.Buffer.Write(b)
}

// A terminal that says nothing does not keep the command from ending.
func TestQueueInputIsInterrupted(t *testing.T) {
	t.Parallel()
	addr, q := withFailed(t, 3, 0)
	for _, args := range [][]string{{"push", "mail", "-"}, {"purge", "mail"}} {
		r, w := io.Pipe()
		errs := &seenBy{seen: make(chan struct{})}
		p := newProgram(Deps{Stdin: r, Stdout: io.Discard, Stderr: errs})
		p.IsTerminal = func(io.Writer) bool { return true }
		ctx, cancel := context.WithCancel(t.Context())
		ended := make(chan int, 1)
		// Ended by cancel.
		go func() { ended <- p.execute(ctx, append(append([]string{"queue"}, args...), "--admin", addr)) }()
		if args[0] == "push" { // it is read, and not at its end
			if _, err := w.Write([]byte("some")); err != nil {
				t.Error(err)
			}
		} else {
			<-errs.seen // the question
		}
		cancel()
		code := <-ended
		if code != ExitFailed || !strings.HasSuffix(errs.String(), "pogod: interrupted: nothing was changed\n") {
			t.Errorf("%v: %d %q", args, code, errs.String())
		}
		_ = w.Close() // ends the reading
	}
	if len(q.failed) != 3 || q.calls != nil {
		t.Error(len(q.failed), q.calls)
	}
}

// A node that was asked for a change and did not answer may have done it; one that is not
// there has not.
func TestQueueUnanswered(t *testing.T) {
	t.Parallel()
	h := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }))
	defer h.Close()
	const may = "did not answer the request (EOF): the change may be done, now or later; check before you try again"
	for args, want := range map[string]string{
		"push mail a": may, "retry mail 1-2": may, "forget mail 1-2": may, "purge mail": may, "retry mail --all": may,
		"pause mail": may, "resume mail": may, "clear mail": may, "delete mail 1-2": may, "remove mail": may,
		"ls": "", "show mail": "", "peek mail": "", "failed mail": "", "drain mail": "", "clear mail --dry-run": "",
	} {
		full := append([]string{"queue"}, append(strings.Fields(args), "--admin", h.URL)...)
		code, out, errs := run(Deps{}, full...)
		if want != "" && (code != ExitFailed || !strings.Contains(errs, want)) ||
			want == "" && (code != ExitUnreachable || !strings.Contains(errs, "no node answers")) || out != "" {
			t.Errorf("%s: %d %q %q", args, code, out, errs)
		}
		full[len(full)-1] = "127.0.0.1:1"
		code, out, errs = run(Deps{}, full...)
		if code != ExitUnreachable || out != "" || !strings.Contains(errs, "no node answers at http://127.0.0.1:1") {
			t.Errorf("%s: %d %q %q", args, code, out, errs)
		}
	}

	// Something else is there.
	other := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = w.Write([]byte("{}"))
	}))
	defer other.Close()
	for _, args := range []string{
		"ls", "show mail", "peek mail", "failed mail", "push mail a", "retry mail 1-2", "retry mail --all",
		"forget mail 1-2", "purge mail", "pause mail", "resume mail", "clear mail", "delete mail 1-2", "remove mail",
		"drain mail", "clear mail --dry-run",
	} {
		code, out, errs := run(Deps{},
			append([]string{"queue"}, append(strings.Fields(args), "--admin", other.URL)...)...)
		if code != ExitFailed || out != "" || !strings.Contains(errs, "cannot read (it is empty)") {
			t.Errorf("%s: %d %q %q", args, code, out, errs)
		}
	}
}

func TestQueueSuggestsACommand(t *testing.T) {
	t.Parallel()
	code, _, errs := run(Deps{}, "queue", "lss")
	if code != ExitUsage || !strings.Contains(errs, `did you mean "queue ls"?`) {
		t.Errorf("%d %q", code, errs)
	}
}
