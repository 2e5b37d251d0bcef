package compatibility

import (
	"go/constant"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestEachCodeHasARow compares the tables of docs/codes.md with the constants of the program.
func TestEachCodeHasARow(t *testing.T) {
	t.Parallel()
	page := codesPage(t)
	value := func(_ string, v constant.Value) []string { return []string{v.ExactString()} }
	firstCell := regexp.MustCompile(`(?m)^\| (-?\d+) \|`)

	for heading, patterns := range map[string]map[string]string{
		"Jobs and queues":          {"internal/command": `:Code`, "internal/link": `BadArgument`},
		"Events":                   {"phpext/functions": `:int32`},
		"Exit codes of commands":   {"server/cli": `Exit\w+`},
		"Why was a socket closed?": {"wshub": `close[A-Z]\w*|errTooOften|errWatchlist`},
	} {
		_, section, _ := strings.Cut(page, "\n## "+heading+"\n")
		section, _, _ = strings.Cut(section, "\n## ")
		var rows []string
		for _, m := range firstCell.FindAllStringSubmatch(section, -1) {
			rows = append(rows, m[1])
		}
		slices.Sort(rows)

		want := selected(t, patterns, value)
		slices.Sort(want)
		want = slices.Compact(want) // two reasons may share a code
		if len(want) == 0 || !slices.Equal(rows, want) {
			t.Errorf("docs/codes.md has rows for %v under %q, but the program has the codes %v", rows, heading, want)
		}
	}
}

func TestEachConstantOfLaravelsExceptionIsNamed(t *testing.T) {
	t.Parallel()
	page := codesPage(t)
	source, err := os.ReadFile("php/laravel/src/PogodException.php")
	if err != nil {
		t.Fatal(err)
	}

	for _, m := range regexp.MustCompile(`public const (\w+) = (\d+);`).FindAllStringSubmatch(string(source), -1) {
		if want := "`" + m[1] + "` (" + m[2] + ")"; !strings.Contains(page, want) {
			t.Errorf("docs/codes.md lacks %s", want)
		}
	}
}

func codesPage(t *testing.T) string {
	t.Helper()
	page, err := os.ReadFile("docs/codes.md")
	if err != nil {
		t.Fatal(err)
	}
	return string(page)
}
