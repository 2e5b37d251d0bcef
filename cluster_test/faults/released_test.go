//go:build upgrade

package faults_test

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// TestReleasesAreBuiltFromHistory asks each released pogod which one it is.
func TestReleasesAreBuiltFromHistory(t *testing.T) {
	t.Parallel()
	for _, commit := range []string{harness.FirstRelease, harness.SecondRelease} {
		t.Run(commit, func(t *testing.T) {
			pogod := filepath.Join(harness.Released(t, commit), "pogod")
			out, err := exec.CommandContext(t.Context(), pogod, "version").CombinedOutput()
			if err != nil || !strings.Contains(string(out), commit) {
				t.Errorf("%s version: %v\n%s", pogod, err, out)
			}
		})
	}
}
