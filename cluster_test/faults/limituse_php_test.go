//go:build php

package faults_test

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/raftfsm/wal"
)

// measured is the queue that testdata/limits.php works.
const measured = "measured"

// wantedShare is how much of a limit a queue with a backlog must use.
const wantedShare = 0.95

// TestLimitsAreUsed lets PHP workers on three nodes work a backlog for POGOD_LIMIT_SECONDS under each limit, and is
// skipped without. The workers' own clocks say how much of the limit was used. A node's log says what was written
// meanwhile. POGOD_LIMIT_JOB_MS is how long a job takes under concurrency, 200 without.
func TestLimitsAreUsed(t *testing.T) {
	if os.Getenv("POGOD_LIMIT_SECONDS") == "" {
		t.Skip("a measurement: set POGOD_LIMIT_SECONDS")
	}
	seconds := harness.EnvInt(t, "POGOD_LIMIT_SECONDS", 0)
	lasts := time.Duration(seconds) * time.Second

	t.Run("concurrency=10", func(t *testing.T) {
		const most = 10
		millis := harness.EnvInt(t, "POGOD_LIMIT_JOB_MS", 200)
		runs, from, _ := workBacklog(t, harness.Limits{Concurrency: most}, most*1000/millis+1, millis, lasts)

		busy, peak := time.Duration(0), 0
		var running []phpRun
		for _, r := range runs {
			busy += max(0, min(r.end, from+lasts)-max(r.start, from))
			running = append(slices.DeleteFunc(running, func(o phpRun) bool { return o.end <= r.start }), r)
			peak = max(peak, len(running))
		}
		share := float64(busy) / float64(most*lasts)
		if t.Logf("job-ms=%d share=%.3f most-at-once=%d", millis, share, peak); share < wantedShare || peak > most {
			t.Errorf("want a share from %v, and at most %d at once", wantedShare, most)
		}
	})

	for _, rate := range []int{10, 100, 1000} {
		t.Run(fmt.Sprint("rate=", rate), func(t *testing.T) {
			limits := harness.Limits{Rate: harness.Rate{Count: rate, Per: time.Second, Burst: 1}}
			runs, from, log := workBacklog(t, limits, rate, 0, lasts)

			runs = slices.DeleteFunc(runs, func(r phpRun) bool { return r.start < from || r.start >= from+lasts })
			share := float64(len(runs)) / float64(rate*seconds)
			if t.Logf("share=%.3f", share); share < wantedShare || share > 1 {
				t.Errorf("want a share from %v to 1", wantedShare)
			}
			if len(log.others) > 0 || log.asked > log.reserved {
				t.Error("the log has entries that do nothing, or reservations in vain")
			}
		})
	}
}

// workBacklog runs three nodes with enough jobs for so many a second. It returns the runs, the time from which the
// limit was to be used for lasts, and what the log got.
func workBacklog(
	t *testing.T, limits harness.Limits, perSecond, millis int, lasts time.Duration,
) (runs []phpRun, from time.Duration, log logged) {
	record := filepath.Join(t.TempDir(), "runs")
	c := harness.NewCluster(t, harness.PHPBuild(t), func(n *harness.Node) { runMeasured(n, limits, 8, record) })
	n := c.Nodes[0]
	reaches(n, currentLevel)
	n.Done("pause", measured)
	pushMeasured(n, perSecond*int(lasts/time.Second+10), fmt.Sprint("job ", millis), func(int) string { return "" })

	first := lastEntry(n) + 1
	n.Done("resume", measured)
	from = wallClock() + time.Second
	harness.Pause(t.Context(), lasts+time.Second)
	n.Done("pause", measured)
	var is harness.QueueStatus
	harness.Eventually(t, "the last jobs end", func() bool { is = n.Figures(measured); return is.Reserved == 0 })
	if is.Pending == 0 {
		t.Error("the backlog did not last")
	}

	n.Kill()
	log = readLog(n, first)
	log.reserved = is.ReservedTotal
	t.Logf("entries=%d jobs-asked-for=%d jobs-reserved=%d keep-alives=%d other-entries=%v",
		log.entries, log.asked, log.reserved, log.keepAlives, log.others)
	return readRuns(t, record), from, log
}

// runMeasured gives a node the queue, and a worker with so many processes; 0: none.
func runMeasured(n *harness.Node, limits harness.Limits, processes int, record string) {
	n.PHP = fmt.Sprintf("\n[queue.%s]\n%s", measured, limits)
	if processes == 0 {
		return
	}

	app := filepath.Join(n.Home, "app")
	if err := os.MkdirAll(filepath.Join(app, "public"), 0o700); err != nil {
		n.T.Fatal(err)
	}
	harness.WriteFile(n.T, filepath.Join(app, "limits.php"), harness.ReadFile(n.T, "../testdata/limits.php"))
	n.PHP += fmt.Sprintf("\n[php]\napp = %q\n\n[web]\nlisten = '127.0.0.1:0'\nprocesses = 1\n"+
		"\n[[worker]]\nname = 'php'\nscript = 'limits.php'\nqueues = [%q]\nprocesses = %d\nenv = { RECORD = %q }\n",
		app, measured, processes, record)
}

// pushMeasured pushes so many jobs. group gives that of each, or "".
func pushMeasured(n *harness.Node, jobs int, payload string, group func(job int) string) {
	const callers, perCall = 8, 500
	field := append(binary.LittleEndian.AppendUint32(nil, uint32(len(payload))), payload...)
	var all sync.WaitGroup
	var refused atomic.Bool
	for caller := range callers {
		k := n.Caller(link.RoleTool, "test")
		all.Go(func() { // ended by the answers
			for first := caller * perCall; first < jobs; first += callers * perCall {
				var payloads []byte
				var each []map[string]string
				for job := first; job < min(first+perCall, jobs); job++ {
					own := map[string]string{}
					if name := group(job); name != "" {
						own["group"] = name
					}
					payloads, each = append(payloads, field...), append(each, own)
				}

				push := link.Request(nil, link.PushMany).String(measured).Bytes(payloads)
				if code, body := k.Call(push.String(asJSON(map[string]any{"each": each}))); code != 1 {
					n.T.Errorf("a push was answered %d %s", code, body)
					refused.Store(true)
					return
				}
			}
		})
	}
	if all.Wait(); refused.Load() {
		n.T.FailNow()
	}
}

// phpRun is a line that testdata/limits.php has written. Its times are those of wallClock.
type phpRun struct {
	start, end time.Duration
	word       string
}

func wallClock() time.Duration { return time.Duration(time.Now().UnixNano()) }

// readRuns returns them in the order of their starts.
func readRuns(t *testing.T, record string) (runs []phpRun) {
	for line := range strings.Lines(string(harness.ReadFile(t, record))) {
		var r phpRun
		if _, err := fmt.Sscan(line, &r.start, &r.end, &r.word); err != nil {
			t.Fatalf("%q: %v", line, err)
		}
		runs = append(runs, phpRun{r.start * time.Microsecond, r.end * time.Microsecond, r.word})
	}
	slices.SortFunc(runs, func(a, b phpRun) int { return cmp.Compare(a.start, b.start) })
	return runs
}

// logged is what a part of the log holds, without raft's own entries.
type logged struct {
	entries    int
	asked      int            // jobs, by all Reserves
	reserved   int            // jobs, by the queue's counter: if it is what they asked for, none was in vain
	keepAlives int            // empty batches, which each idle node sends for its session
	others     map[string]int // other entries that reserve and settle nothing, by their commands
}

// readLog reads the log of a node that does not run, from an entry until the next pause.
func readLog(n *harness.Node, first uint64) logged {
	t := n.T
	log, err := wal.Open(filepath.Join(n.Dir, "log"), wal.DefaultBytes, hclog.NewNullLogger())
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()

	got := logged{others: map[string]int{}}
	wanted := []command.Op{command.Reserve, command.Ack, command.Release, command.Resume}
	for index := first; ; index++ {
		var entry raft.Log
		if err := log.GetLog(index, &entry); err != nil {
			t.Fatal(index, err)
		}
		if entry.Type != raft.LogCommand {
			continue
		}

		var ops []command.Op
		commands, hasBatch := commandsOf(t, &entry)
		for _, c := range commands {
			if c.Op == command.Pause {
				return got
			}
			if ops = append(ops, c.Op); c.Op == command.Reserve {
				got.asked += int(c.Count)
			}
		}

		switch got.entries++; {
		case hasBatch && len(ops) == 0:
			got.keepAlives++
		case !slices.ContainsFunc(ops, func(op command.Op) bool { return slices.Contains(wanted, op) }):
			got.others[fmt.Sprint(ops)]++
		}
	}
}

func commandsOf(t *testing.T, entry *raft.Log) (all []command.Command, hasBatch bool) {
	e, err := command.DecodeEntry(entry.Data)
	var batch command.Batch
	if err == nil && len(e.Batch) > 0 {
		batch, err = command.DecodeBatch(e.Batch)
	}
	for rest := slices.Concat(batch.Commands, e.Commands); err == nil && len(rest) > 0; {
		var c command.Command
		rest, err = c.Decode(rest)
		all = append(all, c)
	}
	if err != nil {
		t.Fatal(entry.Index, err)
	}
	return all, len(e.Batch) > 0
}
