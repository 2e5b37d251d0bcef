package search

import (
	"bytes"
	"hash/fnv"
	"strconv"
	"strings"

	"pogod/internal/cut"
)

// maxReasonLine is how much of a reason's first line is compared and shown, in bytes.
const maxReasonLine = 512

// ReasonLine returns the beginning of a reason's first line.
func ReasonLine(reason string) string {
	line, _, _ := strings.Cut(cut.First(reason, maxReasonLine), "\n")
	return line
}

// reasonKey is the same for reasons that differ only in the values that they name.
func reasonKey(reason string) string {
	line, _, _ := strings.Cut(reason, "\n")
	h := fnv.New64a()
	_, _ = h.Write(withoutValues(line)) // never fails
	return strconv.FormatUint(h.Sum64(), 36)
}

// withoutValues replaces numbers, ids, mail addresses and quoted values with 0, and a list of them with one 0. It
// keeps the names of classes, which tell one kind of failure from another.
func withoutValues(line string) []byte {
	// Laravel appends the statement to a database's error, with its values unquoted.
	line, _, _ = strings.Cut(line, "SQL: ")

	b := make([]byte, 0, maxReasonLine)
	for i := 0; i < len(line) && len(b) < maxReasonLine; {
		if n := valueAt(line, i); n > 0 {
			if list := bytes.TrimRight(b, ", "); bytes.HasSuffix(list, []byte("0")) {
				b = list[:len(list)-1]
			}
			b, i = append(b, '0'), i+n
			continue
		}

		n := max(span(line[i:], isLetter), 1)
		b, i = append(b, line[i:i+n]...), i+n
	}
	return b[:min(len(b), maxReasonLine)]
}

// valueAt returns the length of the value that begins at line[i], or 0.
func valueAt(line string, i int) int {
	rest := line[i:]
	switch {
	case i > 0 && (isAlphanumeric(line[i-1]) || line[i-1] == '\\'): // within a word, or a class
		return span(rest, isDigit)
	case rest[0] == '\'' || rest[0] == '"':
		return quotedValue(rest)
	case !isAlphanumeric(rest[0]):
		return 0
	}
	return max(mailAddress(rest), uuid(rest), generatedID(rest), span(rest, isDigit))
}

func quotedValue(text string) int {
	value, _, closed := strings.Cut(text[1:], text[:1])
	if !closed || strings.Contains(value, `\`) {
		return 0
	}
	return len(value) + 2
}

func mailAddress(text string) int {
	const longest = 64 // of the part before the @; it also bounds the work
	inAddress := func(c byte) bool { return isAlphanumeric(c) || c == '.' || c == '_' || c == '-' || c == '+' }

	at := span(text[:min(len(text), longest)], inAddress)
	host, found := strings.CutPrefix(text[at:], "@")
	if !found {
		return 0
	}
	host = host[:span(host, inAddress)]
	if !strings.Contains(host, ".") { // Laravel writes Class@method
		return 0
	}
	return at + 1 + len(host)
}

func uuid(text string) (n int) {
	for i, digits := range [...]int{8, 4, 4, 4, 12} {
		if i > 0 {
			if !strings.HasPrefix(text[n:], "-") {
				return 0
			}
			n++
		}
		if span(text[n:], isHex) != digits {
			return 0
		}
		n += digits
	}
	return n
}

// generatedID finds hashes, ULIDs and tokens: words that have a digit, and are long or hexadecimal.
func generatedID(text string) int {
	const long = 12
	word := text[:span(text, isAlphanumeric)]
	if span(word, isLetter) < len(word) && (len(word) >= long || span(word, isHex) == len(word)) {
		return len(word)
	}
	return 0
}

// span returns how many bytes at the beginning of text are of a kind.
func span(text string, is func(byte) bool) (n int) {
	for n < len(text) && is(text[n]) {
		n++
	}
	return n
}

func isAlphanumeric(c byte) bool { return isDigit(c) || isLetter(c) }
func isDigit(c byte) bool        { return c >= '0' && c <= '9' }
func isLetter(c byte) bool       { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') }
func isHex(c byte) bool          { return isDigit(c) || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F') }
