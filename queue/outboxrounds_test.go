package queue_test

import (
	"errors"
	"fmt"
	"math"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
	"pogod/queue/queuetest"
)

func roundOf(m *queuetest.Machine) uint64 {
	m.T.Helper()
	round, err := queue.Outboxes{Tx: m.Tx()}.Round()
	m.OK(err)
	return round
}

// pushAndForget begins a round with the receipts of these rows.
func pushAndForget(m *queuetest.Machine, outbox string, keys ...string) {
	m.T.Helper()
	round := roundOf(m)
	for _, key := range keys {
		answers(m, command.Accepted, rowPush(outbox, key, round))
	}
	answers(m, command.Accepted, &command.Command{Op: command.ForgetReceipts, Outbox: outbox, To: math.MaxUint64})
}

func numberedKeys(prefix string, count int) (keys []string) {
	for i := range count {
		keys = append(keys, fmt.Sprint(prefix, i))
	}
	return keys
}

func recordsIn(m *queuetest.Machine, bucket string) (count int) {
	m.T.Helper()
	m.OK(m.Tx().Each([]byte(bucket), func(_, _ []byte) error {
		count++
		return nil
	}))
	return count
}

// 3,000 outboxes in use begin a hundred rounds each second.
func TestTheRoundsOfOthersHoldUpNoRow(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{})
	for _, key := range numberedKeys("other ", 1500) {
		m.Now += 10
		pushAndForget(m, "tenant", key)
	}
	m.Restart()

	answers(m, command.Accepted, rowPush("shop", "left behind", 0))
	m.Check()
}

func TestAStalledPusherNeverPushesARowAgain(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{})
	pushAndForget(m, "another name of the table", "gone")
	answers(m, command.Unmet, rowPush("shop", "gone", 0))

	m.Now += queue.RoundsRemembered.Milliseconds() - 1
	pushAndForget(m, "tenant", "a")
	answers(m, command.Unmet, rowPush("shop", "gone", 0))
	answers(m, command.Accepted, rowPush("shop", "in time", 0))

	m.Now++
	pushAndForget(m, "tenant", "b")
	answers(m, command.Unmet, rowPush("shop", "gone", 0))
	answers(m, command.Unmet, rowPush("shop", "too late", 0))
	answers(m, command.Accepted, rowPush("shop", "too late", 1))
	m.Check()
}

// A restored database has such a row.
func TestAKeyOfTwoRoundsOutlastsTheFirst(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{})
	pushAndForget(m, "shop", "twice")
	m.Now += queue.RoundsRemembered.Milliseconds()
	pushAndForget(m, "shop", "twice")

	answers(m, command.Unmet, rowPush("shop", "twice", 1))
	answers(m, command.Accepted, rowPush("shop", "new", 1))
	m.Check()
}

// Otherwise it would be sent back, and the later rows of its transaction that have no group would overtake it.
func TestARowMayFollowOneWhoseReceiptHasGoneSinceItWasRead(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{})
	pushAndForget(m, "shop", "first")

	second := rowPush("shop", "second", 1)
	second.After = "first"
	answers(m, command.Unmet, second)
	second.Number = 0
	answers(m, command.Accepted, second)
}

func TestRoundsAreRememberedOnlyFromTheirLevel(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{})
	m.Level = 3
	pushAndForget(m, "shop", "gone")
	answers(m, command.Unmet, rowPush("shop", "new", 0))
	m.Check()
	if stored := contents(m); strings.Contains(stored, "rounds") || strings.Contains(stored, "forgotten") {
		t.Errorf("level 3 has stored %s", stored)
	}

	m.Level = 4
	pushAndForget(m, "tenant", "a")
	answers(m, command.Unmet, rowPush("shop", "gone", 0))
	answers(m, command.Accepted, rowPush("shop", "new", 1))
	m.Check()
}

func TestOldRoundsGoInPortions(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{})
	for _, prefix := range []string{"a", "b", "c"} {
		pushAndForget(m, "shop", numberedKeys(prefix, command.MaxRecords)...)
	}
	m.Now += queue.RoundsRemembered.Milliseconds()

	for i, want := range []int{command.MaxRecords + 1, 2} {
		pushAndForget(m, "shop", fmt.Sprint(i))
		if keys := recordsIn(m, "forgotten-keys"); keys != want {
			t.Errorf("%d keys are remembered, want %d", keys, want)
		}
		m.Check()
	}
}

func TestTheLimitOfRememberedKeys(t *testing.T) {
	t.Parallel()
	m := queuetest.MachineOf(t, queue.Definition{})
	pushAndForget(m, "shop", "a")

	// A million would take too long to push, so the settings only claim them.
	one, claimed := uint64(1), uint64(queue.MaxRememberedKeys-1)
	settings := tagged.Fields{1: &one, 2: &one, 3: &one, 4: &claimed}
	m.OK(m.Tx().Put([]byte("queue-settings"), []byte("outboxes"), settings.Append(nil)))
	pushAndForget(m, "shop", "b")
	answers(m, command.Accepted, rowPush("other", "at the limit", 0))

	pushAndForget(m, "shop", "c")
	answers(m, command.Unmet, rowPush("other", "over it", 0))
	answers(m, command.Accepted, rowPush("other", "over it", 1))
	if keys := recordsIn(m, "forgotten-keys"); keys != 2 {
		t.Errorf("%d keys are stored", keys)
	}
}

func TestCheckComparesRoundsAndTheirKeys(t *testing.T) {
	t.Parallel()
	const first, second = "\x00\x00\x00\x00\x00\x00\x00\x01", "\x00\x00\x00\x00\x00\x00\x00\x02"
	for name, damage := range map[string]struct{ bucket, key, value string }{
		"a key is missing":         {"forgotten-keys", "a", ""},
		"a key has another round":  {"forgotten-keys", "a", second},
		"a key is in no round":     {"forgotten-keys", "c", second},
		"the first round has gone": {"rounds", first + "a", ""},
		"the last round has gone":  {"rounds", second + "b", ""},
		"a round has another key":  {"rounds", second + "c", "x"},
	} {
		m := queuetest.MachineOf(t, queue.Definition{})
		pushAndForget(m, "shop", "a")
		pushAndForget(m, "shop", "b")

		b, err := m.Tx().Bucket([]byte(damage.bucket))
		m.OK(err)
		m.OK(b.Delete([]byte(damage.key)))
		if damage.value != "" {
			m.OK(b.Put([]byte(damage.key), []byte(damage.value)))
		}
		if err := m.State.Check(m.Tx()); !errors.Is(err, queue.ErrInconsistent) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
