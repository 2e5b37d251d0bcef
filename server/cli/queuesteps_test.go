package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuejson"
	"pogod/queue/queuetest"
	"pogod/queue/search"
	"pogod/server/api"
	"pogod/server/subjects/jobs"
)

// stepNode is a node with a real state machine, whose jobs the test runs step by step. It begins a day before noon.
type stepNode struct {
	source
	*client.Pusher
	*client.Operator
	*client.Retrier
	*client.Stepper
	*search.Lister
	searcher *search.Searcher
	parents  *client.Parents
	commands *trailNode
	machine  *queuetest.Node
	session  uint64
	running  queue.Delivery
}

func newStepNode(t *testing.T) *stepNode {
	c, machine, session := queuetest.NewClient(t, queue.Definition{MaxCompleted: 5})
	machine.Now = noon.Add(-24 * time.Hour).UnixMilli()
	n := &stepNode{
		Pusher: c.Pusher, Operator: c.Operator, Retrier: c.Retrier, Stepper: c.Stepper, Lister: c.Lister,
		machine: machine, session: session, parents: c.Parents,
	}
	n.searcher = search.NewSearcher(c, n, clock.NewFake(noon))
	n.commands = &trailNode{t: t, address: serveOpen(t, n, nil).Addr().String()}
	return n
}

func (n *stepNode) Searcher() jobs.Searcher { return n.searcher }
func (n *stepNode) Parents() jobs.Parents   { return n.parents }

func (n *stepNode) Marked(f func(*queue.Reader, queue.Mark)) error {
	f(&n.machine.State.Reader, queue.Mark{Counter: n.machine.Counter, Time: n.machine.Now})
	return nil
}

func (n *stepNode) Queues(context.Context) ([]api.Queue, error) { return nil, nil }

func (n *stepNode) Queue(_ context.Context, name string) (api.Queue, error) {
	return queuejson.OfQueue(new(n.machine.Stats(name)), true), nil
}

// begin pushes a job, and runs its first step.
func (n *stepNode) begin(o command.Options) string {
	pushed, err := n.PushWith(context.Background(), "q", []byte("payload"), client.PushOptions{Options: o})
	n.machine.OK(err)
	n.reserve()
	n.step("charge", `{"id":"ch_1"}`)
	return pushed.ID.String()
}

func (n *stepNode) reserve()             { n.running = n.machine.Reserve("q", n.session, 1)[0] }
func (n *stepNode) pass(d time.Duration) { n.machine.Tick(n.machine.Now + d.Milliseconds()) }

func (n *stepNode) step(name, result string, pushes ...client.StepPush) {
	n.pass(time.Second)
	work := client.Work{Name: name, Result: []byte(result), Pushes: pushes}
	_, err := n.KeepStep(context.Background(), "q", n.running.ID(), work)
	n.machine.OK(err)
}

// settle ends the attempt. name is that of a sleep or a wait, or else a reason.
func (n *stepNode) settle(how command.Op, name string, lasts time.Duration) {
	n.pass(time.Second)
	cmd := queuetest.Settle(how, &n.running)
	cmd.Delay = uint64(lasts.Milliseconds())
	if how == command.Sleep || how == command.WaitFor || how == command.AwaitChildren {
		cmd.Step = name
	} else {
		cmd.Reason = name
	}
	n.machine.Apply(cmd)
}

// kept returns the steps of a job, each as its name and result.
func (n *stepNode) kept(id string) string {
	var job api.JobWithTrail
	n.machine.OK(json.Unmarshal([]byte(n.commands.does("", "show", "q", id, "--json")), &job))

	var steps []string
	for _, s := range job.Steps {
		steps = append(steps, s.Name)
		if s.Result != nil {
			steps = append(steps, *s.Result)
		}
	}
	return strings.Join(steps, " ")
}

// says runs a command on a terminal, where the user types stdin. It must print all the texts.
func (n *stepNode) says(stdin string, args []string, texts ...string) {
	t := n.commands.t
	t.Helper()
	args = append([]string{"queue", "--admin", n.commands.address}, args...)
	_, out, errs := runOn(screens{stderr: true}, Deps{Stdin: strings.NewReader(stdin)}, args...)
	for _, text := range texts {
		if !strings.Contains(errs+out, text) {
			t.Errorf("%q does not say %q:\n%s%s", args[3:], text, errs, out)
		}
	}
}

func TestTheTimeLineOfAJobWithSteps(t *testing.T) {
	t.Parallel()
	n := newStepNode(t)
	var shown strings.Builder
	id := n.begin(command.Options{})
	show := func() { fmt.Fprintf(&shown, "%s\n\n\n", n.commands.does("", "show", "q", id)) }

	n.settle(command.Release, "no \x1b[31mmail", 0)
	n.pass(time.Hour)
	n.reserve()
	later := client.PushOptions{Delay: 100 * time.Hour}
	n.step("mail\x1b[2J\n", "null", client.StepPush{Queue: "q", Payloads: make([][]byte, 7), Options: later})
	n.step("long", "[\n\"\u202e"+strings.Repeat("é", 100)+`"]`)
	n.settle(command.WaitFor, "delivered", queue.Forever)
	show()

	n.pass(time.Hour)
	n.commands.does("", "signal", "q", id, "early", "before its wait")
	n.commands.does("", "signal", "q", id, "delivered", `{"by":"post"}`)
	n.reserve()
	n.settle(command.WaitFor, "rated", time.Hour)
	n.pass(time.Hour)
	n.reserve()
	n.settle(command.Sleep, "before-review", 72*time.Hour)
	show()

	n.pass(time.Hour)
	n.commands.does("", "run", "q", id)
	n.reserve()
	n.settle(command.Fail, "no review", 0)
	show()

	n.pass(time.Hour)
	n.commands.does("", "retry", "q", id)
	n.reserve()
	n.settle(command.WaitFor, "paid", 14*24*time.Hour)
	show()
	golden(t, "queue-steps.txt", strings.TrimSpace(shown.String())+"\n")
}

func TestTheValueOfASignal(t *testing.T) {
	t.Parallel()
	n := newStepNode(t)
	file := filepath.Join(t.TempDir(), "value")
	n.machine.OK(os.WriteFile(file, []byte("\ufeff{\r\n \"a\": 1.0\r\n}\r\n"), 0o600))
	n.machine.OK(os.WriteFile(file+"-16", []byte("\xff\xfe7\x00\r\x00\n\x00"), 0o600))

	for _, c := range []struct {
		args []string
		want string
	}{
		{nil, "true"},
		{[]string{"null"}, "true"},
		{[]string{"False"}, "false"},
		{[]string{"--", "-12345678901234567890"}, "-12345678901234567890"},
		{[]string{`"42"`}, `"42"`},
		{[]string{"007"}, `"007"`},
		{[]string{`it's <"paid">`}, `"it's <\"paid\">"`},
		{[]string{"-"}, `"piped"`},
		{[]string{"--value-file", "-"}, `"piped"`},
		{[]string{"--value-file", file}, `{"a":1.0}`},
		{[]string{"--value-file", file + "-16"}, "7"},
		{[]string{"\ufeff[1]"}, "[1]"},
	} {
		id := n.machine.Push("q", "payload").String()
		n.commands.does("piped\n", append([]string{"signal", "q", id, "s"}, c.args...)...)
		if got := n.kept(id); got != "s "+c.want {
			t.Errorf("%q gives %s", c.args, got)
		}
	}
}

func TestASignalThatIsRefusedChangesNothing(t *testing.T) {
	t.Parallel()
	n := newStepNode(t)
	id := n.begin(command.Options{UniqueKey: "k"})
	before := n.kept(id)

	for _, c := range []struct {
		args, stdin string
		code        int
		says        string
	}{
		{"q ID", "", ExitUsage, "takes a queue and the id of the job and the name of a signal"},
		{"q ID s 1 2", "", ExitUsage, "and a value"},
		{"q ID s {paid:true}", "", ExitUsage, "begins like JSON"},
		{"q ID s 1 --value-file -", "", ExitUsage, "the place of VALUE"},
		{"q ID s --unique-key k", "", ExitUsage, "the place of ID"},
		{"q ID \xff", "", ExitUsage, "UTF-8"},
		{"q ID s -", "\n", ExitFailed, "the value is empty"},
		{"q ID s -", "\xff", ExitFailed, "not UTF-8"},
		{"q ID s -", strings.Repeat("x", queue.MaxStepBytes), ExitFailed, "413"},
		{"q ID s --value-file missing", "", ExitFailed, "--value-file: open missing"},
		{"q 1-1 s", "", ExitFailed, "no such job"},
		{"q --unique-key other s", "", ExitFailed, "no such job"},
	} {
		args := strings.Fields("signal " + strings.Replace(c.args, "ID", id, 1))
		if code, _, errs := n.commands.run(c.stdin, args...); code != c.code || !strings.Contains(errs, c.says) {
			t.Errorf("%q: %d %s", c.args, code, errs)
		}
	}
	if after := n.kept(id); after != before {
		t.Errorf("the job keeps %s", after)
	}
}

func TestWakingAJob(t *testing.T) {
	t.Parallel()
	n := newStepNode(t)
	id := n.begin(command.Options{UniqueKey: "k"})
	n.settle(command.WaitFor, "paid", queue.Forever)

	for before, want := range map[string]string{"q": id, "q " + id: "paid", "q --unique-key k": ":4"} {
		args := strings.Fields("__complete queue signal --admin " + n.commands.address + " " + before)
		_, out, _ := run(Deps{}, append(args, "")...)
		if !strings.HasPrefix(out, want+"\n") {
			t.Errorf("after %q: %q", before, out)
		}
	}

	n.says("", []string{"peek", "q", "--state", "delayed"}, "no time-out", `signal "paid"`)
	n.says("", []string{"search", "--state", "delayed"}, `signal "paid"`)
	n.says("", []string{"signal", "q", id, "payed"}, `keeps the signal "payed": it does not wait for it now`)
	n.says("", []string{"signal", "q", "--unique-key", "k", "paid"}, id+` has the signal "paid", and is ready`)
	n.says("", []string{"signal", "q", id, "paid", "2"}, "keeps the first value")
	n.says("", []string{"signal", "q", id, "paid", "--json"}, `"woken":false,"duplicate":true`)
}

func TestRetryFromTheStart(t *testing.T) {
	t.Parallel()
	const all, signals = `charge {"id":"ch_1"} paid true`, "paid true"
	for args, want := range map[string]string{
		"q ID":                               all,
		"q ID --payload-file -":              all,
		"q --all":                            all,
		"--all-queues":                       all,
		"q ID --from-start":                  signals,
		"q ID --from-start --payload-file -": signals,
		"q --all --from-start":               signals,
		"--all-queues --from-start":          signals,
	} {
		n := newStepNode(t)
		id := n.begin(command.Options{})
		n.settle(command.Fail, "no mail", 0)
		n.commands.does("", "signal", "q", id, "paid")

		n.commands.does("corrected", strings.Fields("retry "+strings.Replace(args, "ID", id, 1))...)
		if got := n.kept(id); got != want || n.machine.Stats("q").Gauges.Ready != 1 {
			t.Errorf("after retry %s the job keeps %s", args, got)
		}
	}
}

func TestCommandsSayWhatTheyDoToSteps(t *testing.T) {
	t.Parallel()
	n := newStepNode(t)
	suspend := func(how command.Op, name string) string {
		id := n.begin(command.Options{})
		n.settle(how, name, 72*time.Hour)
		return id
	}
	done := n.begin(command.Options{})
	n.settle(command.Ack, "", 0)
	sleeper, waiter := suspend(command.Sleep, "nap"), suspend(command.WaitFor, "paid")
	suspend(command.Sleep, "nap")

	const counts = "2 in a sleep, 1 waiting for a signal"
	n.says("n\n", []string{"run", "q", sleeper}, `ends sleep "nap" early`, "nothing was changed")
	n.says("n\n", []string{"run", "q", waiter}, `wait for signal "paid" time out`, "nothing was changed")
	n.says("n\n", []string{"run", "q", "--all"}, "leaves 1 job waiting for a signal", "ends 2 sleeps early")
	n.says("n\n", []string{"run", "q", "--all", "--time-out-waits"},
		"ends 2 sleeps early, and lets 1 wait for a signal time out")
	n.says("", []string{"run", "q", "--all", "--dry-run"}, "ends 2 sleeps early", "2 delayed jobs would be")
	n.says("n\n", []string{"clear", "q"}, counts, "nothing was deleted")
	n.says("n\n", []string{"clear", "q", "--since", "2020-01-01"}, counts, "nothing was deleted")
	n.says("", []string{"clear", "q", "--dry-run"}, counts)
	if delayed := n.machine.Stats("q").Gauges.Delayed; delayed != 3 {
		t.Fatalf("%d jobs are still delayed", delayed)
	}

	n.says("", []string{"delete", "q", sleeper}, `its steps after sleep "nap" will not run`)
	n.says("y\n", []string{"run", "q", "--all"}, "1 delayed job made ready")
	n.says("y\n", []string{"run", "q", "--all", "--time-out-waits"}, "1 delayed job made ready")
	n.says("", []string{"signal", "q", waiter, "paid"}, "409", "too late")
	n.says("", []string{"rerun", "q", done}, "does all its steps and sleeps again")
}

// The doctor and the notices read how long the next job has waited.
func TestASleepIsNoBacklog(t *testing.T) {
	t.Parallel()
	n := newStepNode(t)
	n.begin(command.Options{})
	n.settle(command.Sleep, "nap", 72*time.Hour)
	waitsSince := func() *time.Time {
		q, _ := n.Queue(t.Context(), "q")
		return q.WaitingSince
	}

	n.pass(71 * time.Hour)
	if since := waitsSince(); since != nil {
		t.Errorf("a job that sleeps waits since %s", since)
	}
	n.pass(time.Hour)
	if since := waitsSince(); since == nil || since.UnixMilli() != n.machine.Now {
		t.Errorf("a job that has just woken waits since %v", since)
	}
}

func TestDrainSaysThatJobsSleep(t *testing.T) {
	t.Parallel()
	n := newStepNode(t)
	n.begin(command.Options{})
	n.settle(command.Sleep, "nap", 72*time.Hour)

	var errs strings.Builder
	p := newProgram(Deps{Stderr: &errs})
	now := noon
	p.Now = func() time.Time {
		now = now.Add(time.Hour)
		return now
	}
	code := p.execute(t.Context(), []string{"queue", "drain", "q", "--timeout", "1s", "--admin", n.commands.address})
	if code != ExitFailed || !strings.Contains(errs.String(), "1 in a sleep") {
		t.Errorf("%d %s", code, &errs)
	}
}
