package front

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"time"
)

// bodyMemory is how much of a request's body is kept in memory, in bytes.
const bodyMemory = 64 << 10

// errTooLarge is returned for a body that is larger than all that its client may take.
var errTooLarge = errors.New("front: the body is larger than the space for bodies")

// body is the complete body of a request.
type body struct {
	store  *store
	bytes  []byte
	file   *os.File // nil: it is in bytes
	size   int64
	memory int // bytes of the store's memory quota
	kept   int // bytes of its file quota
}

// receive reads the body of r. It fails with the client's read error, errTooLarge, errShare or errFull.
//
// Space is taken only by bytes that have come. If an announced length reserved it, a client behind an unlisted
// proxy could block the uploads of all others for free.
func (s *store) receive(w http.ResponseWriter, r *http.Request) (b *body, err error) {
	b = &body{store: s}
	if r.ContentLength == 0 || r.Body == http.NoBody {
		return b, nil
	}
	if r.ContentLength > s.files.most {
		return nil, errTooLarge
	}
	if r.ContentLength > bodyMemory { // refuse it before it is sent; space is taken only by bytes that have come
		if err := s.files.room(r.ContentLength); err != nil {
			return nil, err
		}
	}

	server := http.NewResponseController(w)
	if r.ProtoMajor == 1 {
		_ = server.SetReadDeadline(time.Time{}) // clear the deadline that paced set: this body is read
	}
	cutOff := func() { _ = server.SetReadDeadline(past) } // a client that has gone sends nothing
	from := &pacedReader{r.Body, newPace(s.patience, cutOff)}

	whole := false
	first := min(uint64(r.ContentLength), bodyMemory) // an unknown length is -1
	if r.ContentLength <= bodyMemory && s.memory.take(int(first)) {
		b.memory = int(first)
		b.bytes = make([]byte, 0, first)
		whole, err = b.fill(from)
		whole = whole || b.size == r.ContentLength
	}
	if !whole && err == nil {
		err = b.spill(from)
	}
	if r.ProtoMajor == 1 && (errors.Is(err, errFull) || errors.Is(err, errShare) || errors.Is(err, errTooLarge)) {
		_ = server.SetReadDeadline(time.Now().Add(s.patience)) // the rest of the body is not read
	}

	if err != nil {
		b.close()
		return nil, err
	}
	return b, nil
}

// fill reads into memory, and reports whether the whole body fitted.
func (b *body) fill(from io.Reader) (whole bool, err error) {
	for len(b.bytes) < cap(b.bytes) {
		n, err := from.Read(b.bytes[len(b.bytes):cap(b.bytes)])
		b.bytes = b.bytes[:len(b.bytes)+n]
		b.size += int64(n)
		if errors.Is(err, io.EOF) {
			return true, nil
		}
		if err != nil {
			return false, err
		}
	}
	return false, nil
}

// spill moves what is in memory into a file, and reads the rest into it.
func (b *body) spill(from io.Reader) (err error) {
	if b.file, err = b.store.file(); err != nil {
		return err
	}
	if _, err := b.Write(b.bytes); err != nil {
		return err
	}
	b.store.memory.give(int64(b.memory))
	b.bytes, b.memory = nil, 0

	rest, err := io.Copy(b, from)
	if err != nil {
		return err
	}
	b.size += rest
	_, err = b.file.Seek(0, io.SeekStart)
	return err
}

// Write implements io.Writer: it adds to the file, within the quota.
func (b *body) Write(p []byte) (int, error) {
	if err := b.store.files.claim(len(p)); err != nil {
		if errors.Is(err, errShare) && int64(b.kept+len(p)) > b.store.files.most {
			err = errTooLarge // it would not help to try again
		}
		return 0, err
	}
	b.kept += len(p)
	if n, err := b.file.Write(p); err != nil {
		return n, fmt.Errorf("%w: %w", errFull, err)
	}
	return len(p), nil
}

// close gives the quota back. A PHP process that has the file keeps it as long as it needs it.
func (b *body) close() {
	if b.file != nil {
		b.store.drop(b.file)
	}
	b.store.files.give(int64(b.kept))
	b.store.memory.give(int64(b.memory))
	*b = body{store: b.store}
}

// pacedReader reads from a client that must not be too slow.
type pacedReader struct {
	io.Reader
	pace *pace
}

// Read implements io.Reader.
func (p *pacedReader) Read(b []byte) (int, error) {
	return move(p.pace, func() (int, error) { return p.Reader.Read(b) })
}
