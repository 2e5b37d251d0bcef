package answers

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"

	"pogod/internal/command"
	"pogod/internal/testseed"
	"pogod/storage"
)

const start = 1_700_000_000_000

// trial is a table in a data file.
type trial struct {
	*Table
	t     testing.TB
	store *storage.Store
	now   int64
}

func newTrial(t testing.TB, capacity Size) *trial {
	store, err := storage.Open(filepath.Join(t.TempDir(), "state.db"))
	tr := &trial{Table: NewTable(capacity), t: t, store: store, now: start}
	tr.must(err)
	t.Cleanup(func() { tr.must(store.Close()) })

	tr.reload()
	tr.Begin(start)
	return tr
}

func (tr *trial) must(err error) {
	if err != nil {
		tr.t.Fatal(err)
	}
}

func (tr *trial) tx() *storage.Tx {
	tx, err := tr.store.Tx()
	tr.must(err)
	return tx
}

func (tr *trial) reload() {
	tr.must(tr.Flush(tr.tx()))
	before := fmt.Sprint(*tr.Table)

	exists, err := tr.Load(tr.tx())
	tr.must(err)
	if after := fmt.Sprint(*tr.Table); exists && after != before {
		tr.t.Fatalf("the table was\n%s\nand is loaded as\n%s", before, after)
	}
}

// try keeps the results if the call is new, and returns those that its caller would get.
func (tr *trial) try(once command.Command, results []command.Result) (Verdict, []command.Result) {
	verdict, kept, err := tr.Judge(tr.tx(), &once)
	tr.must(err)
	if verdict != New {
		return verdict, kept
	}

	tr.must(tr.Keep(tr.tx(), tr.now, &once, results))
	if l := tr.lineFor(&once); len(l.slots) > tr.capacity.Clients || l.bytes > tr.capacity.Bytes {
		tr.t.Fatalf("a line has %d clients and %d bytes", len(l.slots), l.bytes)
	}
	return New, results
}

func firstCallOf(client uint64) command.Command {
	return command.Command{Op: command.Once, Payload: binary.BigEndian.AppendUint64(nil, client), Number: 1, Count: 1}
}

var oneResult = []command.Result{{Code: command.Accepted, Job: command.JobID{Millis: start, Seq: start}}}

// modelCall is the last call of a client, in a model that forgets nothing.
type modelCall struct {
	once    command.Command
	age     int64
	results []command.Result // nil until it has taken effect
}

func TestModel(t *testing.T) {
	t.Parallel()
	random := testseed.Rand(2)
	tr := newTrial(t, Size{Clients: 6, Bytes: 330})
	model := make([]modelCall, 20)
	seen := map[Verdict]int{}

	for step := range uint64(30_000) {
		passTime(tr, random, model)

		client := random.IntN(len(model))
		call := &model[client]
		isFirst := call.once.Number == 0 || random.IntN(2) == 0
		if isFirst {
			next := firstCallOf(uint64(client))
			next.Number += call.once.Number
			next.Count += random.Uint64N(3)
			next.Flags = command.Tied * command.Flags(random.IntN(2))
			*call = modelCall{once: next}
		}
		if random.IntN(4) == 0 { // the try is lost on its way
			continue
		}

		once := call.once
		if !isFirst {
			once.Time = tr.now - call.age + random.Int64N(inTransit)
		}
		verdict, got := tr.try(once, slices.Repeat([]command.Result{{Count: step}}, int(once.Count)))
		if verdict == New && call.results == nil {
			call.results = got
		}
		seen[verdict]++

		mayBeUnknown := verdict == Forgotten && !isFirst
		if !mayBeUnknown && (got == nil || !slices.Equal(got, call.results)) {
			t.Fatalf("step %d: verdict %d with %v for %+v", step, verdict, got, call)
		}
	}
	if min(seen[New], seen[Answered], seen[Forgotten]) < 1000 {
		t.Errorf("a verdict is too rare: %v", seen)
	}
}

func passTime(tr *trial, random *rand.Rand, model []modelCall) {
	passed := random.Int64N(3000)
	tr.now += passed
	for i := range model {
		model[i].age += passed
	}

	switch random.IntN(50) {
	case 0:
		tr.reload()
	case 1:
		tr.TimeSet(-60_000)
		tr.now -= 60_000
	case 2, 3:
		tr.must(tr.Flush(tr.tx()))
	}
}

func TestNeitherPagesNorTimeMakeAJobsCallUnknown(t *testing.T) {
	t.Parallel()
	tr := newTrial(t, Size{Clients: 3, Bytes: 1000})
	made, lost := firstCallOf(100), firstCallOf(101)
	made.Flags, lost.Flags = command.Tied, command.Tied
	tr.try(made, oneResult)

	for page := range uint64(10) {
		tr.now += 3_600_000
		tr.try(firstCallOf(page), oneResult)
	}

	made.Time, lost.Time = start, start
	other := made
	other.From++
	for want, once := range map[Verdict]command.Command{Answered: made, New: lost, Outdated: other} {
		if got, _ := tr.try(once, oneResult); got != want {
			t.Errorf("verdict %d, want %d", got, want)
		}
	}
}

// With -benchtime 1000000x, it shows that the table stops growing.
func BenchmarkPages(b *testing.B) {
	tr := newTrial(b, Capacity())
	for page := uint64(0); b.Loop(); page++ {
		if verdict, _ := tr.try(firstCallOf(page), oneResult); verdict != New {
			b.Fatalf("page %d has the verdict %d", page, verdict)
		}
		if page%2048 == 0 {
			tr.must(tr.Flush(tr.tx()))
			tr.must(tr.store.Commit())
		}
	}
	b.ReportMetric(float64(len(tr.pages.slots)), "clients")
	b.ReportMetric(float64(tr.pages.bytes), "bytes")
}
