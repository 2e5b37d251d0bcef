//go:build !race

package raftfsm_test

import (
	"crypto/sha256"
	"fmt"
	"io"
	"strings"
	"testing"

	"pogod/internal/pinned"
	"pogod/queue"
	"pogod/storage"
)

// The twins compare a version only with itself. These hashes hold a change of the code's shape to the results of the
// version before it. POGOD_PINNED_SEEDS=n prints those of more logs.
func TestTheFixedLogsGiveWhatTheyGave(t *testing.T) {
	t.Parallel()
	seeds, prints := numberIn(t, "POGOD_PINNED_SEEDS")
	if !prints {
		seeds = seedsOf(twinRounds)
	}

	var lines strings.Builder
	for seed := range seeds {
		r := newReplica(t, "pinned")
		files, results, shown := sha256.New(), sha256.New(), sha256.New()
		run := generateOn(r, newPlan(seed), func(s *step) *difference {
			found := r.take(s)
			for _, a := range s.answers() {
				fmt.Fprintln(results, a.result)
			}
			r.printQueues(shown)
			if s.luck%7 == 0 {
				fmt.Fprintln(files, r.hash())
			}
			return found
		})
		r.close()

		fmt.Fprintln(files, run.files)
		fmt.Fprintf(&lines, "%d %.8x %.8x %.8x\n", seed, files.Sum(nil), results.Sum(nil), shown.Sum(nil))
	}

	if prints {
		fmt.Print(lines.String())
		return
	}
	pinned.Generated(t, "raftfsm/testdata/fixedlogs.txt", lines.String())
}

// printQueues prints what the rest of a node sees of the queues.
func (r *replica) printQueues(to io.Writer) {
	table := r.fsm.Queues()
	_, now := r.fsm.NextTick()
	for _, d := range r.deliveries() {
		d.Payload, d.Waited = nil, 0
		fmt.Fprintln(to, d)
	}

	for _, name := range comparedQueues {
		most, isDeclared := table.Declared(name)
		fmt.Fprintln(to, most, isDeclared, table.Ready(name), table.Paused(name), table.HasGroups(name))
		if gate := table.Gate(name); gate != nil {
			fmt.Fprintln(to, gate.Ready(now, 0), gate.Ready(now, 1), gate.Next(), gate.HasJobs(), gate.Closed())
		}

		r.must(r.fsm.Inspect(func(s *queue.Reader, tx *storage.Tx) error {
			var stats queue.CachedStats
			_, err := s.Refresh(tx, &stats, name, now)
			stats.OldestPending, stats.WaitingSince = stats.OldestPending.UTC(), stats.WaitingSince.UTC()
			fmt.Fprintln(to, stats.Stats)
			return err
		}))
	}
}
