package search

import (
	"bytes"
	"regexp"
	"slices"
	"strconv"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"pogod/queue"
)

// phrase finds what a person has typed, in any case. It reuses its buffers, so it is not safe for concurrent use.
type phrase struct {
	wanted  []byte   // folded
	digits  []byte   // as digitsOf finds them
	printed *printed // nil: the phrase is no "key: value"

	exact     bool // it is one with a number, so it does not find a longer number
	escapable bool // JSON may write one of its characters as an escape
	folded    []byte
	unescaped []byte
}

func newPhrase(text string) *phrase {
	return &phrase{
		wanted: appendFolded(nil, []byte(text)), digits: digitsOf(text), printed: newPrinted(text),
		exact: endsInNumber.MatchString(text), escapable: !alphanumeric.MatchString(text),
	}
}

var (
	endsInNumber = regexp.MustCompile(`: \d+$`)
	numberForm   = regexp.MustCompile(`\d+`)
	alphanumeric = regexp.MustCompile(`^[a-zA-Z0-9]*$`)
)

// digitsOf returns the first number in a text. Digits have no case and no escapes, so a payload that lacks them is
// passed over as it is.
func digitsOf(text string) []byte { return numberForm.Find([]byte(text)) }

func (p *phrase) inJob(j *queue.Job) bool {
	tags := j.Options().Tags
	inText := func(text string) bool { return p.in([]byte(text)) }
	return inText(j.Name()) || inText(j.Group()) || slices.ContainsFunc(tags, inText) ||
		p.inJSON(j.Payload) || inText(j.Reason) || p.printed != nil && p.printed.in(tags, j.Payload, p.foldPayload)
}

func (p *phrase) foldPayload(payload []byte) []byte {
	folded := appendFolded(p.folded[:0], payload)
	if len(payload) > usualPage { // parsing it needs the room of the buffers
		p.folded = nil
		p.unescaped = nil
	}
	return folded
}

func (p *phrase) in(text []byte) bool {
	if len(text) == 0 {
		return false
	}
	p.folded = appendFolded(p.folded[:0], text)

	for rest := p.folded; ; {
		_, after, found := bytes.Cut(rest, p.wanted)
		if !found || !p.exact || !continuesNumber(p.wanted, after) {
			return found
		}
		rest = after
	}
}

// jsonDepth is how often inJSON takes escapes away. Payloads often hold JSON in a JSON string.
const jsonDepth = 2

// inJSON also finds the phrase where JSON has escaped it, such as App\Jobs in "App\\Jobs".
func (p *phrase) inJSON(text []byte) bool {
	if !bytes.Contains(text, p.digits) {
		return false
	}
	for depth := 0; !p.in(text); depth++ {
		if depth == jsonDepth || !p.escapable || bytes.IndexByte(text, '\\') < 0 {
			return false
		}
		p.unescaped = appendUnescaped(p.unescaped[:0], text)
		text = p.unescaped
	}
	return true
}

func fold(text string) string { return string(appendFolded(nil, []byte(text))) }

// appendFolded appends text in lower case.
func appendFolded(b, text []byte) []byte {
	b = slices.Grow(b, len(text))
	for i := 0; i < len(text); {
		c := text[i]
		if c >= utf8.RuneSelf {
			r, size := utf8.DecodeRune(text[i:])
			b = utf8.AppendRune(b, unicode.ToLower(unicode.ToUpper(r))) // σ and ς have one capital
			i += size
			continue
		}

		if c-'A' <= 'Z'-'A' {
			c += 'a' - 'A'
		}
		b = append(b, c)
		i++
	}
	return b
}

// appendUnescaped appends text with JSON's escapes replaced. Unlike a decoder, it takes any text: what is no escape
// stays. The result is never longer, so b may be the beginning of text itself.
func appendUnescaped(b, text []byte) []byte {
	b = slices.Grow(b, len(text))
	for {
		at := bytes.IndexByte(text, '\\')
		if at < 0 {
			return append(b, text...)
		}
		r, size := unescape(text[at:])
		b = utf8.AppendRune(append(b, text[:at]...), r)
		text = text[at+size:]
	}
}

// unescape reads the escape at the beginning of text. For anything else it returns the backslash.
func unescape(text []byte) (r rune, size int) {
	const letters, meanings = `"\/bfnrt`, "\"\\/\b\f\n\r\t"
	if len(text) > 1 {
		if i := bytes.IndexByte([]byte(letters), text[1]); i >= 0 {
			return rune(meanings[i]), 2
		}
	}

	first, ok := codeUnit(text)
	if !ok {
		return '\\', 1
	}
	if second, ok := codeUnit(text[unitSize:]); ok && utf16.IsSurrogate(first) {
		return utf16.DecodeRune(first, second), 2 * unitSize
	}
	return first, unitSize
}

const unitSize = len(`\u0000`)

func codeUnit(text []byte) (unit rune, ok bool) {
	if len(text) < unitSize || text[0] != '\\' || text[1] != 'u' {
		return 0, false
	}
	n, err := strconv.ParseUint(string(text[2:unitSize]), 16, 16)
	return rune(n), err == nil
}
