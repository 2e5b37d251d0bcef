package misspelt

import (
	"strings"
	"testing"
)

// says reports whether a finding has a text. No text stands for no finding.
func says(f *Finding, want string) bool {
	return (f == nil) == (want == "") && (f == nil || strings.Contains(f.String(), want))
}

func TestExpressions(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		`^(package\.json|.*\.log)$`: "one of its alternatives",
		`^/(staff|/api)`:            `write "^/(staff|api)"`,
		`\.[bak|log]$`:              `write '\.(bak|log)$'`,
		`^/%shop.locales%/staff`:    "Symfony's parameters",
		`author=\d+`:                "no query",
		`shop\.com/staff`:           `write "^/staff"`,
		`/settings\.php/`:           `write 'settings\.php'`,
		`/{id}`:                     "name the paths that you mean",

		`/users/i`: "", `^/faq\?$`: "", `/index\.php/`: "", `/shop\.com/staff`: "", `width=\d+`: "",
		`^(/a|$)`: "", `^(a|/a)`: "", `^(|/en)/staff`: "", `^(.*/|)a`: "", `\.[a|b]$`: "", `^/[/]a`: "",
	} {
		if f := Regex(text, Guards); !says(f, want) {
			t.Errorf("%s: %v, want %q", text, f, want)
		}
	}
}

func TestPatterns(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"/staff/...":            `write "/staff/**"`,
		"/var/www/html/data/**": `write "/data/**"`,
		"/{locale}/**":          "name the paths that you mean",
		"/a/*,*/b/*":            "as a list",

		"/{vendor}/**": "", "/image/*/*,*/0/*": "", "/*.sql": "", "/var/www/**": "",
	} {
		if f := Pattern(text, Guards); !says(f, want) {
			t.Errorf("%s: %v, want %q", text, f, want)
		}
	}
}

func TestManyBranchesCostNoMoreThanSome(t *testing.T) {
	work := func(count int) float64 {
		var names []string
		for i := range count {
			names = append(names, string(rune('Ā'+i))+"x")
		}
		text := "(" + strings.Join(names, "|") + ")[a-z]{1000}"
		return testing.AllocsPerRun(1, func() { Regex(text, Guards) })
	}
	if some, many := work(50), work(500); many > 2*some {
		t.Errorf("%v allocations for 50 branches, and %v for 500", some, many)
	}
}
