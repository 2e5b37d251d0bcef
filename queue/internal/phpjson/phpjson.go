// Package phpjson reads JSON as PHP's json_decode does. The state depends on what it accepts, so it is written by hand:
// encoding/json accepts more, and changes between versions of Go.
package phpjson

import (
	"bytes"
	"strings"
)

// deepest is the default of json_decode.
const deepest = 512

// Members calls f for each member of an object in UTF-8, with the JSON of its name and of its value. It reports whether
// all of text is such an object; if not, f may have been called all the same.
func Members(text []byte, f func(name, value []byte)) bool {
	s := scanner{text}
	return s.takes("{") && s.object(1, f) && len(s.trimmed()) == 0
}

// Text returns the content of a name or a value that Members has found. ok is false if that is no string.
func Text(quoted []byte) (text []byte, ok bool) {
	if len(quoted) == 0 || quoted[0] != '"' {
		return nil, false
	}
	rest := quoted[1 : len(quoted)-1]
	for {
		plain, after, found := bytes.Cut(rest, []byte(`\`))
		if !found && text == nil {
			return plain, true
		}
		text = append(text, plain...)
		if !found {
			return text, true
		}
		r, size := escape(after)
		text = append(text, string(r)...)
		rest = after[size:]
	}
}

// escape reads what follows a backslash. size is 0 if that is malformed, or half of a surrogate pair.
func escape(b []byte) (r rune, size int) {
	if len(b) == 0 {
		return 0, 0
	}
	if i := strings.IndexByte(`"\/bfnrt`, b[0]); i >= 0 {
		return rune("\"\\/\b\f\n\r\t"[i]), 1
	}

	first := unit(b)
	if first >= 0 && (first < 0xd800 || first > 0xdfff) {
		return first, 5
	}
	if first < 0xd800 || first > 0xdbff || !bytes.HasPrefix(b[5:], []byte(`\`)) {
		return 0, 0
	}
	if second := unit(b[6:]); second >= 0xdc00 && second <= 0xdfff {
		return 0x10000 + (first-0xd800)<<10 + second - 0xdc00, 11
	}
	return 0, 0
}

// unit reads a u and four hexadecimal digits, or returns -1.
func unit(b []byte) (r rune) {
	if len(b) < 5 || b[0] != 'u' {
		return -1
	}
	for _, c := range b[1:5] {
		digit := max(strings.IndexByte("0123456789abcdef", c), strings.IndexByte("0123456789ABCDEF", c))
		if digit < 0 {
			return -1
		}
		r = r<<4 | rune(digit)
	}
	return r
}

// scanner has what is still to be read. Its methods report whether they have found what they are named after.
type scanner struct{ rest []byte }

func (s *scanner) trimmed() []byte {
	s.rest = bytes.TrimLeft(s.rest, " \t\r\n")
	return s.rest
}

// takes skips white space, and then a word.
func (s *scanner) takes(word string) (ok bool) {
	s.rest, ok = bytes.CutPrefix(s.trimmed(), []byte(word))
	return ok
}

// since returns what was read since the rest was from.
func (s *scanner) since(from []byte) []byte { return from[:len(from)-len(s.rest)] }

// value is for one within so many arrays and objects.
func (s *scanner) value(depth int) bool {
	switch {
	case s.takes(`"`):
		return s.text()
	case s.takes("{"):
		return depth < deepest && s.object(depth+1, func(_, _ []byte) {})
	case s.takes("["):
		return depth < deepest && s.list("]", func() bool { return s.value(depth + 1) })
	}
	return s.takes("null") || s.takes("true") || s.takes("false") || s.number()
}

// list follows an opening bracket, and so does object.
func (s *scanner) list(end string, item func() bool) bool {
	if s.takes(end) {
		return true
	}
	for item() {
		if !s.takes(",") {
			return s.takes(end)
		}
	}
	return false
}

func (s *scanner) object(depth int, f func(name, value []byte)) bool {
	return s.list("}", func() bool {
		from := s.trimmed()
		if !s.takes(`"`) || !s.text() {
			return false
		}
		name := s.since(from)
		if !s.takes(":") {
			return false
		}

		from = s.trimmed()
		if !s.value(depth) {
			return false
		}
		f(name, s.since(from))
		return true
	})
}

// text follows an opening quote.
func (s *scanner) text() bool {
	for i := 0; i < len(s.rest) && s.rest[i] >= ' '; i++ {
		switch s.rest[i] {
		case '"':
			s.rest = s.rest[i+1:]
			return true
		case '\\':
			_, size := escape(s.rest[i+1:])
			if size == 0 {
				return false
			}
			i += size
		}
	}
	return false
}

func (s *scanner) number() bool {
	s.oneOf("-")
	if !s.oneOf("0") && !s.digits() || s.oneOf(".") && !s.digits() {
		return false
	}
	if !s.oneOf("eE") {
		return true
	}
	s.oneOf("+-")
	return s.digits()
}

func (s *scanner) digits() (found bool) {
	for s.oneOf("0123456789") {
		found = true
	}
	return found
}

func (s *scanner) oneOf(signs string) bool {
	if len(s.rest) == 0 || strings.IndexByte(signs, s.rest[0]) < 0 {
		return false
	}
	s.rest = s.rest[1:]
	return true
}
