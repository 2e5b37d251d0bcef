package queue_test

import (
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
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
			n.commit()
		}
	}
	n.commit()
	fresh := func() *queue.Searcher { return queue.NewSearcher(n.client(), n, clock.System()) }
	n.Searcher, n.clock.step = fresh(), 0

	for name, q := range map[string]queue.Query{
		"all": {}, "ready": inState(queue.IsReady), "id": {ID: last}, "tag": {Filter: queue.Filter{Tag: "order:7"}},
		"absent": {Words: `App\Jobs\Other`},
	} {
		measure(b, "first_page="+name, nil, func() {
			_, _, err := n.Search(b.Context(), q, nil, 50)
			n.ok(err)
		})
	}
	for name, words := range map[string]string{"word": "absent", "class": `App\Jobs\Other`} {
		measure(b, "whole_search="+name, nil, func() { n.found(queue.Query{Words: words}, 50) })
	}

	benchmarkReasons(b, n, fresh)
}

func benchmarkReasons(b *testing.B, n *searchNode, fresh func() *queue.Searcher) {
	ask := func(s *queue.Searcher) queue.Reasons {
		r, err := s.Reasons(b.Context(), queue.Query{})
		n.ok(err)
		return r
	}
	measure(b, "reasons=first_answer", nil, func() { ask(fresh()) })
	measure(b, "reasons=first_count", nil, func() {
		for s := fresh(); !ask(s).Complete; {
		}
	})

	// One operation is a second in which 100 jobs fail, and 50 dashboards ask.
	s := queue.NewSearcher(n.client(), n, n.clock)
	ask(s)
	fail := func() {
		for i := range 100 {
			n.failLikeLaravel(searchedQueue(i), i)
		}
		n.commit()
	}
	measure(b, "reasons=second_of_50_dashboards", fail, func() {
		for range 50 {
			n.clock.Advance(time.Second / 50)
			ask(s)
		}
	})
}
