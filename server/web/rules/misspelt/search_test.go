package misspelt

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// The expressions are so short that one of the texts matches, if any does.
func TestASearchAgreesWithTryingAllTexts(t *testing.T) {
	t.Parallel()
	texts := []string{"/"}
	for i := 0; len(texts[i]) < 7; i++ {
		for _, c := range "/a?\n" {
			texts = append(texts, texts[i]+string(c))
		}
	}
	parts := []string{"^", "$", "a", "/", `\?`, "a?", ".*", "|", `\b`, `\B`, "(?m)", "(?i)", "[^/]", "(^|/)", "(a|$)"}

	rapid.Check(t, func(t *rapid.T) {
		text := strings.Join(rapid.SliceOfN(rapid.SampledFrom(parts), 1, 4).Draw(t, "parts"), "")
		s := search{cleaned: rapid.Bool().Draw(t, "cleaned")}
		tree, err := parse(text)
		if err != nil {
			t.Fatal(err)
		}

		re := regexp.MustCompile("(?s)" + text)
		matches := func(path string) bool { return (!s.cleaned || !strings.Contains(path, "//")) && re.MatchString(path) }
		if want := slices.ContainsFunc(texts, matches); s.finds(tree) != want {
			t.Fatalf("%q: want %v", text, want)
		}
	})
}

func FuzzNoValuePanics(f *testing.F) {
	for _, text := range []string{`#^/a#i`, `/\`, `{`, `/a/{id}`, `/*?*#*`, `https://a.example?*`, `a|^b`} {
		f.Add(text)
	}
	f.Fuzz(func(_ *testing.T, text string) {
		if text == "" { // that is not valid
			return
		}
		Regex(text, Guards)
		Pattern(text, Guards)
		Method(text, []string{text})
		Target(text, []string{text}, func() int { return 1 })
	})
}
