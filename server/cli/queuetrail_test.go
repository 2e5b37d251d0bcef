package cli

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
	"pogod/server/api"
)

// trailNode is a node with a real state machine behind the calls for single jobs.
type trailNode struct {
	source
	*client.Retrier
	t       *testing.T
	machine *queuetest.Node
	client  *client.Client
	session uint64
	address string
}

func newTrailNode(t *testing.T) *trailNode {
	c, machine, session := queuetest.NewClient(t, queue.Definition{MaxCompleted: 5, MaxPayloadBytes: 20_000})
	machine.Now = noon.UnixMilli()
	n := &trailNode{Retrier: c.Retrier, t: t, machine: machine, client: c, session: session}
	n.address = serveOpen(t, n, nil).Addr().String()
	return n
}

func (n *trailNode) PushWith(
	ctx context.Context, name string, payload []byte, o client.PushOptions,
) (client.Pushed, error) {
	return n.client.PushWith(ctx, name, payload, o)
}

func (n *trailNode) DeleteVersion(ctx context.Context, name, id, version string) (bool, error) {
	return n.client.DeleteVersion(ctx, name, id, version)
}

func (n *trailNode) ForgetFailed(ctx context.Context, name, id string) (uint64, error) {
	return n.client.ForgetFailed(ctx, name, id)
}

// end runs the next job and settles it. meanwhile is a command that is given while it runs.
func (n *trailNode) end(how command.Op, meanwhile ...string) {
	d := n.machine.Reserve("q", n.session, 1)[0]
	if meanwhile != nil {
		n.does("", meanwhile...)
	}
	settle := queuetest.Settle(how, &d)
	if how == command.Fail {
		settle.Reason = "no \x1b[31maddress"
	}
	n.machine.Apply(settle)
}

func (n *trailNode) run(stdin string, args ...string) (code int, out, errs string) {
	return run(Deps{Stdin: strings.NewReader(stdin)}, append([]string{"queue", "--admin", n.address}, args...)...)
}

func (n *trailNode) does(stdin string, args ...string) string {
	n.t.Helper()
	code, out, errs := n.run(stdin, args...)
	if code != 0 {
		n.t.Fatalf("%q: %d %s", args, code, errs)
	}
	return strings.TrimSpace(out)
}

func (n *trailNode) refuses(says string, args ...string) {
	n.t.Helper()
	if code, _, errs := n.run("\xff", args...); code == 0 || !strings.Contains(errs, says) {
		n.t.Errorf("%q: %d %s", args, code, errs)
	}
}

func TestFollowingAJobThroughItsRetries(t *testing.T) {
	t.Parallel()
	const corrected = "\ufeff\x00<é>\r\n"
	n := newTrailNode(t)
	first := n.machine.Push("q", "payload").String()
	n.end(command.Fail)
	n.refuses("no completed or stopped job with this id: it is failed", "rerun", "q", first)

	second := n.does("", "retry", "q", first)
	n.end(command.Release, "delete", "q", second)
	if out := n.does("", "show", "q", second); strings.Contains(out, "completed") || !strings.Contains(out, "stopped") {
		t.Errorf("a stopped job is shown as\n%s", out)
	}

	third := n.does("", "rerun", "q", second)
	n.end(command.Fail)
	last := n.does(corrected, "retry", "q", third, "--payload-file", "-")
	n.end(command.Ack)

	var job api.JobWithTrail
	err := json.Unmarshal([]byte(n.does("", "show", "q", second, "--json")), &job)
	if err != nil || job.ID != last || job.Payload != corrected || !job.PayloadCorrected || job.Stopped {
		t.Errorf("%s leads to %+v, %v", second, job, err)
	}
	golden(t, "queue-trail.txt", n.does("", "show", "q", first)+"\n")

	for _, verb := range []string{"retry", "rerun", "delete", "forget"} {
		n.refuses("with this id: it was retried, and is now job "+last+" (completed)", verb, "q", third)
	}
}

func TestShowPrintsEachErrorWithItsOwnLineAsText(t *testing.T) {
	t.Parallel()
	n := newTrailNode(t)
	first := n.machine.Push("q", "payload").String()
	for _, op := range []command.Op{command.Fail, command.Release} {
		d := n.machine.Reserve("q", n.session, 1)[0]
		settle := queuetest.Settle(op, &d)
		settle.Reason = "E: \x1b[31m" + strings.Repeat("long ", 300) + "in /app/\x1b[2JJob.php:7"
		n.machine.Apply(settle)
		if op == command.Fail {
			n.does("", "retry", "q", first)
		}
	}

	out := n.does("", "show", "q", first)
	hasBoth := strings.Contains(out, "\nattempt 1 of "+first+": E: ") && strings.Contains(out, "\nattempt 1: E: ")
	if !hasBoth || strings.Count(out, "\n  in your code: /app/") != 2 || strings.Contains(out, "\x1b") {
		t.Error(out)
	}
}

func TestAPayloadMeansTheSameHoweverItWasSaved(t *testing.T) {
	t.Parallel()
	n := newTrailNode(t)
	for _, c := range []struct {
		saved, want string
		warns       bool
	}{
		{"\ufeff{\"a\":1}\r\n", "{\"a\":1}\r\n", false},
		{"\xff\xfe[\x00]\x00\r\x00\n\x00", "[]\r\n", false},
		{"\xfe\xff\x00\xe9", "é", false},
		{"a\r\n\n", "a\r\n\n", false},
		{"\ufeffa;b\r\n", "\ufeffa;b\r\n", true},
	} {
		failed := n.machine.Push("q", "broken").String()
		n.end(command.Fail)
		for _, args := range [][]string{{"retry", "q", failed, "--payload-file", "-"}, {"push", "q", "-"}} {
			code, _, errs := n.run(c.saved, args...)
			if code != 0 || strings.Contains(errs, "byte order mark") != c.warns {
				t.Fatalf("%s of %q: %d %s", args[0], c.saved, code, errs)
			}

			d := n.machine.Reserve("q", n.session, 1)[0]
			if string(d.Payload) != c.want {
				t.Errorf("%s of %q: the payload is %q", args[0], c.saved, d.Payload)
			}
			n.machine.Apply(queuetest.Settle(command.Ack, &d))
		}
	}
}

func TestACorrectionInUTF16WithoutAMarkIsRefused(t *testing.T) {
	t.Parallel()
	n := newTrailNode(t)
	failed := n.machine.Push("q", "broken").String()
	n.end(command.Fail)
	if code, _, errs := n.run("[\x00]\x00", "retry", "q", failed, "--payload-file", "-"); code == 0 ||
		!strings.Contains(errs, "save it as UTF-8") {
		t.Error(code, errs)
	}
}

func TestRetryWithAPayloadFile(t *testing.T) {
	t.Parallel()
	n := newTrailNode(t)
	id := n.machine.Push("q", strings.Repeat("x", 17_000)).String()
	n.end(command.Ack)
	file := func(size int) string {
		path := filepath.Join(t.TempDir(), "payload")
		n.machine.OK(os.WriteFile(path, make([]byte, size), 0o600))
		return path
	}

	n.refuses("409: queue q, job "+id+": it cannot run again, because only the first 16 KiB", "rerun", "q", id)
	n.refuses("413", "retry", "q", id, "--payload-file", file(20_001))
	n.refuses("not UTF-8", "retry", "q", id, "--payload-file", "-")
	n.refuses("is empty", "retry", "q", id, "--payload-file", file(0))
	n.refuses("no such file", "retry", "q", id, "--payload-file", file(0)+".missing")
	n.refuses("is for one job", "retry", "q", "--all", "--payload-file", "-")

	n.does("", "retry", "q", id, "--payload-file", file(20_000))
	if bytes := n.machine.Stats("q").Gauges.Bytes; bytes != 20_000 {
		t.Errorf("the queue holds %d bytes", bytes)
	}
}
