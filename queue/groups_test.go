package queue_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
)

func limitedTo(l queue.Limits) queue.Definition {
	return queue.Definition{VisibilityTimeout: time.Hour, MaxAttempts: 1, Limits: l}
}

// pushTo pushes a job to each group of queue "q".
func (m *machine) pushTo(groups ...string) {
	m.t.Helper()
	for _, group := range groups {
		o := command.Options{Group: group}
		m.apply(&command.Command{Op: command.Push, Queue: "q", Options: o.Encode()})
	}
}

// gets reserves all that may be reserved, and demands jobs of these groups, in this order.
func (m *machine) gets(session uint64, groups ...string) []queue.Delivery {
	m.t.Helper()
	var got []string
	held := m.reserve("q", session, command.MaxRecords)
	for _, d := range held {
		got = append(got, d.Group)
	}
	if !slices.Equal(got, groups) {
		m.t.Fatalf("jobs of the groups %q were reserved, want %q", got, groups)
	}
	return held
}

// waits demands that nothing may be reserved, for this reason.
func (m *machine) waits(session uint64, reason string) {
	m.t.Helper()
	m.gets(session)
	if got := m.shown("q").WaitsFor; got != reason {
		m.t.Fatalf("the queue waits for %q, want %q", got, reason)
	}
}

// tickAll applies the Ticks that are due at a time, and returns how many that were.
func (m *machine) tickAll(now int64) (ticks int) {
	m.t.Helper()
	for m.now = now; m.state.NextDue() <= now; ticks++ {
		if moved := m.tick(now); moved > command.MaxRecords || ticks == 100 {
			m.t.Fatalf("Tick %d has moved %d records", ticks, moved)
		}
	}
	return ticks
}

func TestGroupsTakeTurns(t *testing.T) {
	t.Parallel()
	_, n, session := fakeClient(t, limitedTo(queue.Limits{}))
	n.pushTo("large", "large", "large", "", "", "small")
	n.gets(session, "", "large", "small", "", "large", "large")
}

func TestPostponingSpendsNoAttempt(t *testing.T) {
	t.Parallel()
	for holds, reason := range map[command.Holds]string{
		command.HoldsNothing: "group_concurrency", command.HoldsGroup: "group_hold", command.HoldsQueue: "hold",
	} {
		c, n, session := fakeClient(t, limitedTo(queue.Limits{GroupConcurrency: 1}))
		n.pushTo("g", "g")
		d := n.gets(session, "g")[0]

		for range 3 {
			want(t, "postpone", c.Postpone(t.Context(), "q", d.ID(), time.Second, holds), nil)
			n.tickAll(n.now + 999)
			n.waits(session, reason)
			n.tickAll(n.now + 1)
			again := n.gets(session, "g")[0]
			if again.Job != d.Job || again.Attempts != 1 {
				t.Fatalf("%+v follows %+v", again, d)
			}
			if c.Postpone(t.Context(), "q", d.ID(), time.Second, holds) == nil {
				t.Fatal("a lease that has ended was postponed")
			}
			d = again
		}

		j, err := c.Job(t.Context(), "q", d.Job.String())
		n.ok(err)
		counters := n.stats("q").Counters
		if len(j.History) != 1 || j.History[0].Outcome != queue.Postponed || counters.Postponed != 3 ||
			counters.Released != 0 {
			t.Errorf("history %+v, counters %+v", j.History, counters)
		}
	}
}

func TestAPauseForATimeEndsByItself(t *testing.T) {
	t.Parallel()
	c, n, session := fakeClient(t, limitedTo(queue.Limits{}))
	n.pushTo("")
	n.ok(c.PauseFor(t.Context(), "q", time.Hour))
	n.ok(c.PauseFor(t.Context(), "q", time.Second))
	n.restart()

	n.tickAll(n.now + 999)
	n.waits(session, "pause")
	n.tickAll(n.now + 1)
	n.gets(session, "")
	want(t, "another queue", c.PauseFor(t.Context(), "other", time.Second), queue.ErrUnknownQueue)
}

func TestAHeldGroupHoldsUpNoOther(t *testing.T) {
	t.Parallel()
	c, n, session := fakeClient(t, limitedTo(queue.Limits{}))
	n.ok(c.HoldGroup(t.Context(), "q", "held", time.Hour))
	n.pushTo("held", "held", "held", "free")
	n.gets(session, "free")
	n.waits(session, "group_hold")

	type shownGroup struct {
		Group             string
		Pending, Reserved int
		WaitsFor          string `json:"waits_for"`
	}
	all := []shownGroup{{"held", 3, 0, "group_hold"}, {"free", 0, 1, ""}}
	for limit := 1; limit <= 2; limit++ {
		var got []shownGroup
		groups, err := c.Groups(t.Context(), "q", limit)
		n.ok(err)
		if n.recode(groups, &got); !slices.Equal(got, all[:limit]) {
			t.Errorf("the %d largest groups are %+v", limit, got)
		}
	}

	n.ok(c.ResumeGroup(t.Context(), "q", "held"))
	n.gets(session, "held", "held", "held")
}

func TestAnOverrideOutlastsAReloadButNotItsTime(t *testing.T) {
	t.Parallel()
	c, n, session := fakeClient(t, limitedTo(queue.Limits{Concurrency: 5}))
	n.pushTo("", "", "", "")
	n.ok(c.Override(t.Context(), "q", queue.Override{Concurrency: new(uint64(1))}, time.Minute))
	n.define(&queue.Definitions{Queues: map[string]queue.Definition{"q": limitedTo(queue.Limits{Concurrency: 3})}})
	n.gets(session, "")
	n.waits(session, "concurrency")

	n.tickAll(n.now + 60_000)
	n.gets(session, "", "")

	n.ok(c.Override(t.Context(), "q", queue.Override{Concurrency: new(uint64)}, time.Minute))
	n.gets(session, "")
	n.ok(c.Override(t.Context(), "q", queue.Override{}, 0))
	if s := n.shown("q"); s.Limits.Concurrency != 3 || s.OverrideUntil != nil {
		t.Errorf("after the override: %+v", s)
	}
}

func TestAQueueTellsAHeldGroupFromOneAtItsRate(t *testing.T) {
	t.Parallel()
	c, n, session := fakeClient(t, limitedTo(queue.Limits{GroupRate: queue.Rate{Count: 1, Per: time.Minute}}))
	n.pushTo("g", "g")
	n.ok(c.HoldGroup(t.Context(), "q", "g", time.Second))
	n.waits(session, "group_hold")

	n.now += 1000
	n.gets(session, "g")
	n.ok(c.HoldGroup(t.Context(), "q", "g", time.Second))
	n.restart()
	n.waits(session, "group_hold")
	n.now += 1000
	n.waits(session, "group_rate")
}

func TestBadLimitsAndHoldsChangeNothing(t *testing.T) {
	t.Parallel()
	c, n, session := fakeClient(t, limitedTo(queue.Limits{}))
	for _, o := range []queue.Override{
		{Concurrency: new(uint64(queue.MaxConcurrency + 1))},
		{Rate: &queue.Rate{Count: 1}},
		{GroupRate: &queue.Rate{Count: 1, Per: time.Second, Burst: 2}},
	} {
		want(t, "override", c.Override(t.Context(), "q", o, time.Hour), queue.ErrLimits)
	}
	for _, name := range []string{"", strings.Repeat("g", command.MaxGroup+1)} {
		want(t, "name", c.HoldGroup(t.Context(), "q", name, time.Hour), queue.ErrGroupName)
	}
	want(t, "hold", c.HoldGroup(t.Context(), "q", "g", 0), queue.ErrNoTime)
	want(t, "pause", c.PauseFor(t.Context(), "q", -time.Second), queue.ErrNoTime)

	if s := n.shown("q"); s != (shownLimits{}) {
		t.Errorf("the queue shows %+v", s)
	}
	n.pushTo("g", "g")
	n.gets(session, "g", "g")
}

func TestLimitsChangeOverManyGroupsInPortions(t *testing.T) {
	t.Parallel()
	const groups = 3500
	c, n, session := fakeClient(t, limitedTo(queue.Limits{GroupRate: queue.Rate{Count: 1, Per: time.Hour}}))
	for i := range groups {
		name := fmt.Sprint("tenant ", i)
		n.pushTo(name, name)
	}
	drain := func() (jobs int) {
		for more := true; more; {
			held := n.machine.reserve("q", session, command.MaxRecords)
			for i := range held {
				n.apply(settle(command.Ack, &held[i]))
			}
			jobs, more = jobs+len(held), len(held) > 0
		}
		return jobs
	}
	if got := drain(); got != groups {
		t.Fatalf("%d jobs ran, want one of each group", got)
	}

	n.ok(c.Override(t.Context(), "q", queue.Override{GroupRate: &queue.Rate{}}, time.Hour))
	n.tick(n.now)
	n.restart()
	n.check()
	if commands := 2 + n.tickAll(n.now); commands <= groups/command.MaxRecords { // the override files some too
		t.Errorf("%d commands have changed all groups", commands)
	}
	if got := drain(); got != groups {
		t.Errorf("%d jobs ran without the rate, want the other one of each group", got)
	}
	n.check()
}

func TestAnEmptyGroupLeavesNoKey(t *testing.T) {
	t.Parallel()
	limits := queue.Limits{GroupConcurrency: 1, GroupRate: queue.Rate{Count: 1, Per: time.Minute}}
	keys := func(groups ...string) int {
		c, n, session := fakeClient(t, limitedTo(limits))
		n.pushTo(groups...)
		for _, d := range n.gets(session, groups...) {
			n.commit()
			n.apply(settle(command.Ack, &d))
			n.ok(c.HoldGroup(t.Context(), "q", d.Group+" without jobs", time.Second))
		}
		n.tickAll(n.now + 120_000)
		n.commit()
		n.close()
		defer n.open()
		return bytes.Count(dump(t, n.path), []byte("\n"))
	}
	if got, want := keys("a", "b", "c"), keys(); got != want {
		t.Errorf("the file has %d keys, and %d if there never was a group", got, want)
	}
}
