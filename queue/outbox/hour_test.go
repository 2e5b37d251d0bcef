//go:build !race

package outbox_test

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/outbox"
)

const (
	transactionsPerSecond = 1000
	diesOneIn             = 200 // of the processes, before their push; and as many after it
)

// defaultQueue has the limits of a queue that sets none.
var defaultQueue = queue.Definition{
	MaxPayloadBytes: 1 << 20, MaxAttempts: 3, MaxCrashes: 3, VisibilityTimeout: 90 * time.Second,
	MaxCompleted: 1000, MaxIdempotencyKeys: 1_000_000,
}

// busyShop is an application with an outbox, its sweeper and its workers, as php/src/Outbox has them.
type busyShop struct {
	*caller
	random  *rand.Rand
	session uint64
	rows    map[string]int64 // when each was written, by its key

	slowness   int64 // each of the shop's seconds takes so many of cluster time
	kept       int64 // seconds of cluster time, as Receipts::KEPT
	pauseUntil int64 // less than a page of receipts waits until then
}

// At 1,000 transactions a second nothing is refused, and receipts and the data file stop growing. With
// POGOD_OUTBOX_MINUTES=60 that goes on for an hour of cluster time; it needs at least 11 minutes. Without the variable
// it takes 24 seconds, and receipts are kept for 3 seconds, not for 300. Cluster time then runs so fast that rounds are
// remembered for 3 seconds too.
func TestABusyOutboxFillsNoLimit(t *testing.T) {
	t.Parallel()
	seconds, kept := int64(24), int64(3)
	slowness := int64(queue.RoundsRemembered.Seconds()) / kept
	if minutes, err := strconv.ParseInt(os.Getenv("POGOD_OUTBOX_MINUTES"), 10, 64); err == nil {
		seconds, kept = 60*minutes, 300
		slowness = 1
	}
	s := &busyShop{
		caller: newCaller(t, defaultQueue), random: rand.New(rand.NewPCG(1, 1)), rows: map[string]int64{},
		slowness: slowness, kept: kept * slowness,
	}
	s.session = s.OpenSession()

	early := s.run(seconds / 2)
	late := s.run(seconds / 2)
	t.Logf("the first half has reached %+v, and the second %+v", early, late)

	// Beside those that are kept: a second's new ones, less than a page that waits, and rows that were pushed late.
	const pushedLate = 10 * transactionsPerSecond / diesOneIn
	most := uint64(kept+1)*transactionsPerSecond + command.MaxRecords + pushedLate
	if max(early.receipts, late.receipts) > most {
		t.Errorf("there were more than %d receipts", most)
	}
	if late.written > early.written+early.written/10 { // pages do not fill evenly
		t.Error("the data file still grows")
	}

	s.Now += 2000
	s.sweep()
	s.work()
	st, want := s.Stats("q"), uint64(seconds*transactionsPerSecond)
	if len(s.rows) > 0 || st.Counters.Enqueued != want || st.Counters.Acked != want {
		t.Errorf("after %d transactions, %d rows are left, and the queue has %+v", want, len(s.rows), st)
	}
	s.Check()
}

// peaks are the most that there was.
type peaks struct {
	receipts uint64
	size     int // of the data file, which grows in large steps
	written  int // the bytes of it that were ever used
}

func (s *busyShop) run(seconds int64) (most peaks) {
	for range seconds {
		for i := range transactionsPerSecond {
			s.Now += s.slowness
			s.transact()
			if i%100 == 0 {
				s.work()
			}
		}

		sight, err := s.client.Outboxes.Look(s.t.Context(), "shop")
		s.OK(err)
		most.receipts = max(most.receipts, sight.Receipts)
		if keys := s.Stats("q").Gauges.IdempotencyKeys; keys > 0 {
			s.t.Fatalf("%d idempotency keys are kept", keys)
		}

		s.sweep()
		s.Commit()
		s.Proposed = s.Proposed[:0]
	}

	file, err := os.ReadFile(s.Path)
	s.OK(err)
	most.size, most.written = len(file), len(bytes.TrimRight(file, "\x00"))
	return most
}

// transact writes a row, and pushes and deletes it unless its process dies.
func (s *busyShop) transact() {
	key := fmt.Sprintf("%016d-%016d-%08d", s.Now*1000, s.random.Int64N(1e16), 1)
	s.rows[key] = s.Now

	fate := s.random.IntN(diesOneIn)
	if fate != 0 {
		s.push(s.look().Round, key)
	}
	if fate > 1 {
		delete(s.rows, key)
	}
}

func (s *busyShop) look() *outbox.Looked { return s.must("look", `{"outbox":"shop"}`).(*outbox.Looked) }

func (s *busyShop) push(round uint64, keys ...string) {
	push := fmt.Sprintf(`{"queue":"q","payload":"%0300d","options":{"name":"ShipOrder"}}`, s.Now)
	body := fmt.Sprintf(`{"outbox":"shop","round":%d,"keys":%s,"pushes":%s}`,
		round, asJSON(keys), listOf(push, len(keys)))
	if doc := s.must("push", body).(*outbox.Results); !doc.OK {
		s.t.Fatalf("a row is refused: %s", doc.Message)
	}
}

func (s *busyShop) work() {
	for _, d := range s.Reserve("q", s.session, command.MaxRecords) {
		s.OK(s.client.Ack(s.t.Context(), "q", d.ID()))
	}
	s.Tick(s.Now)
}

// sweep is Sweeper::sweep.
func (s *busyShop) sweep() {
	report := fmt.Sprintf(`{"outbox":"shop","sweeper":"web:1","waiting":%d}`, len(s.rows))
	if !s.must("sweep", report).(*outbox.Swept).Leased {
		s.t.Fatal("the only sweeper has lost its outbox")
	}
	for s.forgetOldest() {
	}

	round := s.look().Round
	isYoung := func(key string) bool { return s.rows[key] > s.Now-1000 }
	if left := slices.DeleteFunc(slices.Sorted(maps.Keys(s.rows)), isYoung); len(left) > 0 {
		s.push(round, left...)
		s.delete(left)
	}
}

// forgetOldest is Receipts::step.
func (s *busyShop) forgetOldest() (more bool) {
	old := s.must("receipts", fmt.Sprintf(`{"outbox":"shop","older_than":%d}`, s.kept)).(*outbox.Receipts)
	if len(old.Keys) == 0 || (!old.More && s.Now < s.pauseUntil) {
		return false
	}

	s.delete(old.Keys)
	s.must("forget", fmt.Sprintf(`{"outbox":"shop","up_to":%d}`, old.UpTo))
	s.pauseUntil = s.Now + min(s.kept, 30)*1000
	return old.More
}

func (s *busyShop) delete(keys []string) {
	for _, key := range keys {
		delete(s.rows, key)
	}
}
