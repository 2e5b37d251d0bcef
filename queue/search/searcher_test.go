package search_test

import (
	"context"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
	"pogod/queue/search"
	"pogod/storage"
)

// searchNode is a fakeNode for a Searcher, which proposes for several queues at once.
type searchNode struct {
	*queuetest.Node
	*search.Searcher
	clock   *steppingClock
	session uint64
	views   int

	proposing sync.Mutex
}

// steppingClock moves on with each reading, so that a slice ends after a known number of jobs.
type steppingClock struct {
	*clock.Fake
	step time.Duration
}

func (c *steppingClock) Mono() time.Duration {
	c.Advance(c.step)
	return c.Fake.Mono()
}

func (n *searchNode) Propose(ctx context.Context, c *command.Command) (command.Result, error) {
	n.proposing.Lock()
	defer n.proposing.Unlock()
	return n.Node.Propose(ctx, c)
}

// Inspect may begin the machine's one transaction, so it must not run beside itself or a proposal.
func (n *searchNode) Inspect(f func(*queue.Reader, *storage.Tx) error) error {
	n.proposing.Lock()
	defer n.proposing.Unlock()
	return n.Node.Inspect(f)
}

func (n *searchNode) View(f func(tx *storage.Tx) error) error {
	n.views++
	return n.Node.View(f)
}

// newSearchNode returns a node whose queues are made by pushes. A slice takes about three jobs.
func newSearchNode(t testing.TB, def queue.Definition) *searchNode {
	t.Helper()
	m := queuetest.NewMachine(t, filepath.Join(t.TempDir(), "data"))
	t.Cleanup(m.Close)
	m.Now = 1_763_849_472_123
	m.Define(&queue.Definitions{AutoCreate: true, Default: def})

	n := &searchNode{Node: &queuetest.Node{Machine: m}, session: m.OpenSession()}
	n.clock = &steppingClock{clock.NewFake(time.UnixMilli(m.Now)), 12 * time.Millisecond}
	n.Searcher = search.NewSearcher(client.New(n, n), n, n.clock)
	return n
}

// add pushes a job and brings it to a state. The queue must have no ready job of the same priority or a higher one.
func (n *searchNode) add(name string, state queue.JobState, payload, reason string, o command.Options) command.JobID {
	n.Now++
	push := &command.Command{Op: command.Push, Queue: name, Payload: []byte(payload), Options: o.Encode()}
	if state == queue.IsDelayed {
		push.Delay = 60_000
	}
	id := n.Apply(push).Job
	if state == queue.IsReady || state == queue.IsDelayed {
		return id
	}

	d := n.Machine.Reserve(name, n.session, 1)[0]
	switch state {
	case queue.IsFailed:
		fail := queuetest.Settle(command.Fail, &d)
		fail.Reason = reason
		n.Apply(fail)
	case queue.IsCompleted:
		n.Apply(queuetest.Settle(command.Ack, &d))
	}
	return id
}

func (n *searchNode) addFailed(name, payload, reason string) command.JobID {
	return n.add(name, queue.IsFailed, payload, reason, command.Options{})
}

// found follows a search to its end, and returns the first letters of the payloads.
func (n *searchNode) found(q search.Query, limit int) (letters string) {
	n.T.Helper()
	for from := (*search.Cursor)(nil); ; {
		jobs, p, err := n.Search(context.Background(), q, from, limit)
		n.OK(err)
		if len(jobs) > limit || n.clock.step > 0 && p.Scanned > 3 {
			n.T.Fatalf("a slice has %d jobs, and has read %d", len(jobs), p.Scanned)
		}
		for _, j := range jobs {
			letters += string(j.Payload[:1])
		}

		if p.Next == nil {
			return letters
		}
		from, _ = q.ParseCursor(p.Next.String())
	}
}

func (n *searchNode) counted(q search.Query) (total uint64, until queue.Mark) {
	n.T.Helper()
	for from := (*search.Cursor)(nil); ; {
		some, p, err := n.Count(context.Background(), q, from)
		n.OK(err)
		if total, from = total+some, p.Next; from == nil {
			return total, p.Until
		}
	}
}

func inState(state queue.JobState) search.Query { return search.Query{States: []queue.JobState{state}} }

func TestSearchHasOneOrderForAllQueues(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{MaxCompleted: 9})
	ids := map[rune]command.JobID{}
	for _, step := range []struct {
		state   queue.JobState
		letters string
	}{
		{queue.IsFailed, "edcba"},
		{queue.IsCompleted, "tsr"},
		{queue.IsReserved, "fghi"},
		{queue.IsDelayed, "opq"},
		{queue.IsReady, "klmnj"},
	} {
		for i, letter := range step.letters {
			var o command.Options
			if strings.ContainsRune("aeflot", letter) {
				o.Tags, o.Name = []string{"user:7"}, "Send"
			}
			if letter == 'j' {
				o.Priority = command.Some(9)
			}
			ids[letter] = n.add([]string{"x", "y", "z"}[i%3], step.state, string(letter), "", o)
		}
	}

	for wanted, q := range map[string]search.Query{
		"abcdefghijklmnopqrst": {},
		"befiknot":             {Queue: "x"},
		"jklmn":                inState(queue.IsReady),
		"aeflot":               {Filter: queue.Filter{Tag: "user:7"}},
		"efot":                 {Queue: "x", Filter: queue.Filter{Name: "Send"}},
		"bikn":                 {Queue: "x", Unnamed: true},
		"":                     {ID: ids['a'], States: []queue.JobState{queue.IsReady}},
	} {
		for _, limit := range []int{1, 2, 50} {
			if got := n.found(q, limit); got != wanted {
				t.Errorf("%+v by %d: %q, not %q", q, limit, got, wanted)
			}
		}
		if got, _ := n.counted(q); got != uint64(len(wanted)) {
			t.Errorf("%+v: counted %d of %q", q, got, wanted)
		}
	}

	for letter, id := range ids {
		jobs, p, err := n.Search(t.Context(), search.Query{ID: id}, nil, 1)
		if err != nil || len(jobs) != 1 || string(jobs[0].Payload) != string(letter) || p.Scanned != 1 ||
			p.Next != nil {
			t.Errorf("%c by its id: %+v %+v %v", letter, jobs, p, err)
		}
	}
	_, _, err := n.Search(t.Context(), search.Query{Queue: "nowhere"}, nil, 1)
	queuetest.Want(t, "an unknown queue", err, queue.ErrUnknownQueue)
}

func TestSearchReadsNoMoreThanItMust(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{MaxAttempts: 3})
	for range 9 {
		n.Push("x", "other")
	}
	n.add("y", queue.IsReady, strings.Repeat("é", 5000), "", command.Options{Tags: []string{"big"}})

	if total, _ := n.counted(inState(queue.IsReady)); total != 10 || n.views != 0 {
		t.Errorf("counted %d in %d views", total, n.views)
	}
	jobs, p, err := n.Search(t.Context(), search.Query{Filter: queue.Filter{Tag: "big"}}, nil, 9)
	if err != nil || len(jobs) != 1 || p.Scanned != 1 || p.Total != 10 {
		t.Fatal(len(jobs), p, err)
	}
	if j := jobs[0]; len(j.Payload) != 4096 || j.Omitted != 10_000-4096 || j.Queue != "y" || j.MaxAttempts != 3 {
		t.Error(len(j.Payload), j.Omitted, j.Queue, j.MaxAttempts)
	}
}

func TestSearchFindsTypedWords(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{})
	n.addFailed("x", "a", "Connection REFUSED\n#0 Mailer.php")
	n.add("x", queue.IsReady, "b", "", command.Options{Name: `App\Jobs\Resize`, Tags: []string{"Shop:Köln"}})
	n.Push("x", `c{"job":"App\\Jobs\\notify","url":"https:\/\/example.org\/a"}`)
	n.Push("x", `d{"to":"Ren\u00c9e \ud83d\ude00","city":"ΟΔΟΣ"}`)
	n.Push("x", `e{"data":"{\"class\":\"App\\\\Mail\\\\Hello\"}"}`)
	n.Push("x", `f\u12 \ud83d \x \`)

	for words, wanted := range map[string]string{
		"refused": "a", "mailer.PHP": "a", "KÖLN": "b", `app\jobs`: "bc", `App\Jobs\Notify`: "c", `App\\Jobs`: "c",
		"example.org/a": "c", "renée": "d", "😀": "d", "οδος": "d", `App\Mail\Hello`: "e", `\x \`: "f", "no such": "",
	} {
		if got := n.found(search.Query{Words: words}, 9); got != wanted {
			t.Errorf("%s: %q, not %q", words, got, wanted)
		}
	}
}

// changed follows a change to its end. It makes each call twice, as if the first answer were lost, and calls between
// before the second.
func (n *searchNode) changed(a search.Action, q search.Query, until queue.Mark, between func()) (all search.Changed) {
	n.T.Helper()
	for from := (&search.Cursor{State: q.States[0], Until: until}); from != nil; {
		lost, _, err := n.Change(context.Background(), a, q, from)
		n.OK(err)
		between()

		again, p, err := n.Change(context.Background(), a, q, from)
		n.OK(err)
		all.Count, all.Skipped, from = all.Count+lost.Count+again.Count, all.Skipped+again.Skipped, p.Next
	}
	return all
}

// settleReady lets all ready jobs of some queues run, and end by a command like how.
func (n *searchNode) settleReady(how command.Command, queues ...string) (letters string) {
	n.Now++
	for _, name := range queues {
		for _, d := range n.Machine.Reserve(name, n.session, 1000) {
			c := how
			c.Queue, c.Job, c.Lease = name, d.Job, d.Lease
			letters += string(d.Payload[:1])
			n.Apply(&c)
		}
	}
	return letters
}

func TestRetryTakesWhatWasCountedAndOnlyOnce(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{})
	for _, letter := range "abcdefg" {
		n.addFailed("x", string(letter), "boom")
		n.addFailed("y", "-", "other")
	}
	unique := command.Options{UniqueKey: "k"}
	n.add("y", queue.IsFailed, "u", "boom", unique)
	n.add("y", queue.IsDelayed, "holder", "", unique)

	q := inState(queue.IsFailed)
	q.Words = "boom"
	total, until := n.counted(q)
	n.addFailed("x", "late", "boom")

	ran := ""
	got := n.changed(search.RetryJobs, q, until, func() {
		ran += n.settleReady(command.Command{Op: command.Fail, Reason: "boom"}, "x")
	})
	ran += n.settleReady(command.Command{Op: command.Ack}, "x")
	if total != 8 || got != (search.Changed{Count: 7, Skipped: 1}) || ran != "abcdefg" {
		t.Errorf("counted %d, changed %+v, ran %q", total, got, ran)
	}
	n.Check()
}

func TestRunLeavesJobsThatAreDelayedAgain(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{})
	for _, letter := range "abcde" {
		n.add("x", queue.IsDelayed, string(letter), "", command.Options{})
	}
	_, until := n.counted(inState(queue.IsDelayed))
	n.Apply(&command.Command{Op: command.Push, Queue: "x", Payload: []byte("late"), Delay: 1000})

	release := command.Command{Op: command.Release, Cause: command.Asked, Delay: 90_000}
	got := n.changed(search.RunJobs, inState(queue.IsDelayed), until, func() { n.settleReady(release, "x") })
	if got != (search.Changed{Count: 5}) {
		t.Errorf("%+v", got)
	}
}

func TestDeleteLeavesLaterJobs(t *testing.T) {
	t.Parallel()
	for _, state := range []queue.JobState{queue.IsReady, queue.IsDelayed, queue.IsFailed, queue.IsCompleted} {
		n := newSearchNode(t, queue.Definition{MaxCompleted: 9})
		for _, name := range "xyxyz" {
			n.add(string(name), state, "old", "", command.Options{})
		}
		_, until := n.counted(inState(state))
		n.add("x", state, "late", "", command.Options{})

		got := n.changed(search.DeleteJobs, inState(state), until, func() {})
		if left := n.found(search.Query{}, 9); got.Count != 5 || left != "l" {
			t.Errorf("%s: %+v, and left are %q", state, got, left)
		}
	}
}

func TestDeleteAsksReservedJobsToStop(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{})
	n.add("x", queue.IsReserved, "old", "", command.Options{})
	_, until := n.counted(inState(queue.IsReserved))
	n.add("x", queue.IsReserved, "late", "", command.Options{})

	n.changed(search.DeleteJobs, inState(queue.IsReserved), until, func() {})
	if held := n.State.Reserved(nil, n.session); !held[0].Stopping || held[1].Stopping {
		t.Errorf("%+v", held)
	}
}

func TestRetryReportsAFullQueue(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{MaxMessages: 2})
	n.clock.step = 0
	for _, name := range "xxxy" {
		n.addFailed(string(name), "job", "")
	}

	got, _, err := n.Change(t.Context(), search.RetryJobs, inState(queue.IsFailed), nil)
	if queuetest.Want(t, "retry", err, queue.ErrFull); got.Count != 3 || !strings.HasPrefix(err.Error(), "queue x: ") {
		t.Error(got, err)
	}
}

func TestAHandledChildIsRetriedOnlyByItsID(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{})
	n.add("parents", queue.IsReady, "parent", "", command.Options{})
	parent := &n.Reserve("parents", n.session, 1)[0]
	children := queuetest.Settle(command.PushChildren, parent)
	children.Step, children.Items = "all", tagged.Item(nil, "card")
	pushes, err := (&command.Command{Op: command.Push, Queue: "kids"}).Append(nil)
	n.OK(err)
	children.Pushes = pushes
	n.Apply(children)
	child := &n.Reserve("kids", n.session, 1)[0]
	n.Apply(queuetest.Settle(command.Fail, child))
	n.Apply(queuetest.Settle(command.Ack, parent))

	q := inState(queue.IsFailed)
	for _, a := range []search.Action{search.RetryJobs, search.RestartJobs} {
		if got, _, err := n.Change(t.Context(), a, q, nil); err != nil || got != (search.Changed{Skipped: 1}) {
			t.Error(got, err)
		}
	}
	q.ID = child.Job
	if got, _, err := n.Change(t.Context(), search.RetryJobs, q, nil); err != nil || got.Count != 1 {
		t.Error(got, err)
	}
}

func TestRetryAllByName(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{})
	for i, name := range []string{"Send", "", "Send", "Sender"} {
		n.add("x", queue.IsFailed, "abcd"[i:], "", command.Options{Name: name})
	}

	count, err := n.Client().RetryAll(t.Context(), "x", queue.Filter{Name: "Send"})
	if ready := n.found(inState(queue.IsReady), 9); count != 2 || err != nil || ready != "ac" {
		t.Error(count, err, ready)
	}
}

// Only the queues in which a job has failed since the start know where their failed jobs end.
func TestFailedJobsKeepTheirOrderAfterARestart(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{})
	fail := func(queues, letters string) (last command.JobID) {
		for i := range letters {
			last = n.addFailed(queues[i:i+1], letters[i:i+1], "")
		}
		return last
	}
	fail("wxyzw", "hgfed")
	n.Restart()
	n.Searcher = search.NewSearcher(client.New(n, n), n, n.clock)
	n.Apply(&command.Command{Op: command.ForgetFailed, Queue: "x", Job: fail("yxyx", "cba-")})

	for _, limit := range []int{1, 2, 50} {
		if got := n.found(inState(queue.IsFailed), limit); got != "abcdefgh" {
			t.Errorf("by %d: %q", limit, got)
		}
	}
}
