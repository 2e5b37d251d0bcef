package leader

import (
	"errors"
	"maps"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm"
	"pogod/raftfsm/proposer"
)

func TestALevelHoldsBackTheLeadersOwnCommands(t *testing.T) {
	t.Parallel()
	b := leading(t)
	older := *command.At(command.Floor)
	older.Commands = maps.Clone(older.Commands)
	older.Commands[command.EndSession] = 0
	b.state.set(func() { b.state.features = &older })

	if err := b.EndSession(8); !errors.Is(err, command.ErrHeldBack) || !errors.Is(err, proposer.ErrNotSent) {
		t.Error(err)
	}
	b.quiet("a field that the level lacks")
}

func TestALevelHoldsBackSettings(t *testing.T) {
	t.Parallel()
	with := func(failedTo string, jitter time.Duration, tags ...string) queue.Definitions {
		schedule := cron.Definition{
			Every: time.Hour, Queue: "q", Jitter: jitter,
			Options: string((&command.Options{UniqueKey: "k", Tags: tags}).Encode()),
		}
		def := queue.Definition{MaxAttempts: 3, FailedTo: failedTo}
		return queue.Definitions{
			Default: def, Queues: map[string]queue.Definition{"q": def},
			Schedules: map[string]string{"s": schedule.Encode()},
		}
	}
	older := *command.At(1)
	older.QueueSettings &^= 1 << 12
	older.ScheduleSettings &^= 1 << 11
	older.Options &^= 1 << 10

	plain := with("", 0)
	for _, newer := range []queue.Definitions{with("dead", 0), with("", time.Second), with("", 0, "tag")} {
		encoded, hash := newer.Encode()
		if err := check(encoded, hash, &older); !errors.Is(err, command.ErrHeldBack) {
			t.Errorf("%+v: %v", newer, err)
		}
		if err := check(encoded, hash, command.At(1)); err != nil {
			t.Errorf("%+v at its level: %v", newer, err)
		}
		if got := raftfsm.DefinitionsWithin(newer, &older); !got.Equal(plain) {
			t.Errorf("%+v", got)
		}
	}
}

func TestALeaderBelowTheFloorRaisesTheLevelBeforeAllElse(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	b.state.set(func() { b.state.level, b.state.features, b.state.hash = 1, command.At(1), "" })
	b.raft.lead <- true
	b.barrier().resolve(nil, nil)

	e := b.entry()
	if len(e.commands) != 1 || e.commands[0].Op != command.SetLevel || e.commands[0].Number != command.Floor {
		t.Errorf("the first entry has %+v", e.commands)
	}
	if b.Leading() {
		t.Error("it leads already")
	}
	e.resolve(nil, raft.ErrLeadershipLost)
}
