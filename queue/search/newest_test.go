package search_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
	"pogod/queue/search"
)

func TestNewestMixesStatesQueuesAndLanes(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{MaxCompleted: 999})
	random := rand.New(rand.NewPCG(1, 2))
	states := []queue.JobState{queue.IsReady, queue.IsDelayed, queue.IsReserved, queue.IsFailed, queue.IsCompleted}

	var all, tagged, ready string
	for i := range 90 {
		letter, state := string(rune('!'+i)), states[random.IntN(len(states))]
		o := command.Options{Priority: command.Some(9)}
		if state == queue.IsReady {
			o = command.Options{Priority: command.Some(random.Uint64N(3) * 4), Group: []string{"", "a"}[i%2]}
			ready = letter + ready
		}
		if i%3 == 0 {
			o.Tags = []string{"some"}
			tagged = letter + tagged
		}
		padding := strings.Repeat(" ", random.IntN(2)<<18) // the payload of a large reserved job is shelved
		n.add([]string{"mail", "sms"}[random.IntN(2)], state, letter+padding, "", o)
		all = letter + all
	}
	n.Commit()

	for want, q := range map[string]search.Query{
		all: {}, tagged: {Filter: queue.Filter{Tag: "some"}}, ready: inState(queue.IsReady),
	} {
		q.Newest = true
		for _, limit := range []int{1, 2, 50} {
			if got := n.found(q, limit); got != want {
				t.Errorf("%+v in pages of %d:\n got %s\nwant %s", q, limit, got, want)
			}
		}
	}
}

func TestNewestGoesByTheLastMoveOfAJob(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{MaxCompleted: 9})
	n.add("mail", queue.IsReady, "a", "", command.Options{})
	woken := n.add("sms", queue.IsDelayed, "b", "", command.Options{})
	n.Apply(&command.Command{Op: command.Push, Queue: "sms", Payload: []byte("c"), Delay: 900_000})
	n.Apply(&command.Command{Op: command.Push, Queue: "sms", Payload: []byte("d"), Delay: 1000})

	n.Apply(queuetest.Settle(command.Ack, &n.Machine.Reserve("mail", n.session, 1)[0]))
	one := search.Query{ID: woken, States: []queue.JobState{queue.IsDelayed}}
	_, _, err := n.Change(t.Context(), search.RunJobs, one, nil)
	n.OK(err)

	if got := n.found(search.Query{Newest: true}, 1); got != "badc" {
		t.Errorf("found %s", got)
	}
}

func TestNewestFindsMoreDelayedJobsOfATagThanItSorts(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{})
	n.clock.step = 0
	o := command.Options{Tags: []string{"many"}}
	for range 10_000 {
		n.add("mail", queue.IsDelayed, "a", "", o)
	}
	n.add("mail", queue.IsDelayed, "b", "", command.Options{})
	n.add("mail", queue.IsDelayed, "c", "", o)

	got := n.found(search.Query{Newest: true, Filter: queue.Filter{Tag: "many"}}, 1000)
	if got != "c"+strings.Repeat("a", 10_000) {
		t.Errorf("found %d jobs: %.9s", len(got), got)
	}
}

func TestACursorFitsOnlyItsOrder(t *testing.T) {
	t.Parallel()
	for _, newest := range []bool{false, true} {
		q := search.Query{Newest: !newest}
		if _, ok := q.ParseCursor(search.Cursor{Newest: newest}.String()); ok {
			t.Errorf("%+v takes a cursor of the other order", q)
		}
	}
}
