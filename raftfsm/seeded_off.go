//go:build !seeded

package raftfsm

import (
	"context"
	"sync"

	"github.com/hashicorp/raft-wal/fs"
	"github.com/hashicorp/raft-wal/types"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
)

// The seeded bugs of seeded.go are not in this build: these functions compile away.

func seeded(string) bool { return false }

func answerEarly(*command.Command) (r command.Result, early bool) { return r, false }

// dedupes reports that a batch is applied once.
func dedupes(uint64) bool { return true }

// logBytes returns 0: the default.
func logBytes() int64 { return 0 }

// safeCommitIndex returns the commit index that an append may carry if its last entry is last.
func safeCommitIndex(committed, last uint64) uint64 { return min(committed, last) }

// seededTime returns the stamp.
func seededTime(stamp int64, _ clock.Clock) int64 { return stamp }

// seededCommand reports that there is no such command.
func seededCommand(*queue.Env, *command.Command) bool { return false }

// StartProbe does nothing: only builds for tests have a newer command to try.
func (p *Proposer) StartProbe(context.Context, *sync.WaitGroup) {}

// walFiles are raft-wal's own.
func walFiles() types.VFS { return fs.New() }
