package queue_test

import (
	"fmt"
	"math"
	"os"
	"strconv"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

const week = 7 * 24 * time.Hour

// asInstalled has the settings that the installers write.
var asInstalled = queue.Definition{MaxCompleted: 25_000, MaxCompletedBytes: 32 << 20, RetainCompleted: week}

// keeper completes jobs in the queue "q", which a push makes.
type keeper struct {
	*queuetest.Machine
	session uint64
}

func newKeeper(t testing.TB, def queue.Definition) keeper {
	m := queuetest.MachineOf(t, def)
	k := keeper{m, m.OpenSession()}
	k.define(def)
	return k
}

func (k keeper) define(def queue.Definition) {
	k.Define(&queue.Definitions{AutoCreate: true, Default: def})
}

// complete runs a job of the size of an empty one of Laravel.
func (k keeper) complete(name string, tags ...string) {
	o := command.Options{Name: name, Tags: tags}
	k.Apply(&command.Command{Op: command.Push, Queue: "q", Payload: make([]byte, 600), Options: o.Encode()})
	k.Apply(queuetest.Settle(command.Ack, &k.Reserve("q", k.session, 1)[0]))
}

// recipient returns tags in no order.
func recipient(n int) string { return fmt.Sprintf("to:%08x@example.org", uint32(n)*2654435761) }

func (k keeper) has(tag string) bool {
	seen, err := k.State.Tagged(k.Tx(), []string{"q"}, tag)
	k.OK(err)
	return seen.State == queue.IsCompleted
}

// pass lets time pass, and returns how many Ticks were due.
func (k keeper) pass(d time.Duration) (ticks int) {
	end := k.Now + d.Milliseconds()
	for ; k.State.NextDue() <= end; ticks++ {
		if moved := k.Tick(max(k.Now, k.State.NextDue())); moved > command.MaxRecords {
			k.T.Fatalf("a Tick has moved %d jobs", moved)
		}
	}
	k.Now = end
	return ticks
}

// POGOD_NEWSLETTERS=1000000 runs it with the caps of an installation.
func TestAFloodKeepsTheInvoice(t *testing.T) {
	t.Parallel()
	def := asInstalled
	newsletters, err := strconv.Atoi(os.Getenv("POGOD_NEWSLETTERS"))
	if err != nil {
		newsletters = 8000
		def.MaxCompletedBytes = 1 << 20
	}
	k := newKeeper(t, def)
	sendHalf := func() (fileBytes int64) {
		for n := range newsletters / 2 {
			k.Now++
			k.complete("Newsletter", recipient(int(k.Now)))
			if n%500 == 0 {
				k.Commit()
			}
		}
		k.Restart()
		file, err := k.Store.Copy() // up to its last page, because bbolt extends the file by 16 MiB at a time
		k.OK(err)
		defer file.Close()
		return file.Size()
	}

	k.complete("Invoice", "order:4711")
	halfWay, atEnd := sendHalf(), sendHalf()

	began := time.Now()
	found := k.has("order:4711")
	took := time.Since(began)
	st := k.Stats("q")
	t.Logf("the search took %s among %d jobs; the file had %d bytes half way, and has %d",
		took, st.Gauges.Completed, halfWay, atEnd)
	if !found || atEnd > halfWay+halfWay/20 {
		t.Errorf("the invoice is found: %v; the file has grown by %d bytes", found, atEnd-halfWay)
	}
	if want := k.Now - int64(st.Gauges.Completed-1); st.CompletedSince != want {
		t.Errorf("all jobs are kept since %d, want %d", st.CompletedSince, want)
	}
	k.Check()
}

func TestAFewLargeResultsKeepManyInvoices(t *testing.T) {
	t.Parallel()
	k := newKeeper(t, queue.Definition{MaxCompleted: 1000, MaxCompletedBytes: 1 << 20})
	for n := range 100 {
		k.complete("Invoice", recipient(n))
	}
	for range 20 {
		k.Push("q", "an export")
		ack := queuetest.Settle(command.Ack, &k.Reserve("q", k.session, 1)[0])
		ack.Result = make([]byte, 100_000)
		k.Apply(ack)
		k.pass(10 * time.Minute)
	}

	k.pass(0)
	k.Check()
	if kept := k.Stats("q").Gauges.Completed; kept != 109 || !k.has(recipient(0)) {
		t.Errorf("%d jobs are kept, and the first invoice: %v", kept, k.has(recipient(0)))
	}
}

func TestOneLargeResultStaysInAFullQueue(t *testing.T) {
	t.Parallel()
	k := newKeeper(t, queue.Definition{MaxCompleted: 1000, MaxCompletedBytes: 100_000})
	for n := range 200 {
		k.complete(strconv.Itoa(n % 50))
	}
	id := k.Push("q", "an export")
	ack := queuetest.Settle(command.Ack, &k.Reserve("q", k.session, 1)[0])
	ack.Result = make([]byte, 30_000)
	k.Apply(ack)

	k.pass(0)
	_, err := k.State.Job(k.Tx(), "q", id, k.Now)
	k.OK(err)
}

func TestFreshResultsOutlastOldJobs(t *testing.T) {
	t.Parallel()
	k := newKeeper(t, queue.Definition{MaxCompleted: 20, MaxCompletedBytes: 1 << 20})
	for n := range 20 {
		k.complete(fmt.Sprint("Sync ", n), recipient(n))
	}
	for n := range 5 {
		k.complete("Export", fmt.Sprint("handle:", n))
	}
	if !k.has("handle:0") || k.has(recipient(4)) || !k.has(recipient(5)) {
		t.Error("the five oldest jobs have not made room for the results")
	}

	k.pass(10*time.Minute - time.Second)
	k.complete("Export", "handle:5")
	if !k.has("handle:0") || k.has(recipient(5)) {
		t.Error("a result of under ten minutes has gone before an older job")
	}
	k.pass(time.Second)
	k.complete("Export", "handle:6")
	if k.has("handle:0") || !k.has(recipient(6)) {
		t.Error("a result of ten minutes has stayed in place of a rare job")
	}
	k.Check()
}

func TestFreshResultsGoInTheirOrder(t *testing.T) {
	t.Parallel()
	k := newKeeper(t, queue.Definition{MaxCompleted: 20, MaxCompletedBytes: 1 << 20})
	for n := range 30 {
		k.complete(fmt.Sprint("Kind ", min(n, 15)), fmt.Sprint("handle:", n))
	}
	for n := range 30 {
		if kept := k.has(fmt.Sprint("handle:", n)); kept != (n >= 10) {
			t.Errorf("result %d is kept: %v", n, kept)
		}
	}
}

func TestAFloodWithoutResultsKeepsAFreshResult(t *testing.T) {
	t.Parallel()
	k := newKeeper(t, queue.Definition{MaxCompleted: 20, MaxCompletedBytes: 1 << 20})
	k.complete("Export", "handle:export")
	for n := range 30 {
		k.complete(fmt.Sprint("Busy ", n%3))
	}
	if !k.has("handle:export") {
		t.Error("the only export is gone")
	}
}

func TestKeepingByAgeIsSwitchedOnAndOff(t *testing.T) {
	t.Parallel()
	k := newKeeper(t, queue.Definition{MaxCompleted: 5000})
	k.Level = 4
	for range 1100 {
		k.complete("Invoice", "invoice")
	}
	for range 1500 {
		k.complete("Newsletter")
	}

	k.Level = command.MaxLevel()
	k.define(queue.Definition{MaxCompleted: 2300, MaxCompletedBytes: math.MaxInt32})
	k.Tick(k.Now)
	k.complete("Newsletter")
	k.Restart()
	if st := k.Stats("q"); st.Gauges.Completed != 2601 || st.CompletedSince != 0 {
		t.Fatalf("jobs were dropped before all names were counted: %+v", st)
	}
	k.pass(0)
	k.Check()

	for _, most := range []uint64{1201, 1200} { // so many newsletters have stayed
		k.define(queue.Definition{MaxCompleted: most})
		k.pass(0)
		k.Check()
		if found := k.has("invoice"); found != (most > 1200) {
			t.Errorf("among the newest %d jobs is an invoice: %v", most, found)
		}
	}
}

func TestCompletedJobsAgeInFewTicks(t *testing.T) {
	t.Parallel()
	k := newKeeper(t, asInstalled)
	for n := range 300 {
		k.complete(strconv.Itoa(n))
		k.pass(time.Second)
	}

	k.pass(week - 301*time.Second)
	k.Restart()
	if kept := k.Stats("q").Gauges.Completed; kept != 300 {
		t.Fatalf("the idle queue has kept %d jobs", kept)
	}
	if ticks := k.pass(6 * time.Minute); ticks > 7 || k.Stats("q").Gauges.Completed > 0 {
		t.Errorf("after %d Ticks: %+v", ticks, k.Stats("q").Gauges)
	}
	k.Check()

	k.pass(24 * time.Hour)
	if _, exists := k.State.Table().Number("q"); exists {
		t.Error("the idle queue has stayed")
	}
}

func TestALeapAgesNoJobThatCompletedDuringTheLag(t *testing.T) {
	t.Parallel()
	k := newKeeper(t, asInstalled)
	k.complete("Invoice", "before")
	k.State.BeginEntry(k.Env(), command.MayLag, 1, 0)
	k.complete("Invoice", "during")

	k.State.Leap(k.Env(), 2*week.Milliseconds())
	k.SetTime(2 * week.Milliseconds())
	k.State.EndEntry(command.NoLag)
	k.pass(week - time.Second)
	if k.has("before") || !k.has("during") {
		t.Errorf("kept from before the lag: %v, and from within it: %v", k.has("before"), k.has("during"))
	}
	k.pass(2 * time.Minute)
	if k.has("during") {
		t.Error("the job does not age")
	}
}

// BenchmarkKeeping runs jobs through a queue that has reached its caps. The log is left out.
func BenchmarkKeeping(b *testing.B) {
	loads := []struct {
		name string
		job  func(k keeper, n int)
	}{
		{"names=1", func(k keeper, _ int) { k.complete("Job") }},
		{"names=20", func(k keeper, n int) { k.complete(strconv.Itoa(n % 20)) }},
		{"names=all", func(k keeper, n int) { k.complete(recipient(n)) }},
		{"tags=1", func(k keeper, n int) { k.complete("Job", recipient(n)) }},
	}
	for _, load := range loads {
		for _, def := range []queue.Definition{{MaxCompleted: 1000}, asInstalled} {
			b.Run(fmt.Sprintf("%s/max_completed=%d", load.name, def.MaxCompleted), func(b *testing.B) {
				benchmarkKeeping(b, def, load.job)
			})
		}
	}
}

func benchmarkKeeping(b *testing.B, def queue.Definition, job func(k keeper, n int)) {
	k := newKeeper(b, def)
	jobs, changed := 0, 0
	run := func() {
		jobs++
		job(k, jobs)
		if jobs%(benchCommit/3) == 0 {
			changed += k.Store.ChangedBytes()
			k.Commit()
		}
	}
	for range def.MaxCompleted {
		run()
	}

	changed = 0
	b.ReportAllocs()
	for b.Loop() {
		run()
	}
	b.ReportMetric(float64(changed)/float64(b.N), "page-bytes/op")
}
