package leader

import (
	"errors"
	"maps"
	"slices"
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
	older := *command.At(1)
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

// Only at level 2 can the end of a session fail a job without pushing its notice.
func TestACommandOfTheQueuesFollowsTheEndOfASessionAtLevelTwo(t *testing.T) {
	t.Parallel()
	for level, follow := range map[uint64][]command.Op{1: nil, 2: {command.Reserve}, 3: nil} {
		b := leading(t)
		b.state.set(func() { b.state.features = command.At(level) })
		for op, propose := range map[command.Op]func(){
			command.EndSession:  func() { _ = b.EndSession(8) },
			command.OpenSession: func() { _, _ = b.OpenSession("a", 2) },
		} {
			go propose() // ended by the entry's answer
			e := b.entry()
			var got []command.Op
			for _, c := range e.commands {
				got = append(got, c.Op)
			}
			if want := append([]command.Op{op}, follow...); !slices.Equal(got, want) {
				t.Errorf("level %d: the entry has %v, not %v", level, got, want)
			}
			e.resolve(nil, raft.ErrLeadershipLost)
		}
	}
}
