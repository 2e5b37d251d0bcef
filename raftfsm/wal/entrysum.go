package wal

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"

	"github.com/hashicorp/raft"
)

// ErrDamaged is returned when the log on this node's disk is not what was written: an
// entry does not match its CRC32C, its end is missing, or it is another node's.
var ErrDamaged = errors.New("the log is damaged")

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// entrySum is the CRC32C of an entry. raft-wal checks its own checksums only when it opens the tail
// of the log. The sum is stored in the entry's Extensions, which nothing else uses.
func entrySum(l *raft.Log) []byte {
	head := make([]byte, 17)
	binary.LittleEndian.PutUint64(head, l.Index)
	binary.LittleEndian.PutUint64(head[8:], l.Term)
	head[16] = byte(l.Type)
	return binary.LittleEndian.AppendUint32(nil, crc32.Update(crc32.Checksum(head, castagnoli), castagnoli, l.Data))
}

// sealed returns copies of the entries with their checksums, as they are stored.
func sealed(logs []*raft.Log) []*raft.Log {
	stored := make([]raft.Log, len(logs))
	all := make([]*raft.Log, len(logs))
	for i, l := range logs {
		stored[i] = *l
		stored[i].Extensions = entrySum(l)
		all[i] = &stored[i]
	}
	return all
}

// GetLog reads an entry and checks it. A damaged entry stops the node: it must not be sent to peers
// or applied.
func (s *Log) GetLog(index uint64, l *raft.Log) error {
	err := s.read(index, l)
	if !errors.Is(err, ErrDamaged) {
		return err
	}

	// raft-wal may close a segment under a read when the log is cut. Only a read without a cut proves damage.
	s.cutting.Lock()
	defer s.cutting.Unlock()
	if err = s.read(index, l); errors.Is(err, ErrDamaged) {
		s.fail(err)
	}
	return err
}

func (s *Log) read(index uint64, l *raft.Log) (err error) {
	defer func() { // raft-wal panics on some impossible lengths
		if p := recover(); p != nil {
			err = fmt.Errorf("%w: entry %d cannot be read: %v", ErrDamaged, index, p)
		}
	}()
	if err := s.WAL.GetLog(index, l); err != nil {
		if errors.Is(err, raft.ErrLogNotFound) {
			return err // unwrapped: raft compares with ==
		}
		return fmt.Errorf("%w: entry %d cannot be read: %w", ErrDamaged, index, err)
	}

	sum := l.Extensions
	l.Extensions = nil
	if l.Index != index || string(sum) != string(entrySum(l)) {
		return fmt.Errorf("%w: entry %d does not match its CRC32C", ErrDamaged, index)
	}
	return nil
}
