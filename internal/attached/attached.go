// Package attached reads and writes payloads that follow a JSON document as they are:
//
//	{"payloads":[null,"b",null]} RS 5 LF first RS 5 LF third
//
// RS is the byte 0x1E, which JSON never has. Each payload takes the place of the next one that is null. So a reader
// that knows only JSON refuses the body, and also the document alone.
//
// The form has no media type of its own. It is application/json with a parameter.
package attached

import (
	"bytes"
	"errors"
	"strconv"
)

const separator = 0x1e

var (
	// ErrMalformed is returned when what follows the document does not have the form.
	ErrMalformed = errors.New("an attached payload must be the byte 0x1E, its length in decimal digits, " +
		"a line feed, and that many bytes")
	// ErrTooMany is returned when a body has more payloads than its reader allows.
	ErrTooMany = errors.New("too many payloads are attached")
	// ErrLeftOver is returned when the document has no place for a payload.
	ErrLeftOver = errors.New("each attached payload needs a payload that is null in the JSON")
)

// Payloads are those of a body that are not taken yet. They borrow its bytes.
type Payloads struct{ left [][]byte }

// Split returns the document of a body, and at most limit payloads. Plain JSON has none.
func Split(body []byte, limit int) (doc []byte, p Payloads, err error) {
	end := bytes.IndexByte(body, separator)
	if end < 0 {
		return body, p, nil
	}

	for rest := body[end:]; len(rest) > 0; {
		if len(p.left) == limit {
			return nil, p, ErrTooMany
		}

		var payload []byte
		if payload, rest, err = cutPayload(rest); err != nil {
			return nil, p, err
		}
		p.left = append(p.left, payload)
	}
	return body[:end], p, nil
}

// longestHead is the most bytes that come before a payload.
const longestHead = 12

func cutPayload(b []byte) (payload, rest []byte, err error) {
	digits, rest, found := bytes.Cut(b[1:], []byte{'\n'})
	if b[0] != separator || !found || len(b)-len(rest) > longestHead {
		return nil, nil, ErrMalformed
	}

	size, err := strconv.ParseUint(string(digits), 10, 64)
	if err != nil || size > uint64(len(rest)) {
		return nil, nil, ErrMalformed
	}
	return rest[:size:size], rest[size:], nil
}

// Take returns the next payload, if one is left.
func (p *Payloads) Take() (payload []byte, ok bool) {
	if len(p.left) == 0 {
		return nil, false
	}
	payload = p.left[0]
	p.left = p.left[1:]
	return payload, true
}

// End returns ErrLeftOver unless all are taken.
func (p *Payloads) End() error {
	if len(p.left) > 0 {
		return ErrLeftOver
	}
	return nil
}

// Join returns the body with a document and its payloads.
func Join(doc []byte, payloads ...string) []byte {
	size := len(doc)
	for _, p := range payloads {
		size += longestHead + len(p)
	}

	b := append(make([]byte, 0, size), doc...)
	for _, p := range payloads {
		b = append(b, separator)
		b = strconv.AppendInt(b, int64(len(p)), 10)
		b = append(b, '\n')
		b = append(b, p...)
	}
	return b
}
