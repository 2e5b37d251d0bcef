package search_test

import (
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/search"
)

// The large case of BenchmarkSearch. It takes 1.4 GiB on disk.
const (
	searchedQueues  = 2000
	searchedWaiting = 1_000_000
	searchedFailed  = 100_000
)

func searchedQueue(i int) string { return fmt.Sprint("tenant-", i%searchedQueues) }

func searchedPayload(i int) string {
	return fmt.Sprintf(`{"displayName":"App\\Jobs\\SendInvoice","data":{"order":%d,"command":"%s"}}`,
		i, strings.Repeat(`s:5:\"Value\";`, 20))
}

func (n *searchNode) failLikeLaravel(name string, i int) command.JobID {
	reason := fmt.Sprintf(`%s: No query results for model [App\Models\Order] %d in /app/Jobs/Send.php:31`,
		[]string{"ModelNotFoundException", "RuntimeException", "TypeError"}[i%3], i) +
		strings.Repeat("\n#1 /app/vendor/laravel/framework/src/Illuminate/Queue/Worker.php(441): fire()", 12)
	tags := []string{fmt.Sprint("order:", i)}
	o := command.Options{Name: `App\Jobs\SendInvoice`, Priority: command.Some(9), Tags: tags}
	return n.add(name, queue.IsFailed, searchedPayload(i), reason, o)
}

// processorTime is what the process has used so far.
func processorTime() time.Duration {
	var used syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &used) // it fails only for a wrong argument
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}

// measure runs a benchmark that also reports processor time, which a busy machine changes less. before may be nil.
func measure(b *testing.B, name string, before, f func()) {
	b.Run(name, func(b *testing.B) {
		var used time.Duration
		for b.Loop() {
			if before != nil {
				b.StopTimer()
				before()
				b.StartTimer()
			}
			began := processorTime()
			f()
			used += processorTime() - began
		}
		b.ReportMetric(used.Seconds()*1000/float64(b.N), "cpu-ms/op")
	})
}

// BenchmarkSearch measures the requests of a dashboard with 1,000,000 waiting and 100,000 failed jobs in 2,000 queues.
func BenchmarkSearch(b *testing.B) {
	n := newSearchNode(b, queue.Definition{})
	o := command.Options{Name: `App\Jobs\SendInvoice`}
	var last command.JobID
	for q := range searchedQueues {
		for i := range searchedFailed / searchedQueues {
			last = n.failLikeLaravel(searchedQueue(q), q+i*searchedQueues)
		}
		for i := range searchedWaiting / searchedQueues {
			n.add(searchedQueue(q), queue.IsReady, searchedPayload(i), "", o)
		}
		if q%20 == 0 {
			n.Commit()
		}
	}
	n.Commit()
	fresh := func() *search.Searcher { return search.NewSearcher(n.Client(), n, clock.System()) }
	n.Searcher, n.clock.step = fresh(), 0

	for name, q := range map[string]search.Query{
		"all": {}, "ready": inState(queue.IsReady), "id": {ID: last}, "tag": {Filter: queue.Filter{Tag: "order:7"}},
		"absent": {Words: `App\Jobs\Other`}, "newest": {Newest: true, DeadLetter: search.Without},
	} {
		measure(b, "first_page="+name, nil, func() {
			_, _, err := n.Search(b.Context(), q, nil, 50)
			n.OK(err)
		})
	}
	for name, words := range map[string]string{"word": "absent", "class": `App\Jobs\Other`} {
		measure(b, "whole_search="+name, nil, func() { n.found(search.Query{Words: words}, 50) })
	}

	benchmarkReasons(b, n, fresh)
}

func benchmarkReasons(b *testing.B, n *searchNode, fresh func() *search.Searcher) {
	ask := func(s *search.Searcher) search.Reasons {
		r, err := s.Reasons(b.Context(), search.Query{})
		n.OK(err)
		return r
	}
	measure(b, "reasons=first_answer", nil, func() { ask(fresh()) })
	measure(b, "reasons=first_count", nil, func() {
		for s := fresh(); !ask(s).Complete; {
		}
	})

	// One operation is a second in which 100 jobs fail, and 50 dashboards ask.
	s := search.NewSearcher(n.Client(), n, n.clock)
	ask(s)
	fail := func() {
		for i := range 100 {
			n.failLikeLaravel(searchedQueue(i), i)
		}
		n.Commit()
	}
	measure(b, "reasons=second_of_50_dashboards", fail, func() {
		for range 50 {
			n.clock.Advance(time.Second / 50)
			ask(s)
		}
	})
}

// BenchmarkCompleted searches 100,000 completed jobs of 1 KB to their end.
func BenchmarkCompleted(b *testing.B) {
	const kept = 100_000
	n := newSearchNode(b, queue.Definition{MaxCompleted: kept})
	for i := range kept {
		tags := []string{fmt.Sprint("order:", i), fmt.Sprintf("to:user%d@example.org", i)}
		payload := searchedPayload(i) + strings.Repeat(" ", 650)
		n.add("mail", queue.IsCompleted, payload, "", command.Options{Name: `App\Mail\Shipped`, Tags: tags})
		if i%5000 == 0 {
			n.Commit()
		}
	}
	n.Commit()
	n.clock.step = 0
	n.Searcher = search.NewSearcher(n.Client(), n, clock.System())

	for name, q := range map[string]search.Query{
		"order": {Words: "order: 4711"}, "address": {Words: "to: ada@example.org"},
		"tag": {Filter: queue.Filter{Tag: "order:4711"}}, "name": {Filter: queue.Filter{Name: "Other"}},
	} {
		measure(b, "by="+name, nil, func() { n.found(q, 50) })
	}
	measure(b, "count=all", nil, func() {
		if count, _, err := n.Count(b.Context(), inState(queue.IsCompleted), nil); count != kept {
			b.Fatal(count, err)
		}
	})
}
