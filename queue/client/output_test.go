package client_test

import (
	"strings"
	"testing"
	"unicode/utf8"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
)

// printed returns the output that a command of the client carried last.
func printed(n *queuetest.Node) string { return n.Proposed[len(n.Proposed)-1].Output }

func TestOutputIsThatOfTheAttempt(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{})
	one, two, three, four := n.Deliver(session), n.Deliver(session), n.Deliver(session), n.Deliver(session)
	for _, d := range []*queue.Delivery{one, two, three, four} {
		c.Begin(d, nil)
	}
	c.Printed(one.Lease, "one\n")
	c.Printed(two.Lease, "two\n")
	c.Printed(one.Lease, "more of one\n")
	c.Printed(three.Lease, "three\n")
	c.Printed(four.Lease, "four\n")
	c.Printed(four.Lease+100, "nobody's\n")

	queuetest.Want(t, "fail", c.Fail(t.Context(), "q", one.ID(), "no"), nil)
	if got := printed(n); got != "one\nmore of one\n" {
		t.Errorf("fail carries %q", got)
	}
	queuetest.Want(t, "release", c.Release(t.Context(), "q", two.ID(), 0, ""), nil)
	if got := printed(n); got != "two\n" {
		t.Errorf("release carries %q", got)
	}
	if _, err := c.End(t.Context(), three, command.Broke, "it threw"); err != nil || printed(n) != "three\n" {
		t.Errorf("the attempt's end carries %q, %v", printed(n), err)
	}
	queuetest.Want(t, "ack", c.Ack(t.Context(), "q", four.ID()), nil)
	if got := printed(n); got != "" {
		t.Errorf("ack carries %q", got)
	}
	jobs, err := c.Failed(t.Context(), "q", 10)
	if err != nil || len(jobs) != 1 || jobs[0].Output != "one\nmore of one\n" {
		t.Errorf("%v %v", jobs, err)
	}
}

func TestOutputOfWhatNeverStarted(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{})
	d := n.Deliver(session)
	c.Begin(d, nil)
	c.Printed(d.Lease, "it cannot be")
	if released, err := c.End(t.Context(), d, command.Unstarted, ""); !released || err != nil || printed(n) != "" {
		t.Error(released, err, printed(n))
	}
	again := n.Machine.Reserve("q", session, 1)
	if err := c.GiveBack(t.Context(), &again[0]); err != nil || printed(n) != "" {
		t.Error(err, printed(n))
	}
}

// Of much output the last is kept, as UTF-8, however it comes in pieces.
func TestOutputIsBounded(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("0123456789é\xff\n", 5000)
	for name, text := range map[string]string{
		"short": "é", "a rune cut at the front": strings.Repeat("é", client.MaxOutput/2) + "x", "long": long,
		"no UTF-8": strings.Repeat("\xff", client.MaxOutput), "exact": strings.Repeat("x", client.MaxOutput),
		"one more": "y" + strings.Repeat("x", client.MaxOutput),
	} {
		for _, piece := range []int{
			1, 7, 100, client.MaxOutput - 1, client.MaxOutput, client.MaxOutput + 1,
			len(text),
		} {
			c, n, session := queuetest.NewClient(t, queue.Definition{})
			d := n.Deliver(session)
			c.Begin(d, nil)
			for rest := text; rest != ""; {
				k := min(piece, len(rest))
				c.Printed(d.Lease, rest[:k])
				rest = rest[k:]
			}
			queuetest.Want(t, "fail", c.Fail(t.Context(), "q", d.ID(), ""), nil)
			got, valid := printed(n), strings.ToValidUTF8(text, "\uFFFD")
			if !utf8.ValidString(got) || len(got) > client.MaxOutput ||
				len(got) < min(len(valid), client.MaxOutput-utf8.UTFMax) {
				t.Errorf("%s in pieces of %d: %d bytes are kept", name, piece, len(got))
			}
			// The first rune may be what is left of one.
			if _, first := utf8.DecodeRuneInString(got); !strings.HasSuffix(valid, got[first:]) {
				t.Errorf("%s in pieces of %d: %q... is kept", name, piece, got[:20])
			}
		}
	}
}

// The handler has caught the step's exception, and something else has ended the attempt.
func TestATimeOutOrACrashNamesNoStep(t *testing.T) {
	t.Parallel()
	for _, cause := range []command.Cause{command.TimedOut, command.Crashed} {
		q, n, session := queuetest.NewClient(t, queue.Definition{MaxAttempts: 1, MaxCrashes: 1})
		d := n.Deliver(session)
		q.Begin(d, nil)
		q.Printed(d.Lease, `step "charge" has thrown Declined, and is not finished`+"\n")
		_, err := q.End(t.Context(), d, cause, "no")
		queuetest.Want(t, "end", err, nil)

		if a := n.Machine.Failed("q", 1)[0].History[0]; a.FailedStep() != "" || a.Output == "" {
			t.Errorf("%s: the step is %q, and the output %q", a.Outcome, a.FailedStep(), a.Output)
		}
	}
}

// The history keeps only the last KiB of an output, and a stack trace follows the line that names the step.
func TestAnAttemptKeepsItsFailedStep(t *testing.T) {
	t.Parallel()
	const thrown = `step "buy "label"" has thrown App\Declined, and is not finished` + "\n"
	earlier := strings.Replace(thrown, "buy", "sell", 1)
	trace := strings.Repeat("#1 a frame\n", 200)

	for _, c := range []struct {
		name, output, reason, step string
		grows                      bool
	}{
		{name: "at the end", output: trace + earlier + thrown, reason: "no", step: `buy "label"`},
		{name: "before a trace", output: thrown + trace, reason: "no", step: `buy "label"`, grows: true},
		{name: "the output is the reason", output: thrown + trace},
		{name: "caught", output: thrown + "a step's exception was caught, and the job goes on\n", reason: "no"},
		{name: "no step", output: trace, reason: "no"},
	} {
		for _, byHandler := range []bool{true, false} {
			q, n, session := queuetest.NewClient(t, queue.Definition{MaxAttempts: 1})
			d := n.Deliver(session)
			q.Begin(d, nil)
			q.Printed(d.Lease, c.output)
			if byHandler {
				queuetest.Want(t, "fail", q.Fail(t.Context(), "q", d.ID(), c.reason), nil)
			}
			_, err := q.End(t.Context(), d, command.Broke, c.reason)
			queuetest.Want(t, "end", err, nil)

			job := n.Machine.Failed("q", 1)[0]
			if got := job.History[0].FailedStep(); got != c.step || (job.Output != c.output) != c.grows {
				t.Errorf("%s: the step is %q, and %d bytes became %d", c.name, got, len(c.output), len(job.Output))
			}
		}
	}
}
