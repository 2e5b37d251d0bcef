package storage

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"sync"

	bolt "go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"
	"golang.org/x/sys/unix"
)

// ErrDamaged is returned when the bytes of a copy are not those that were sent.
var ErrDamaged = errors.New("storage: the copy does not match its CRC32C")

// Copy is the file as it was at one commit. It can be written elsewhere while the writer continues.
// Its pages are not reused before Close, so the file grows meanwhile.
//
// It writes a data file that Open accepts and that has no free pages, followed by the CRC32C of all
// its bytes (4 bytes, big-endian).
type Copy struct {
	tx      *bolt.Tx
	used    *usedPages
	release func() // of Store.opening
}

// copySum is the size of the checksum that follows the file in a copy.
const copySum = 4

// Copy begins a copy of what was committed last. Close ends it.
func (s *Store) Copy() (*Copy, error) {
	s.opening.RLock()
	tx, m, err := s.committed()
	if err != nil {
		s.opening.RUnlock()
		return nil, fmt.Errorf("begin a copy: %w", err)
	}

	c := &Copy{tx: tx, release: sync.OnceFunc(s.opening.RUnlock)}
	if c.used, err = readUsedPages(s.file, m); err != nil {
		return nil, errors.Join(fmt.Errorf("begin a copy: %w", err), c.Close())
	}
	return c, nil
}

// View calls f with what the copy holds.
func (c *Copy) View(f func(tx *Tx) error) error { return f(&Tx{tx: c.tx}) }

// Size is exactly how many bytes Send writes.
func (c *Copy) Size() int64 { return c.used.size() + copySum }

// Send writes the file and its sum.
func (c *Copy) Send(w io.Writer) error {
	sum := crc32.New(castagnoli)
	if err := c.used.write(io.MultiWriter(w, sum)); err != nil {
		return fmt.Errorf("copy the data file: %w", err)
	}
	_, err := w.Write(binary.BigEndian.AppendUint32(nil, sum.Sum32()))
	return err
}

// Close ends the copy. It is idempotent.
func (c *Copy) Close() error {
	defer c.release()
	if err := c.tx.Rollback(); err != nil && !errors.Is(err, bolterrors.ErrTxClosed) {
		return err
	}
	return nil
}

// Relay passes a copy of that size, including its checksum, from r to w, and verifies the checksum.
// It fails with ErrDamaged, also when r ends too soon, or with an error of r or w.
func Relay(w io.Writer, r io.Reader, size int64) error {
	sum := crc32.New(castagnoli)
	n, err := io.Copy(io.MultiWriter(w, sum), io.LimitReader(r, size-copySum))
	if err != nil {
		return err
	}

	last := make([]byte, copySum)
	_, err = io.ReadFull(r, last)
	if n != size-copySum || errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return fmt.Errorf("%w: it ends too soon", ErrDamaged)
	} else if err != nil {
		return err
	}
	if binary.BigEndian.Uint32(last) != sum.Sum32() {
		return ErrDamaged
	}
	_, err = w.Write(last)
	return err
}

// Steady writes a file from start to end and flushes it as it goes. One large sync at the end would hold up other syncs
// on that disk.
type Steady struct {
	File    *os.File // not embedded: its ReadFrom and Seek would bypass Write
	n, sent int64    // bytes written, and how many of them are on their way to the disk
}

// writeBack is the number of bytes after which the kernel is asked to start writing them to the disk.
const writeBack = 8 << 20

// Write implements io.Writer.
func (s *Steady) Write(p []byte) (int, error) {
	n, err := s.File.Write(p)
	if s.n += int64(n); s.n-s.sent >= writeBack {
		// Only a hint: the sync at the end reports failures.
		_ = unix.SyncFileRange(int(s.File.Fd()), s.sent, s.n-s.sent, unix.SYNC_FILE_RANGE_WRITE)
		s.sent = s.n
	}
	return n, err
}

// Incoming is a copy that is being received into a file. It implements io.Writer.
type Incoming struct {
	f    Steady
	head []byte // the start of the first page, as much as Total needs
	last []byte // the bytes seen last: the sum, if no more come
	sum  uint32 // of the bytes before last
}

// Receive starts receiving a copy into the file at path, and overwrites any file there.
func Receive(path string) (*Incoming, error) {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o600)
	if err != nil {
		return nil, err
	}
	return &Incoming{f: Steady{File: f}}, nil
}

// Write appends the next bytes. The file also contains the checksum until Finish. Pieces of about
// 32 KiB are best: much larger ones do not stay in the processor's cache, and are slower.
func (i *Incoming) Write(p []byte) (int, error) {
	if n := headSize - len(i.head); n > 0 {
		i.head = append(i.head, p[:min(n, len(p))]...)
	}
	n, err := i.f.Write(p)
	p = p[:n]
	keep := p[max(0, len(p)-copySum):]
	old := max(0, len(i.last)+len(keep)-copySum) // bytes of last that turn out to belong to the file
	i.sum = crc32.Update(crc32.Update(i.sum, castagnoli, i.last[:old]), castagnoli, p[:len(p)-len(keep)])
	i.last = append(i.last[:copy(i.last, i.last[old:])], keep...)
	return n, err
}

// Received returns how many bytes have arrived, including the checksum.
func (i *Incoming) Received() int64 { return i.f.n }

// Total returns the full size of the copy, which it reads from the first page. It returns 0 until that is known.
func (i *Incoming) Total() int64 {
	m, err := readMeta(bytes.NewReader(i.head), 0)
	if err != nil {
		return 0
	}
	return int64(m.pages)*int64(m.pageSize) + copySum
}

// Finish makes the file durable, and checks its checksum and everything that Verify checks. It
// fails with ErrDamaged or ErrCorrupt; the file then remains until Cancel.
func (i *Incoming) Finish() error {
	if err := errors.Join(i.sync(), i.f.File.Close()); err != nil {
		return fmt.Errorf("write %s: %w", i.f.File.Name(), err)
	}
	if len(i.last) != copySum || binary.BigEndian.Uint32(i.last) != i.sum {
		return fmt.Errorf("%w: %s", ErrDamaged, i.f.File.Name())
	}
	return VerifyFile(i.f.File.Name())
}

func (i *Incoming) sync() error {
	return errors.Join(i.f.File.Truncate(max(0, i.f.n-copySum)), i.f.File.Sync())
}

// Cancel removes the file.
func (i *Incoming) Cancel() error {
	_ = i.f.File.Close() // it may be closed already
	return os.Remove(i.f.File.Name())
}
