package docs

import (
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func read(t *testing.T, name string) string {
	t.Helper()
	text, err := fs.ReadFile(repository, name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// firstGroups returns what the first group of an expression matches, for each match in text.
func firstGroups(expression, text string) (all []string) {
	for _, m := range regexp.MustCompile(expression).FindAllStringSubmatch(text, -1) {
		all = append(all, m[1])
	}
	return all
}

// navigation returns the pages of the site in their order, without the index and the repository's README.
func navigation(t *testing.T) []string {
	pages := firstGroups(`(?m)^ +- .+: (\S+\.md)$`, read(t, "docs/site/mkdocs.yml"))
	return slices.DeleteFunc(pages, func(page string) bool { return page == "docs/README.md" || page == "about.md" })
}

func TestEachPageIsInTheNavigation(t *testing.T) {
	pages := navigation(t)
	for name := range documents(t) {
		if strings.HasPrefix(name, "docs/") && name != "docs/README.md" && !slices.Contains(pages, name) {
			t.Errorf("%s is not in the navigation of docs/site/mkdocs.yml", name)
		}
	}
}

func TestTheIndexFollowsTheNavigation(t *testing.T) {
	var index []string
	for _, link := range firstGroups(`(?m)^- \[.+\]\((\S+\.md)\)`, read(t, "docs/README.md")) {
		index = append(index, path.Join("docs", link))
	}

	if pages := navigation(t); !slices.Equal(index, pages) {
		t.Errorf("docs/README.md lists\n%v\nbut docs/site/mkdocs.yml has\n%v", index, pages)
	}
}

func TestTheGlossaryHasAtMostADozenWords(t *testing.T) {
	words := firstGroups(`(?m)^\| \*\*(.+?)\*\*`, read(t, "docs/README.md"))
	if len(words) == 0 || len(words) > 12 {
		t.Errorf("the glossary has %d words: %v", len(words), words)
	}
}

func TestSourcesNamePagesThatExist(t *testing.T) {
	all, named := documents(t), 0
	source := regexp.MustCompile(`(\.(go|php|sh|js|h|c|toml|ya?ml|service)|Dockerfile)$`)
	for name, text := range files(t, source) {
		if strings.HasPrefix(name, "docs/") || strings.HasPrefix(name, "cluster_test/testdata/") {
			continue
		}
		if !strings.Contains(text, "docs/") { // much quicker than the expression
			continue
		}

		for _, page := range firstGroups(`\b(docs/[\w./-]+\.md)\b`, text) {
			named++
			if all[page] == "" {
				t.Errorf("%s names %s, which does not exist", name, page)
			}
		}
	}
	if named < 30 {
		t.Errorf("only %d pages are named", named)
	}
}

// Whoever reads a message has the program, but seldom a checkout.
func TestMessagesSayHowToReadAPage(t *testing.T) {
	message := regexp.MustCompile(`(?m)^[ \t]*[^/* \t\n].*?\bdocs/[\w./-]+\.md\b`)
	for name, text := range files(t, regexp.MustCompile(`^(server|phpext|workers|wshub|php)/.*\.(go|php|c)$`)) {
		if strings.HasSuffix(name, "_test.go") || strings.Contains(name, "/tests/") || !strings.Contains(text, "docs/") {
			continue
		}

		for _, line := range message.FindAllString(text, -1) {
			if !strings.Contains(line, "pogod help docs/") && !strings.Contains(line, "// ") {
				t.Errorf("%s names a page without \"pogod help\": %s", name, line)
			}
		}
	}
}
