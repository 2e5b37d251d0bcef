// Package lastbackup is the state machine that remembers the last good backup, so that every node can tell its age.
// Only the program that has checked a backup knows that it is good, so that program reports it.
//
//	backup    "last"    a Record
package lastbackup

import (
	"fmt"
	"sync/atomic"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/storage"
)

// Level is the feature level that has this machine.
const Level = 4

// maxRecord is the longest encoded record, in bytes. It is part of the replicated rules.
const maxRecord = 8 << 10

var (
	backupBucket = []byte("backup")
	lastKey      = []byte("last")
)

// Record describes a backup that was saved and checked.
type Record struct {
	TakenAt int64  // cluster time, in unix milliseconds; 0: there is no backup
	Node    string // the id of the node whose state it has
	File    string // the path on the machine that saved it
	Bytes   int64
	Copied  bool // a command has copied it away
	Regular bool // this backup or an earlier one was part of a series, so more are expected
}

// fields has the tags of a record. Append-only.
func (r *Record) fields() tagged.Fields {
	return tagged.Fields{1: &r.TakenAt, 2: &r.Node, 3: &r.File, 4: &r.Bytes, 5: &r.Copied, 6: &r.Regular}
}

// Encode returns the payload of a NoteBackup.
func (r *Record) Encode() []byte { return r.fields().Append(nil) }

// State is the last backup. Only Last may be called while an entry is applied.
type State struct {
	last atomic.Pointer[Record] // nil before Load
}

// Load reads the record from the data file.
func (s *State) Load(tx *storage.Tx) error {
	var last Record
	err := tx.Each(backupBucket, func(_, value []byte) error {
		if err := last.fields().Decode(value); err != nil {
			return fmt.Errorf("%w: the record of the last backup: %w", storage.ErrCorrupt, err)
		}
		return nil
	})
	s.last.Store(&last)
	return err
}

// Apply applies a NoteBackup at a cluster time. The backup was taken c.Delay earlier, so no node's clock is needed.
func (s *State) Apply(tx *storage.Tx, now int64, c *command.Command) (command.Result, error) {
	if len(c.Payload) > maxRecord {
		return command.Result{Code: command.TooLarge}, nil
	}
	var next Record
	if next.fields().Decode(c.Payload) != nil || c.Delay >= uint64(now) {
		return command.Result{Code: command.Failure}, nil
	}

	next.TakenAt = now - int64(c.Delay)
	next.Regular = next.Regular || s.Last().Regular
	s.last.Store(&next)
	return command.Result{Code: command.Accepted}, tx.Put(backupBucket, lastKey, next.Encode())
}

// Last returns the last backup, or the zero Record.
func (s *State) Last() Record {
	if last := s.last.Load(); last != nil {
		return *last
	}
	return Record{}
}
