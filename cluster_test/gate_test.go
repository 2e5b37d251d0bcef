package cluster_test

import (
	"encoding/json"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	isTest = regexp.MustCompile(`_test\.go$|^cluster_test/.*\.(go|php)$|(^|/)tests/.*\.php$`)

	// unseeded matches the calls that choose cases by chance. Those that only make names unique are harmless.
	unseeded = regexp.MustCompile(`(^|[^.\w])(rand\.(N|IntN|Int64N|Uint64N|Float64|Perm|Shuffle)|random_int|array_rand)\(`)
)

// readTests returns the sources of the tests by their paths.
func readTests(t *testing.T) map[string]string {
	t.Helper()
	checkout, sources := os.DirFS(".."), map[string]string{}
	err := fs.WalkDir(checkout, ".", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && foreignFolder.MatchString(entry.Name()) && path != ".":
			return fs.SkipDir
		case !isTest.MatchString(path):
			return nil
		}

		source, err := fs.ReadFile(checkout, path)
		sources[path] = string(source)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return sources
}

// The gate must give the same verdict for the same commit, and the long run must be able to repeat a failure.
func TestRandomTestsHaveASeed(t *testing.T) {
	for path, source := range readTests(t) {
		if path == "php/symfony/tests/scheduler/compare.php" { // it puts a seeded function in the place of Symfony's
			continue
		}
		for line := range strings.Lines(source) {
			picksAddress := strings.Contains(line, "127.") // one that no other test has
			if strings.Contains(line, "rand") && !picksAddress && unseeded.MatchString(line) {
				t.Errorf("%s has no seed for %q: use internal/testseed, or Pogod\\Tests\\Seed", path, line)
			}
		}
	}
}

// stagesOf returns the stages of the gate, or with "long" those of the long run.
func stagesOf(t *testing.T, run ...string) (stages []string) {
	t.Helper()
	list, err := exec.CommandContext(t.Context(), "../.ci/run", append(run, "--list")...).Output()
	if err != nil || json.Unmarshal(list, &stages) != nil {
		t.Fatalf("%v: %s", err, list)
	}
	return stages
}

func TestTheLongRunHasEachMovedTest(t *testing.T) {
	gate, long := stagesOf(t), stagesOf(t, "long")
	moved, err := os.ReadFile("../.ci/moved")
	if err != nil {
		t.Fatal(err)
	}

	sources := readTests(t)
	for line := range strings.Lines(string(moved)) {
		fields := strings.Fields(line)
		switch {
		case len(fields) == 0 || strings.HasPrefix(line, "#"):
		case len(fields) != 2 || !slices.Contains(gate, fields[0]) || !slices.Contains(long, fields[0]):
			t.Errorf(".ci/moved: %q must have a stage that both runs have, and then a test", line)
		case fields[0] == "test":
			t.Errorf(".ci/moved: %q: the gate runs make test as the README has it", line)
		case !hasTest(sources, path.Base(fields[1])):
			t.Errorf(".ci/moved: there is no test %s", fields[1])
		}
	}
}

func hasTest(sources map[string]string, name string) bool {
	class, method, _ := strings.Cut(name, "::")
	for file, source := range sources {
		isClass := path.Base(file) == class+".php"
		if strings.Contains(source, "\nfunc "+name+"(") ||
			isClass && (method == "" || strings.Contains(source, " function "+method+"(")) {
			return true
		}
	}
	return false
}
