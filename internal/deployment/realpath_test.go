package deployment_test

import (
	"os"
	"path/filepath"
	"testing"

	"pogod/internal/deployment"
)

func TestRealPathKeepsWhatIsMissing(t *testing.T) {
	t.Parallel()
	dir, err := filepath.EvalSymlinks(t.TempDir())
	if err == nil {
		err = os.Symlink(dir, dir+"/link")
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{"missing", "missing/", "missing/.", "missing/more/.."} {
		if got := deployment.RealPath(dir + "/link/" + path); got != dir+"/missing" {
			t.Errorf("%s leads to %s", path, got)
		}
	}
}
