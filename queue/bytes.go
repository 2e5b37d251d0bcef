package queue

import (
	"maps"
	"slices"
	"unicode/utf8"
)

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

// firstBytes returns at most n bytes of s and cuts no rune.
func firstBytes[T string | []byte](s T, n int) T {
	if len(s) <= n {
		return s
	}
	cut := n
	for cut > n-utf8.UTFMax && !utf8.RuneStart(s[cut]) {
		cut--
	}
	return s[:cut]
}

// lastBytes returns at most the last n bytes of s, and cuts no rune.
func lastBytes(s string, n int) string {
	if len(s) <= n {
		return s
	}
	from := len(s) - n
	for most := from + utf8.UTFMax - 1; from < most && !utf8.RuneStart(s[from]); {
		from++
	}
	return s[from:]
}
