package admin

import (
	"context"
	"fmt"
	"os/user"
	"slices"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/search"
	"pogod/server/admin/admintest"
	"pogod/server/api"
)

var signalsPath = admintest.QueuePath("mail", "signals")

func (q *queued) Signal(_ context.Context, name string, s client.Signal) (client.Signalled, error) {
	sent := client.Signalled{Job: command.JobID{Millis: 8, Seq: 9}, Woken: true}
	return sent, q.did("signal %s %s|%s %s %.40s from %s %s",
		name, s.Job, s.UniqueKey, s.Name, s.Value, s.Origin.Kind, s.Origin.Name)
}

func (q *queued) Restart(_ context.Context, name, id string) (command.JobID, error) {
	return command.JobID{Millis: 8, Seq: 9}, q.did("restart %s %s", name, id)
}

func (q *queued) CorrectFromStart(_ context.Context, name, id string, _ []byte) (command.JobID, error) {
	return command.JobID{Millis: 8, Seq: 9}, q.did("correct from the start %s %s", name, id)
}

func TestBodyOfASignal(t *testing.T) {
	t.Parallel()
	node := newComplete(false, nil)
	s, headers := serveComplete(t, node, &journal{})

	for _, body := range []string{
		"", "[]", `{"job":12,"name":"n"}`, `{"job":"1-2","name":"n","payload":1}`, `{"job":"1-2","name":"n"} {}`,
		"{\"job\":\"1-2\",\"name\":\"\xff\"}", `{"job":"1-2","name":"n","value":"\ud800"}`,
		`{"job":"1-2","name":"n","value":1,"base64":true}`, `{"job":"1-2","name":"n","value":"%","base64":true}`,
	} {
		expect(t, s, 400, "POST", signalsPath, headers[api.RoleApp], body)
	}
	if node.calls != nil {
		t.Fatalf("done: %q", node.calls)
	}

	longest := "[" + strings.Repeat("0,", queue.MaxStepBytes/2-2) + "0]"
	for body, want := range map[string]string{
		`{"job":"1-2","name":"n"}`:                                     "1-2| n ",
		`{"unique_key":"k","name":"n","value":12345678901234567890.0}`: "|k n 12345678901234567890.0",
		`{"job":"1-2","name":"n","value":"e30=","base64":true}`:        "1-2| n {}",
		`{"job":"1-2","name":"n","value":` + longest + `}`:             "1-2| n " + longest[:40],
	} {
		node.calls = nil
		got := expect(t, s, 200, "POST", signalsPath, headers[api.RoleApp], body)
		if got != `{"queue":"mail","id":"8-9","woken":true,"duplicate":false}` ||
			!slices.Equal(node.calls, []string{"signal mail " + want + " from api app"}) {
			t.Errorf("%.80s: %s, done: %q", body, got, node.calls)
		}
	}
}

func TestRefusalsOfASignal(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		err    error
		status int
		says   string
	}{
		{queue.ErrNoReceiver, 404, `"code":5`},
		{queue.ErrSignalLate, 409, `"code":7`},
		{queue.ErrStepLimit, 413, `"code":3`},
		{client.OptionError("no name"), 400, "no name"},
	} {
		s, headers := serveComplete(t, newComplete(false, fmt.Errorf("signal: %w", c.err)), &journal{})
		got := expect(t, s, c.status, "POST", signalsPath, headers[api.RoleApp], `{"job":"1-2","name":"n"}`)
		if !strings.Contains(got, c.says) || !strings.Contains(got, `"outcome":"nothing"`) {
			t.Errorf("%v: %s", c.err, got)
		}
	}
}

func TestWhoHasSentASignal(t *testing.T) {
	t.Parallel()
	const body = `{"unique_key":"k","name":"paid","value":"a secret"}`
	log, node := &journal{}, newComplete(false, nil)
	s, headers := serveComplete(t, node, log)
	socket := serveApp(t, node, log)
	sentBy := func(origin string) {
		t.Helper()
		if got := node.calls[len(node.calls)-1]; !strings.HasSuffix(got, " from "+origin) {
			t.Errorf("%s, not from %s", got, origin)
		}
	}

	expect(t, socket, 200, "POST", signalsPath, asJSON+"Pogod-Origin: page%20POST%20/hook\r\n", body)
	sentBy("page POST /hook")
	expect(t, s, 200, "POST", signalsPath, headers[api.RoleApp], body)
	if text := log.String(); text != "" {
		t.Errorf("the signals of an application are logged: %s", text)
	}

	expect(t, socket, 200, "POST", signalsPath, asJSON+passing("operate"), body)
	sentBy("api ada")
	text := log.String()
	if !strings.Contains(text, "signal=paid value_bytes=10 job=8-9 woken=true") || strings.Contains(text, "secret") {
		t.Errorf("the log is %s", text)
	}

	if me, err := user.Current(); err == nil {
		expect(t, serveSocketOf(t, s), 200, "POST", signalsPath, asJSON, body)
		sentBy("api " + me.Username)
	}
}

func TestOnlyARetryTakesFromStart(t *testing.T) {
	t.Parallel()
	node := newComplete(false, nil)
	s, headers := serveComplete(t, node, &journal{})
	change := func(a search.Action) string { return fmt.Sprintf("change %d ", a) }

	for _, c := range []struct{ path, body, done string }{
		{api.SearchJobs.Path + "/retry", `{"state":"failed","from_start":true}`, change(search.RestartJobs)},
		{api.SearchJobs.Path + "/retry", `{"state":"failed","from_start":false}`, change(search.RetryJobs)},
		{correctPath, `{"payload":"x","from_start":true}`, "correct from the start mail"},
		{correctPath, `{"payload":"x","from_start":false}`, "correct mail"},

		{api.SearchJobs.Path + "/retry", `{"state":"failed","from_start":"perhaps"}`, ""},
		{api.SearchJobs.Path + "/delete", `{"state":"failed","from_start":true}`, ""},
		{api.SearchJobs.Path + "/run", `{"state":"delayed","from_start":true}`, ""},
		{correctPath, `{"payload":"x","from_start":1}`, ""},
		{admintest.QueuePath("mail", "failed", "retry"), `{"from_start":true}`, ""},
		{admintest.QueuePath("mail", "failed", "1-2", "retry"), `{"from_start":true}`, ""},
	} {
		status := 200
		if c.done == "" {
			status = 400
		}
		node.calls = nil
		expect(t, s, status, "POST", c.path, headers[api.RoleAdmin], c.body)
		if done := strings.Join(node.calls, ""); !strings.HasPrefix(done, c.done) || (done == "") != (c.done == "") {
			t.Errorf("%s %s: done: %q", c.path, c.body, done)
		}
	}
}
