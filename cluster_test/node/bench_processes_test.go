//go:build php

package node_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// BenchmarkPHPProcesses has 1, 4 and 16 pages keep as many processes of a worker busy, and of a pool.
func BenchmarkPHPProcesses(b *testing.B) {
	for _, n := range []int{1, 4, 16} {
		b.Run(fmt.Sprint("processes=", n), func(b *testing.B) {
			s := startSized(b, n, n, fmt.Sprintf("[[pool]]\nprocesses = %d\n", n))
			each := max(b.N/n, 1)
			b.ReportMetric(0, "ns/op")

			begin := time.Now()
			s.push(b, n, each, "cycle")
			for s.acked(b) < uint64(n*each) {
				time.Sleep(2 * time.Millisecond)
			}
			b.ReportMetric(float64(n*each)/time.Since(begin).Seconds(), "jobs/s")

			begin = time.Now()
			s.dispatch(b, n, 4*each, 1)
			b.ReportMetric(float64(4*n*each)/time.Since(begin).Seconds(), "pairs/s")

			var took []int
			getJSON(b, fmt.Sprintf("http://%s/handler.php?n=%d", s.web, min(b.N, 200)), &took)
			slices.Sort(took)
			b.ReportMetric(float64(took[len(took)/2]), "p50-us-to-handler")
		})
	}
}

// BenchmarkPHPMemory is the memory of a node with all its processes, when each of a worker has Laravel.
func BenchmarkPHPMemory(b *testing.B) {
	if _, err := os.Stat("/usr/share/php/Illuminate"); err != nil {
		b.Skip("apt install php-laravel-framework")
	}
	for _, n := range []int{1, 4, 16} {
		b.Run(fmt.Sprint("processes=", n), func(b *testing.B) {
			dir := b.TempDir()
			b.Setenv("TMPDIR", dir)
			s := startSized(b, 1, n, "script = \"framework-worker.php\"\n")

			for late := time.Now().Add(harness.ReadyWithin); ; time.Sleep(50 * time.Millisecond) {
				said, err := os.ReadFile(filepath.Join(dir, "booted"))
				if string(said) == strings.Repeat("200\n", n) {
					break
				}
				if time.Now().After(late) {
					b.Fatalf("the workers say %q: %v", said, err)
				}
			}

			b.ReportMetric(0, "ns/op")
			b.ReportMetric(proportionalKiB(b, fmt.Sprint(s.pid))/1024, "MiB")
		})
	}
}

// proportionalKiB is the memory of a process and all below it, in which what they share counts once.
func proportionalKiB(b *testing.B, pid string) (sum float64) {
	b.Helper()
	text, _ := os.ReadFile("/proc/" + pid + "/smaps_rollup") // without it nothing is scanned
	_, rest, _ := strings.Cut(string(text), "\nPss:")
	if _, err := fmt.Sscan(rest, &sum); err != nil {
		b.Fatalf("the memory of %s: %v", pid, err)
	}

	lists, _ := filepath.Glob("/proc/" + pid + "/task/*/children") // the pattern is right
	for _, list := range lists {
		children, _ := os.ReadFile(list) // the thread may have ended
		for child := range strings.FieldsSeq(string(children)) {
			sum += proportionalKiB(b, child)
		}
	}
	return sum
}

// acked is how many jobs the worker has done.
func (s *benchSite) acked(b *testing.B) uint64 {
	b.Helper()
	for _, q := range s.status(b).Queues {
		if q.Queue == "cycle" {
			return q.Acked
		}
	}
	return 0
}

func getJSON(b *testing.B, url string, into any) {
	b.Helper()
	r, err := http.Get(url)
	if err != nil {
		b.Fatal(err)
	}
	defer func() { _ = r.Body.Close() }()

	if err := json.NewDecoder(r.Body).Decode(into); err != nil {
		b.Fatal(err)
	}
}
