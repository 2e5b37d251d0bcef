package wal

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"runtime"
	"slices"

	"pogod/internal/clock"
	"pogod/storage"
)

// Term and vote are promises of the node, like its log. Each value ends with a CRC32C of its key
// and itself:
//
//	value ... | CRC32C (4, little-endian)
//
// A vote is one record, under the key LastVoteCand:
//
//	term (8, little-endian) | candidate
//
// raft writes a vote in two steps, the term first. With two records, a node that is killed between
// the steps would appear to have voted for the previous candidate in the new term. raft would then
// grant that candidate the vote again, without checking its log.

// raft's keys.
var (
	currentTerm  = []byte("CurrentTerm")
	lastVoteTerm = []byte("LastVoteTerm")
	lastVoteCand = []byte("LastVoteCand")
)

// errHalfVote is returned for a candidate without the term of the vote.
var errHalfVote = errors.New("raftfsm: raft wrote the candidate of a vote before its term")

// Set implements raft.StableStore. raft panics when it cannot write term or vote. Here the failure stops the node, and
// raft's main goroutine exits, so that nothing acts on the unwritten value.
//
// All entries are synced first. raft stores a new term before it acts in it, so a node never votes, or hears another
// leader, while it has entries only in memory.
func (s *Log) Set(key, value []byte) error {
	if bytes.Equal(key, lastVoteCand) {
		if s.voteTerm == 0 {
			return errHalfVote
		}
		value = append(number(s.voteTerm), value...)
		s.voteTerm = 0
	}

	err := s.Drain()
	if err == nil {
		err = s.write("write term or vote", func() error { return s.put(key, value) })
	}
	if err != nil && s.raft {
		runtime.Goexit()
	}
	return err
}

// SetUint64 implements raft.StableStore.
func (s *Log) SetUint64(key []byte, value uint64) error {
	if bytes.Equal(key, lastVoteTerm) {
		s.voteTerm = value // the candidate follows
		return nil
	}

	term := bytes.Equal(key, currentTerm)
	if term && value == s.term.Load() {
		return nil
	}
	err := s.Set(key, number(value))
	if err == nil && term {
		s.term.Store(value) // before raft acts on it
	}
	return err
}

// Term returns raft's current term, without reading the disk. It is known after LoadTerm.
func (s *Log) Term() uint64 { return s.term.Load() }

// LoadTerm reads the stored term. It fails with ErrDamaged.
func (s *Log) LoadTerm() (uint64, error) {
	term, err := s.GetUint64(currentTerm)
	s.term.Store(term)
	return term, err
}

// SetTerm stores the term of a log that raft does not use yet.
func (s *Log) SetTerm(term uint64) error { return s.put(currentTerm, number(term)) }

// RaftStarts notes that only raft's main goroutine writes term and vote from now on; see Set.
func (s *Log) RaftStarts() { s.raft = true }

func number(v uint64) []byte { return binary.LittleEndian.AppendUint64(nil, v) }

func (s *Log) put(key, value []byte) error {
	begin := clock.System().Mono()
	err := storage.Guard(func() error {
		return s.WAL.Set(key, binary.LittleEndian.AppendUint32(slices.Clip(value), stableSum(key, value)))
	})
	if err != nil {
		return fmt.Errorf("write %s: %w", key, err)
	}
	s.syncs.Latest.Add((clock.System().Mono() - begin) / 2) // bbolt syncs twice
	return nil
}

func stableSum(key, value []byte) uint32 {
	return crc32.Update(crc32.Checksum(key, castagnoli), castagnoli, value)
}

// Get implements raft.StableStore; nil for a key that is not there. It fails with
// ErrDamaged.
func (s *Log) Get(key []byte) ([]byte, error) {
	wantsTerm := bytes.Equal(key, lastVoteTerm)
	if !wantsTerm && !bytes.Equal(key, lastVoteCand) {
		return s.get(key)
	}

	vote, err := s.get(lastVoteCand)
	switch {
	case err != nil || vote == nil:
		return nil, err
	case len(vote) <= 8:
		return nil, fmt.Errorf("%w: the vote has %d bytes", ErrDamaged, len(vote))
	case wantsTerm:
		return vote[:8], nil
	}
	return vote[8:], nil
}

// get reads what put has written.
func (s *Log) get(key []byte) (value []byte, err error) {
	err = storage.Guard(func() error {
		value, err = s.WAL.Get(key)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("%w: read term or vote: %w", ErrDamaged, err)
	}
	if len(value) == 0 {
		return nil, nil
	}

	n := len(value) - 4
	if n < 0 || binary.LittleEndian.Uint32(value[n:]) != stableSum(key, value[:n]) {
		return nil, fmt.Errorf("%w: %s does not match its CRC32C", ErrDamaged, key)
	}
	return value[:n], nil
}

// GetUint64 implements raft.StableStore; 0 for a key that is not there. It fails with
// ErrDamaged.
func (s *Log) GetUint64(key []byte) (uint64, error) {
	b, err := s.Get(key)
	if err != nil || len(b) == 0 {
		return 0, err
	}
	if len(b) != 8 {
		return 0, fmt.Errorf("%w: %s has %d bytes", ErrDamaged, key, len(b))
	}
	return binary.LittleEndian.Uint64(b), nil
}
