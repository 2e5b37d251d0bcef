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
	"pogod/queue/client"
	"pogod/queue/queuetest"
)

func limitedTo(l queue.Limits) queue.Definition {
	return queue.Definition{VisibilityTimeout: time.Hour, MaxAttempts: 1, Limits: l}
}

// pushTo pushes a job to each group of queue "q".
func pushTo(m *queuetest.Machine, groups ...string) {
	m.T.Helper()
	for _, group := range groups {
		o := command.Options{Group: group}
		m.Apply(&command.Command{Op: command.Push, Queue: "q", Options: o.Encode()})
	}
}

// gets reserves all that may be reserved, and demands jobs of these groups, in this order.
func gets(m *queuetest.Machine, session uint64, groups ...string) []queue.Delivery {
	m.T.Helper()
	var got []string
	held := m.Reserve("q", session, command.MaxRecords)
	for _, d := range held {
		got = append(got, d.Group)
	}
	if !slices.Equal(got, groups) {
		m.T.Fatalf("jobs of the groups %q were reserved, want %q", got, groups)
	}
	return held
}

// waits demands that nothing may be reserved, for this reason.
func waits(m *queuetest.Machine, session uint64, reason string) {
	m.T.Helper()
	gets(m, session)
	if got := shown(m, "q").WaitsFor; got != reason {
		m.T.Fatalf("the queue waits for %q, want %q", got, reason)
	}
}

// tickAll applies the Ticks that are due at a time, and returns how many that were.
func tickAll(m *queuetest.Machine, now int64) (ticks int) {
	m.T.Helper()
	for m.Now = now; m.State.NextDue() <= now; ticks++ {
		if moved := m.Tick(now); moved > command.MaxRecords || ticks == 100 {
			m.T.Fatalf("Tick %d has moved %d records", ticks, moved)
		}
	}
	return ticks
}

func TestGroupsTakeTurns(t *testing.T) {
	t.Parallel()
	_, n, session := queuetest.NewClient(t, limitedTo(queue.Limits{}))
	pushTo(n.Machine, "large", "large", "large", "", "", "small")
	gets(n.Machine, session, "", "large", "small", "", "large", "large")
}

func TestPostponingSpendsNoAttempt(t *testing.T) {
	t.Parallel()
	for holds, reason := range map[command.Holds]string{
		command.HoldsNothing: "group_concurrency", command.HoldsGroup: "group_hold", command.HoldsQueue: "hold",
	} {
		c, n, session := queuetest.NewClient(t, limitedTo(queue.Limits{GroupConcurrency: 1}))
		pushTo(n.Machine, "g", "g")
		d := gets(n.Machine, session, "g")[0]

		for range 3 {
			queuetest.Want(t, "postpone", c.Postpone(t.Context(), "q", d.ID(), time.Second, holds), nil)
			tickAll(n.Machine, n.Now+999)
			waits(n.Machine, session, reason)
			tickAll(n.Machine, n.Now+1)
			again := gets(n.Machine, session, "g")[0]
			if again.Job != d.Job || again.Attempts != 1 {
				t.Fatalf("%+v follows %+v", again, d)
			}
			if c.Postpone(t.Context(), "q", d.ID(), time.Second, holds) == nil {
				t.Fatal("a lease that has ended was postponed")
			}
			d = again
		}

		j, err := c.Job(t.Context(), "q", d.Job.String())
		n.OK(err)
		counters := n.Stats("q").Counters
		if len(j.History) != 1 || j.History[0].Outcome != queue.Postponed || counters.Postponed != 3 ||
			counters.Released != 0 {
			t.Errorf("history %+v, counters %+v", j.History, counters)
		}
	}
}

func TestAPauseForATimeEndsByItself(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, limitedTo(queue.Limits{}))
	pushTo(n.Machine, "")
	n.OK(c.PauseFor(t.Context(), "q", time.Hour))
	n.OK(c.PauseFor(t.Context(), "q", time.Second))
	n.Restart()

	tickAll(n.Machine, n.Now+999)
	waits(n.Machine, session, "pause")
	tickAll(n.Machine, n.Now+1)
	gets(n.Machine, session, "")
	queuetest.Want(t, "another queue", c.PauseFor(t.Context(), "other", time.Second), queue.ErrUnknownQueue)
}

func TestAHeldGroupHoldsUpNoOther(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, limitedTo(queue.Limits{}))
	n.OK(c.HoldGroup(t.Context(), "q", "held", time.Hour))
	pushTo(n.Machine, "held", "held", "held", "free")
	gets(n.Machine, session, "free")
	waits(n.Machine, session, "group_hold")

	type shownGroup struct {
		Group             string
		Pending, Reserved int
		WaitsFor          string `json:"waits_for"`
	}
	all := []shownGroup{{"held", 3, 0, "group_hold"}, {"free", 0, 1, ""}}
	for limit := 1; limit <= 2; limit++ {
		var got []shownGroup
		groups, err := c.Groups(t.Context(), "q", limit)
		n.OK(err)
		if recode(n.Machine, groups, &got); !slices.Equal(got, all[:limit]) {
			t.Errorf("the %d largest groups are %+v", limit, got)
		}
	}

	n.OK(c.ResumeGroup(t.Context(), "q", "held"))
	gets(n.Machine, session, "held", "held", "held")
}

func TestAnOverrideOutlastsAReloadButNotItsTime(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, limitedTo(queue.Limits{Concurrency: 5}))
	pushTo(n.Machine, "", "", "", "")
	n.OK(c.Override(t.Context(), "q", queue.Override{Concurrency: new(uint64(1))}, time.Minute))
	n.Define(&queue.Definitions{Queues: map[string]queue.Definition{"q": limitedTo(queue.Limits{Concurrency: 3})}})
	gets(n.Machine, session, "")
	waits(n.Machine, session, "concurrency")

	tickAll(n.Machine, n.Now+60_000)
	gets(n.Machine, session, "", "")

	n.OK(c.Override(t.Context(), "q", queue.Override{Concurrency: new(uint64)}, time.Minute))
	gets(n.Machine, session, "")
	n.OK(c.Override(t.Context(), "q", queue.Override{}, 0))
	if s := shown(n.Machine, "q"); s.Limits.Concurrency != 3 || s.OverrideUntil != nil {
		t.Errorf("after the override: %+v", s)
	}
}

func TestAQueueTellsAHeldGroupFromOneAtItsRate(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, limitedTo(queue.Limits{GroupRate: queue.Rate{Count: 1, Per: time.Minute}}))
	pushTo(n.Machine, "g", "g")
	n.OK(c.HoldGroup(t.Context(), "q", "g", time.Second))
	waits(n.Machine, session, "group_hold")

	n.Now += 1000
	gets(n.Machine, session, "g")
	n.OK(c.HoldGroup(t.Context(), "q", "g", time.Second))
	n.Restart()
	waits(n.Machine, session, "group_hold")
	n.Now += 1000
	waits(n.Machine, session, "group_rate")
}

func TestBadLimitsAndHoldsChangeNothing(t *testing.T) {
	t.Parallel()
	c, n, session := queuetest.NewClient(t, limitedTo(queue.Limits{}))
	for _, o := range []queue.Override{
		{Concurrency: new(uint64(queue.MaxConcurrency + 1))},
		{Rate: &queue.Rate{Count: 1}},
		{GroupRate: &queue.Rate{Count: 1, Per: time.Second, Burst: 2}},
	} {
		queuetest.Want(t, "override", c.Override(t.Context(), "q", o, time.Hour), queue.ErrLimits)
	}
	for _, name := range []string{"", strings.Repeat("g", command.MaxGroup+1)} {
		queuetest.Want(t, "name", c.HoldGroup(t.Context(), "q", name, time.Hour), client.ErrGroupName)
	}
	queuetest.Want(t, "hold", c.HoldGroup(t.Context(), "q", "g", 0), client.ErrNoTime)
	queuetest.Want(t, "pause", c.PauseFor(t.Context(), "q", -time.Second), client.ErrNoTime)

	if s := shown(n.Machine, "q"); s != (shownLimits{}) {
		t.Errorf("the queue shows %+v", s)
	}
	pushTo(n.Machine, "g", "g")
	gets(n.Machine, session, "g", "g")
}

func TestLimitsChangeOverManyGroupsInPortions(t *testing.T) {
	t.Parallel()
	const groups = 3500
	c, n, session := queuetest.NewClient(t, limitedTo(queue.Limits{GroupRate: queue.Rate{Count: 1, Per: time.Hour}}))
	for i := range groups {
		name := fmt.Sprint("tenant ", i)
		pushTo(n.Machine, name, name)
	}
	drain := func() (jobs int) {
		for more := true; more; {
			held := n.Machine.Reserve("q", session, command.MaxRecords)
			for i := range held {
				n.Apply(queuetest.Settle(command.Ack, &held[i]))
			}
			jobs, more = jobs+len(held), len(held) > 0
		}
		return jobs
	}
	if got := drain(); got != groups {
		t.Fatalf("%d jobs ran, want one of each group", got)
	}

	n.OK(c.Override(t.Context(), "q", queue.Override{GroupRate: &queue.Rate{}}, time.Hour))
	n.Tick(n.Now)
	n.Restart()
	n.Check()
	if commands := 2 + tickAll(n.Machine, n.Now); commands <= groups/command.MaxRecords { // the override files some too
		t.Errorf("%d commands have changed all groups", commands)
	}
	if got := drain(); got != groups {
		t.Errorf("%d jobs ran without the rate, want the other one of each group", got)
	}
	n.Check()
}

func TestAnEmptyGroupLeavesNoKey(t *testing.T) {
	t.Parallel()
	limits := queue.Limits{GroupConcurrency: 1, GroupRate: queue.Rate{Count: 1, Per: time.Minute}}
	keys := func(groups ...string) int {
		c, n, session := queuetest.NewClient(t, limitedTo(limits))
		pushTo(n.Machine, groups...)
		for _, d := range gets(n.Machine, session, groups...) {
			n.Commit()
			n.Apply(queuetest.Settle(command.Ack, &d))
			n.OK(c.HoldGroup(t.Context(), "q", d.Group+" without jobs", time.Second))
		}
		tickAll(n.Machine, n.Now+120_000)
		n.Commit()
		n.Close()
		defer n.Open()
		return bytes.Count(dump(t, n.Path), []byte("\n"))
	}
	if got, want := keys("a", "b", "c"), keys(); got != want {
		t.Errorf("the file has %d keys, and %d if there never was a group", got, want)
	}
}

func TestALongPeriodAddsNoBurst(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]int{"3600/h": 1, "60/m": 1, "100/m burst 20": 20} {
		rate, _ := queue.ParseRate(text)
		m := queuetest.MachineOf(t, queue.Definition{Limits: queue.Limits{Rate: rate}})
		for range 30 {
			m.Push("q", "x")
		}
		if got := len(m.Reserve("q", m.OpenSession(), 30)); got != want {
			t.Errorf("%s lets %d go at once, want %d", text, got, want)
		}
	}
}
