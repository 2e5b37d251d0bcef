package slots

import (
	"fmt"
	"slices"
	"strings"
)

// Suggestions for misspelt values.

func didYouMean(likely string) string {
	if likely == "" {
		return ""
	}
	return fmt.Sprintf(": did you mean %q?", likely)
}

// likelyZone guesses the zone of a city, or corrects one letter of a name. It guesses no number, no other continent and
// nothing for an abbreviation, where one letter is half the world: AEST and EST.
func likelyZone(name string) string {
	if strings.ContainsAny(name, "0123456789") {
		return ""
	}

	name = strings.Join(strings.Fields(name), "_")
	var guesses []string
	if !strings.Contains(name, "/") {
		for _, area := range []string{"Europe", "America", "Asia", "Africa", "Australia", "Pacific", "Atlantic"} {
			guesses = append(guesses, letterCases(area+"/"+name)...)
		}
	} else if cases := letterCases(name); len(cases) > 0 {
		guesses = slips(cases[0])
	}

	guesses = slices.DeleteFunc(guesses, func(guess string) bool { return !isZone(guess) })
	if guesses = slices.Compact(guesses); len(guesses) != 1 {
		return ""
	}
	return guesses[0]
}

// likelyWord corrects one letter of a word such as "@daily".
func likelyWord(word string) string {
	for _, likely := range slips(word) {
		if slices.Contains(words, likely) {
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
