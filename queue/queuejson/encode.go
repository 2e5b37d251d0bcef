package queuejson

import (
	"bytes"
	"encoding/json"

	"pogod/internal/attached"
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
	if TotalSize(payloads) <= longest {
		return appendWhole(b, doc)
	}

	texts := takeOut(payloads)
	size := 0
	for _, text := range texts {
		size += QuotedSize(text)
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

// Attach encodes doc in the form of package attached. It takes payloads as Append does.
func Attach(doc any, payloads ...*string) ([]byte, error) {
	texts := takeOut(payloads)
	frame, err := appendWhole(nil, doc)
	if err != nil {
		return nil, err
	}

	frame = bytes.Replace(frame, []byte(`"payload":""`), []byte(`"payload":null`), len(texts))
	return attached.Join(frame, texts...), nil
}

// TotalSize returns the bytes of all payloads.
func TotalSize(payloads []*string) (size int) {
	for _, p := range payloads {
		size += len(*p)
	}
	return size
}

// takeOut empties payloads, and returns what they had.
func takeOut(payloads []*string) []string {
	texts := make([]string, len(payloads))
	for i, p := range payloads {
		texts[i] = *p
		*p = ""
	}
	return texts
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
