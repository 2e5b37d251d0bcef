package hosts

import (
	"testing"
	"time"

	"pogod/internal/testseed"
)

func TestRuleGrows(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		first, second look
		want          int
	}{
		"for work that waits on":  {look{backlog: 3, working: 1}, look{backlog: 3, working: 1}, 3},
		"not for one look":        {look{working: 1}, look{backlog: 9, working: 1}, 0},
		"for what waited twice":   {look{backlog: 1, working: 1}, look{backlog: 9, working: 1}, 1},
		"not beside a free host":  {look{backlog: 9, working: 2}, look{backlog: 9, working: 1, free: 1}, 0},
		"beside one that hangs":   {look{backlog: 3, working: 1}, look{backlog: 3, working: 1, free: 1, between: 1}, 2},
		"not while none works":    {look{backlog: 9, starting: 1}, look{backlog: 9, starting: 1}, 0},
		"less those that start":   {look{backlog: 3, working: 1}, look{backlog: 3, working: 1, starting: 2}, 1},
		"by a first step":         {look{backlog: 99, working: 1}, look{backlog: 99, working: 1}, firstStep},
		"not while a step starts": {look{backlog: 99, working: 1}, look{backlog: 99, working: 1, starting: 4}, 0},
		"to twice its size":       {look{backlog: 99, working: 6}, look{backlog: 99, working: 6}, 6},
		"up to the most":          {look{backlog: 99, working: 14}, look{backlog: 99, working: 14}, 2},
		"less those that leave":   {look{backlog: 99, working: 14}, look{backlog: 99, working: 14, leaving: 1}, 1},
	} {
		r := newRule(1, 16, 1, time.Minute, 0)
		r.decide(c.first, 0)
		if got := r.decide(c.second, lookEvery); got != c.want {
			t.Errorf("%s: %+d, want %+d", name, got, c.want)
		}
	}
}

func TestRuleShrinksToTheRecentPeak(t *testing.T) {
	t.Parallel()
	r := newRule(2, 16, 16, time.Minute, 0)
	for _, step := range []struct {
		at   time.Duration
		look look
		want int
	}{
		{30 * time.Second, look{working: 8, free: 8}, 0},
		{time.Minute - 1, look{free: 16}, 0},
		{time.Minute, look{free: 16}, -6}, // 8 and a quarter stay
		{90 * time.Second, look{working: 1, free: 9}, -8},
		{time.Hour, look{free: 2}, 0},
	} {
		if got := r.decide(step.look, step.at); got != step.want {
			t.Errorf("at %s: %+d, want %+d", step.at, got, step.want)
		}
	}
}

// modelSet is a set whose hosts are ready one look after they were added, and take four looks for a job.
type modelSet struct {
	rule *rule
	look
	ends    [4]int // how many jobs end at each of the next looks
	now     time.Duration
	changes int
}

func (m *modelSet) step(arrive int) {
	m.now += lookEvery
	m.free, m.starting, m.working = m.free+m.starting+m.ends[0], 0, m.working-m.ends[0]
	m.backlog += arrive
	begun := min(m.backlog, m.free)
	m.backlog, m.free, m.working = m.backlog-begun, m.free-begun, m.working+begun
	m.ends = [4]int{m.ends[1], m.ends[2], m.ends[3], begun}

	change := m.rule.decide(m.look, m.now)
	m.starting, m.free = max(change, 0), m.free+min(change, 0)
	if change > 0 {
		m.rule.need(m.size(), m.now)
	}
	if change != 0 {
		m.changes++
	}
}

func TestRuleFollowsABurst(t *testing.T) {
	t.Parallel()
	m := &modelSet{rule: newRule(1, 16, 1, 30*time.Second, 0), look: look{backlog: 1000, free: 1}}
	for m.now < time.Second/2 {
		m.step(0)
	}
	if m.size() != 16 {
		t.Fatalf("after %s: %+v", m.now, m.look)
	}
	for m.now < time.Minute {
		m.step(0)
	}
	if m.look != (look{free: 1}) {
		t.Errorf("when idle: %+v", m.look)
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
		m := &modelSet{rule: newRule(1, 64, 1, 30*time.Second, 0), look: look{free: 1}}
		for m.now < time.Hour+2*time.Minute {
			if m.step(c.arrive()); m.now < 2*time.Minute {
				m.changes = 0
			}
		}
		if m.changes > c.most || m.size() < 8 || m.size() > 20 {
			t.Errorf("%s: %d changes, and then %+v", name, m.changes, m.look)
		}
	}
}
