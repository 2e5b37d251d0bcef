package queuejson

import (
	"bytes"
	"encoding/json"

	"pogod/internal/cut"
)

// encoding/json copies a long string several times, and keeps its largest buffer. So it gets long payloads in pieces.

const (
	piece   = 64 << 10 // bytes
	longest = 1 << 20  // of the payloads that it gets whole, which is faster
)

// Append appends the JSON of doc to b. It leaves <, > and & as they are, for each would take six bytes.
//
// payloads point to the first members "payload" of doc, in their order. Append may empty them.
func Append(b []byte, doc any, payloads ...*string) ([]byte, error) {
	size := 0
	for _, p := range payloads {
		size += len(*p)
	}
	if size <= longest {
		return appendWhole(b, doc)
	}

	texts := make([]string, len(payloads))
	size = 0
	for i, p := range payloads {
		texts[i] = *p
		size += QuotedSize(*p)
		*p = ""
	}
	frame, err := appendWhole(nil, doc)
	if err != nil {
		return nil, err
	}

	const member = `"payload":"` // in a string, its quotes would be escaped
	b = append(make([]byte, 0, len(b)+len(frame)+size), b...)
	for _, text := range texts {
		at := bytes.Index(frame, []byte(member)) + len(member)
		b = appendEscaped(append(b, frame[:at]...), text)
		frame = frame[at:]
	}
	return append(b, frame...), nil
}

func appendWhole(b []byte, doc any) ([]byte, error) {
	out := bytes.NewBuffer(b)
	e := json.NewEncoder(out)
	e.SetEscapeHTML(false)
	err := e.Encode(doc)
	return bytes.TrimSuffix(out.Bytes(), []byte{'\n'}), err
}

// appendEscaped appends a string without its quotes.
func appendEscaped(b []byte, text string) []byte {
	var quoted []byte
	for text != "" {
		first := cut.First(text, piece)
		quoted, _ = appendWhole(quoted[:0], first) // a string cannot fail
		b = append(b, quoted[1:len(quoted)-1]...)
		text = text[len(first):]
	}
	return b
}

// Payloads returns what Append needs for a list.
func Payloads[Job any](jobs []Job, of func(*Job) *string) []*string {
	all := make([]*string, len(jobs))
	for i := range jobs {
		all[i] = of(&jobs[i])
	}
	return all
}
