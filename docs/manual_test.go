package docs

import (
	"cmp"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

var repository = os.DirFS("..")

// documents returns the text of every Markdown file, by its path in the repository.
func documents(t *testing.T) map[string]string {
	all := files(t, regexp.MustCompile(`\.md$`))
	if all["README.md"] == "" {
		t.Fatalf("the README is not among %d documents", len(all))
	}
	return all
}

// files returns the text of the repository's own files whose paths match.
func files(t *testing.T, wanted *regexp.Regexp) map[string]string {
	foreign := regexp.MustCompile(`^(\..+|_artifacts|bin|dist|node_modules|vendor)$`)
	all := map[string]string{}
	err := fs.WalkDir(repository, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err == nil && d.IsDir() && foreign.MatchString(d.Name()):
			return fs.SkipDir
		case err != nil || !wanted.MatchString(name):
			return err
		}
		text, err := fs.ReadFile(repository, name)
		all[name] = string(text)
		return err
	})
	if err != nil || len(all) == 0 {
		t.Fatalf("%d files, %v", len(all), err)
	}
	return all
}

// prose returns a document without its blocks of code.
func prose(text string) string {
	return regexp.MustCompile("(?ms)^ *```.*?^ *```").ReplaceAllString(text, "")
}

// anchors returns the names that a git host gives to the headings of a document.
func anchors(text string) (names []string) {
	dropped, seen := regexp.MustCompile(`[^\pL\pN _-]`), map[string]int{}
	for _, heading := range regexp.MustCompile(`(?m)^#+ (.*)$`).FindAllStringSubmatch(prose(text), -1) {
		name := strings.ReplaceAll(dropped.ReplaceAllString(strings.ToLower(heading[1]), ""), " ", "-")
		if seen[name]++; seen[name] > 1 {
			name += "-" + strconv.Itoa(seen[name]-1)
		}
		names = append(names, name)
	}
	return names
}

func TestLinksLeadSomewhere(t *testing.T) {
	all := documents(t)
	link, code := regexp.MustCompile(`\]\(([^)\s]+)\)`), regexp.MustCompile("`[^`\n]*`")
	headings := map[string][]string{}
	for name, text := range all {
		headings[name] = anchors(text)
	}

	for name, text := range all {
		for _, m := range link.FindAllStringSubmatch(code.ReplaceAllString(prose(text), "code"), -1) {
			if strings.Contains(m[1], "://") {
				continue
			}

			file, anchor, _ := strings.Cut(m[1], "#")
			target := name
			if file != "" {
				target = path.Join(path.Dir(name), file)
			}
			if _, err := fs.Stat(repository, target); err != nil {
				t.Errorf("%s: %s leads to no file", name, m[1])
			} else if anchor != "" && !slices.Contains(headings[target], anchor) {
				t.Errorf("%s: %s leads to no heading", name, m[1])
			}
		}
	}
}

// A path in backquotes that begins with one of the source folders must exist.
func TestNamedFilesExist(t *testing.T) {
	named := regexp.MustCompile("`((?:bench|cluster_test|cron|internal|kv|packaging|phpext|queue|raftfsm|scripts|" +
		"server|storage|workers|wshub)/[a-z0-9_./-]*)`")
	for name, text := range documents(t) {
		for _, m := range named.FindAllStringSubmatch(prose(text), -1) {
			if _, err := fs.Stat(repository, path.Clean(m[1])); err != nil && m[1] != "storage/.pogod" { // that is Laravel's
				t.Errorf("%s names %s, which does not exist", name, m[1])
			}
		}
	}
}

// Nobody reads the benchmarks or the release notes from end to end, so each of those is one longer page.
var ownLimits = map[string]int{"README.md": 1200, "docs/benchmarks.md": 3500, "docs/release-notes.md": 2500}

// Each page has a limit of its own, beside that of all guides together.
func TestEachPageIsShort(t *testing.T) {
	for name, text := range documents(t) {
		if path.Dir(name) == "docs/reference" {
			if !strings.Contains(strings.ToLower(text[:min(len(text), 300)]), "generated") {
				t.Errorf("%s does not begin by saying what it is generated from", name)
			}
			continue
		}

		limit := cmp.Or(ownLimits[name], 2000)
		if words := len(strings.Fields(text)); path.Base(name) != "DESIGN.md" && words > limit {
			t.Errorf("%s has %d words, and may have %d: split it, or leave out what few need", name, words, limit)
		}
	}
}

// The guides are docs/*.md. The reference, in the folders below, is for looking things up and does not count.
func TestTheGuidesTogetherAreShort(t *testing.T) {
	const limit = 55_000
	words := 0
	for name, text := range documents(t) {
		if path.Dir(name) == "docs" {
			words += len(strings.Fields(text))
		}
	}

	if words > limit {
		t.Errorf("docs/*.md have %d words, and may have %d: move what few need to the reference, "+
			"but do not squeeze sentences", words, limit)
	}
}
