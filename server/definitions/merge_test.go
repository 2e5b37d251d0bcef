package definitions

import (
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm"
)

func TestAFirstProposalAfterTheLevelHasRisenBringsTheLimits(t *testing.T) {
	t.Parallel()
	ordered := queue.Limits{GroupConcurrency: 1}
	paced := queue.Limits{Rate: queue.Rate{Count: 10, Per: time.Second}}
	file := queue.Definitions{Default: queue.Definition{Limits: ordered}, Queues: map[string]queue.Definition{
		"api":    {MaxAttempts: 7, Limits: paced, Origin: queue.FromTable},
		"needed": {Limits: ordered, Origin: queue.FromNeed},
		"theirs": {MaxAttempts: 7, Limits: paced, Origin: queue.FromTable},
	}}

	now := raftfsm.DefinitionsWithin(file, command.At(1))
	now.Queues["theirs"] = queue.Definition{MaxAttempts: 7, Limits: ordered, Origin: queue.FromTable}
	next := now.Change(beforeFirst(now, file), file)
	for name, want := range map[string]queue.Limits{"api": paced, "needed": ordered, "theirs": ordered} {
		if got := next.Queues[name].Limits; got != want {
			t.Errorf("%s has %+v, not %+v", name, got, want)
		}
	}
	if next.Default.Limits != ordered {
		t.Errorf("the default has %+v", next.Default.Limits)
	}
}
