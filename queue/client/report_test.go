package client_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuejson"
	"pogod/queue/queuetest"
)

// reporting is a node on which one job with the handle "h" runs.
type reporting struct {
	*client.Client
	t       *testing.T
	n       *queuetest.Node
	session uint64
	clock   *clock.Fake
	d       *queue.Delivery
}

func newReporting(t *testing.T) *reporting {
	t.Parallel()
	r := &reporting{t: t, clock: clock.NewFake(time.Unix(0, 0))}
	r.Client, r.n, r.session = queuetest.NewClient(t, queue.Definition{MaxCompleted: 100})
	r.Reports.Clock = r.clock
	r.push()
	r.begin()
	return r
}

func (r *reporting) push() {
	o := command.Options{Tags: []string{"handle:h", "plain"}}
	r.n.Apply(&command.Command{Op: command.Push, Queue: "q", Options: o.Encode()})
}

func (r *reporting) begin() {
	r.d = &r.n.Reserve("q", r.session, 1)[0]
	r.Begin(r.d, nil)
}

func (r *reporting) report(report client.Report) { r.n.OK(r.TakeReport("q", r.d.ID(), report)) }

func (r *reporting) ack() { r.n.OK(r.Ack(r.t.Context(), "q", r.d.ID())) }

func (r *reporting) pass(millis int) {
	for range millis {
		r.n.Now++
		r.clock.Advance(time.Millisecond)
	}
}

func (r *reporting) expect(want string) *queue.Job {
	r.t.Helper()
	j, _, err := r.Handles.Peek(r.t.Context(), "h")
	r.n.OK(err)
	if got := strings.Join(strings.Fields(fmt.Sprintln(j.State, j.Progress, string(j.Result))), " "); got != want {
		r.t.Fatalf("the job is %s, want %s", got, want)
	}
	return j
}

func at(done int) client.Report {
	return client.Report{Progress: &queuejson.Progress{Done: float64(done)}}
}

func TestProgressIsWrittenOnceASecond(t *testing.T) {
	r := newReporting(t)
	deadline := r.expect("reserved").Deadline
	for i := range 100_000 {
		r.report(at(i))
		if i%10 == 0 {
			r.pass(1)
		}
	}
	if len(r.n.Proposed) != 10 {
		t.Fatalf("%d entries in ten seconds", len(r.n.Proposed))
	}

	r.pass(5000)
	r.n.Restart()
	if r.expect(`reserved {"done":99999}`).Deadline != deadline || len(r.n.Proposed) != 11 {
		t.Fatalf("the lease has changed, or there are %d entries", len(r.n.Proposed))
	}
}

func TestNodesShareTheSecondOfAJob(t *testing.T) {
	r := newReporting(t)
	other := r.n.NewClient()
	other.Reports.Clock = r.clock
	for i := range 100 {
		[]*client.Client{r.Client, other}[i%2].Remote.Report(r.d, at(i).Progress, "")
		r.pass(50)
	}
	if len(r.n.Proposed) != 5 {
		t.Fatalf("%d entries in five seconds", len(r.n.Proposed))
	}
	r.pass(3000)
	r.expect(`reserved {"done":99}`)
}

func TestProgressOutlastsAnOutage(t *testing.T) {
	r := newReporting(t)
	r.n.Err = command.ErrNotAccepted
	r.report(at(7))
	r.pass(2000)
	r.n.Err = nil
	r.pass(200)
	r.expect(`reserved {"done":7}`)
}

func TestLastReportTravelsWithTheSettle(t *testing.T) {
	r := newReporting(t)
	r.report(at(1))
	r.report(client.Report{Result: new(`"of a failed attempt"`), FailedStep: new("charge"), Output: "logged"})
	_, err := r.End(t.Context(), r.d, command.Broke, "it threw")
	r.n.OK(err)
	if a := r.expect(`ready {"done":1}`).History[0]; a.FailedStep() != "charge" || a.Output != "logged" {
		t.Fatalf("%+v", a)
	}

	r.begin()
	r.report(at(2))
	r.report(client.Report{Result: new("7")})
	r.OnAck = func(uint64) { t.Error("a kill would now complete the job without its result") }
	r.AckAsync(r.d, command.AtOnce, r.n.OK)
	r.pass(2000)
	r.expect(`completed {"done":2} 7`)
	queuetest.Want(t, "after the ack", r.TakeReport("q", r.d.ID(), at(3)), queue.ErrNotHeld)
	if len(r.n.Proposed) != 2 {
		t.Fatalf("%+v", r.n.Proposed)
	}
}

func TestRefusedReportChangesNothing(t *testing.T) {
	r := newReporting(t)
	long := `"` + strings.Repeat("x", queue.MaxStepBytes) + `"`
	for i, bad := range []client.Report{
		at(-1),
		{Progress: &queuejson.Progress{Message: long}},
		{Result: new("{")},
		{Result: new("")},
		{Result: &long, Progress: at(1).Progress},
		{FailedStep: &long},
	} {
		if r.TakeReport("q", r.d.ID(), bad) == nil {
			t.Errorf("report %d is taken", i)
		}
	}

	r.ack()
	r.expect("completed")
}

func TestHandleLeadsToTheLatestJob(t *testing.T) {
	r := newReporting(t)
	r.n.OK(r.Fail(t.Context(), "q", r.d.ID(), "no"))
	_, err := r.RetryFailed(t.Context(), "q", r.expect("failed").ID.String())
	r.n.OK(err)

	for i := range 150 {
		r.expect("ready")
		r.begin()
		r.report(client.Report{Result: new(fmt.Sprint(i))})
		r.ack()
		r.expect(fmt.Sprint("completed ", i))
		r.push()
	}

	if j, _, err := r.Handles.Find(t.Context(), "plain"); j != nil || err != nil {
		t.Fatalf("another tag is a handle: %v, %v", j, err)
	}
	r.Handles.IsCutOff = func() bool { return r.n.Err == nil }
	if _, _, err := r.Handles.Find(t.Context(), "h"); err == nil {
		t.Fatal("a node without a leader says that the job is ready")
	}
	r.n.Err = command.ErrNotAccepted
	_, _, err = r.Handles.Find(t.Context(), "other")
	queuetest.Want(t, "a node that is cut off", err, command.ErrNotAccepted)
}

func TestAHandleCatchesUpWithoutAnEntryIfItCan(t *testing.T) {
	r := newReporting(t)
	r.n.OK(r.Fail(t.Context(), "q", r.d.ID(), "no"))

	r.n.Err, r.CatchesUp = command.ErrNotAccepted, func(context.Context) bool { return false }
	_, _, err := r.Handles.Find(t.Context(), "h")
	queuetest.Want(t, "without a proof", err, r.n.Err)

	r.CatchesUp = func(context.Context) bool {
		r.push()
		return true
	}
	if j, _, err := r.Handles.Find(t.Context(), "h"); err != nil || j.State != queue.IsReady {
		t.Errorf("after another node's push: %+v, %v", j, err)
	}
}
