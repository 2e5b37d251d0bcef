//go:build php

package faults_test

import (
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"pogod/cluster_test/harness"
)

// POGOD_CRASH_ROUNDS says how many kills there are. The time-out is an hour, so no lease runs out in place of a mend.
func TestAKillCostsATrayOneJobAtMost(t *testing.T) {
	inEachWay(t, func(t *testing.T, queue string) {
		r := rand.New(rand.NewPCG(harness.NewSeed(t), 0))
		rounds := harness.EnvInt(t, "POGOD_CRASH_ROUNDS", 6)
		for done := 0; done < rounds; done += 10 { // a new feeder forgets the crashes, and a new ledger is read quickly
			t.Run("", func(t *testing.T) {
				l, _ := oneTryTrays(t, queue, trayProcesses)
				l.begin()
				l.killAtRandom(min(rounds-done, 10), r)
				l.requireSound()
			})
		}
	})
}

// A kill may come between the start of an attempt and the first line of its handler. Both versions get the same kills,
// ten at a time in turns.
func TestKillsLeaveNoMoreJobsUnrunThanWithoutTrays(t *testing.T) {
	if os.Getenv("POGOD_MEASURE") == "" {
		t.Skip("a measurement: set POGOD_MEASURE=1")
	}
	releases := []string{"", harness.ReleasedWithPHP(t, harness.SeventhRelease)}
	seed, kills := harness.NewSeed(t), harness.EnvInt(t, "POGOD_CRASH_ROUNDS", 170)

	for _, queue := range trayQueues {
		t.Run(queue, func(t *testing.T) {
			var unrun, unnoted [2]int
			for done := 0; done < kills; done += 10 {
				for i, release := range releases {
					t.Run("", func(t *testing.T) {
						r := rand.New(rand.NewPCG(seed, uint64(done)))
						a, b := unrunAfterKills(t, queue, release, min(kills-done, 10), r)
						unrun[i] += a
						unnoted[i] += b
					})
				}
			}
			t.Logf("%d kills have left %d jobs unrun, and %d in the release; %d and %d have not reached the ledger",
				kills, unrun[0], unrun[1], unnoted[0], unnoted[1])
			if unrun[0] > unrun[1] {
				t.Fail()
			}
		})
	}
}

// unrunAfterKills counts the failed jobs whose handlers were not entered, and those that are not in the ledger.
func unrunAfterKills(t *testing.T, queue, release string, kills int, r *rand.Rand) (unrun, unnoted int) {
	entries := shareEntries(t, trayDir(t, queue))
	l, _ := oneTryJobs(t, queue, trayProcesses, release)
	l.begin()
	l.killAtRandom(kills, r)
	if release == "" {
		l.requireSound()
	} else {
		l.awaitRelease()
	}

	began := map[string]bool{}
	for _, note := range l.noted("began") {
		began[note.Job] = true
	}
	for _, id := range l.pushed {
		if !began[id] && l.hasFailed(id) {
			unnoted++
			if !strings.Contains(string(entries), id+"\x00") {
				unrun++
			}
		}
	}
	t.Logf("release %t: %d unrun, %d not in the ledger", release != "", unrun, unnoted)
	return unrun, unnoted
}

// shareEntries returns the memory in which each process keeps the id of the last job that it has entered. A write to
// the ledger is too late for that: it takes as long as the rest of an empty job.
func shareEntries(t *testing.T, dir string) []byte {
	key := int(crc32.ChecksumIEEE([]byte(dir))>>2) + 1
	id, err := unix.SysvShmGet(key, 1<<20, unix.IPC_CREAT|unix.IPC_EXCL|0o600)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _, _ = unix.SysvShmCtl(id, unix.IPC_RMID, nil) }) // it exists

	entries, err := unix.SysvShmAttach(id, 0, unix.SHM_RDONLY)
	if err != nil {
		t.Fatal(err)
	}
	harness.WriteFile(t, filepath.Join(dir, "entries"), fmt.Append(nil, key))
	return entries
}

func (l *trayLoad) killAtRandom(kills int, r *rand.Rand) {
	const perRound, bytesOfJob = 600, 200
	for range kills {
		goal := l.size() + int64(perRound/3+r.IntN(perRound/2))*bytesOfJob
		l.push(l.t.Context(), perRound, fmt.Sprint("sleep ", r.IntN(2)*200))
		for i := 1; l.size() < goal && (i%50 > 0 || l.nodes[0].Figures(l.queue).Pending > 0); i++ {
			time.Sleep(time.Millisecond)
		}
		l.strike(r)
	}
}

// The release may leave the jobs of a killed supervisor reserved until their time-out. Those do not count against it.
func (l *trayLoad) awaitRelease() {
	n := l.nodes[0]
	harness.Eventually(l.t, "no job is ready", func() bool { return n.Figures(l.queue).Pending == 0 })
	until := time.Now().Add(3 * time.Second)
	for is := n.Figures(l.queue); is.Waiting() > 0 && time.Now().Before(until); is = n.Figures(l.queue) {
		time.Sleep(harness.LookPause)
	}
}
