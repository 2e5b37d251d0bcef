package receipts

import (
	"errors"
	"fmt"
	"math"
	"testing"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/buckets/bucketstest"
	"pogod/queue/internal/entry"
)

// fixture applies commands to the outboxes of one transaction. Each push that gets through is accepted.
type fixture struct {
	*testing.T
	entry.Env
	counter uint64
}

func newFixture(t *testing.T) *fixture {
	env := entry.Env{Tx: bucketstest.Tx(t), Now: 1_000_000, Features: command.At(command.MaxLevel())}
	return &fixture{T: t, Env: env}
}

func (m *fixture) ok(errs ...error) {
	m.Helper()
	bucketstest.OK(m.T, errs...)
}

func (m *fixture) check() {
	m.Helper()
	m.ok(Outboxes{m.Tx}.Check())
}

// answers applies a command, which must get that code.
func (m *fixture) answers(want command.Code, c *command.Command) command.Result {
	m.Helper()
	r, err := Apply(m.Env, &m.counter, c, func() (command.Result, error) {
		m.counter++
		return command.Result{Code: command.Accepted, Job: command.JobID{Millis: m.Now, Seq: m.counter}}, nil
	})
	if err != nil || r.Code != want {
		m.Fatalf("%+v is answered %+v and %v, want code %d", c, r, err, want)
	}
	return r
}

func rowPush(outbox, key string, round uint64) *command.Command {
	return &command.Command{Op: command.Push, Queue: "q", Outbox: outbox, Key: key, Number: round}
}

// pushAndForget begins a round with the receipts of these rows.
func (m *fixture) pushAndForget(outbox string, keys ...string) {
	m.Helper()
	round, err := Outboxes{m.Tx}.Round()
	m.ok(err)
	for _, key := range keys {
		m.answers(command.Accepted, rowPush(outbox, key, round))
	}
	m.answers(command.Accepted, &command.Command{Op: command.ForgetReceipts, Outbox: outbox, To: math.MaxUint64})
}

func numberedKeys(prefix string, count int) (keys []string) {
	for i := range count {
		keys = append(keys, fmt.Sprint(prefix, i))
	}
	return keys
}

func (m *fixture) recordsIn(bucket string) int {
	m.Helper()
	count, err := buckets.Shared(bucket).Count(m.Tx)
	m.ok(err)
	return int(count)
}

func TestARowGetsTheAnswerOfItsFirstPush(t *testing.T) {
	t.Parallel()
	m := newFixture(t)
	first := m.answers(command.Accepted, rowPush("shop", "a", 0))
	if again := m.answers(command.Accepted, rowPush("shop", "a", 0)); again != first {
		t.Errorf("%+v, then %+v", first, again)
	}
	m.check()
}

// 3,000 outboxes in use begin a hundred rounds each second.
func TestTheRoundsOfOthersHoldUpNoRow(t *testing.T) {
	t.Parallel()
	m := newFixture(t)
	for _, key := range numberedKeys("other ", 1500) {
		m.Now += 10
		m.pushAndForget("tenant", key)
	}

	m.answers(command.Accepted, rowPush("shop", "left behind", 0))
	m.check()
}

func TestAStalledPusherNeverPushesARowAgain(t *testing.T) {
	t.Parallel()
	m := newFixture(t)
	m.pushAndForget("another name of the table", "gone")
	m.answers(command.Unmet, rowPush("shop", "gone", 0))

	m.Now += RoundsRemembered.Milliseconds() - 1
	m.pushAndForget("tenant", "a")
	m.answers(command.Unmet, rowPush("shop", "gone", 0))
	m.answers(command.Accepted, rowPush("shop", "in time", 0))

	m.Now++
	m.pushAndForget("tenant", "b")
	m.answers(command.Unmet, rowPush("shop", "gone", 0))
	m.answers(command.Unmet, rowPush("shop", "too late", 0))
	m.answers(command.Accepted, rowPush("shop", "too late", 1))
	m.check()
}

// A restored database has such a row.
func TestAKeyOfTwoRoundsOutlastsTheFirst(t *testing.T) {
	t.Parallel()
	m := newFixture(t)
	m.pushAndForget("shop", "twice")
	m.Now += RoundsRemembered.Milliseconds()
	m.pushAndForget("shop", "twice")

	m.answers(command.Unmet, rowPush("shop", "twice", 1))
	m.answers(command.Accepted, rowPush("shop", "new", 1))
	m.check()
}

// Otherwise it would be sent back, and the later rows of its transaction that have no group would overtake it.
func TestARowMayFollowOneWhoseReceiptHasGoneSinceItWasRead(t *testing.T) {
	t.Parallel()
	m := newFixture(t)
	m.pushAndForget("shop", "first")

	second := rowPush("shop", "second", 1)
	second.After = "first"
	m.answers(command.Unmet, second)
	second.Number = 0
	m.answers(command.Accepted, second)
}

func TestRoundsAreRememberedOnlyFromTheirLevel(t *testing.T) {
	t.Parallel()
	m := newFixture(t)
	m.Features = command.At(3)
	m.pushAndForget("shop", "gone")
	m.answers(command.Unmet, rowPush("shop", "new", 0))
	m.check()
	if stored := m.recordsIn("rounds") + m.recordsIn("forgotten-keys"); stored > 0 {
		t.Errorf("level 3 has stored %d records", stored)
	}

	m.Features = command.At(4)
	m.pushAndForget("tenant", "a")
	m.answers(command.Unmet, rowPush("shop", "gone", 0))
	m.answers(command.Accepted, rowPush("shop", "new", 1))
	m.check()
}

func TestOldRoundsGoInPortions(t *testing.T) {
	t.Parallel()
	m := newFixture(t)
	for _, prefix := range []string{"a", "b", "c"} {
		m.pushAndForget("shop", numberedKeys(prefix, command.MaxRecords)...)
	}
	m.Now += RoundsRemembered.Milliseconds()

	for i, want := range []int{command.MaxRecords + 1, 2} {
		m.pushAndForget("shop", fmt.Sprint(i))
		if keys := m.recordsIn("forgotten-keys"); keys != want {
			t.Errorf("%d keys are remembered, want %d", keys, want)
		}
		m.check()
	}
}

func TestTheLimitOfRememberedKeys(t *testing.T) {
	t.Parallel()
	m := newFixture(t)
	m.pushAndForget("shop", "a")

	// A million would take too long to push, so the settings only claim them.
	one, claimed := uint64(1), uint64(MaxRememberedKeys-1)
	settings := tagged.Fields{1: &one, 2: &one, 3: &one, 4: &claimed}
	m.ok(m.Tx.Put([]byte("queue-settings"), []byte("outboxes"), settings.Append(nil)))
	m.pushAndForget("shop", "b")
	m.answers(command.Accepted, rowPush("other", "at the limit", 0))

	m.pushAndForget("shop", "c")
	m.answers(command.Unmet, rowPush("other", "over it", 0))
	m.answers(command.Accepted, rowPush("other", "over it", 1))
	if keys := m.recordsIn("forgotten-keys"); keys != 2 {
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
		m := newFixture(t)
		m.pushAndForget("shop", "a")
		m.pushAndForget("shop", "b")

		b, err := m.Tx.Bucket([]byte(damage.bucket))
		m.ok(err)
		m.ok(b.Delete([]byte(damage.key)))
		if damage.value != "" {
			m.ok(b.Put([]byte(damage.key), []byte(damage.value)))
		}
		if err := (Outboxes{m.Tx}).Check(); !errors.Is(err, buckets.ErrInconsistent) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
