package cli

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/history"
)

const invoice = `App\Jobs\SendInvoice`

// pausing is a stepNode that lists its queue, and has a history.
type pausing struct {
	*stepNode
	history *history.History
}

func (p pausing) JobHistory() *history.History { return p.history }

func (p pausing) Queues(ctx context.Context) ([]api.Queue, error) {
	q, err := p.Queue(ctx, "q")
	return []api.Queue{{Queue: config.NoticeQueue, Ready: true}, q}, err
}

func (p pausing) QueuesAsConfigured(ctx context.Context, _ string) ([]api.Queue, error) {
	return p.Queues(ctx)
}

func (p pausing) Status(ctx context.Context, _ api.StatusOptions) (doc *api.Status, err error) {
	doc = bareStatus()
	doc.Queues, err = p.Queues(ctx)
	return doc, err
}

// newPausing returns a node at noon. Its history knows the name Report, of another queue.
func newPausing(t *testing.T) *stepNode {
	c := clock.NewFake(noon)
	p := pausing{newStepNode(t), history.New(c)}
	p.history.BeginEntry(1, noon.UnixMilli(), 0)
	p.history.Failed(queue.Observed{Queue: "other", Name: "Report"})
	p.history.EndEntry()
	p.history.Sample(nil)

	p.machine.Now = noon.UnixMilli()
	p.commands.address = serveOpen(t, p, nil).Addr().String()
	return p.stepNode
}

// transcript runs commands, and keeps what a terminal would show.
type transcript struct {
	*stepNode
	strings.Builder
}

func (s *transcript) types(line string) (out string) {
	code, out, errs := s.commands.run("", strings.Fields(line)...)
	fmt.Fprintf(s, "$ %s\n%s", strings.ReplaceAll(line, "\x1b", "<ESC>"), out)
	for text := range strings.Lines(strings.ReplaceAll(errs, s.commands.address, "NODE")) {
		fmt.Fprint(s, "! ", text)
	}
	if code != 0 {
		fmt.Fprintf(s, "exit %d\n", code)
	}
	fmt.Fprintln(s)
	return strings.TrimSpace(out)
}

func TestThePauseOfAName(t *testing.T) {
	t.Parallel()
	s := &transcript{stepNode: newPausing(t)}
	id := s.types("push q 1 --name " + invoice)
	later := s.types("push q 2 --delay 1h --name " + invoice)
	s.types("push q 3 --name Other")

	for _, line := range []string{
		"pause q --name AppJobsSendInvoice", "resume q --name AppJobsSendInvoice",
		"pause --all --name sendinvoice", "resume --all --name sendinvoice --json",
		"pause q --name Nothing\x1b[2J --json", "resume --all --name Nothing\x1b[2J",
		"pause q --name Report --for 90s",

		"pause q --name " + invoice, "ls", "show q", "peek q --state delayed", "search --state delayed",
		"show q " + id, "run q " + id, "run q --all --dry-run", "run q " + later, "drain q",
		"resume q", "resume --all", "resume q --name SendInvoice", "resume --all --name SendInvoice",
		"pause --all --name " + invoice + " --for 1h --json",
		"resume --all --name " + invoice, "peek q",
	} {
		s.types(line)
	}
	golden(t, "queue_name_pause.txt", s.String())
}

func TestBadPausesOfNamesChangeNothing(t *testing.T) {
	t.Parallel()
	n := newPausing(t)
	for line, want := range map[string]string{
		"pause --all":                         "--all needs --name",
		"pause q --all --name a":              "takes a queue or --all, but not both",
		"pause --name a":                      "takes a queue",
		"pause q --name=":                     "--name must not be empty",
		"pause q --name a --name b":           "only once",
		"pause q --name a --for 0s":           "--for must be above 0",
		"pause q --name a --group g --for 1h": "give --group or --name",
		"resume q --name a --group g":         "give --group or --name",
		"pause nowhere --name a":              "answers 404",
		"push q a --on-duplicate replace":     "on_duplicate needs a unique_key",

		"push q a --unique-key k --on-duplicate swap":              `"replace" or "debounce"`,
		"pause q --name " + strings.Repeat("x", command.MaxName+1): "name must be a string of 1 to",
	} {
		if code, out, errs := n.commands.run("", strings.Fields(line)...); code == 0 || !strings.Contains(errs, want) {
			t.Errorf("%.60s: %d %q %q", line, code, out, errs)
		}
	}
	if st := n.machine.Stats("q"); len(st.NamePauses) > 0 || st.Counters.Enqueued > 0 {
		t.Errorf("%+v", st)
	}
}

func TestAPushThatReplaces(t *testing.T) {
	t.Parallel()
	s := &transcript{stepNode: newPausing(t)}
	const keyed = " --unique-key k --on-duplicate "
	s.types("push q first" + keyed + "replace")
	s.types("push q second" + keyed + "replace")

	s.reserve()
	next := s.types("push q third --delay 1m" + keyed + "debounce")
	for _, line := range []string{
		"show q " + next, "run q " + next, "run q " + next, "push q last --json" + keyed + "replace",
		"peek q --state delayed", "show q",
	} {
		s.types(line)
	}
	golden(t, "queue_replace.txt", s.String())
}

func TestDrainOutlastsPausesOfNamesThatHoldNothingForGood(t *testing.T) {
	t.Parallel()
	addr, q := withFailed(t, 0, 0)
	q.now = func(d *api.Queue) {
		timed := queuejson.PausedName{Name: "Timed", Until: new(noon.Add(time.Hour)), Jobs: 3}
		d.PausedNames = []queuejson.PausedName{timed, {Name: "Empty"}}
	}
	k := newTicking(screens{})
	code := k.execute(t.Context(), []string{"queue", "drain", "mail", "--timeout", "1s", "--admin", addr})
	if errs := k.errs.String(); code != 1 || !strings.Contains(errs, "is not empty after 1s") {
		t.Errorf("%d %q", code, errs)
	}
}
