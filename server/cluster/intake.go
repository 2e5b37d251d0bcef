package cluster

import (
	"bytes"
	"context"
	"io"
	"os"

	"golang.org/x/sync/semaphore"
)

// intakeBytes bounds the large batches of other nodes that the leader has in memory. A larger one passes alone.
const intakeBytes = 16 << 20

// intake reads the frames of all peers, and lets their large batches into memory in turn. Each node has only one batch
// in flight, but there may be many nodes.
//
// A large batch arrives in a file, and waits there. It cannot wait in the network, because its sender gives up a
// connection that takes nothing. And if it had its turn while it arrives, one slow sender would hold up all others.
type intake struct {
	dir      string      // for the files
	lowSpace func() bool // the log needs what is left of the disk
	bytes    *semaphore.Weighted
}

func newIntake(dir string, lowSpace func() bool) *intake {
	return &intake{dir, lowSpace, semaphore.NewWeighted(intakeBytes)}
}

// read is readFrame. The caller must release the frame's share when the batch has an outcome.
func (in *intake) read(ctx context.Context, r io.Reader) (frame, error) {
	f, size, err := readHead(r)
	if err != nil {
		return f, err
	}
	if f.op != opSubmit || size <= largeRequest {
		f.body, err = readBody(r, size)
		return f, err
	}

	waiting := &spool{}
	if in.lowSpace() {
		waiting.rest.Grow(size)
	} else {
		waiting = newSpool(in.dir)
	}
	defer waiting.close()
	if _, err := io.CopyN(waiting, r, int64(size)); err != nil {
		return f, err
	}

	f.share = share{in.bytes, min(int64(size), intakeBytes)}
	if err := in.bytes.Acquire(ctx, f.share.bytes); err != nil {
		return frame{}, err
	}
	if f.body, err = waiting.readAll(); err != nil {
		f.share.release()
		return frame{}, err
	}
	return f, nil
}

// share is what one frame has of intakeBytes. The zero value is nothing.
type share struct {
	of    *semaphore.Weighted
	bytes int64
}

func (s share) release() {
	if s.of != nil {
		s.of.Release(s.bytes)
	}
}

// spool keeps bytes in a file without a name, which is never synced. What the disk does not take stays in memory, so
// that a full disk refuses no batch here.
type spool struct {
	file   *os.File // nil: none could be made
	stored int      // bytes in the file
	rest   bytes.Buffer
}

func newSpool(dir string) *spool {
	file, err := os.CreateTemp(dir, ".batch-") // not every file system has O_TMPFILE
	if err != nil {
		return &spool{}
	}
	_ = os.Remove(file.Name()) // a disk that fails here stops the node at its next write
	return &spool{file: file}
}

// Write implements io.Writer. It never fails.
func (s *spool) Write(p []byte) (int, error) {
	n := 0
	if s.file != nil && s.rest.Len() == 0 {
		n, _ = s.file.Write(p) // see spool
		s.stored += n
	}
	s.rest.Write(p[n:])
	return len(p), nil
}

func (s *spool) readAll() ([]byte, error) {
	if s.stored == 0 {
		return s.rest.Bytes(), nil
	}
	b := make([]byte, s.stored, s.stored+s.rest.Len())
	_, err := s.file.ReadAt(b, 0)
	return append(b, s.rest.Bytes()...), err
}

func (s *spool) close() {
	if s.file != nil {
		_ = s.file.Close() // its content is no longer needed
	}
}
