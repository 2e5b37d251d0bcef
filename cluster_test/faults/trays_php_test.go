//go:build php

package faults_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// oneTryTrays has a node of its own, whose jobs have one try. Its queue is paused until begin.
func oneTryTrays(t *testing.T, queue string, processes int) (*trayLoad, *harness.Node) {
	return oneTryJobs(t, queue, processes, "")
}

// oneTryJobs is oneTryTrays, unless it gets the directory of a release.
func oneTryJobs(t *testing.T, queue string, processes int, release string) (*trayLoad, *harness.Node) {
	n := harness.NewNode(t, harness.Build(t, ""), "")
	l := newTrayLoad(t, queue, []*harness.Node{n})
	l.processes, l.release = processes, release
	harness.WriteFile(t, filepath.Join(l.dir, "one-try"), nil)

	admitRemoteWorkers(n)
	n.PHP += fmt.Sprintf("\n[queue.%s]\nvisibility_timeout = '1h'\n", queue)
	if queue == harness.QueueTrayHosted {
		app := t.TempDir()
		n.Bin, n.NoScripts = harness.PHPBuild(t), true
		_ = os.Mkdir(filepath.Join(app, "public"), 0o700) // otherwise the node does not start
		n.PHP += fmt.Sprintf("\n[php]\napp = %q\n\n[web]\nlisten = '127.0.0.1:0'\nprocesses = 1\n", app)
		declareTrayWorker(n, app, processes, release)
	}
	if release != "" {
		n.Bin = filepath.Join(release, "pogod")
	}
	n.Up()
	n.Run("queue", "pause", queue)
	l.urls = []string{"http://" + n.Admin}
	return l, n
}

func (l *trayLoad) begin() {
	l.nodes[0].Run("queue", "resume", l.queue)
	l.start()
}

var trayQueues = []string{harness.QueueTray, harness.QueueTrayHosted, harness.QueueTrayLoop}

// inEachWay runs a test for the queue of each.
func inEachWay(t *testing.T, test func(t *testing.T, queue string)) {
	t.Parallel()
	for _, queue := range trayQueues {
		t.Run(queue, func(t *testing.T) { test(t, queue) })
	}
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
	if failed := l.nodes[0].Figures(l.queue).FailedTotal; failed > l.kills {
		l.t.Errorf("%d jobs have failed, after kills of %d processes", failed, l.kills)
	}
}

func TestASlowJobKeepsNoOtherInItsTray(t *testing.T) {
	inEachWay(t, func(t *testing.T, queue string) {
		l, _ := oneTryTrays(t, queue, 2)
		l.push(t.Context(), 1000, "sleep 0")
		l.push(t.Context(), 1, "await go")
		l.push(t.Context(), 500, "sleep 0")
		l.begin()

		l.await("ended", 1500)
		harness.WriteFile(t, filepath.Join(l.dir, "go"), nil)
		l.requireSound()
	})
}

// One job of each process may be held up between its deadline's check and the ledger.
func TestNoJobOfATrayBeginsLongAfterAPause(t *testing.T) {
	inEachWay(t, func(t *testing.T, queue string) {
		l, n := oneTryTrays(t, queue, 1)
		l.push(t.Context(), 1000, "sleep 500")
		l.begin()

		l.await("began", 300)
		n.Run("queue", "pause", queue)
		deadline := time.Now().Add(100 * time.Millisecond).UnixMicro()
		harness.Eventually(t, "the tray is empty", func() bool { return n.Figures(queue).Reserved == 0 })
		late := slices.DeleteFunc(l.noted("began"), func(note trayNote) bool { return note.At <= deadline })
		if len(late) > 1 {
			t.Errorf("these began late: %+v", late)
		}

		n.Run("queue", "resume", queue)
		l.requireSound()
	})
}

// A job freezes its own feeder, and outlasts the deadline of those behind it.
func TestNoJobBeginsAfterItsDeadlineWhileTheFeederIsFrozen(t *testing.T) {
	inEachWay(t, func(t *testing.T, queue string) {
		l, n := oneTryTrays(t, queue, 1)
		l.begin()
		feeder := n.Cmd.Process
		if queue == harness.QueueTray {
			feeder = l.supervisor.Process
		}

		for wasAhead := false; !wasAhead; { // on a busy machine, a tray may be closed at that moment
			if len(l.pushed) > 50_000 {
				t.Fatal("no tray was open")
			}
			n.Run("queue", "pause", queue)
			l.push(t.Context(), 500, "sleep 0")
			l.push(t.Context(), 1, fmt.Sprint("freeze ", feeder.Pid))
			before := len(l.pushed)
			l.push(t.Context(), 200, "sleep 0")
			n.Run("queue", "resume", queue)

			wasAhead = l.await("ended", before)[before-1].Ahead
			time.Sleep(300 * time.Millisecond)
			if began := len(l.noted("began")); wasAhead && began > before {
				t.Errorf("%d jobs have begun after their deadline", began-before)
			}
			_ = feeder.Signal(syscall.SIGCONT) // otherwise no job ends
			l.await("ended", len(l.pushed))
		}
		l.requireSound()
	})
}

// A job pushes with the unique key of the job before it, whose ack may still be in the tray.
func TestAPushDoesNotOvertakeTheAcksOfItsTray(t *testing.T) {
	inEachWay(t, func(t *testing.T, queue string) {
		const pairs = 10
		l, n := oneTryTrays(t, queue, 1)
		for i := range pairs {
			l.push(t.Context(), 100, "sleep 0")
			n.Run("queue", "push", queue, "sleep 0", fmt.Sprint("--unique-key=key", i))
			l.push(t.Context(), 1, fmt.Sprint("push key", i))
		}
		l.begin()

		l.requireSound()
		if pushed, refused := len(l.noted("pushed")), len(l.noted("refused")); pushed == 0 || refused > 0 {
			t.Errorf("%d pushes have made a job, and %d have met one that had ended", pushed, refused)
		}
	})
}
