//go:build php && pages

package node_test

import (
	"os/exec"
	"strings"
	"testing"
)

// Symfony has this runner from 7.4 on.
func TestSymfonyRunnerOutlivesReloads(t *testing.T) {
	t.Parallel()
	fetch := exec.CommandContext(t.Context(), "../../scripts/framework.sh", "symfony", "forky")
	fetch.Stderr = t.Output()
	root, err := fetch.Output()
	if err != nil {
		t.Fatal(err)
	}

	outliveReloads(t, lifeSite(t, "symfony.php", "processes = 4", "SYMFONY="+strings.TrimSpace(string(root))))
}
