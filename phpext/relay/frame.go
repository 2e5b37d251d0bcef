package relay

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"os"

	"golang.org/x/sys/unix"

	"pogod/internal/handover"
)

// Op says what a frame is.
type Op uint8

// The frames; doc.go lists their fields.
const (
	Request Op = 1
	Abort   Op = 2

	Free    Op = 16
	Info    Op = 17
	Head    Op = 18
	Piece   Op = 19
	End     Op = 20
	Leaving Op = 21
	Hello   Op = 22
)

// MaxFrame bounds a frame, in bytes: a head, for which HTTP allows 1 MiB, and an inline body.
const MaxFrame = 4 << 20

// ErrFrame is returned when bytes are not a frame of this protocol.
var ErrFrame = errors.New("relay: malformed frame")

const prefix = 5 // bytes of a frame's header

// begin begins a frame at the end of b; finish writes its length, once its bytes are there.
func begin(b []byte, op Op) (grown []byte, at int) {
	return append(b, 0, 0, 0, 0, byte(op)), len(b)
}

func finish(b []byte, at int) {
	binary.LittleEndian.PutUint32(b[at:], uint32(len(b)-at-4))
}

// AppendEmpty appends a frame that has no bytes.
func AppendEmpty(b []byte, op Op) []byte { return append(b, 1, 0, 0, 0, byte(op)) }

// AppendAbort appends an Abort for the request with that number.
func AppendAbort(b []byte, number uint64) []byte { return appendNumber(b, Abort, number) }

// appendNumber appends a frame that has only integers.
func appendNumber(b []byte, op Op, numbers ...uint64) []byte {
	b, at := begin(b, op)
	for _, n := range numbers {
		b = binary.AppendUvarint(b, n)
	}
	finish(b, at)
	return b
}

// ParseHello reads the bytes of a Hello. pid is 0 if it has none.
func ParseHello(frame []byte) (generation uint64, pid int, err error) {
	f := fields{s: string(frame)}
	if generation = f.int(); f.s != "" {
		pid = int(f.int())
	}
	if f.bad || f.s != "" {
		return 0, 0, fmt.Errorf("%w: a hello", ErrFrame)
	}
	return generation, pid, nil
}

// Bounds of a Reader's buffer, in bytes.
const (
	readBuffer = 64 << 10
	keepBuffer = 256 << 10 // a larger one is freed
)

// Reader reads the frames of a connection.
type Reader struct {
	read     func([]byte) (int, error)
	buf      []byte
	from, to int        // the bytes of buf that were read and not yet returned
	files    []*os.File // that came, in their order
}

// NewReader makes the reader of conn.
func NewReader(conn *net.UnixConn) *Reader {
	return &Reader{read: conn.Read, buf: make([]byte, readBuffer)}
}

// newFileReader makes a reader that accepts descriptors, too.
func newFileReader(from socket) *Reader {
	r, oob := &Reader{buf: make([]byte, readBuffer)}, make([]byte, unix.CmsgSpace(4))
	r.read = func(p []byte) (int, error) {
		n, oobn, err := from.receive(p, oob)
		r.files = append(r.files, handover.Files(oob[:oobn])...)
		return n, err
	}
	return r
}

// frame returns the length of the next frame with its prefix, 0 if the prefix has not arrived yet.
func (r *Reader) frame() (int, error) {
	if r.to-r.from < prefix {
		return 0, nil
	}
	n := binary.LittleEndian.Uint32(r.buf[r.from:])
	if n < 1 || n > MaxFrame {
		return 0, fmt.Errorf("%w: %d bytes", ErrFrame, n)
	}
	return int(n) + 4, nil
}

// More reports whether Next would return at once.
func (r *Reader) More() bool {
	n, err := r.frame()
	return err != nil || n > 0 && r.to-r.from >= n
}

// Next returns the next frame; its bytes are valid until the next call. io.EOF is the end
// between two frames.
func (r *Reader) Next() (Op, []byte, error) {
	for {
		n, err := r.frame()
		if err != nil {
			return 0, nil, err
		}
		if n > 0 && r.to-r.from >= n {
			b := r.buf[r.from : r.from+n]
			r.from += n
			return Op(b[4]), b[prefix:], nil
		}

		r.grow(max(n, prefix))
		got, err := r.read(r.buf[r.to:])
		r.to += got
		if got > 0 {
			continue
		}

		if err == nil || errors.Is(err, io.EOF) {
			err = io.EOF
			if r.to > r.from {
				err = io.ErrUnexpectedEOF
			}
		}
		return 0, nil, err
	}
}

// grow makes room for a frame of n bytes, part of which may have arrived.
func (r *Reader) grow(n int) {
	have := r.buf[r.from:r.to]
	switch {
	case n > len(r.buf):
		r.buf = make([]byte, n)
	case len(have) == 0 && len(r.buf) > keepBuffer && n <= readBuffer:
		r.buf = make([]byte, readBuffer)
	case len(have) > 0 && r.from+n <= len(r.buf):
		return
	}
	r.from, r.to = 0, copy(r.buf, have)
}

// file takes the descriptor that came first.
func (r *Reader) file() (*os.File, error) {
	if len(r.files) == 0 {
		return nil, fmt.Errorf("%w: the file of a body did not arrive", ErrFrame)
	}
	f := r.files[0]
	r.files = r.files[1:]
	return f, nil
}

// close closes the descriptors that nobody took.
func (r *Reader) close() {
	for _, f := range r.files {
		_ = f.Close() // it was only read
	}
	r.files = nil
}
