package notices

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/lists"
	"pogod/server/cluster"
	"pogod/server/status"
	"pogod/server/subjects"
	"pogod/server/subjects/supervisors"
)

func (w *world) listed() []string {
	return lists.Map(w.lists[1].List(), func(p subjects.Problem) string { return p.Kind.Name })
}

func threeVoters() []cluster.Member {
	return []cluster.Member{
		{ID: "a", Voter: true, Up: true, Self: true},
		{ID: "b", Voter: true, Up: true},
		{ID: "c", Name: "cat", Voter: true, Up: true},
	}
}

func TestADeadMemberIsOneIncident(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.members = threeVoters()
	for range 3 { // restarts
		w.members[2].Up = false
		if w.hears(50 * time.Second); !slices.Equal(w.listed(), []string{"member_down"}) {
			t.Error(w.listed())
		}
		w.members[2].Up = true
		w.hears(10 * time.Second)
	}

	w.members[2].Up = false
	begun := w.hears(70*time.Second, "open member_down cat #c")[0]
	if !strings.Contains(begun.Text, "one more failure would stop the cluster") {
		t.Error(begun.Text)
	}
	w.restart()
	w.members[2].Name = "" // a node that has just started may not know it
	w.hears(10 * minute)

	w.members[2].Up = true
	w.hears(3*minute, "over member_down cat #c")
}

func TestAMemberThatIsFarBehind(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.members = threeVoters()
	watches := lists.Map(w.lists, func(ps *status.Problems) func(context.Context, time.Time) {
		return ps.Subjects[3].Check
	})
	run := func(seconds int, followers int) {
		for range seconds {
			for i := range w.members[:followers] {
				w.members[i].Applied = w.members[0].Applied + uint64(1-min(i, 1))*1000
			}
			for _, check := range watches {
				check(t.Context(), w.now)
			}
		}
	}

	run(60, 3)
	run(20, 2) // many entries, but not for long
	w.hears(5 * minute)
	run(20, 2)
	w.hears(minute, "open member_behind cat #c")
	run(1, 3)
	w.hears(3*minute, "over member_behind cat #c")
}

func TestASilentSupervisor(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.silent = []supervisors.Silence{{Supervisor: "pod/work-1", For: minute}}
	if w.hears(5 * minute); len(w.listed()) > 0 {
		t.Error("a node that is out of touch has", w.listed())
	}

	w.silent[0].IsCertain = true
	w.hears(minute, "open supervisor_silent pod/work-1")
	w.silent[0].IsCertain = false // the leader changes
	w.hears(5 * minute)
	w.silent = nil
	w.hears(3*minute, "over supervisor_silent pod/work-1")
}
