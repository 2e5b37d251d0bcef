package cluster

import (
	"fmt"
	"strings"
	"testing"

	"pogod/internal/datadir"
	"pogod/server/cluster/forming"
	"pogod/server/cluster/identity"
)

func TestEmptyNodeGetsNoIDThatHasRun(t *testing.T) {
	t.Parallel()
	a, b, c := threeVoters(t)
	c.Close()
	for _, id := range []string{a.id, b.id, c.id} {
		if !b.admission.answerCandidate(forming.Question{Node: id, Name: "copy"}).Removed {
			t.Errorf("a candidate may keep the id %s", id)
		}
		_, err := b.admission.admit(t.Context(), identity.Peer{ID: id, Address: "127.0.0.1:1"})
		if err == nil || !strings.Contains(err.Error(), "is a copy") {
			t.Errorf("by hand, as %s: %v", id, err)
		}
	}
	if b.admission.answerCandidate(forming.Question{Node: datadir.NewID(), Name: "new"}).Removed {
		t.Error("a new id is refused")
	}
}

func TestAdviceForRecoveryNamesAWorkerNodeThatIsAhead(t *testing.T) {
	t.Parallel()
	a, b, w := withDisposable(t)
	a.journal.await(t, 1, "node promoted")
	b.Close()
	eventually(t, "it is down", func() bool { return a.Roster.connTo(b.id) == nil })
	advice := func() string {
		a.admission.answerCandidate(forming.Question{Node: datadir.NewID(), Name: "name-of-" + b.id})
		return fmt.Sprint(a.Roster.MajorityLost())
	}

	a.admission.answerCandidate(forming.Question{
		Node: datadir.NewID(), Name: "name-of-" + b.id, Rivals: []string{b.id},
	})
	if err := a.Roster.MajorityLost(); err != nil {
		t.Errorf("after another machine of its name has asked: %v", err)
	}

	if got := advice(); !strings.Contains(got, "stop name-of-"+a.id) {
		t.Error(got)
	}
	if first, _, _ := strings.Cut(advice(), "cluster recover"); !strings.Contains(first, "is mounted") {
		t.Errorf("before the recovery it says only: %s", first)
	}
	w.applies(20, a)
	if got := advice(); !strings.Contains(got, w.id) || !strings.Contains(got, "--dry-run") {
		t.Error(got)
	}
}
