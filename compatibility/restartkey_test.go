package compatibility

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// The node reads the restart signal from the key in which Laravel's package and Symfony's bundle store it.
func TestTheRestartSignalHasOneKey(t *testing.T) {
	t.Parallel()
	nodes := declaredIn(t, "server/*/*/deployments.go", `(?i)const restartKey = "(.+)"`)

	if key := declaredIn(t, "php/src/Node/Gateway.php", `const RESTART_KEY = '(.+)';`); key != nodes {
		t.Errorf("the packages store it in %q, but the node reads %q", key, nodes)
	}
}

// declaredIn returns the group of a pattern in the one file that glob matches.
func declaredIn(t *testing.T, glob, pattern string) string {
	t.Helper()
	files, err := filepath.Glob(glob)
	if err != nil || len(files) != 1 {
		t.Fatalf("%s matches %q: %v", glob, files, err)
	}
	source, err := os.ReadFile(files[0])
	if err != nil {
		t.Fatal(err)
	}

	found := regexp.MustCompile(pattern).FindSubmatch(source)
	if found == nil {
		t.Fatalf("%s has no %s", files[0], pattern)
	}
	return string(found[1])
}
