package config

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestAMisspeltRuleLoadsAndIsNamed(t *testing.T) {
	t.Parallel()
	c, err := withRules("[[web.rule]]\ndeny = true\npath = [\n'/a',\n'/users/{id}/delete']\nmethod = 'ANY'", Options{})
	if err != nil {
		t.Fatal(err)
	}

	want := `f:5:1: [[web.rule]] path has "/users/{id}/delete", but a pattern has no parameters as a route has, and ` +
		`braces around one name match only that name: write "/users/*/delete" ` +
		`(if you mean that name, leave the braces out)
f:6:10: [[web.rule]] method has "ANY", but that is no method of HTTP: leave method out for all methods ` +
		`(if clients do send it, list it twice)`
	excerpts := regexp.MustCompile(`\n .*`)
	if err = c.Web.MistakesError(); excerpts.ReplaceAllString(err.Error(), "") != want || !errors.Is(err, ErrInvalid) {
		t.Error(err)
	}
}

func TestBracesAroundOneNameMayBeMeant(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if err := os.MkdirAll(filepath.Join(dir, "public/vendor"), 0o700); err != nil {
		t.Fatal(err)
	}

	for pattern, want := range map[string]int{"/{vendor}/**": 0, "/{${FOLDERS}}/**": 0, "/{locale}/**": 1} {
		o := Options{File: "f", Dir: dir, Env: vars{"POGOD_DATA_DIR": "/d", "FOLDERS": "admin"}.lookup}
		c, err := build(o, &document{name: "f", data: []byte("[[web.rule]]\ndeny = true\npath = '" + pattern + "'")})
		if err != nil || len(c.Web.Mistakes) != want {
			t.Errorf("%s: %v, %+v", pattern, err, c)
		}
	}
}

func TestTheProjectsOwnRulesHaveNoMistakes(t *testing.T) {
	t.Parallel()
	files, _ := filepath.Glob("../../docs/*.md") // the pattern is valid
	files = append(files, "../../bench/web/rules.toml", "../../cluster_test/testdata/fpm/rules.toml")
	aRule := regexp.MustCompile("(?m)^\\[\\[web\\.rule]].*\n(?:[^\\[`\n].*\n)+")

	count := 0
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, rule := range aRule.FindAllString(string(text), -1) {
			count++
			if c, err := withRules(rule, Options{Unset: true}); err != nil {
				t.Errorf("%s: %v", file, err)
			} else if err := c.Web.MistakesError(); err != nil {
				t.Errorf("%s: %v", file, err)
			}
		}
	}
	if count < 50 {
		t.Errorf("only %d rules were found", count)
	}
}

func TestAMistakeShowsNoValueOfAVariable(t *testing.T) {
	t.Parallel()
	for _, keys := range []string{
		"deny = true\npath = '/hook/${TOKEN}/{id}'",
		"deny = true\nregex = ['^/a', '#^/${TOKEN}#']",
		"path = '/old/**'\nredirect = '/new/**?key=${TOKEN}'",
	} {
		o := Options{File: "f", Dir: t.TempDir(), Env: vars{"POGOD_DATA_DIR": "/d", "TOKEN": `hush"hush`}.lookup}
		c, err := build(o, &document{name: "f", data: []byte("[[web.rule]]\n" + keys)})
		if err != nil {
			t.Fatal(err)
		}
		said, _, _ := strings.Cut(c.Web.MistakesError().Error(), "\n")
		if !strings.Contains(said, "${TOKEN}") || strings.Contains(c.Web.MistakesError().Error(), "hush") {
			t.Errorf("%s: %s", keys, said)
		}
	}
}
