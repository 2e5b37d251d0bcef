package compatibility

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pogod/workers/hosts"
)

// withheld are the variables that the packages name, and that a node must not pass on.
var withheld = []string{
	"POGOD_URL", "POGOD_TOKEN", "POGOD_TOKEN_FILE", "POGOD_ADMIN_CA", "POGOD_SIMPLE_HTTP", // the way to another node
	"POGOD_SOCKET", // the node sets its own
	"POGOD_MODE",   // a key of the node, which queue:listen sets

	"POGOD_SCHEDULER", // only for a scheduler that no node runs

	"POGOD_RELEASE", "POGOD_WORKER_PULSE", "POGOD_WORKER_TRAY", // only for a remote worker
}

func TestEachVariableOfThePackagesIsPassedOnOrWithheld(t *testing.T) {
	t.Parallel()
	named := variablesOfPackages(t)
	listed := slices.Sorted(slices.Values(slices.Concat(hosts.PackageSettings, withheld)))

	if !slices.Equal(named, listed) {
		t.Errorf("the packages name\n%v\nbut hosts.PackageSettings and withheld have\n%v", named, listed)
	}
}

func TestTheManualNamesWhatIsPassedOn(t *testing.T) {
	t.Parallel()
	table := declaredIn(t, "docs/configuration.md", `\| Variable \| Sets \|\n((?:\|.*\n)+)`)

	if named := variableName.FindAllString(table, -1); !slices.Equal(named, hosts.PackageSettings) {
		t.Errorf("docs/configuration.md names %v, but the node passes on %v", named, hosts.PackageSettings)
	}
}

// variableName also matches the bare prefix, so a name that is put together from parts is noticed.
var variableName = regexp.MustCompile(`\bPOGOD_\w*`)

// variablesOfPackages returns the sorted names in all files of the packages, apart from tests and documents.
func variablesOfPackages(t *testing.T) []string {
	t.Helper()
	found := map[string]bool{}
	err := filepath.WalkDir("php", func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.Name() == "tests":
			return fs.SkipDir
		case entry.IsDir() || strings.HasSuffix(path, ".md"):
			return nil
		}

		source, err := os.ReadFile(path)
		for _, name := range variableName.FindAllString(string(source), -1) {
			found[name] = true
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return slices.Sorted(maps.Keys(found))
}
