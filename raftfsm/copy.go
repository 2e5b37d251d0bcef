package raftfsm

import (
	"bytes"
	"errors"
	"fmt"
	"os"

	"github.com/hashicorp/raft"

	"pogod/internal/command"
	"pogod/internal/datadir"
	"pogod/storage"
)

// Copy describes a copy of the data that no node runs with, by the last entry that matters in it.
type Copy struct {
	extent
	empty      bool
	comparison []byte // the last result in its data file; nil: none

	entry *raft.Log // the last one; nil: only the data file has it

	// What the data file shows of its last entry.
	time          int64
	configuration []byte // nil: the entry has commands
}

// ReadCopy reads a data directory. The data file counts, and so do the entries of the log that the node has applied.
// Of later entries nobody here can tell whether they were committed, so those with a caller's commands count too. It
// fails if the end of the data cannot be known.
func ReadCopy(dir *datadir.Dir) (*Copy, error) {
	s := OpenStopped(dir)
	defer func() { _ = s.Close() }() // nothing was written
	if s.Lost != nil {
		return nil, s.Lost
	}

	c, unreadable := readDataFile(DataFile(dir.Path))
	applied := readApplied(dir)
	next := c.extent
	s.Entries(c.index, func(l *raft.Log) bool {
		if l.Index > next.index {
			next.add(l)
		}
		counts := l.Index == c.index || l.Index <= applied || hasCalls(l) || unreadable != nil
		if counts && next.position == (position{l.Index, l.Term}) {
			c.extent, c.entry = next, l
		}
		return true
	})

	c.empty = c.index == 0 && s.marker == nil && s.damage == nil
	if unreadable == nil || c.entry != nil {
		return c, nil
	}
	if c.empty && errors.Is(unreadable, os.ErrNotExist) {
		return c, nil
	}
	return nil, fmt.Errorf("%w: %w", ErrFileDamaged, unreadable)
}

// readDataFile describes a data file that nobody has open. With an error, it returns a Copy without entries.
func readDataFile(path string) (*Copy, error) {
	if _, err := os.Stat(path); err != nil { // Open would create it
		return &Copy{}, err
	}

	c := &Copy{}
	err := storage.Guard(func() error {
		store, err := storage.Open(path)
		if err != nil {
			return err
		}
		return errors.Join(store.View(c.read), store.Close())
	})
	if err != nil {
		return &Copy{}, err
	}
	return c, nil
}

func (c *Copy) read(tx *storage.Tx) error {
	m := readMeta(tx)
	c.extent = extent{position{m.number(keyApplied), m.number(keyTerm)}, m.history()}
	c.time = int64(m.number(keyNow))
	c.comparison = bytes.Clone(m.bytes(keyComparison))
	if m.number(keyConfIdx) == c.index {
		c.configuration = bytes.Clone(m.bytes(keyConf))
	}
	return m.err
}

// hasCalls reports whether an entry may have commands for which a caller has waited.
func hasCalls(l *raft.Log) bool {
	if l.Type != raft.LogCommand {
		return false
	}
	e, err := command.DecodeEntry(l.Data)
	if err != nil || len(e.Batch) == 0 {
		return err != nil
	}
	b, err := command.DecodeBatch(e.Batch)
	return err != nil || len(b.Commands) > 0
}

// Index returns the last entry that matters.
func (c *Copy) Index() uint64 { return c.index }

// IsEmpty reports whether the node had received nothing yet.
func (c *Copy) IsEmpty() bool { return c.empty }

// Comparison returns the last result of the comparisons that its data file has, or nil.
func (c *Copy) Comparison() []byte { return c.comparison }

// Judge says whether c has all that other has.
func (c *Copy) Judge(other *Copy) Verdict {
	switch {
	case other.empty:
		return Proved
	case other.index == 0:
		return Contradicted
	}
	return c.judge(&other.extent)
}

// judgeBy says whether a history has the copy, given its entry at the copy's Index.
func (c *Copy) judgeBy(l *raft.Log) Verdict {
	if c.endsWith(l) {
		return Proved
	}
	return Contradicted
}

// endsWith reports whether l is the last entry of the copy.
func (c *Copy) endsWith(l *raft.Log) bool {
	switch {
	case c.entry != nil:
		return sameEntry(c.entry, l)
	case c.position != position{l.Index, l.Term}:
		return false
	case c.configuration != nil:
		return l.Type == raft.LogConfiguration && bytes.Equal(l.Data, c.configuration)
	}
	e, err := command.DecodeEntry(l.Data)
	return l.Type == raft.LogCommand && err == nil && e.Time == c.time
}

// sameEntry tells entries apart also if they are from different histories.
func sameEntry(a, b *raft.Log) bool {
	return a.Index == b.Index && a.Term == b.Term && a.AppendedAt.Equal(b.AppendedAt) && bytes.Equal(a.Data, b.Data)
}
