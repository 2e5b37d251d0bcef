// Package cluster_test has the tests with real processes in its folders. Its own test guards their build tags.
package cluster_test

import (
	"io/fs"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	buildLine     = regexp.MustCompile(`(?m)^//go:build (.+)`)
	foreignFolder = regexp.MustCompile(`^(\..+|_artifacts|bin|dist|node_modules)$`)

	// builtWithPHP matches the files of the packages that stages build with the tag php.
	builtWithPHP = regexp.MustCompile(`^cluster_test/|^phpext/[^/]+$`)
)

// A test whose tags no stage sets would never run, and nothing else would say so.
func TestAStageRunsEachTaggedTest(t *testing.T) {
	ofStages := tagsOfStages(t)
	checkout := os.DirFS("..")
	err := fs.WalkDir(checkout, ".", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && foreignFolder.MatchString(entry.Name()) && path != ".":
			return fs.SkipDir
		case !strings.HasSuffix(path, "_test.go"):
			return nil
		}

		source, err := fs.ReadFile(checkout, path)
		if line := buildLine.FindSubmatch(source); line != nil && !hasStage(path, string(line[1]), ofStages) {
			t.Errorf("no stage of .ci/run runs %s, which has %q: see CONTRIBUTING.md", path, line[0])
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// tagsOfStages returns the tags whose tests the stages of .ci/run ask for.
func tagsOfStages(t *testing.T) []string {
	t.Helper()
	list := exec.CommandContext(t.Context(), "../.ci/run", "--tags")
	list.Stderr = t.Output()
	tags, err := list.Output()
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(strings.TrimSpace(string(tags)), ",")
}

func hasStage(path, tags string, ofStages []string) bool {
	switch tags {
	case "php":
		return builtWithPHP.MatchString(path)
	case "!race":
		return true
	}
	return slices.Contains(ofStages, strings.TrimPrefix(tags, "php && "))
}
