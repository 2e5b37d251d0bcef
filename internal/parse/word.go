package parse

import (
	"slices"
	"strings"

	"github.com/hbollon/go-edlib"
)

// Bool reads true, yes, on or 1, and false, no, off or 0. It also takes their first letters t, y, f and n.
func Bool(text string) (bool, error) {
	switch strings.ToLower(strings.TrimSpace(text)) {
	case "true", "t", "yes", "y", "on", "1":
		return true, nil
	case "false", "f", "no", "n", "off", "0":
		return false, nil
	}
	return false, refuse("true or false (or 1 or 0, yes or no, on or off)", text, "")
}

// Word returns the one of the words that a text is, as the list spells it. It returns any other text unchanged.
func Word(text string, words ...string) string {
	for _, word := range words {
		if strings.EqualFold(strings.TrimSpace(text), word) {
			return word
		}
	}
	return text
}

// Nearest returns the name that a text is a slip of the finger for, or the start of. It returns "" if there is none,
// or if two are equally near. A name that only looks similar is not returned, since it may mean something else:
// "unpause" is not "pause", and "max_free_bytes" is not "min_free_bytes".
func Nearest(text string, names []string) string {
	text = strings.ToLower(strings.ReplaceAll(text, "-", "_"))
	if len(text) > 64 {
		return ""
	}

	best, least := "", len(text)+64
	for _, name := range names {
		plain := strings.ToLower(strings.ReplaceAll(name, "-", "_"))
		n := Distance(text, plain)
		switch {
		case isSlip(text, plain):
		case len(text) >= 3 && strings.HasPrefix(plain, text):
			n = 3 // any slip is nearer, and all starts are equally near
		default:
			continue
		}

		if n < least {
			best, least = name, n
		} else if n == least && name != best {
			best = ""
		}
	}
	return best
}

// isSlip reports whether a text is a name with underscores missing, or with a slip in some of its words.
func isSlip(text, name string) bool {
	got, want := strings.Split(text, "_"), strings.Split(name, "_")
	if len(got) != len(want) {
		return Distance(strings.Join(got, ""), strings.Join(want, "")) <= 1
	}
	return slices.EqualFunc(got, want, func(got, want string) bool {
		// Two letters may be wrong only in a long word, and not at its start, where "un" or "no" would be.
		long := max(len(got), len(want)) >= 8 && len(got) > 2 && strings.HasPrefix(want, got[:2])
		n := Distance(got, want)
		return n == 0 || n == 1 && max(len(got), len(want)) > 2 || n == 2 && long || got == want+"ing"
	})
}

// Distance counts the letters to insert, remove, change or swap with their neighbour between two words.
func Distance(a, b string) int { return edlib.OSADamerauLevenshteinDistance(a, b) }
