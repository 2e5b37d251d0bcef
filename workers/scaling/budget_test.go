package scaling

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"
)

func TestASplitIsEvenUpToWhatEachWants(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		claims []claim
		want   []int
	}{
		{[]claim{{1, 100}, {1, 0}}, []int{9, 1}},
		{[]claim{{1, 100}, {1, 100}}, []int{5, 5}},
		{[]claim{{1, 100}, {1, 2}, {1, 100}}, []int{4, 2, 4}},
		{[]claim{{4, 100}, {0, 100}}, []int{7, 3}},
		{[]claim{{9, 100}, {0, 100}}, []int{9, 1}},
	} {
		if got := split(10, c.claims); !slices.Equal(got, c.want) {
			t.Errorf("%v get %v, want %v", c.claims, got, c.want)
		}
	}
}

func TestAnySplitIsWholeAndFair(t *testing.T) {
	t.Parallel()
	for seed := range uint64(5000) {
		r := rand.New(rand.NewPCG(seed, 0))
		claims, budget, wanted := make([]claim, 1+r.IntN(8)), r.IntN(30), 0
		for i := range claims {
			c := claim{r.IntN(4), r.IntN(20)}
			claims[i], budget, wanted = c, budget+max(c.least, 1), wanted+max(c.least, c.wants)
		}

		shares, sum := split(budget, claims), 0
		for i, c := range claims {
			sum += shares[i]
			isWrong := shares[i] < max(c.least, min(c.wants, 1)) || shares[i] > max(c.least, c.wants)
			for j, other := range claims {
				isWrong = isWrong || shares[i] < c.wants && shares[j]-other.least > shares[i]-c.least+1
			}
			if isWrong {
				t.Fatalf("seed %d: of %d, %v get %v", seed, budget, claims, shares)
			}
		}
		if sum != min(budget, wanted) {
			t.Fatalf("seed %d: of %d, %v get %v", seed, budget, claims, shares)
		}
	}
}

// sharers are sets of a budget whose processes start at once, and whose jobs end only when the test says so.
type sharers struct {
	t       *testing.T
	budget  int
	members []Member
	last    []Verdict
	now     time.Duration
}

func newSharers(t *testing.T, budget int, least ...int) *sharers {
	s := &sharers{t: t, budget: budget}
	for _, n := range least {
		s.members = append(s.members, Member{Look: Look{Free: n}, Rule: NewRule(n, budget, n, time.Hour, 0)})
	}
	return s
}

func (s *sharers) pass(span time.Duration) {
	for end := s.now + span; s.now < end; s.now += LookEvery {
		for i := range s.members {
			m := &s.members[i]
			begun := min(m.Free-m.Between, m.Backlog)
			m.Free, m.Backlog, m.Working = m.Free-begun, m.Backlog-begun, m.Working+begun
		}

		s.last = Decide(s.budget, s.members, s.now)
		for i, v := range s.last {
			if m := &s.members[i]; v.Yields && m.Free == 0 {
				m.Working, m.Leaving = m.Working-1, m.Leaving+1
			} else {
				m.Free += v.Change
			}
		}
	}
}

// have checks the processes of each member that stay, and those that leave.
func (s *sharers) have(when string, want ...[2]int) {
	s.t.Helper()
	isAs := func(m Member, n [2]int) bool { return [2]int{m.Size(), m.Leaving} == n }
	if !slices.EqualFunc(s.members, want, isAs) {
		s.t.Fatalf("%s: %+v, want %v", when, s.members, want)
	}
}

func TestAFloodGivesWayToAnotherOneProcessEachSecond(t *testing.T) {
	t.Parallel()
	s := newSharers(t, 10, 1, 1)
	imports, mail := &s.members[0], &s.members[1]
	imports.Backlog = 1000
	s.pass(time.Second)
	mail.Backlog = 1
	s.pass(time.Minute)
	s.have("beside one mail", [2]int{9, 0}, [2]int{1, 0})
	if !s.last[0].Held || s.last[1].Held {
		t.Errorf("%+v", s.last)
	}

	mail.Backlog = 1000
	s.pass(2 * time.Second)
	s.have("after two seconds", [2]int{7, 2}, [2]int{1, 0})
	s.pass(time.Minute)
	s.have("while no import ends", [2]int{1, 8}, [2]int{1, 0})
	for imports.Leaving > 0 {
		imports.Leaving--
		s.pass(time.Second)
	}
	s.have("in the end", [2]int{5, 0}, [2]int{5, 0})
}

func TestAMemberThatTakesNoWorkGetsNoRoom(t *testing.T) {
	t.Parallel()
	for _, stuck := range []Member{
		{Look: Look{Backlog: 1000, Free: 1, Between: 1}}, {Look: Look{Backlog: 1000, Working: 1}, Failing: true},
	} {
		s := newSharers(t, 10, 1, 1)
		s.members[0].Backlog, s.members[1].Look, s.members[1].Failing = 1000, stuck.Look, stuck.Failing
		s.pass(time.Minute)
		s.have("in the end", [2]int{9, 0}, [2]int{1, 0})
	}
}

func TestIdleProcessesGiveWayToAMemberThatHasNone(t *testing.T) {
	t.Parallel()
	s := newSharers(t, 10, 0, 0)
	s.members[0].Backlog = 10
	s.pass(time.Second)
	s.members[0].Look, s.members[1].Backlog = Look{Free: 10}, 1
	s.pass(time.Minute)
	s.have("in the end", [2]int{9, 0}, [2]int{1, 0})
}

func TestALoweredBudgetRetiresProcesses(t *testing.T) {
	t.Parallel()
	s := newSharers(t, 10, 1, 1)
	s.members[0].Backlog = 1000
	s.pass(time.Second)
	s.budget = 4
	s.pass(time.Minute)
	s.have("in the end", [2]int{3, 6}, [2]int{1, 0})
}
