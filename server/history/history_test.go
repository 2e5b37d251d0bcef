package history

import (
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/queue"
	"pogod/server/config"
)

var noon = time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)

// node applies entries to a History, as raftfsm does.
type node struct {
	*History
	clock   *clock.Fake
	ahead   time.Duration // cluster time, of the clock
	applied uint64
	counter uint64
}

func newNode() *node {
	c := clock.NewFake(noon)
	n := &node{History: New(c), clock: c}
	n.Loaded("log", 0, 0)
	return n
}

func (n *node) entry(events func()) {
	n.applied++
	if n.BeginEntry(n.applied, n.clock.Now().Add(n.ahead).UnixMilli(), n.counter) {
		events()
		n.EndEntry()
	}
	n.counter++
}

// jobs applies an entry in which jobs are pushed, wait 5 ms, and are done after 100 ms.
func (n *node) jobs(count int, queueName, name string) {
	n.entry(func() {
		for range count {
			n.Pushed(queue.Observed{Queue: queueName, Name: name})
			n.Started(queue.Observed{Queue: queueName, Name: name}, 5, 0)
			n.Ended(queue.Observed{Queue: queueName, Name: name}, queue.Acked, 100)
		}
	})
}

// pass lets a step of the hour go by, in which the node is up.
func (n *node) pass(backlogs ...queue.Backlog) {
	n.Sample(backlogs)
	n.clock.Advance(finestStep * time.Second)
}

func equalJSON(t *testing.T, got any, want string) {
	t.Helper()
	if b, _ := json.Marshal(got); string(b) != want {
		t.Errorf("got  %s\nwant %s", b, want)
	}
}

func tail[T any](all []T, n int) []T { return all[len(all)-n:] }

func TestStepsHolesAndMarks(t *testing.T) {
	t.Parallel()
	n := newNode()
	n.Mark(Start)
	n.jobs(3, "mail", "Send")
	n.entry(func() {
		n.Ended(queue.Observed{Queue: "mail"}, queue.Broke, 20)
		n.Ended(queue.Observed{Queue: "video"}, queue.Interrupted, 9000)
		n.Failed(queue.Observed{Queue: "video"})
	})
	n.pass(queue.Backlog{Queue: "mail", Ready: 4}, queue.Backlog{Queue: "stalled", Ready: 7})
	n.pass()
	n.clock.Advance(finestStep * time.Second) // down
	n.jobs(1, "mail", "Send")                 // caught up later, so not sampled
	n.Collect()

	all := n.plot(Query{})
	equalJSON(t, []any{tail(all.Pushed, 5), tail(all.Waiting, 5), tail(all.RunP95, 5), all.Marks},
		`[[null,3,0,null,1],[null,11,0,null,null],[null,0.1,null,null,0.1],[{"at":1772452800,"kind":"start"}]]`)
	if len(all.Done) != 360 || all.From+359*all.Step != noon.Unix()+30 {
		t.Errorf("%d steps of %d s from %d", len(all.Done), all.Step, all.From)
	}

	equalJSON(t, tail(n.plot(Query{Queue: "stalled"}).Waiting, 4), `[7,0,null,null]`)
	equalJSON(t, tail(n.plot(Query{Name: "Send", Range: Week}).Done, 2), `[null,4]`)
	equalJSON(t, tail(n.plot(Query{Queue: "mail", Unnamed: true, Range: Day}).Released, 1), `[1]`)
	if n.plot(Query{Name: "Never"}).Tracked {
		t.Error("a name without a job is tracked")
	}

	equalJSON(t, n.table(ofName, Hour, 2), `{"seconds":3,`+
		`"total":{"name":"","queue":"","pushed":4,"done":4,"failed":1,"released":2,"postponed":0,`+
		`"wait_p50":0.005,"wait_p95":0.005,"run_p50":0.098,"run_p95":0.1},`+
		`"other":{"name":"","queue":"","pushed":0,"done":0,"failed":0,"released":1,"postponed":0,`+
		`"wait_p50":null,"wait_p95":null,"run_p50":0.02,"run_p95":0.02},`+
		`"rows":[{"name":"Send","queue":"","pushed":4,"done":4,"failed":0,"released":0,"postponed":0,`+
		`"wait_p50":0.005,"wait_p95":0.005,"run_p50":0.1,"run_p95":0.1},`+
		`{"name":"","queue":"video","pushed":0,"done":0,"failed":1,"released":1,"postponed":0,`+
		`"wait_p50":null,"wait_p95":null,"run_p50":null,"run_p95":null}]}`)

	n.clock.Advance(time.Hour)
	if hour, day := n.table(ofQueue, Hour, 9), n.table(ofQueue, Day, 9); hour.Total.Done != 0 || day.Total.Done != 4 {
		t.Errorf("an hour later: %+v, %+v", hour, day)
	}
}

func TestTimeLeapsAndIsReset(t *testing.T) {
	t.Parallel()
	n := newNode()
	n.jobs(1, "mail", "")
	n.pass()

	n.ahead = 1000*24*time.Hour + 3*time.Hour + 30*time.Minute
	n.jobs(20, "mail", "")
	n.Sample(nil)
	equalJSON(t, tail(n.plot(Query{}).Done, 2), `[null,20]`)

	n.ahead = 0
	n.jobs(300, "mail", "")
	n.Sample(nil)
	equalJSON(t, tail(n.plot(Query{}).Done, 3), `[null,1,300]`)
	equalJSON(t, tail(n.plot(Query{Range: Week}).Done, 1), `[301]`)
}

func TestTheBusiestKeepTheirPlaces(t *testing.T) {
	t.Parallel()
	n, pushed := newNode(), 0
	round := func(names ...string) {
		for i := range 5000 {
			n.jobs(1, "mail", fmt.Sprint("unique ", pushed+i))
			if i%50 == 0 {
				for _, name := range names {
					n.jobs(1, "mail", name)
				}
			}
		}
		pushed += 5000 + 100*len(names)
		n.pass()
	}

	n.jobs(10, "mail", "Early")
	pushed += 10
	round()
	round("Late") // all places are taken by now
	round("Late")

	names := n.table(ofName, Hour, MaxRows)
	if a, b := names.Rows[0], names.Rows[1]; a.Name != "Late" || a.Pushed != 100 || b.Name != "Early" || b.Pushed != 10 {
		t.Errorf("%+v, %+v", a, b)
	}
	sum := names.Other.Pushed
	for _, r := range names.Rows {
		sum += r.Pushed
	}
	if sum != uint64(pushed) || names.Total.Pushed != sum {
		t.Errorf("%d were pushed; the rows have %d, and the total %d", pushed, sum, names.Total.Pushed)
	}
	equalJSON(t, tail(n.plot(Query{Name: "Late"}).Pushed, 4), `[null,null,100,null]`)
}

func TestWhatWasBusyLongAgoMakesWay(t *testing.T) {
	t.Parallel()
	n := newNode()
	for i := range maxPlaces {
		n.jobs(100, fmt.Sprint("old", i), "")
	}
	for range 8 {
		n.jobs(5, "new", "")
		n.clock.Advance(fadeEvery)
		n.Collect()
	}
	if !n.plot(Query{Queue: "new"}).Tracked || len(n.roster.bySubject[ofQueue]) != maxPlaces {
		t.Error("it has not replaced an idle queue")
	}
}

// Nothing collects while a node applies a long log.
func TestCatchingUpIsBounded(t *testing.T) {
	t.Parallel()
	n := newNode()
	for i := range maxTallies + 100 {
		n.jobs(1, "mail", fmt.Sprint(i%7))
		n.clock.Advance(finestStep * time.Second)
	}
	if len(n.tallies) > maxTallies || n.cells > maxCells+2*maxTallies || len(n.Crowded()) == 0 {
		t.Errorf("%d tallies, %d cells", len(n.tallies), n.cells)
	}
	n.Collect()
	if done := n.table(ofName, Week, 1).Total.Done; done != maxTallies+100 {
		t.Error(done)
	}
}

func TestQuantilesStayWithinTheirError(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	for _, spread := range []struct{ sigma, within float64 }{{0, 0}, {0.05, 0.5}, {1, 0.06}} {
		for median := 30.0; median < 3e6; median *= 3.7 {
			var h, unpacked histogram
			times := make([]int64, 5000)
			for i := range times {
				times[i] = int64(median * math.Exp(random.NormFloat64()*spread.sigma))
				h.add(times[i])
			}
			slices.Sort(times)
			unpacked.mergePacked(new(numbers(h.pack(nil))))

			for _, share := range []float64{0.5, 0.95} {
				got, want := *unpacked.quantile(share), float64(times[int(share*5000)])/1000
				if math.Abs(got-want) > spread.within*want {
					t.Errorf("%v of times around %v ms, spread %v: %v s, not %v", share, median, spread.sigma, got, want)
				}
			}
		}
	}
}

func TestTimelineIsBoundedAndPrecise(t *testing.T) {
	t.Parallel()
	const end = 300_000
	var line timeline
	for i := range uint64(end) {
		line.note(i, int64(i*7))
	}

	for counter := uint64(1); counter < end; counter += 997 {
		want := int64(counter-1) * 7
		if at, known := line.when(counter); !known || at > want || want-at > (end*7-want)/precision {
			t.Fatalf("%d was reached at %d, not %d", counter, want, at)
		}
	}
	if _, known := line.when(0); known || len(line) > maxMoments {
		t.Error(known, len(line))
	}
}

func TestAnswersAreSharedAndBounded(t *testing.T) {
	t.Parallel()
	n := newNode()
	first := n.Plot(Query{})
	for i := range 2 * maxAnswers {
		n.Plot(Query{Name: fmt.Sprint(i)})
	}
	if again := n.Plot(Query{}); &again[0] != &first[0] || len(n.answers.all) > maxAnswers {
		t.Errorf("not shared, or %d are kept", len(n.answers.all))
	}

	n.jobs(1, "mail", "")
	n.Collect()
	n.clock.Advance(plotLasts)
	if string(n.Plot(Query{})) == string(first) {
		t.Error("the answer stays old")
	}
}

func TestEventsAllocateNothing(t *testing.T) {
	n := newNode()
	for i := range maxPlaces + 1 {
		n.jobs(1, "mail", fmt.Sprint(i))
	}
	if got := testing.AllocsPerRun(100, func() { n.jobs(2, "mail", "1"); n.jobs(2, "mail", "no place") }); got > 0 {
		t.Error(got)
	}
}

// BenchmarkCycle is what history adds to the push, reservation and ack of a job.
func BenchmarkCycle(b *testing.B) {
	for _, count := range []int{1, 100, 100_000} {
		b.Run(fmt.Sprint("names=", count), func(b *testing.B) {
			n, names := newNode(), make([]string, count)
			for i := range names {
				names[i] = fmt.Sprint(`App\Jobs\SendMail`, i)
			}
			b.ReportAllocs()
			n.entry(func() {
				for i := 0; b.Loop(); i++ {
					n.Pushed(queue.Observed{Queue: "mail", Name: names[i%count]})
					n.Started(queue.Observed{Queue: "mail", Name: names[(i+1)%count]}, 5, 0)
					n.Ended(queue.Observed{Queue: "mail", Name: names[(i+2)%count]}, queue.Acked, 100)
				}
			})
		})
	}
}

// BenchmarkAnswers measures an answer that is shared, and what makes one anew from a full history.
func BenchmarkAnswers(b *testing.B) {
	n := fullNode()
	for name, answer := range map[string]func(){
		"shared": func() { n.Plot(Query{}) },
		"plot":   func() { _, _ = json.Marshal(n.plot(Query{})) },
		"table":  func() { _, _ = json.Marshal(n.table(ofName, Hour, MaxRows)) },
	} {
		b.Run("answer="+name, func(b *testing.B) {
			for b.Loop() {
				answer()
			}
		})
	}
}

func TestAPostponedJobHasNotEnded(t *testing.T) {
	t.Parallel()
	n := newNode()
	for range 2 {
		n.entry(func() { n.Ended(queue.Observed{Queue: "mail", Name: "Send"}, queue.Postponed, 20) })
		n.pass()
	}
	n.Collect()

	equalJSON(t, tail(n.plot(Query{Queue: "mail"}).Postponed, 3)[:2], `[1,1]`)
	equalJSON(t, n.table(ofName, Day, 1).Rows, `[{"name":"Send","queue":"","pushed":0,"done":0,"failed":0,`+
		`"released":0,"postponed":2,"wait_p50":null,"wait_p95":null,"run_p50":null,"run_p95":null}]`)
}

func TestPogodsOwnJobsCountOnlyForTheirQueues(t *testing.T) {
	t.Parallel()
	n := newNode()
	n.jobs(2, "failures", "Send")
	n.jobs(1, config.NoticeQueue, "")
	n.jobs(1, config.WebhookQueue, "")
	n.entry(func() {
		letter := queue.Observed{Queue: "failures", IsDeadLetter: true}
		n.Pushed(letter)
		n.Ended(letter, queue.Acked, 1)
	})
	n.pass()
	n.Collect()

	counts := map[string]string{"": "2", "failures": "3", config.NoticeQueue: "1", config.WebhookQueue: "1"}
	for name, want := range counts {
		plot := n.plot(Query{Queue: name})
		equalJSON(t, tail(plot.Pushed, 2)[0], want)
		equalJSON(t, tail(plot.Done, 2)[0], want)
	}
	if names := n.table(ofName, Hour, MaxRows); len(names.Rows) != 1 || names.Total.Done != 2 {
		t.Errorf("the names are %+v", names)
	}
}
