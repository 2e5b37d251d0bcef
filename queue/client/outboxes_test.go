package client_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
)

// rowsOf returns rows for the queue q. Each has its key as its payload.
func rowsOf(keys ...string) (rows []client.OnePush) {
	for _, key := range keys {
		rows = append(rows, rowIn("", key))
	}
	return rows
}

func rowIn(group, key string) client.OnePush {
	row := onePush("q", key, command.Options{Group: group})
	row.Row = key
	return row
}

// shop is a client with the outbox of that name.
type shop struct {
	*client.Outboxes
	t *testing.T
	n *queuetest.Node
}

func newShop(t *testing.T, def queue.Definition) shop {
	t.Helper()
	c, n, _ := queuetest.NewClient(t, def)
	return shop{c.Outboxes, t, n}
}

func (s shop) push(round uint64, rows ...client.OnePush) []client.Outcome {
	s.t.Helper()
	got, err := s.Push(s.t.Context(), "shop", round, rows)
	s.n.OK(err)
	return got
}

func (s shop) look() client.Sight {
	s.t.Helper()
	sight, err := s.Look(s.t.Context(), "shop")
	s.n.OK(err)
	return sight
}

// forget lets the receipts of that age go, and returns their keys.
func (s shop) forget(age time.Duration) (keys []string) {
	s.t.Helper()
	old, err := s.OldReceipts(s.t.Context(), "shop", age)
	s.n.OK(err)
	for _, r := range old {
		keys = append(keys, r.Key)
	}

	count, err := s.Forget(s.t.Context(), "shop", old[len(old)-1].Place)
	if err != nil || count != uint64(len(old)) {
		s.t.Fatalf("%d of %d receipts are forgotten: %v", count, len(old), err)
	}
	return keys
}

func wantOptionError(t *testing.T, err error, words string) {
	t.Helper()
	if _, is := errors.AsType[client.OptionError](err); !is || !strings.Contains(err.Error(), words) {
		t.Errorf("%v, want an OptionError about %q", err, words)
	}
}

// callsOf returns each call that takes the name of an outbox.
func callsOf(ctx context.Context, o *client.Outboxes, name string) map[string]func() error {
	return map[string]func() error{
		"look":     func() error { return failureOf(o.Look(ctx, name)) },
		"push":     func() error { return failureOf(o.Push(ctx, name, 0, rowsOf("a"))) },
		"sweep":    func() error { return failureOf(o.Sweep(ctx, name, "w", queue.OutboxReport{})) },
		"receipts": func() error { return failureOf(o.OldReceipts(ctx, name, 0)) },
		"forget":   func() error { return failureOf(o.Forget(ctx, name, 1)) },
		"remove":   func() error { return failureOf(o.Remove(ctx, name)) },
	}
}

func TestARowIsPushedOnceAfterALostAnswer(t *testing.T) {
	t.Parallel()
	s := newShop(t, queue.Definition{})
	s.n.Unknown = true
	_, err := s.Push(t.Context(), "shop", 0, rowsOf("a", "b"))
	queuetest.Want(t, "the first push", err, command.ErrOutcomeUnknown)
	s.n.Unknown = false
	s.n.Restart()

	first := s.push(0, rowsOf("a", "b", "c", "c")...)
	wantOutcomes(t, first, nil, nil, nil, nil)
	if again := s.push(0, rowsOf("a", "b", "c", "c")...); !slices.Equal(again, first) || first[2] != first[3] {
		t.Errorf("%+v, and then %+v", first, again)
	}
	wantReady(t, s.n, "q", "a", "b", "c")
}

// That is a pusher that has stalled, or one whose node lags.
func TestARowWhoseReceiptHasGoneMustBeReadAgain(t *testing.T) {
	t.Parallel()
	s := newShop(t, queue.Definition{})
	round := s.look().Round
	s.push(round, rowsOf("gone")...)
	s.n.Now += 10_000
	kept := s.push(round, rowsOf("kept")...)
	if keys := s.forget(10 * time.Second); !slices.Equal(keys, []string{"gone"}) {
		t.Fatal(keys)
	}

	got := s.push(round, rowsOf("gone", "kept", "new")...)
	wantOutcomes(t, got, queue.ErrLookAgain, nil, nil)
	if got[1] != kept[0] || client.Code(got[0].Err) != command.Unmet {
		t.Errorf("%+v", got)
	}
	wantReady(t, s.n, "q", "gone", "kept", "new")
}

func TestNoRowOvertakesOneOfItsGroup(t *testing.T) {
	t.Parallel()
	s := newShop(t, queue.Definition{})
	s.n.Define(&queue.Definitions{Queues: map[string]queue.Definition{"q": {MaxBytes: 6}, "other": {}}})
	elsewhere := rowIn("g", "x")
	elsewhere.Queue = "other"
	rows := []client.OnePush{
		rowIn("g", "1"), rowIn("g", "large!"), rowIn("g", "2"), rowIn("h", "3"), rowIn("", "4"),
		elsewhere, rowIn("g", "5"),
	}

	wantOutcomes(t, s.push(0, rows...), nil, queue.ErrFull, queue.ErrFull, nil, nil, nil, queue.ErrFull)
	wantReady(t, s.n, "q", "4", "1", "3") // jobs without a group have the first turn

	s.n.Define(&queue.Definitions{Queues: map[string]queue.Definition{"q": {}, "other": {}}})
	wantOutcomes(t, s.push(0, rows...), make([]error, len(rows))...)
	wantReady(t, s.n, "q", "large!", "2", "5")
}

func TestWhatARefusedRowMeansForItsGroup(t *testing.T) {
	t.Parallel()
	s := newShop(t, queue.Definition{MaxPayloadBytes: 1})
	wantOutcomes(t, s.push(0, rowIn("g", "1"), rowIn("g", "never fits"), rowIn("g", "2")),
		nil, queue.ErrPayloadTooLarge, nil)

	s.n.Define(&queue.Definitions{})
	wantOutcomes(t, s.push(0, rowIn("g", "3"), rowIn("g", "4")), queue.ErrUnknownQueue, queue.ErrUnknownQueue)
	if receipts := s.look().Receipts; receipts != 2 {
		t.Errorf("%d receipts", receipts)
	}
}

// Such a row would hold up the later ones for ever, if it waited for room.
func TestARowOverTheBytesOfItsWholeQueueIsTooLarge(t *testing.T) {
	t.Parallel()
	s := newShop(t, queue.Definition{MaxBytes: 4})
	rows := []client.OnePush{rowIn("g", "12345"), rowIn("g", "1234")}

	checked := s.Check(t.Context(), rows)
	pushed := s.push(0, rows...)
	for _, err := range []error{checked[0].Err, pushed[0].Err} {
		if client.Code(err) != command.TooLarge || !strings.Contains(err.Error(), "max_bytes") {
			t.Errorf("code %d: %v", client.Code(err), err)
		}
	}

	wantOutcomes(t, []client.Outcome{checked[1], pushed[1]}, nil, queue.ErrLookAgain)
	wantOutcomes(t, s.push(0, rows[1], rowIn("g", "full")), nil, queue.ErrFull)
}

func TestCheckBlamesOnlyWhatCanNeverBePushed(t *testing.T) {
	t.Parallel()
	s := newShop(t, queue.Definition{MaxPayloadBytes: 4, MaxMessages: 1})
	s.n.Push("q", "full")
	var plain command.Options
	pushes := []client.OnePush{
		onePush("q", "a", plain), onePush("q", "12345", plain), onePush("q", "\xff", plain),
		onePush("no name", "", plain), onePush("nowhere", "", plain), onePush("nor here", "", plain),
		onePush("elsewhere", "", plain),
	}
	wantOutcomes(t, s.Check(t.Context(), pushes[:1]), nil)
	if len(s.n.Proposed) > 0 {
		t.Errorf("a good push has cost a commit: %+v", s.n.Proposed)
	}

	unknown := queue.ErrUnknownQueue
	wantOutcomes(t, s.Check(t.Context(), pushes),
		nil, queue.ErrPayloadTooLarge, queue.ErrPayloadNotUTF8, unknown, unknown, unknown, unknown)
	if len(s.n.Proposed) != 1 || s.n.Proposed[0].Op == command.Push {
		t.Errorf("to catch up once, it has proposed %+v", s.n.Proposed)
	}

	s.n.Lags = context.DeadlineExceeded
	wantOutcomes(t, s.Check(t.Context(), pushes[3:5]), unknown, nil)

	s.n.Lags = nil
	s.n.During = func() { s.n.Define(&queue.Definitions{Queues: map[string]queue.Definition{"nowhere": {}}}) }
	wantOutcomes(t, s.Check(t.Context(), pushes[4:5]), nil)
}

func TestReadsOfAnOutboxWaitForTheNodesOwnWrites(t *testing.T) {
	t.Parallel()
	s := newShop(t, queue.Definition{})
	s.push(0, rowsOf("a")...)
	s.n.Lags = context.DeadlineExceeded

	calls := callsOf(t.Context(), s.Outboxes, "shop")
	for _, err := range []error{calls["look"](), calls["receipts"](), failureOf(s.All(t.Context()))} {
		queuetest.Want(t, "a read", err, context.DeadlineExceeded)
	}
	if s.n.Waited != s.n.LastIndex() {
		t.Errorf("it has waited for %d of %d", s.n.Waited, s.n.LastIndex())
	}
}

func TestBadNamesOfAnOutboxReachNoLog(t *testing.T) {
	t.Parallel()
	s := newShop(t, queue.Definition{})
	for _, bad := range []string{"", strings.Repeat("n", command.MaxKey+1)} {
		for _, call := range callsOf(t.Context(), s.Outboxes, bad) {
			wantOptionError(t, call(), "the name of an outbox must have 1 to 256 bytes")
		}
		wantOptionError(t, failureOf(s.Push(t.Context(), "shop", 0, rowsOf("good", bad))), "the key of a row")
		wantOptionError(t, failureOf(s.Sweep(t.Context(), "shop", bad, queue.OutboxReport{})), "the sweeper")
	}
	if len(s.n.Proposed) > 0 {
		t.Errorf("%+v", s.n.Proposed)
	}
}

func TestOneSweeperHasAnOutboxAtATime(t *testing.T) {
	t.Parallel()
	s := newShop(t, queue.Definition{})
	report := queue.OutboxReport{Waiting: 3, Refused: 1, Oldest: time.Minute, Refusal: "x" + strings.Repeat("é", 5000)}
	gets := func(sweeper string) bool {
		leased, err := s.Sweep(t.Context(), "shop", sweeper, report)
		s.n.OK(err)
		return leased
	}

	if !gets("v") || gets("w") || !gets("v") {
		t.Error("the first sweeper does not keep the outbox")
	}
	s.n.Now += queue.SweeperLease.Milliseconds()
	if !gets("w") || gets("v") {
		t.Error("the second sweeper does not take over")
	}

	sight := s.look()
	kept := sight.Report()
	if n := len(kept.Refusal); n > queue.MaxRefusal || n < queue.MaxRefusal/2 || !utf8.ValidString(kept.Refusal) {
		t.Errorf("the refusal is kept as %q", kept.Refusal)
	}
	kept.Refusal = report.Refusal
	if kept != report || sight.Sweeper != "w" || !sight.IsLeased(sight.Now) {
		t.Errorf("%+v", sight)
	}
}

func TestRemovingAnOutboxTakesAllItsReceipts(t *testing.T) {
	t.Parallel()
	s := newShop(t, queue.Definition{})
	const rows = 2*command.MaxRecords + 1
	for i := range rows {
		s.push(0, rowsOf(fmt.Sprint(i))...)
	}
	s.n.OK(failureOf(s.Push(t.Context(), "shop2", 0, rowsOf("other"))))

	if count, err := s.Remove(t.Context(), "shop"); count != rows || err != nil {
		t.Errorf("%d, %v", count, err)
	}
	queuetest.Want(t, "again", failureOf(s.Remove(t.Context(), "shop")), queue.ErrNoOutbox)
	if all, err := s.All(t.Context()); err != nil || len(all) != 1 || all[0].Name != "shop2" || all[0].Receipts != 1 {
		t.Errorf("%+v, %v", all, err)
	}
	wantOutcomes(t, s.push(0, rowsOf("0")...), queue.ErrLookAgain)
	s.n.Check()
}

// The code is not that of a full queue, because no other queue would take the row either.
func TestALimitOfOutboxesSaysWhatToDo(t *testing.T) {
	t.Parallel()
	s := newShop(t, queue.Definition{})
	says := func(err error, remedy string) {
		t.Helper()
		if !errors.Is(err, queue.ErrOutboxLimit) || client.Code(err) != command.Failure ||
			!strings.Contains(err.Error(), remedy) {
			t.Errorf("%v, want %q", err, remedy)
		}
	}

	for i := range queue.MaxOutboxes {
		s.n.Apply(&command.Command{Op: command.SweepOutbox, Outbox: fmt.Sprint(i), Worker: "w"})
	}
	says(s.push(0, rowsOf("a")...)[0].Err, "10000: remove outboxes")
	says(failureOf(s.Sweep(t.Context(), "shop", "w", queue.OutboxReport{})), "10000: remove outboxes")

	s.n.ClaimReceipts("shop", queue.MaxReceipts)
	says(s.push(0, rowsOf("a")...)[0].Err, "5000000: start the outbox's sweeper")
}

func TestANodeThatIsCutOffLetsNoPusherWait(t *testing.T) {
	t.Parallel()
	s := newShop(t, queue.Definition{})
	s.IsCutOff = func() bool { return true }

	queuetest.Want(t, "a look", failureOf(s.Look(t.Context(), "shop")), client.ErrCutOff)
	wantOutcomes(t, s.Check(t.Context(), []client.OnePush{{Queue: "nowhere"}}), nil)
	if len(s.n.Proposed) != 0 {
		t.Errorf("it has proposed %+v", s.n.Proposed)
	}
}
