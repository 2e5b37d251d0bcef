package wal

import (
	"context"
	"errors"
	"fmt"

	"pogod/storage"
)

// ErrDisk stops the node when a write or sync of the log or the data file fails. The page cache may then differ from
// the disk, and raft-wal cannot be opened again. Nothing that was accepted is lost: a new process continues once the
// disk is repaired.
var ErrDisk = errors.New("the disk failed")

// ErrRestart stops a node whose disk works but whose raft cannot go on. A new process continues from the disk.
var ErrRestart = errors.New("this node restarts")

// errHalted refuses writes that raft still tries while it shuts down.
var errHalted = errors.New("raftfsm: the group was halted")

// Fail refuses all further writes. The first reason counts.
func (s *Log) Fail(why error) { s.fail(why) }

// Failed is closed by the first failure.
func (s *Log) Failed() <-chan struct{} { return s.life.Done() }

// Err returns the first failure, or nil.
func (s *Log) Err() error { return context.Cause(s.life) }

// Halt refuses all further writes, without a failure.
func (s *Log) Halt() { s.halt(errHalted) }

// DiskFailed wraps err in ErrDisk, unless it reports damaged data.
func DiskFailed(err error) error {
	if err == nil || errors.Is(err, storage.ErrCorrupt) || errors.Is(err, ErrDamaged) {
		return err
	}
	return fmt.Errorf("%w: %w", ErrDisk, err)
}
