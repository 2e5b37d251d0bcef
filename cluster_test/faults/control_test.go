package faults_test

import (
	"testing"

	"pogod/cluster_test/harness"
)

// bugEnv names the bug of a node that was built with the patches; see
// package controls.
const (
	bugEnv                = "POGOD_SEEDED_BUG"
	bugAnswerBeforeCommit = "answer-before-commit"
	bugNoLogFsync         = "no-log-fsync"
	bugDroppedDedupe      = "dropped-dedupe"
	bugNoFencing          = "no-fencing"
	bugSnapshotRace       = "snapshot-race"
	bugRestoreSkipped     = "restore-skipped"
	bugWallClock          = "wall-clock"
	bugEarlyPromotion     = "early-promotion"
	bugPlainHeartbeat     = "plain-heartbeat"
	bugEarlyCommit        = "early-commit"
	bugSlotTwice          = "slot-twice"
	bugLocalRead          = "local-read"
	bugAnswerNotHeld      = "answer-not-held"
	bugDroppedAsyncAck    = "dropped-async-ack"
)

// controlRounds is how many rounds a bug may take to be seen.
const controlRounds = 3

// TestControlAnswerBeforeCommit takes a node that answers a push before it has submitted
// it: TestCrash's trial must find lost jobs.
func TestControlAnswerBeforeCommit(t *testing.T) {
	t.Parallel()
	// It accepts even what the state machine refuses then: these are not the jobs that
	// are looked for.
	tr := harness.Trial{Rounds: controlRounds, Seed: harness.NewSeed(t), Plain: true}
	n := harness.NewNode(t, harness.Build(t, "seeded"), "")
	n.Env = []string{bugEnv + "=" + bugAnswerBeforeCommit}
	r, err := tr.Run(t, n)
	requireLoss(t, r, err)
}

// TestControlNoLogFsync takes a node that does not sync its log. A kill loses nothing,
// for the page cache outlives the process; TestPowerCut's trial must find lost jobs.
func TestControlNoLogFsync(t *testing.T) {
	bin, bug := harness.Build(t, "seeded"), []string{bugEnv + "=" + bugNoLogFsync}
	t.Run("kill", func(t *testing.T) {
		tr := harness.Trial{Rounds: 1, Seed: harness.NewSeed(t), Plain: true}
		n := harness.NewNode(t, bin, "")
		n.Env = bug
		r, err := tr.Run(t, n)
		if err != nil {
			t.Error(err)
		}
		r.Require(t)
	})
	t.Run("power cut", func(t *testing.T) {
		d := harness.NewDisk(t)
		n := harness.NewNode(t, bin, d.Data())
		n.Env = bug
		d.Users = n.Kill
		tr := harness.Trial{
			Rounds: controlRounds, Seed: harness.NewSeed(t), Plain: true, Broken: true, Cut: d.CutUnder,
			Restore: d.Restore,
		}
		r, err := tr.Run(t, n)
		requireLoss(t, r, err)
	})
}

// TestControlDroppedAsyncAck takes a node that drops some acks that it owes. Its kill must not excuse the repeats.
func TestControlDroppedAsyncAck(t *testing.T) {
	t.Parallel()
	for range controlRounds {
		tr := harness.Trial{Rounds: 1, Seed: harness.NewSeed(t), Plain: true}
		n := harness.NewNode(t, harness.Build(t, "seeded"), "")
		n.Env, n.FastWay = []string{bugEnv + "=" + bugDroppedAsyncAck}, true
		r, err := tr.Run(t, n)
		if t.Logf("%v\n%s", err, r); r.Count(harness.Repeated) > 0 {
			return
		}
	}
	t.Error("the bug was not found: no job is repeated")
}

// requireLoss fails the test unless jobs were lost. err is that of trial.run.
func requireLoss(t *testing.T, r *harness.Report, err error) {
	t.Helper()
	t.Logf("\n%s", r)
	if err != nil {
		t.Logf("and as is to be expected: %v", err)
	}
	if r.Count(harness.LostJob) == 0 {
		t.Error("the bug was not found: no job is lost")
	}
}
