// Package cluster_test has the tests with real processes in its folders. Its own test guards their build tags.
package cluster_test

import (
	"encoding/json"
	"io/fs"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	buildLine = regexp.MustCompile(`(?m)^//go:build (.+)`)

	// builtWithPHP matches the files of the packages that stages build with the tag php.
	builtWithPHP = regexp.MustCompile(`^cluster_test/|^phpext/[^/]+$`)
)

// A test whose tags no stage sets would never run, and nothing else would say so.
func TestAStageRunsEachTaggedTest(t *testing.T) {
	listed, err := exec.CommandContext(t.Context(), "../.ci/run", "--list").Output()
	if err != nil {
		t.Fatal(err)
	}
	var stages []string
	if err := json.Unmarshal(listed, &stages); err != nil {
		t.Fatal(err)
	}

	checkout := os.DirFS("..")
	err = fs.WalkDir(checkout, ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, "_test.go") || strings.Contains(path, "node_modules") {
			return err
		}
		source, err := fs.ReadFile(checkout, path)
		if line := buildLine.FindSubmatch(source); line != nil && !hasStage(path, string(line[1]), stages) {
			t.Errorf("no stage of .ci/run runs %s, which has %q: see CONTRIBUTING.md", path, line[0])
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func hasStage(path, tags string, stages []string) bool {
	switch tags {
	case "php":
		return builtWithPHP.MatchString(path)
	case "!race":
		return true
	}
	return slices.Contains(stages, "test-"+strings.TrimPrefix(tags, "php && "))
}
