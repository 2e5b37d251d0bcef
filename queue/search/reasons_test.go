package search_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/reason"
	"pogod/queue/search"
)

// gateway fails five jobs in queue x, and returns the times at which they failed.
func gateway(n *searchNode) (at []int64) {
	for i, status := range []int{503, 402, 503, 503, 402} {
		o := command.Options{Name: []string{`App\Charge`, `App\Refund`}[i%2]}
		text := fmt.Sprintf("order %d: the gateway answered %d\n#0 stack", min(i, 2), status)
		id := n.add("x", queue.IsFailed, fmt.Sprint(i, " job"), text, o)
		at = append(at, n.Failed("x", 1)[0].EndedAt)
		if n.Failed("x", 1)[0].ID != id {
			n.T.Fatalf("job %d is not the newest", i)
		}
	}
	return at
}

// The tally, a search and the list of one queue group alike, and a group's key selects just its jobs.
func TestEveryListOfReasonsHasTheSameGroups(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{})
	at := gateway(n)
	n.reasons("", "")

	for _, c := range []struct {
		queue.Filter
		want string
	}{
		{queue.Filter{}, "320 41"},
		{queue.Filter{Since: at[2]}, "32 4"},
		{queue.Filter{Since: at[1], Before: at[3]}, "32 1"},
		{queue.Filter{NamePart: "CHARG"}, "20 4"},
		{queue.Filter{ReasonKey: reason.Key("order 9: the gateway answered 402")}, "41"},
	} {
		tallied, err := n.Reasons(t.Context(), search.Query{Filter: c.Filter})
		n.OK(err)
		read, err := n.Reasons(t.Context(), search.Query{Filter: c.Filter, Words: "job"})
		n.OK(err)
		listed, err := n.Client().FailedReasons(t.Context(), "x", c.Filter, time.Now())
		n.OK(err)
		if len(read.Groups) != len(tallied.Groups) || len(listed) != len(tallied.Groups) {
			t.Fatalf("%+v:\n%+v\n%+v\n%+v", c, tallied, read, listed)
		}

		var jobs []string
		for i, g := range tallied.Groups {
			r, l := read.Groups[i], listed[i]
			want := fmt.Sprint(g.Key, g.Count, g.Oldest, g.Newest)
			if fmt.Sprint(r.Key, r.Count, r.Oldest, r.Newest) != want ||
				fmt.Sprint(l.Key, l.Count, l.Oldest, l.Newest) != want || r.Label != l.Label {
				t.Errorf("%+v:\n%+v\n%+v\n%+v", c, g, r, l)
			}

			f := c.Filter
			f.ReasonKey = g.Key
			jobs = append(jobs, n.found(search.Query{Filter: f}, 9))
		}
		if got := strings.Join(jobs, " "); got != c.want {
			t.Errorf("%+v: %s", c, got)
		}
	}

	if g := n.reasons("", "").Groups[0]; g.Label != "order ‹…›: the gateway answered 503" {
		t.Errorf("%+v", g)
	}
}

func TestContentsAreThoseOfTheCount(t *testing.T) {
	t.Parallel()
	n := newSearchNode(t, queue.Definition{})
	n.clock.step = 0
	gateway(n)
	n.addFailed("y", "job", "order 0: the gateway answered 503")

	q := inState(queue.IsFailed)
	q.ReasonKey = reason.Key("order 1: the gateway answered 503")
	_, until := n.counted(q)
	n.addFailed("y", "job", "order 99: the gateway answered 503")

	got, _, err := n.Contents(t.Context(), q, &search.Cursor{State: queue.IsFailed, Until: until})
	want := search.Contents{
		Count:    4,
		Reasons:  search.Shares{"order ‹…›: the gateway answered 503": 4},
		Messages: search.Shares{"order 0: the gateway answered 503": 2, "order 2: the gateway answered 503": 2},
		Names:    search.Shares{`App\Charge`: 2, `App\Refund`: 1, "": 1},
		Queues:   search.Shares{"x": 3, "y": 1},
	}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("%+v: %v", got, err)
	}
}

func TestSharesAreBounded(t *testing.T) {
	t.Parallel()
	shares := search.Shares{}
	for i := range 5000 {
		shares.Add(fmt.Sprint(i), 1)
	}
	shares.Add("7", 2)
	if got := shares.Largest(2); len(shares) != 1000 || fmt.Sprint(got) != "[{7 3} {0 1}]" {
		t.Error(len(shares), got)
	}
}

// The command RetryAll has none of these filters.
func TestARetryOfOneQueueDropsNoFilter(t *testing.T) {
	t.Parallel()
	for left, filter := range map[int]func(at []int64) queue.Filter{
		4: func(at []int64) queue.Filter { return queue.Filter{Since: at[4]} },
		1: func(at []int64) queue.Filter { return queue.Filter{Before: at[3]} },
		3: func([]int64) queue.Filter { return queue.Filter{NamePart: "refund"} },
		2: func([]int64) queue.Filter {
			return queue.Filter{ReasonKey: reason.Key("order 1: the gateway answered 503")}
		},
	} {
		n := newSearchNode(t, queue.Definition{})
		f := filter(gateway(n))
		if _, err := n.Client().RetryAll(t.Context(), "x", f); err != nil || len(n.Failed("x", 9)) != left {
			t.Errorf("%+v leaves %d jobs: %v", f, len(n.Failed("x", 9)), err)
		}
	}
}
