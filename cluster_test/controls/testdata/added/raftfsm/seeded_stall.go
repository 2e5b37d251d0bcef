package raftfsm

import (
	"os"
	"runtime"
	"slices"
	"strings"
	"time"

	metrics "github.com/hashicorp/go-metrics/compat"

	"pogod/raftfsm/wal"
)

// POGOD_SEEDED_STALL is how long raft's main goroutine stalls, at most once a second. It stalls
// where a busy machine could also delay it: it has seen that it leads, has picked up some work, and
// is about to do that work as the leader. At that point raft reports a metric of how busy it was,
// and the metric's sink holds it.
func init() {
	d, err := time.ParseDuration(os.Getenv("POGOD_SEEDED_STALL"))
	if err != nil {
		return
	}
	config := &metrics.Config{AllowedPrefixes: []string{"raft.thread.main"}}
	if _, err := metrics.NewGlobal(config, &staller{steps: int(d / time.Millisecond)}); err != nil {
		panic(err)
	}
}

type staller struct {
	metrics.BlackholeSink
	steps int // milliseconds
}

// AddSampleWithLabels implements metrics.MetricSink. The time in which the process is stopped
// does not count.
func (s *staller) AddSampleWithLabels(key []string, _ float32, _ []metrics.Label) {
	if !slices.Equal(key, []string{"raft", "thread", "main", "saturation"}) || !hasWork() {
		return
	}
	wal.LedgerNote(wal.LedgerStalls, 0, 0, 0)
	for range s.steps {
		time.Sleep(time.Millisecond)
	}
}

// hasWork reports whether raft has just picked up work. Otherwise it has just finished some.
func hasWork() bool {
	callers := make([]uintptr, 16)
	for frames := runtime.CallersFrames(callers[:runtime.Callers(2, callers)]); ; {
		f, more := frames.Next()
		if strings.HasSuffix(f.Function, ".(*saturationMetric).working") {
			return true
		}
		if !more {
			return false
		}
	}
}
