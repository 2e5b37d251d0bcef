package slots

import (
	"fmt"
	"strings"
	"time"
)

// Suggestions for misspelt values.

func didYouMean(likely string) string {
	if likely == "" {
		return ""
	}
	return fmt.Sprintf(": did you mean %q?", likely)
}

// likelyZone guesses the correct name of a zone: "america/new york" is America/New_York.
func likelyZone(name string) string {
	words := strings.FieldsFunc(name, func(r rune) bool { return r == ' ' || r == '_' })
	for i, word := range words {
		parts := strings.Split(word, "/")
		for k, p := range parts {
			if p != "" {
				parts[k] = strings.ToUpper(p[:1]) + strings.ToLower(p[1:])
			}
		}
		words[i] = strings.Join(parts, "/")
	}

	written := strings.Join(words, "_")
	guesses := []string{written, strings.ToUpper(name)}
	for _, area := range []string{"Europe", "America", "Asia", "Africa", "Australia", "Pacific", "Atlantic"} {
		guesses = append(guesses, area+"/"+written[strings.LastIndex(written, "/")+1:])
	}
	for _, likely := range append(guesses, slips(written)...) {
		if _, err := time.LoadLocation(likely); err == nil && likely != "" && likely != "Local" && likely != name {
			return likely
		}
	}
	return ""
}

// likelyCron corrects a word such as "@daily", or the number of fields. It guesses no number.
func likelyCron(text string) string {
	var guesses []string
	switch fields := strings.Fields(text); {
	case len(fields) == 1:
		word := "@" + strings.ToLower(strings.TrimPrefix(fields[0], "@"))
		guesses = append([]string{word}, slips(word)...)
	case len(fields) > 1:
		guesses = []string{strings.Join(append(fields, "*", "*", "*")[:5], " ")}
	}

	for _, likely := range guesses {
		if _, err := parser.ParseWithHashKey(likely, "any"); err == nil {
			return likely
		}
	}
	return ""
}

// slips returns the words that differ from word by one letter, or by two swapped letters.
func slips(word string) (all []string) {
	const longest = 40
	for i := range min(len(word), longest) {
		head, letter, tail := word[:i], word[i:i+1], word[i+1:]
		all = append(all, head+tail)
		if tail != "" {
			all = append(all, head+tail[:1]+letter+tail[1:])
		}
		for other := 'a'; other <= 'z'; other++ {
			all = append(all, head+string(other)+tail, head+letter+string(other)+tail)
		}
	}
	return all
}
