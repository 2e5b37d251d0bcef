package datacmd

import (
	"strings"
	"testing"
	"time"

	"pogod/queue"
	"pogod/raftfsm"
)

func TestOnlyAnUnpausedRestoreLosesTheChildrenOfOverdueParents(t *testing.T) {
	t.Parallel()
	in := raftfsm.Contents{Queues: []queue.Stock{{Name: "a", Overdue: 1}, {Name: "b", Overdue: 2}}}
	for _, paused := range []bool{false, true} {
		r := restored{Paused: paused, Contents: contentsOf(&in, time.Time{})}
		if text := strings.Join(r.loses(), "\n"); strings.Contains(text, "the open children of 3 jobs") == paused {
			t.Errorf("paused is %v, and it loses:\n%s", paused, text)
		}
	}
}

func TestARestoreNamesThePausesOfNames(t *testing.T) {
	t.Parallel()
	in := raftfsm.Contents{Queues: []queue.Stock{{Name: "mail", PausedNames: []string{"Send", "Sync"}}}}
	var text strings.Builder
	printEffects(&text, &restored{Contents: contentsOf(&in, time.Time{})}, time.Time{}, false)
	if !strings.Contains(text.String(), "already in the backup, names: Send in mail, Sync in mail\n") {
		t.Error(text.String())
	}
}
