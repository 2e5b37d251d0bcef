package cli

import (
	"errors"
	"os"
	"strings"
	"testing"

	"pogod/server/cli/local"
)

// The tests of the PHP packages take the copy through Composer.
func TestComposerPackageRefusesWithoutACopy(t *testing.T) { // not parallel: it changes the directory
	t.Chdir(t.TempDir())
	refuses := func(want string, args ...string) {
		t.Helper()
		code, out, errs := run(Deps{}, append([]string{"composer-package"}, args...)...)
		if code == 0 || out != "" || !strings.Contains(errs, want) || local.Exists("pogod-packages") {
			t.Errorf("%q: %d %s%s\nwant %q", args, code, out, errs, want)
		}
	}

	refuses("vcs https://")
	refuses("in the directory of your application", "--from", ".")

	err := errors.Join(os.WriteFile("composer.json", nil, 0o600), os.WriteFile("pogod-pogod-1.tar.gz", nil, 0o600))
	if err != nil {
		t.Fatal(err)
	}
	refuses("nowhere has no archive", "--from", "nowhere")
	refuses("is no archive of pogod/pogod", "--from", ".")
}
