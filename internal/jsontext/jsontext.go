// Package jsontext finds what is valid JSON, but does not survive its decoder, in Go or in PHP. It also decodes
// long values with few copies.
package jsontext

import (
	"bytes"
	"strconv"
	"unicode"
	"unicode/utf16"
)

// Depth returns how deep the arrays and objects of valid JSON are nested.
func Depth(raw []byte) (deepest int) {
	depth, quoted := 0, false
	for i := 0; i < len(raw); i++ {
		switch c := raw[i]; {
		case c == '"':
			quoted = !quoted
		case quoted && c == '\\':
			i++ // what is escaped
		case !quoted && (c == '[' || c == '{'):
			depth++
			deepest = max(deepest, depth)
		case !quoted && (c == ']' || c == '}'):
			depth--
		}
	}
	return deepest
}

// HasLoneSurrogate reports whether valid JSON has an escape for only half of a surrogate pair. The
// decoder would replace it with another character.
func HasLoneSurrogate(raw []byte) bool {
	if !bytes.Contains(raw, []byte(`\u`)) {
		return false
	}
	for i := 0; i < len(raw); i++ {
		if raw[i] != '\\' {
			continue
		}
		i++ // what is escaped
		if raw[i] != 'u' {
			continue
		}

		first := unit(raw[i+1:])
		i += 4
		if !utf16.IsSurrogate(first) {
			continue
		}
		if !bytes.HasPrefix(raw[i+1:], []byte(`\u`)) ||
			utf16.DecodeRune(first, unit(raw[i+3:])) == unicode.ReplacementChar {
			return true
		}
		i += 6
	}
	return false
}

// unit reads four hexadecimal digits.
func unit(digits []byte) rune {
	n, _ := strconv.ParseUint(string(digits[:4]), 16, 16) // they are digits, in a valid string
	return rune(n)
}

// HasMoreValues reports whether JSON has more than limit keys and values inside it. It counts the signs
// that come before them, and allocates nothing.
func HasMoreValues(text []byte, limit int) bool {
	quoted := false
	for i := 0; i < len(text) && limit >= 0; i++ {
		switch c := text[i]; {
		case c == '"':
			quoted = !quoted
		case quoted && c == '\\':
			i++ // what is escaped
		case !quoted && (c == '{' || c == '[' || c == ',' || c == ':'):
			limit--
		}
	}
	return limit < 0
}
