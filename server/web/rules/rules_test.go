package rules

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestWhatOnlyLooksLikeAMistakeIsAccepted(t *testing.T) {
	t.Parallel()
	for _, r := range []Rule{
		{Deny: 403, Path: []string{"/.*", "/**/.*", "**/.*", "/a/**/.*", "/composer.*"}},
		{Deny: 403, Regex: []string{`(^|/)a`, `^/?a`, `^.*a`, `^[^.]+$`, `~$`, `a/`, `^`, `(?i)^(/a|/b)`, `^(a*)*/`}},
		{Headers: map[string]string{"Expires": "Thu, 01 Jan 2037 00:00:00 GMT", "Price": "$5"}},
		{Headers: map[string]string{"Expires": "0"}},
		{Redirect: "/permanent"},
	} {
		if err := r.Check(); err != nil {
			t.Error(err)
		}
	}
}

func TestPatterns(t *testing.T) {
	t.Parallel()
	for text, paths := range map[string][2]string{ // those that match, and some that do not
		"/":              {"/", "/a"},
		"/a":             {"/a", "/a/ /a/b /ab /A /b/a"},
		"/a/":            {"/a /a/ /a/b/c", "/ab /b/a/"},
		"/a/**":          {"/a /a/ /a/b/c /a/\n /a/\xff", "/ab"},
		"/a/*":           {"/a/ /a/b", "/a /a/b/c"},
		"/**":            {"/ /a/b", ""},
		"**":             {"/ /a/b", ""},
		"*":              {"/ /a/b", ""},
		"*.sql":          {"/a.sql /b/c/.sql", "/a.sql/b /asql"},
		"**/x":           {"/x /a/b/x", "/ax"},
		"/a/**/*.php":    {"/a/x.php /a/b/c/x.php", "/ax.php"},
		"/a/**.php":      {"/a/x.php /a/b/x.php", "/x.php"},
		"/{a,b}/*.{c,d}": {"/a/x.d /b/.c", "/c/x.c /a/x.cd"},
		"/ü+(1).txt":     {"/ü+(1).txt", "/üü1.txt"},
	} {
		p, err := parsePattern(text)
		if err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		for i, list := range paths {
			for name := range strings.SplitSeq(list, " ") {
				if name != "" && p.matches(name) != (i == 0) {
					t.Errorf("%s is wrong about %q", text, name)
				}
			}
		}
	}
}

func joined(parts ...string) *rapid.Generator[string] {
	join := func(drawn []string) string { return strings.Join(drawn, "") }
	return rapid.Map(rapid.SliceOfN(rapid.SampledFrom(parts), 1, 6), join)
}

func TestLiteralsChangeNoResult(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		text := joined("^", "$", "a", "b", "/", "a?", ".*", "|", "(?i)", "(ab|a|/b)", "(?m)", `\x{FFFD}`).Draw(t, "re")
		anchors := rapid.SampledFrom([]string{"%s", "^%s", "%s$", "^%s$"}).Draw(t, "anchors")
		p, err := parseRegex(fmt.Sprintf(anchors, text))
		if err != nil {
			t.Fatal(err)
		}
		for range 30 {
			name := joined("a", "b", "A", "/", "\n", "\xff").Draw(t, "path")
			if p.matches(name) != p.re.MatchString(name) {
				t.Fatalf("%+v", p)
			}
		}
	})
}

func TestSpellHasEachByteOfTheCleanPath(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		for range 30 {
			written := "/" + joined("/", "%2F", ".", "..", "%2e", "a", "%25", "ü", `\`, "%41").Draw(t, "path")
			u, err := url.ParseRequestURI(written)
			if err != nil {
				t.Fatal(err)
			}

			spelled, want := spell(u), Clean(u.Path)
			if len(spelled) != len(want) {
				t.Fatalf("%q for %q", spelled, want)
			}
			for i, s := range spelled {
				decoded, _ := url.PathUnescape(s)
				if decoded == "" || strings.Trim(decoded, "/") != strings.Trim(want[i:i+1], "/") {
					t.Fatalf("%q for %q", spelled, want)
				}
			}
		}
	})
}
