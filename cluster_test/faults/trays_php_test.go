//go:build php

package faults_test

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// oneTryTrays has a node of its own, whose jobs have one try. It is not started yet.
func oneTryTrays(t *testing.T, processes int) (*trayLoad, *harness.Node) {
	n := harness.NewNode(t, harness.Build(t, ""), "")
	admitRemoteWorkers(n)
	n.PHP += fmt.Sprintf("\n[queue.%s]\nvisibility_timeout = '1h'\n", harness.QueueTray)
	n.Up()

	l := newTrayLoad(t, []*harness.Node{n}, "http://"+n.Admin)
	l.processes = processes
	harness.WriteFile(t, filepath.Join(l.dir, "one-try"), nil)
	return l, n
}

func (l *trayLoad) await(what string, count int) []trayNote {
	l.t.Helper()
	harness.Eventually(l.t, fmt.Sprint(count, " jobs have ", what), func() bool { return len(l.noted(what)) >= count })
	return l.noted(what)
}

// requireSound allows one failed job for each process that was killed.
func (l *trayLoad) requireSound() {
	l.t.Helper()
	for _, v := range l.finish() {
		l.t.Errorf("%s: %s", v.Kind, v.Text)
	}
	if failed := l.nodes[0].Figures(harness.QueueTray).FailedTotal; failed > l.kills {
		l.t.Errorf("%d jobs have failed, after kills of %d processes", failed, l.kills)
	}
}

// POGOD_CRASH_ROUNDS says how many kills there are. The time-out is an hour, so no lease runs out in place of a mend.
func TestAKillCostsATrayOneJobAtMost(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(harness.NewSeed(t), 0))
	rounds, perRound := harness.EnvInt(t, "POGOD_CRASH_ROUNDS", 6), 300

	for done := 0; done < rounds; done += 10 { // a new supervisor forgets the crashes, and a new ledger is read quickly
		t.Run("", func(t *testing.T) {
			l, n := oneTryTrays(t, trayProcesses)
			l.start()
			for range min(rounds-done, 10) {
				began := len(l.noted("began"))
				l.push(t.Context(), perRound, fmt.Sprint("sleep ", r.IntN(2)*500))
				for goal := began + 1 + r.IntN(perRound/2); len(l.noted("began")) < goal; {
					time.Sleep(time.Millisecond)
					if n.Figures(harness.QueueTray).Pending == 0 {
						break
					}
				}
				l.strike(r)
			}
			l.requireSound()
		})
	}
}

func TestASlowJobKeepsNoOtherInItsTray(t *testing.T) {
	t.Parallel()
	l, _ := oneTryTrays(t, 2)
	l.push(t.Context(), 500, "sleep 0")
	l.push(t.Context(), 1, "await go")
	l.push(t.Context(), 500, "sleep 0")
	l.start()

	l.await("ended", 1000)
	harness.WriteFile(t, filepath.Join(l.dir, "go"), nil)
	l.requireSound()
}

// One job of each process may be held up between its deadline's check and the ledger.
func TestNoJobOfATrayBeginsLongAfterAPause(t *testing.T) {
	t.Parallel()
	l, n := oneTryTrays(t, 1)
	l.push(t.Context(), 1000, "sleep 2000")
	l.start()

	l.await("began", 100)
	n.Run("queue", "pause", harness.QueueTray)
	deadline := time.Now().Add(100 * time.Millisecond).UnixMicro()
	harness.Eventually(t, "the tray is empty", func() bool { return n.Figures(harness.QueueTray).Reserved == 0 })
	late := slices.DeleteFunc(l.noted("began"), func(note trayNote) bool { return note.At <= deadline })
	if len(late) > 1 {
		t.Errorf("these began late: %+v", late)
	}

	n.Run("queue", "resume", harness.QueueTray)
	l.requireSound()
}

func TestNoJobBeginsAfterItsDeadlineWhileTheFeederIsFrozen(t *testing.T) {
	t.Parallel()
	l, n := oneTryTrays(t, 1)
	l.start()

	for wasAhead := false; !wasAhead; { // on a busy machine, a tray may be closed at that moment
		n.Run("queue", "pause", harness.QueueTray)
		l.push(t.Context(), 200, "sleep 0")
		l.push(t.Context(), 1, "freeze 150000")
		before := len(l.pushed)
		l.push(t.Context(), 200, "sleep 0")
		n.Run("queue", "resume", harness.QueueTray)

		wasAhead = l.await("ended", before)[before-1].Ahead
		time.Sleep(300 * time.Millisecond)
		if began := len(l.noted("began")); wasAhead && began > before {
			t.Errorf("%d jobs have begun after their deadline", began-before)
		}
		_ = l.supervisor.Process.Signal(syscall.SIGCONT) // otherwise no job ends
		l.await("ended", len(l.pushed))
	}
	l.requireSound()
}

// A job pushes with the unique key of the job before it, whose ack may still be in the tray.
func TestAPushDoesNotOvertakeTheAcksOfItsTray(t *testing.T) {
	t.Parallel()
	const pairs = 10
	l, n := oneTryTrays(t, 1)
	for i := range pairs {
		l.push(t.Context(), 100, "sleep 0")
		n.Run("queue", "push", harness.QueueTray, "sleep 0", fmt.Sprint("--unique-key=key", i))
		l.push(t.Context(), 1, fmt.Sprint("push key", i))
	}
	l.start()

	l.requireSound()
	if pushed := len(l.noted("pushed")); pushed != pairs {
		t.Errorf("%d of %d pushes have made a job", pushed, pairs)
	}
}
