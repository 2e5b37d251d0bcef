package cluster

import (
	"fmt"
	"strings"
	"testing"

	"pogod/internal/datadir"
	"pogod/server/cluster/forming"
)

func TestOnlyItsNameReplacesADeadVoter(t *testing.T) {
	t.Parallel()
	members := []Member{
		{ID: "1", Name: "dead", Voter: true},
		{ID: "2", Name: "alive", Voter: true, Up: true},
		{ID: "3", Name: "worker", Worker: true},
	}
	for name, want := range map[string]string{"dead": "<nil>", "alive": "is up", "new": "leave 1", "worker": "leave 1"} {
		if got := fmt.Sprint(placeFor(forming.Question{Name: name}, members)); !strings.Contains(got, want) {
			t.Errorf("%s: %s", name, got)
		}
	}
	if err := placeFor(forming.Question{Name: "new"}, members[1:]); err != nil {
		t.Errorf("with all voters up: %v", err)
	}
}

func TestAdviceForRecoveryNamesAWorkerNodeThatIsAhead(t *testing.T) {
	t.Parallel()
	a, b, w := withDisposable(t)
	a.journal.await(t, 1, "node promoted")
	b.Close()
	eventually(t, "it is down", func() bool { return a.connTo(b.id) == nil })
	advice := func() string {
		a.answerCandidate(forming.Question{Node: datadir.NewID(), Name: "name-of-" + b.id})
		return fmt.Sprint(a.MajorityLost())
	}

	if got := advice(); !strings.Contains(got, "Stop name-of-"+a.id) {
		t.Error(got)
	}
	w.applies(20, a)
	if got := advice(); !strings.Contains(got, w.id) || !strings.Contains(got, "--dry-run") {
		t.Error(got)
	}
}
