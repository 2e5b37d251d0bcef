package wal

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft-wal/metadb"
	"github.com/hashicorp/raft-wal/segment"
	"github.com/hashicorp/raft-wal/types"

	"pogod/internal/clock"
)

// The append that fills a segment of the log seals it by writing its index, and raft-wal creates the next segment a
// moment later. A node that is killed in between restarts with a sealed last segment, and raft-wal would refuse every
// append forever.

// finishRotation completes such a rotation, before raft-wal opens the log.
func finishRotation(dir string, meta *metadb.BoltMetaDB, filer types.SegmentFiler, limit int64) error {
	state, err := meta.Load(dir)
	if err != nil || len(state.Segments) == 0 {
		return err
	}
	tail := &state.Segments[len(state.Segments)-1]
	if !tail.SealTime.IsZero() {
		return nil
	}

	w, err := filer.RecoverTail(*tail)
	if errors.Is(err, os.ErrNotExist) {
		return nil // the segment does not exist yet; raft-wal creates it
	}
	if err != nil {
		return err
	}
	ended, index, err := w.Sealed()
	last := w.LastIndex()
	if err = errors.Join(err, w.Close()); err != nil || !ended {
		return err
	}

	now := clock.System().Now()
	whole := *tail
	whole.IndexStart, whole.MaxIndex, whole.SealTime = index, last, now
	if last < whole.MinIndex || readAll(filer, whole) != nil {
		return withoutIndex(filepath.Join(dir, segment.FileName(*tail)), index)
	}
	*tail = whole
	state.Segments = append(state.Segments, types.SegmentInfo{
		ID: state.NextSegmentID, BaseIndex: last + 1, MinIndex: last + 1, Codec: whole.Codec, CreateTime: now,
		SizeLimit: uint32(limit),
	})
	state.NextSegmentID++
	return meta.CommitState(state)
}

// readAll reads a segment by its index.
func readAll(filer types.SegmentFiler, info types.SegmentInfo) error {
	r, err := filer.Open(info)
	if err != nil {
		return err
	}
	defer func() { _ = r.Close() }() // nothing is written
	for i := info.MinIndex; i <= info.MaxIndex; i++ {
		entry, err := r.GetLog(i)
		if err == nil {
			err = entry.Close()
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// withoutIndex removes the index of a segment whose last append was interrupted. That append was never acknowledged, so
// the segment continues after the previous append.
func withoutIndex(path string, index uint64) error {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	_, err = f.WriteAt(make([]byte, frameHeader), int64(index)-frameHeader) // zeros mark the end of the frames
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return fmt.Errorf("undo an incomplete append: %w", err)
	}
	return nil
}
