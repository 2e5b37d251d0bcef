package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/cli/queuecmd"
)

func (q *queued) PauseFor(_ context.Context, name string, d time.Duration) error {
	q.note("pause %s for %s", name, d)
	if name == "old" {
		return command.ErrHeldBack
	}
	return known(name)
}

func (q *queued) HoldGroup(_ context.Context, name, group string, d time.Duration) error {
	q.note("hold %s %s for %s", name, group, d)
	return known(name)
}

func (q *queued) PauseName(_ context.Context, name, jobName string, d time.Duration) error {
	q.note("pause %s name %s for %s", name, jobName, d)
	return known(name)
}

func (q *queued) ResumeName(_ context.Context, name, jobName string) error {
	q.note("resume %s name %s", name, jobName)
	return known(name)
}

func (q *queued) ResumeGroup(_ context.Context, name, group string) error {
	q.note("resume %s %s", name, group)
	return known(name)
}

func (q *queued) Override(_ context.Context, name string, o queue.Override, d time.Duration) error {
	q.note("override %s %s %s %s %s for %s",
		name, orNil(o.Concurrency), orNil(o.Rate), orNil(o.GroupConcurrency), orNil(o.GroupRate), d)
	return known(name)
}

func orNil[T any](value *T) string {
	if value == nil {
		return "nil"
	}
	return fmt.Sprintf("[%v]", *value)
}

func (q *queued) Groups(_ context.Context, name string, _ int) ([]queuejson.GroupStatus, error) {
	if name != "mail" {
		return nil, nil
	}
	return []queuejson.GroupStatus{
		{Group: "acme", Pending: 900, Reserved: 1, WaitsFor: queue.ForGroupConcurrency},
		{Group: "a\x1b[2Jb", Pending: 20, HeldUntil: new(noon.Add(time.Minute)), WaitsFor: queue.ForGroupHold},
		{Group: "small", Reserved: 1},
	}, nil
}

// limited gives a queue an override, for which it waits.
func limited(d *api.Queue) {
	d.ConfiguredLimits = queuejson.LimitsStatus{Concurrency: 8, GroupConcurrency: 1}
	d.Limits = queuejson.LimitsStatus{Rate: "10/s burst 5", GroupConcurrency: 1}
	d.OverrideUntil, d.WaitsFor, d.Groups, d.Postponed = new(noon.Add(time.Hour)), queue.ForRate, 40, 9
}

func TestQueueLimitsAndPauses(t *testing.T) {
	t.Parallel()
	addr, q := withFailed(t, 0, 0)
	for _, c := range []struct {
		args string
		code int
		says string // a part of the output, or of the error
		call string
	}{
		{"limit mail", 0, "IN FORCE", ""},
		{"limit mail --rate 10/s --for 1h", 0, "IN FORCE", "override mail nil [10/s] nil nil for 1h0m0s"},
		{
			"limit mail --concurrency 0 --rate none --group-concurrency 2 --group-rate 5/10s --for 2d --json",
			0, `"configured_limits"`, "override mail [0] [] [2] [5/10s] for 48h0m0s",
		},
		{"limit mail --reset", 0, "IN FORCE", "override mail nil nil nil nil for 0s"},
		{"limit mail --reset --rate 1/s", 2, "--reset takes no limit", ""},
		{"limit mail --for 1h", 2, "--for needs a limit", ""},
		{"limit mail --rate 1/s", 2, "add --for", ""},
		{"limit mail --rate 1/s --for 0s", 2, "add --for", ""},
		{"limit mail --rate= --for 1h", 2, "--rate must not be empty", ""},
		{"limit mail --rate fast --for 1h", 1, `rate must be written like "10/s"`, ""},
		{"limit mail --concurrency -1 --for 1h", 1, "concurrency must be a whole number", ""},
		{"limit nowhere", 1, "answers 404", ""},

		{"pause mail --for 90s", 0, "mail is paused for 1m30s\n", "pause mail for 1m30s"},
		{"pause mail --for 1s --group acme", 0, "group acme of mail is paused for 1s\n", "hold mail acme for 1s"},
		{"pause mail --group acme", 2, "--group needs --for", ""},
		{"pause mail --group= --for 1h", 2, "--group must not be empty", ""},
		{"pause mail --for 0s", 2, "--for must be above 0", ""},
		{"pause old --for 1s", 1, "answers 503", "pause old for 1s"},
		{"resume mail --group acme", 0, "group acme of mail is resumed\n", "resume mail acme"},

		{"groups ..", 0, "no group\n", ""},
		{"groups mail --limit 1", 0, "the largest 1 of 3 groups\n", ""},
		{"groups mail --limit 0", 1, "limit must be a number from 1 to 1000", ""},
		{"push mail a --group acme", 0, "8-9\n", `push mail "a" 0s in acme`},
		{"retry mail --all --group acme", 0, "0 failed jobs retried", `retry all mail "" 0s in acme`},
		{"retry mail 1-2 --group acme", 2, "need --all", ""},
	} {
		q.calls = nil
		code, out, errs := run(Deps{}, append([]string{"queue", "--admin", addr}, strings.Fields(c.args)...)...)
		if code != c.code || !strings.Contains(out+errs, c.says) || strings.Join(q.calls, "") != c.call {
			t.Errorf("%s: %d %q %q %q", c.args, code, out, errs, q.calls)
		}
	}
}

// A filter that got lost would choose all jobs.
func TestTheFilterByGroupReachesTheNode(t *testing.T) {
	t.Parallel()
	for _, args := range []string{
		"peek mail", "failed mail", "reasons mail", "search", "clear mail", "clear mail --dry-run", "purge mail",
		"run mail --all", "retry mail --all --dry-run",
	} {
		asked := make(chan string, 1)
		node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			var body struct{ Group string }
			_ = json.NewDecoder(r.Body).Decode(&body) // most have none
			select {
			case asked <- r.URL.Query().Get("group") + body.Group:
			default:
			}
			w.WriteHeader(http.StatusBadRequest)
		}))
		run(Deps{}, strings.Fields("queue "+args+" --group a&b --admin "+node.Listener.Addr().String())...)
		node.Close()

		if len(asked) == 0 || <-asked != "a&b" {
			t.Errorf("%s does not send the group", args)
		}
	}
}

func TestWhatAQueueWaitsFor(t *testing.T) {
	t.Parallel()
	addr, q := withFailed(t, 0, 0)
	q.now = limited
	var b bytes.Buffer
	for _, name := range []string{"limit", "groups", "show"} {
		code, out, errs := run(Deps{}, "queue", name, "mail", "--admin", addr)
		if code != 0 || errs != "" {
			t.Errorf("%s: %d %q", name, code, errs)
		}
		fmt.Fprintln(&b, out)
	}

	soon := new(noon.Add(90 * time.Second))
	queuecmd.PrintQueues(&b, []api.Queue{
		{Queue: "api", Ready: true, WaitsFor: queue.ForConcurrency},
		{Queue: "held", Ready: true, WaitsFor: queue.ForHold, HeldUntil: soon},
		{Queue: "night", Ready: true, WaitsFor: queue.ForPause, Paused: true, PausedUntil: soon},
	}, noon, false)
	fmt.Fprintln(&b)

	page := api.JobPage{Queue: "mail", State: "ready", Jobs: make([]api.ListedJob, 2)}
	for i, group := range []string{"acme", ""} {
		j := &page.Jobs[i]
		j.ID, j.OriginalID, j.Queue, j.State, j.PushedAt = "1-2", "1-2", "mail", "ready", noon
		j.Group, j.Priority = group, queue.DefaultPriority
	}
	page.Jobs[0].WaitsFor = queue.ForGroupRate
	fmt.Fprintln(&b, outputFor(t, page, false, "queue", "peek", "mail"))
	fmt.Fprint(&b, outputFor(t, page.Jobs[0], false, "queue", "show", "mail", "1-2"))

	golden(t, "queue_waits.txt", b.String())
}

func TestDrainOutlastsAPauseWithAnEnd(t *testing.T) {
	t.Parallel()
	addr, q := withFailed(t, 0, 0)
	q.now = func(d *api.Queue) { d.Paused, d.PausedUntil = true, new(noon.Add(time.Minute)) }
	k := newTicking(screens{stderr: true})
	code := k.execute(t.Context(), []string{"queue", "drain", "mail", "--timeout", "1s", "--admin", addr})
	if errs := k.errs.String(); code != 1 || !strings.Contains(errs, "mail (paused for 58s): 12 ready") ||
		!strings.Contains(errs, "is not empty after 1s") {
		t.Errorf("%d %q", code, errs)
	}
}
