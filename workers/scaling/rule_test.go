package scaling

import (
	"testing"
	"time"

	"pogod/internal/testseed"
)

func TestRuleGrows(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		first, second Look
		want          int
	}{
		"for work that waits on":  {Look{Backlog: 3, Working: 1}, Look{Backlog: 3, Working: 1}, 3},
		"not for one look":        {Look{Working: 1}, Look{Backlog: 9, Working: 1}, 0},
		"for what waited twice":   {Look{Backlog: 1, Working: 1}, Look{Backlog: 9, Working: 1}, 1},
		"not beside a free host":  {Look{Backlog: 9, Working: 2}, Look{Backlog: 9, Working: 1, Free: 1}, 0},
		"beside one that hangs":   {Look{Backlog: 3, Working: 1}, Look{Backlog: 3, Working: 1, Free: 1, Between: 1}, 2},
		"not while none works":    {Look{Backlog: 9, Starting: 1}, Look{Backlog: 9, Starting: 1}, 0},
		"less those that start":   {Look{Backlog: 3, Working: 1}, Look{Backlog: 3, Working: 1, Starting: 2}, 1},
		"by a first step":         {Look{Backlog: 99, Working: 1}, Look{Backlog: 99, Working: 1}, firstStep},
		"not while a step starts": {Look{Backlog: 99, Working: 1}, Look{Backlog: 99, Working: 1, Starting: 4}, 0},
		"to twice its size":       {Look{Backlog: 99, Working: 6}, Look{Backlog: 99, Working: 6}, 6},
		"up to the most":          {Look{Backlog: 99, Working: 14}, Look{Backlog: 99, Working: 14}, 2},
		"less those that leave":   {Look{Backlog: 99, Working: 14}, Look{Backlog: 99, Working: 14, Leaving: 1}, 1},
	} {
		r := NewRule(1, 16, 1, time.Minute, 0)
		r.Decide(c.first, 0)
		if got := r.Decide(c.second, LookEvery); got != c.want {
			t.Errorf("%s: %+d, want %+d", name, got, c.want)
		}
	}
}

func TestRuleShrinksToTheRecentPeak(t *testing.T) {
	t.Parallel()
	r := NewRule(2, 16, 16, time.Minute, 0)
	for _, step := range []struct {
		at   time.Duration
		look Look
		want int
	}{
		{30 * time.Second, Look{Working: 8, Free: 8}, 0},
		{time.Minute - 1, Look{Free: 16}, 0},
		{time.Minute, Look{Free: 16}, -6}, // 8 and a quarter stay
		{90 * time.Second, Look{Working: 1, Free: 9}, -8},
		{time.Hour, Look{Free: 2}, 0},
	} {
		if got := r.Decide(step.look, step.at); got != step.want {
			t.Errorf("at %s: %+d, want %+d", step.at, got, step.want)
		}
	}
}

// modelSet is a set whose hosts are ready one look after they were added, and take four looks for a job.
type modelSet struct {
	rule *Rule
	Look
	ends    [4]int // how many jobs end at each of the next looks
	now     time.Duration
	changes int
}

func (m *modelSet) step(arrive int) {
	m.now += LookEvery
	m.Free, m.Starting, m.Working = m.Free+m.Starting+m.ends[0], 0, m.Working-m.ends[0]
	m.Backlog += arrive
	begun := min(m.Backlog, m.Free)
	m.Backlog, m.Free, m.Working = m.Backlog-begun, m.Free-begun, m.Working+begun
	m.ends = [4]int{m.ends[1], m.ends[2], m.ends[3], begun}

	change := m.rule.Decide(m.Look, m.now)
	m.Starting, m.Free = max(change, 0), m.Free+min(change, 0)
	if change > 0 {
		m.rule.Need(m.Size(), m.now)
	}
	if change != 0 {
		m.changes++
	}
}

func TestRuleFollowsABurst(t *testing.T) {
	t.Parallel()
	m := &modelSet{rule: NewRule(1, 16, 1, 30*time.Second, 0), Look: Look{Backlog: 1000, Free: 1}}
	for m.now < time.Second/2 {
		m.step(0)
	}
	if m.Size() != 16 {
		t.Fatalf("after %s: %+v", m.now, m.Look)
	}
	for m.now < time.Minute {
		m.step(0)
	}
	if m.Look != (Look{Free: 1}) {
		t.Errorf("when idle: %+v", m.Look)
	}
}

func TestRuleIsSteadyUnderASteadyLoad(t *testing.T) {
	t.Parallel()
	random := testseed.Rand(2)
	for name, c := range map[string]struct {
		arrive func() int
		most   int // changes in an hour
	}{
		"even":   {func() int { return 2 }, 0},
		"random": {func() int { return random.IntN(3) + random.IntN(3) }, 6},
	} {
		m := &modelSet{rule: NewRule(1, 64, 1, 30*time.Second, 0), Look: Look{Free: 1}}
		for m.now < time.Hour+2*time.Minute {
			if m.step(c.arrive()); m.now < 2*time.Minute {
				m.changes = 0
			}
		}
		if m.changes > c.most || m.Size() < 8 || m.Size() > 20 {
			t.Errorf("%s: %d changes, and then %+v", name, m.changes, m.Look)
		}
	}
}
