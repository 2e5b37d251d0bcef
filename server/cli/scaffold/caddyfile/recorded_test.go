package caddyfile

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"
)

const refused = "refused"

// withoutVariables returns the words of a line as Caddy has them in an empty environment.
func withoutVariables(words []Word) (all []string) {
	for _, w := range words {
		if w.HasVariable() && !w.IsQuoted {
			all = append(all, strings.Fields(w.ByDefault())...)
		} else {
			all = append(all, w.ByDefault())
		}
	}
	return all
}

// asRecorded writes directives in the form of testdata/recorded.txtar.
func asRecorded(block []Directive, isTop bool) (all []string) {
	for _, d := range block {
		var line []string
		for _, text := range withoutVariables(d.Words) {
			if isTop {
				text = strings.TrimSuffix(text, ",")
			}
			line = append(line, strconv.Quote(text))
		}
		if inner := asRecorded(d.Block, false); inner != nil {
			line = slices.Concat(line, []string{"{"}, inner, []string{"}"})
		}
		if line != nil {
			all = append(append(all, line...), ";")
		}
	}
	return all
}

var beginsWithPlace = regexp.MustCompile(`^[\w./]+:\d+: `)

// reading returns what Read makes of a text. An import that stays counts as a refusal, which is left to the caller.
func reading(t *testing.T, dir, text string) string {
	t.Helper()
	path := filepath.Join(dir, "Caddyfile")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}

	all, err := Read(dir, path)
	if err != nil && !beginsWithPlace.MatchString(err.Error()) {
		t.Errorf("%q is refused without its line: %v", text, err)
	}
	isRefused := err != nil
	Walk(all, func(d Directive) { isRefused = isRefused || d.Name() == "import" })
	if isRefused {
		return refused
	}
	return strings.Join(asRecorded(all, true), " ")
}

func TestAFileIsReadAsCaddyReadsItOrRefused(t *testing.T) {
	t.Parallel()
	a, err := txtar.ParseFile("testdata/recorded.txtar")
	if err != nil {
		t.Fatal(err)
	}
	files, err := txtar.FS(a)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}

	for _, list := range []string{"same", "stricter"} {
		data, err := os.ReadFile(filepath.Join(dir, list))
		if err != nil || len(data) == 0 {
			t.Fatal(list, err)
		}
		for pair := range slices.Chunk(strings.Split(strings.TrimSuffix(string(data), "\n"), "\n"), 2) {
			text, err := strconv.Unquote(pair[0])
			if err != nil {
				t.Fatal(pair[0], err)
			}

			want := strings.TrimSpace(strings.TrimPrefix(pair[1], "\t="))
			if list == "stricter" {
				want = refused
			}
			if got := reading(t, dir, text); got != want {
				t.Errorf("%s\n got %s\nwant %s", pair[0], got, want)
			}
		}
	}
}
