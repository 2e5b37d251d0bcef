package groups

import (
	"math"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/buckets/bucketstest"
	"pogod/queue/internal/entry"
	"pogod/queue/internal/rate"
	"pogod/queue/internal/timeline"
)

// fixture plays a queue whose jobs all have one priority. A group's name is one letter.
type fixture struct {
	*testing.T
	Set
	env      entry.Env
	waiting  map[string]Member // by key
	running  []*Group
	places   uint64
	reserved uint64
}

func newFixture(t *testing.T, l Limits, jobs string) *fixture {
	f := &fixture{T: t, waiting: map[string]Member{}}
	f.env = entry.Env{Tx: bucketstest.Tx(t), Now: 1_000_000, Features: command.At(command.MaxLevel())}
	f.Attach(new(buckets.Of(1, "q")), new(timeline.Timeline), &f.reserved, l)
	f.push(jobs)
	return f
}

// finish ends a command, and checks the groups.
func (f *fixture) finish(errs ...error) {
	f.Helper()
	bucketstest.OK(f.T, append(errs, f.StoreChanged(f.env))...)
	c := f.NewCensus(f.env.Tx)
	for _, m := range f.waiting {
		bucketstest.OK(f.T, c.Count(m))
	}
	for _, g := range f.running {
		bucketstest.OK(f.T, c.CountReserved(g.name))
	}
	bucketstest.OK(f.T, c.Compare())
}

func (f *fixture) push(jobs string) {
	for _, name := range jobs {
		f.places++
		m := Member{string(name), append([]byte{0}, buckets.Pair(f.places, f.places)...)}
		f.waiting[string(m.ReadyKey)] = m
		f.finish(f.Join(f.env.Tx, m, false))
	}
}

// expectTurns reserves as many jobs as want has, and fails unless their groups are those. "-" stands for none.
func (f *fixture) expectTurns(want string) {
	f.Helper()
	got := ""
	for range want {
		got += f.reserve()
	}
	if got != want {
		f.Fatalf("the turns are %s, want %s", got, want)
	}
}

func (f *fixture) reserve() string {
	f.finish(f.Wake(f.env, new(1)))
	g, err := f.First(f.env, bucketstest.Quota(100))
	if bucketstest.OK(f.T, err); g == nil {
		return "-"
	}

	key, err := f.Choose(f.env.Tx, g)
	bucketstest.OK(f.T, err)
	m := f.waiting[string(key)]
	delete(f.waiting, string(key))
	g, err = f.Leave(f.env.Tx, m)
	f.BeginTurn(f.env, g)
	f.running = append(f.running, g)
	f.reserved++
	f.finish(err)
	return m.Group
}

func (f *fixture) endAll() {
	for _, g := range f.running {
		f.EndTurn(f.env, g)
	}
	f.running, f.reserved = nil, 0
	f.finish()
}

func TestGroupsTakeTurnsInTheOrderInWhichTheyCame(t *testing.T) {
	t.Parallel()
	f := newFixture(t, Limits{}, "aaaabbc")
	f.expectTurns("abcabaa-")
	if f.endAll(); f.Count() != 0 {
		t.Errorf("%d groups are left", f.Count())
	}
}

func TestAFreedProcessGoesToWhoeverHasComeMeanwhile(t *testing.T) {
	t.Parallel()
	f := newFixture(t, Limits{}, "aa")
	f.expectTurns("a")
	f.push("b")
	f.endAll()
	f.expectTurns("ba-")
}

func TestAJobThatHasNotBegunGivesItsTurnBack(t *testing.T) {
	t.Parallel()
	f := newFixture(t, Limits{}, "aab")
	g, err := f.Open(f.env.Tx, "a")
	turn := f.TurnToRestore(g, f.BeginTurn(f.env, g))
	f.EndTurn(f.env, g)
	f.RestoreTurn(g, turn)
	f.finish(err)
	f.expectTurns("aba")
}

func TestAStricterLimitHoldsBeforeTheSweep(t *testing.T) {
	t.Parallel()
	f := newFixture(t, Limits{}, "aaabb")
	f.expectTurns("ab")
	if !f.SetLimits(Limits{Concurrency: 1}) || f.Due() != 0 {
		t.Error("no sweep is due")
	}
	f.expectTurns("-")

	f.finish(f.Tidy(f.env, bucketstest.Quota(100)))
	if held, _ := f.HeldBack(); held != 3 || f.Obstacle(f.env.Now) != Concurrency || f.Due() != math.MaxInt64 {
		t.Errorf("%+v", f.sums)
	}
	f.endAll()
	f.expectTurns("ab-")
}

func TestAGroupSleepsForItsHoldAndItsRateAndIsThenForgotten(t *testing.T) {
	t.Parallel()
	f := newFixture(t, Limits{Rate: rate.Rate{Count: 1, Per: time.Second}}, "aab")
	f.finish(f.SetHold(f.env.Tx, "b", f.env.Now+5000))
	for _, want := range []struct {
		turns    string
		obstacle Obstacle
	}{{"a-", Rate}, {"a-", Hold}} {
		f.expectTurns(want.turns)
		if got := f.Obstacle(f.env.Now); got != want.obstacle {
			t.Errorf("the obstacle is %d, want %d", got, want.obstacle)
		}
		_, f.env.Now = f.HeldBack()
	}
	f.expectTurns("b-")

	f.endAll()
	f.env.Now = f.Due()
	if f.finish(f.Tidy(f.env, bucketstest.Quota(100))); f.Count() != 0 {
		t.Errorf("%d groups are left", f.Count())
	}
}
