package definitions

import (
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm"
	"pogod/server/config/definitions/merge"
)

func TestAFirstProposalAfterTheLevelHasRisenBringsTheLimits(t *testing.T) {
	t.Parallel()
	ordered := queue.Limits{GroupConcurrency: 1}
	paced := queue.Limits{Rate: queue.Rate{Count: 10, Per: time.Second}}
	file := queue.Definitions{Default: queue.Definition{Limits: ordered}, Queues: map[string]queue.Definition{
		"api":    {MaxAttempts: 7, Limits: paced, Source: queue.FromTable},
		"needed": {Limits: ordered, Source: queue.FromNeed},
		"theirs": {MaxAttempts: 7, Limits: paced, Source: queue.FromTable},
	}}

	now := raftfsm.DefinitionsWithin(file, command.At(1))
	now.Queues["theirs"] = queue.Definition{MaxAttempts: 7, Limits: ordered, Source: queue.FromTable}
	next := merge.File(now, beforeFirst(now, file), file)
	for name, want := range map[string]queue.Limits{"api": paced, "needed": ordered, "theirs": ordered} {
		if got := next.Queues[name].Limits; got != want {
			t.Errorf("%s has %+v, not %+v", name, got, want)
		}
	}
	if next.Default.Limits != ordered {
		t.Errorf("the default has %+v", next.Default.Limits)
	}
}

func TestSuchAProposalAlsoBringsTheRetention(t *testing.T) {
	t.Parallel()
	byAge := queue.Definition{MaxCompleted: 3, MaxCompletedBytes: 1 << 20, RetainCompleted: time.Hour}
	declared := byAge
	declared.Source = queue.FromTable
	file := queue.Definitions{Default: byAge, Queues: map[string]queue.Definition{"mail": declared}}

	now := raftfsm.DefinitionsWithin(file, command.At(1))
	next := merge.File(now, beforeFirst(now, file), file)
	if !next.Default.Same(byAge) || !next.Queues["mail"].Same(byAge) {
		t.Errorf("%+v", next)
	}
}
