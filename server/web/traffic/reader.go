package traffic

import (
	"encoding/binary"

	"pogod/internal/tagged"
)

// reader reads a row of uvarints and texts. The texts share its memory. After a failure it reads zeros.
type reader struct {
	rest string
	err  error
}

func (r *reader) fail() { r.rest, r.err = "", tagged.ErrMalformed }

func (r *reader) number() uint64 {
	n, size := binary.Uvarint([]byte(r.rest[:min(len(r.rest), binary.MaxVarintLen64)]))
	if size <= 0 {
		r.fail()
		return 0
	}
	r.rest = r.rest[size:]
	return n
}

func (r *reader) text() string {
	n := r.number()
	if n > uint64(len(r.rest)) {
		r.fail()
		return ""
	}
	text := r.rest[:n]
	r.rest = r.rest[n:]
	return text
}

func (r *reader) route() Route {
	return Route{Method: r.text(), Pattern: r.text(), Guessed: r.number() == 1}
}

func (r Route) append(b []byte) []byte {
	b = tagged.Item(tagged.Item(b, r.Method), r.Pattern)
	if r.Guessed {
		return append(b, 1)
	}
	return append(b, 0)
}

func appendNumbers(b []byte, all ...uint64) []byte {
	for _, n := range all {
		b = binary.AppendUvarint(b, n)
	}
	return b
}
