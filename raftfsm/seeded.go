//go:build seeded

package raftfsm

import (
	"context"
	"os"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft-wal/fs"
	"github.com/hashicorp/raft-wal/types"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
)

// Seeded bugs, for the positive controls of cluster_test: a durability test that cannot fail proves
// nothing. A build with the tag "seeded" has the bug that POGOD_SEEDED_BUG names. Use it only for
// tests.
//
//	answer-before-commit  a push is answered before its batch is submitted
//	no-log-fsync          the log's segments are written and never synced
//	dropped-dedupe        a batch that was applied is applied again
//	snapshot-race         a stream has the meta of the marker, not of what it holds
//	restore-skipped       a received file is not swapped in
//	wall-clock            the state machine takes the time from its node's clock
//	early-commit          an append has a commit index beyond its last entry
//	plain-heartbeat       raft itself handles heartbeats, beside its main goroutine
//
// server/cluster has early-promotion; queue has no-fencing, unique-freed-early, starving-priority and
// expired-delivered.
var seededBug = os.Getenv("POGOD_SEEDED_BUG")

// seeded reports whether that bug is enabled in this process.
func seeded(bug string) bool { return bug == seededBug }

var earlyAnswers atomic.Uint64

// answerEarly answers a push with an id that is made up.
func answerEarly(c *command.Command) (r command.Result, early bool) {
	if !seeded("answer-before-commit") || c.Op != command.Push {
		return r, false
	}
	return command.Result{Code: command.Accepted, Job: command.JobID{Millis: 1, Seq: earlyAnswers.Add(1)}}, true
}

// dedupes reports whether a batch is applied once.
// Batch 0 is never applied, see overtake.
func dedupes(batch uint64) bool { return batch == 0 || !seeded("dropped-dedupe") }

// logBytes returns POGOD_SEEDED_LOG_BYTES, or 0 for the default. Tests of lagging members need a
// short log.
func logBytes() int64 {
	n, _ := strconv.ParseInt(os.Getenv("POGOD_SEEDED_LOG_BYTES"), 10, 64)
	return n
}

// safeCommitIndex returns the commit index that an append may carry if its last entry is last.
func safeCommitIndex(committed, last uint64) uint64 {
	if seeded("early-commit") {
		return committed
	}
	return min(committed, last)
}

// seededTime returns the time of an entry with that stamp.
func seededTime(stamp int64, c clock.Clock) int64 {
	if !seeded("wall-clock") {
		return stamp
	}
	return c.Now().UnixMilli()
}

// seededCommand does what only newer builds know, see command.Probe, and reports whether nothing is left to do.
func seededCommand(env *queue.Env, c *command.Command) (done bool) {
	if c.Op == command.Push && c.Reason != "" {
		c.Payload = []byte(c.Reason)
	}
	if c.Op == command.Push && env.Features.Follows(command.SkippedNumbers) {
		*env.Counter++
	}
	return c.Op == command.Probe
}

// StartProbe proposes the command and the field that only newer builds know, once a second until both are
// accepted or ctx ends, and logs the results.
func (p *Proposer) StartProbe(ctx context.Context, wg *sync.WaitGroup) {
	if !command.At(command.MaxLevel()).Follows(command.SkippedNumbers) {
		return
	}
	wg.Go(func() {
		for done := false; !done && clock.Sleep(p.cfg.Clock, time.Second, ctx.Done()); {
			_, err := p.Propose(ctx, &command.Command{Op: command.Probe})
			p.cfg.Log.Info("probed with a command of a newer level", "done", err == nil, "error", err)
			done = err == nil

			r, err := p.Propose(ctx, &command.Command{Op: command.Push, Queue: "probed", Reason: "from a newer field"})
			p.cfg.Log.Info("probed with a field of a newer level", "done", r.Code == command.Accepted, "error", err)
			done = done && err == nil
		}
	})
}

// walFiles are raft-wal's own, or files that never sync.
func walFiles() types.VFS {
	if !seeded("no-log-fsync") {
		return fs.New()
	}
	return unsynced{fs.New()}
}

// unsynced is raft-wal's file system without fsync.
type unsynced struct{ types.VFS }

func (u unsynced) Create(dir, name string, size uint64) (types.WritableFile, error) {
	f, err := u.VFS.Create(dir, name, size)
	return unsyncedFile{f}, err
}

func (u unsynced) OpenWriter(dir, name string) (types.WritableFile, error) {
	f, err := u.VFS.OpenWriter(dir, name)
	return unsyncedFile{f}, err
}

type unsyncedFile struct{ types.WritableFile }

func (unsyncedFile) Sync() error { return nil }
