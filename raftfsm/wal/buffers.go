package wal

import (
	"sync"

	"github.com/hashicorp/raft"
	"github.com/hashicorp/raft-wal/types"
)

// A segment's writer copies each append into a buffer, whose size is a power of two and never shrinks. raft-wal reads a
// full segment through its writer, and would so keep one such buffer for every segment of the log.

// writeBytes bounds the entries of one write, unless it has only one. They fit into a buffer of 16 MiB.
const writeBytes = 15 << 20

// storeInParts appends entries in writes of at most writeBytes.
func (s *Log) storeInParts(logs []*raft.Log) error {
	first, size := 0, 0
	for i, l := range logs {
		if i > first && size+len(l.Data) > writeBytes {
			if err := s.WAL.StoreLogs(logs[first:i]); err != nil {
				return err
			}
			first, size = i, 0
		}
		size += len(l.Data)
	}
	return s.WAL.StoreLogs(logs[first:])
}

// releasingFiler makes segments that release their writer when they are sealed.
type releasingFiler struct{ types.SegmentFiler }

func (f releasingFiler) Create(info types.SegmentInfo) (types.SegmentWriter, error) {
	return f.segment(info, f.SegmentFiler.Create)
}

func (f releasingFiler) RecoverTail(info types.SegmentInfo) (types.SegmentWriter, error) {
	return f.segment(info, f.SegmentFiler.RecoverTail)
}

func (f releasingFiler) segment(
	info types.SegmentInfo, open func(types.SegmentInfo) (types.SegmentWriter, error),
) (types.SegmentWriter, error) {
	w, err := open(info)
	if err != nil {
		return nil, err
	}
	return &releasingSegment{filer: f, info: info, current: w}, nil
}

// releasingSegment is raft-wal's writer until it is sealed, and then a sealedSegment.
type releasingSegment struct {
	filer types.SegmentFiler
	info  types.SegmentInfo

	mu      sync.RWMutex // guards current, and keeps it open during a read
	current types.SegmentWriter
}

func (s *releasingSegment) Append(entries []types.LogEntry) error {
	if err := s.writer().Append(entries); err != nil {
		return err
	}
	return s.releaseIfSealed()
}

func (s *releasingSegment) ForceSeal() (uint64, error) {
	indexStart, err := s.writer().ForceSeal()
	if err != nil {
		return 0, err
	}
	return indexStart, s.releaseIfSealed()
}

func (s *releasingSegment) GetLog(index uint64) (*types.PooledBuffer, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.current.GetLog(index)
}

func (s *releasingSegment) Sealed() (bool, uint64, error) { return s.writer().Sealed() }
func (s *releasingSegment) LastIndex() uint64             { return s.writer().LastIndex() }
func (s *releasingSegment) Close() error                  { return s.writer().Close() }

func (s *releasingSegment) writer() types.SegmentWriter {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.current
}

// releaseIfSealed opens a sealed segment as a start would, and closes its writer.
func (s *releasingSegment) releaseIfSealed() error {
	w := s.writer()
	isSealed, indexStart, err := w.Sealed()
	if err != nil || !isSealed {
		return err
	}

	info := s.info
	info.IndexStart = indexStart
	info.MaxIndex = w.LastIndex()
	r, err := s.filer.Open(info)
	if err != nil {
		return err
	}

	s.mu.Lock()
	s.current = sealedSegment{r, info}
	s.mu.Unlock()
	return w.Close()
}

// sealedSegment answers as the writer of a sealed segment does.
type sealedSegment struct {
	types.SegmentReader
	info types.SegmentInfo
}

func (s sealedSegment) Append([]types.LogEntry) error { return types.ErrSealed }
func (s sealedSegment) ForceSeal() (uint64, error)    { return s.info.IndexStart, nil }
func (s sealedSegment) Sealed() (bool, uint64, error) { return true, s.info.IndexStart, nil }
func (s sealedSegment) LastIndex() uint64             { return s.info.MaxIndex }
