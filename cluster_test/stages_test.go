// Package cluster_test has the tests with real processes in its folders. Its own tests guard the stages of .ci/run.
package cluster_test

import (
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
	for path, source := range readTests(t) {
		line := buildLine.FindStringSubmatch(source)
		if strings.HasSuffix(path, "_test.go") && line != nil && !hasStage(path, line[1], ofStages) {
			t.Errorf("no stage of .ci/run runs %s, which has %q: see cluster_test/gate.md", path, line[0])
		}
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
