// Package cut shortens text to a number of bytes, and never splits a character.
package cut

import (
	"strings"
	"unicode/utf8"
)

// First returns at most n bytes of s and cuts no rune.
func First[T string | []byte](s T, n int) T {
	if len(s) <= n {
		return s
	}
	end := n
	for end > n-utf8.UTFMax && !utf8.RuneStart(s[end]) {
		end--
	}
	return s[:end]
}

// Last returns at most the last n bytes of s, and cuts no rune.
func Last(s string, n int) string {
	if len(s) <= n {
		return s
	}
	from := len(s) - n
	for most := from + utf8.UTFMax - 1; from < most && !utf8.RuneStart(s[from]); {
		from++
	}
	return s[from:]
}

// FirstValid returns at most n bytes of text, as valid UTF-8.
func FirstValid(text string, n int) string {
	// Cut twice, because the replacement for an invalid byte is longer than that byte.
	return First(strings.ToValidUTF8(First(text, n), "\uFFFD"), n)
}

// LastValid returns at most the last n bytes of text, as valid UTF-8.
func LastValid(text string, n int) string {
	return Last(strings.ToValidUTF8(Last(text, n), "\uFFFD"), n)
}
