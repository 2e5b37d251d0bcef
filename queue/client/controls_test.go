package client_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
	"pogod/queue/search"
)

var replacing = command.Options{UniqueKey: "k", OnDuplicate: command.Replace}

func TestOnDuplicateIsParsed(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]command.OnDuplicate{
		`"unique_for":5`:                           command.KeepFirst,
		`"on_duplicate":"replace","expires":5`:     command.Replace,
		`"on_duplicate":"debounce","unique_for":5`: command.Debounce,
	} {
		if o, err := parseOptions(t, `{"unique_key":"k",`+text+`}`); err != nil || o.OnDuplicate != want {
			t.Errorf("%s: %d, %v", text, o.OnDuplicate, err)
		}
	}

	for text, want := range map[string]string{
		`"unique_key":"k","on_duplicate":"keep"`:                                            `"replace" or "debounce"`,
		`"unique_key":"k","on_duplicate":true`:                                              `"replace" or "debounce"`,
		`"on_duplicate":"replace"`:                                                          "needs a unique_key",
		`"unique_key":"k","on_duplicate":"replace","takes_key_from":"1-2"`:                  "no takes_key_from",
		`"unique_key":"k","on_duplicate":"replace","lock":{"name":"n","owner":"o","ttl":1}`: "or lock",
		`"unique_key":"k","on_duplicate":"debounce","expires":5`:                            "use unique_for",
	} {
		_, err := parseOptions(t, "{"+text+"}")
		wantOptionError(t, err, want)
	}
}

func TestAPushSaysThatItHasReplacedAJob(t *testing.T) {
	t.Parallel()
	c, n, _ := queuetest.NewClient(t, queue.Definition{})
	got, err := c.PushEach(t.Context(), []client.OnePush{onePush("q", "a", replacing), onePush("q", "b", replacing)})
	n.OK(err)
	if want := (client.Pushed{ID: got[0].ID, Count: 1, Replaced: true}); got[0].Replaced || got[1].Pushed != want {
		t.Errorf("%+v", got)
	}
}

func TestAChildDoesNotReplace(t *testing.T) {
	t.Parallel()
	h := newHandler(t, queue.Definition{})
	child := children("q", "child")
	child.Options.Options = replacing

	fan := client.FanOut{Name: "all", Keys: []string{"a"}, Pushes: []client.StepPush{child}}
	wantOptionError(t, failureOf(h.c.Parents.PushChildren(t.Context(), "q", h.d.ID(), fan)), "on_duplicate")
	h.wantReady(0)
}

func TestARowDoesNotReplace(t *testing.T) {
	t.Parallel()
	s := newShop(t, queue.Definition{})
	row := onePush("q", "a", replacing)
	wantOptionError(t, s.Check(t.Context(), []client.OnePush{row})[0].Err, "not for an outbox")

	row.Row = "a"
	wantOptionError(t, s.push(0, row)[0].Err, "not for an outbox")
	if pushed := s.n.Stats("q").Counters.Enqueued; pushed > 0 {
		t.Errorf("%d jobs were pushed", pushed)
	}
}

func TestOnlyAPossibleNameIsPaused(t *testing.T) {
	t.Parallel()
	c, n, _ := queuetest.NewClient(t, queue.Definition{})
	for _, name := range []string{"", strings.Repeat("n", command.MaxName+1)} {
		queuetest.Want(t, "a pause", c.PauseName(t.Context(), "q", name, 0), client.ErrJobName)
		queuetest.Want(t, "its end", c.ResumeName(t.Context(), "q", name), client.ErrJobName)
	}
	queuetest.Want(t, "no queue", c.PauseName(t.Context(), "nowhere", "n", 0), queue.ErrUnknownQueue)
	if n.Stats("q").Paused {
		t.Error("the whole queue is paused")
	}
}

// Ticks move jobs from one state to the other while they are deleted.
func TestClearingMissesNoJobThatAPauseMoves(t *testing.T) {
	t.Parallel()
	const wild = 4500
	named := queue.Filter{Name: "Wild"}
	for name, tc := range map[string]struct {
		ticks   []int // before each command, in turn
		resumes bool  // after the pass
		byName  bool
	}{
		"a quick pass":         {ticks: []int{1}},
		"a pass that is late":  {ticks: []int{0, 1, 0}},
		"a return":             {ticks: []int{1}, resumes: true},
		"by name, in the pass": {ticks: []int{0, 1}, byName: true},
		"by name, in a return": {ticks: []int{1}, resumes: true, byName: true},
	} {
		c, n, _ := queuetest.NewClient(t, queue.Definition{})
		o := client.PushOptions{Options: command.Options{Name: named.Name}}
		for range wild / 500 {
			n.OK(failureOf(c.PushMany(t.Context(), "q", make([][]byte, 500), o)))
		}
		n.OK(c.PauseName(t.Context(), "q", named.Name, time.Hour))
		if tc.resumes {
			for n.Tick(n.Now) > 0 {
			}
			n.OK(c.ResumeName(t.Context(), "q", named.Name))
		}

		before := len(n.Proposed) + 1
		n.During = func() {
			for range tc.ticks[(len(n.Proposed)-before)%len(tc.ticks)] {
				n.Tick(n.Now)
			}
		}
		remove := c.Clear
		if tc.byName {
			remove = func(ctx context.Context, name string) (uint64, error) {
				return c.DeleteThose(ctx, name,
					search.Selection{State: queue.IsDelayed, Filter: named}, search.Selection{State: queue.IsReady, Filter: named})
			}
		}

		if deleted, err := remove(t.Context(), "q"); deleted != wild || err != nil {
			t.Errorf("%s: %d were deleted, and %+v are left: %v", name, deleted, n.Stats("q").Gauges, err)
		}
		n.Check()
	}
}

func TestALeapMovesTheExpiryOfAPayloadThatCameDuringItsLag(t *testing.T) {
	t.Parallel()
	_, n, session := queuetest.NewClient(t, queue.Definition{VisibilityTimeout: time.Minute})
	o := command.Options{UniqueKey: "k", OnDuplicate: command.Replace, Expires: time.Minute}
	pushWith(n, "first", o)
	n.State.BeginEntry(n.Env(), command.MayLag, 2, 0)
	n.Now += 1000
	pushWith(n, "last", o)
	n.State.Leap(n.Env(), 600_000)
	n.SetTime(600_000)
	n.State.EndEntry(command.EndsLag)
	n.Tick(n.Now)

	if runs := n.Reserve("q", session, 2); len(runs) != 1 || string(runs[0].Payload) != "last" {
		t.Errorf("%+v", runs)
	}
	n.Check()
}

func TestARetryTakesNoKeyFromALaterPayloadAfterUniqueFor(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, queue.Definition{VisibilityTimeout: time.Hour})
	o := command.Options{UniqueKey: "k", OnDuplicate: command.Debounce, UniqueFor: 10 * time.Second}
	first := pushWith(n, "first", o)
	n.Apply(queuetest.Settle(command.Fail, &n.Reserve("q", session, 1)[0]))
	pushWith(n, "second", o)
	n.Tick(n.Now + 11_000)

	_, err := c.RetryFailed(t.Context(), "q", first.String())
	queuetest.Want(t, "the retry", err, queue.ErrKeyTaken)
}
