//go:build php

package node_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"
)

// locks has a page play a role of testdata/bench/public/locks.php n times, and returns its microseconds.
func (s *benchSite) locks(role string, n int) (micros []int, err error) {
	r, err := http.Get(fmt.Sprintf("http://%s/locks.php?role=%s&n=%d", s.web, role, n))
	if err != nil {
		return nil, err
	}
	defer func() { _ = r.Body.Close() }()
	err = json.NewDecoder(r.Body).Decode(&micros)
	return micros, err
}

func reportLatency(b *testing.B, micros []int) {
	b.Helper()
	if b.Failed() {
		return
	}
	slices.Sort(micros)
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(float64(micros[len(micros)/2]), "p50-us")
	b.ReportMetric(float64(micros[(len(micros)-1)*99/100]), "p99-us")
}

// BenchmarkPHPLock has each process take and release a lock of its own, again and again.
func BenchmarkPHPLock(b *testing.B) {
	s := startBench(b)
	for _, processes := range []int{1, 16} {
		b.Run(fmt.Sprintf("processes=%d", processes), func(b *testing.B) {
			begin := time.Now()
			took := onThreads(b, processes, func() ([]int, error) { return s.locks("cycle", max(b.N/processes, 1)) })
			b.ReportMetric(float64(len(took))/time.Since(begin).Seconds(), "cycles/s")
			reportLatency(b, took)
		})
	}
}

// BenchmarkPHPLockHandOver is the time from a holder's call of release until a waiting process has the lock.
func BenchmarkPHPLockHandOver(b *testing.B) {
	s := startBench(b)
	b.Run("waiters=1", func(b *testing.B) {
		if _, err := s.locks("prepare", b.N); err != nil {
			b.Fatal(err)
		}

		taken := make(chan []int, 1)
		go func() { // ended by the page
			taken <- onThreads(b, 1, func() ([]int, error) { return s.locks("waiter", b.N) })
		}()
		released := onThreads(b, 1, func() ([]int, error) { return s.locks("holder", b.N) })

		took := <-taken
		for i := range min(len(took), len(released)) {
			took[i] -= released[i]
		}
		reportLatency(b, took)
	})
}
