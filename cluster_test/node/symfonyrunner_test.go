//go:build php && pages

package node_test

import (
	"flag"
	"testing"
)

var symfonyRoot = flag.String("symfony", "", "run the worker mode of the Symfony in this `directory` (scripts/framework.sh)")

func TestSymfonyRunnerOutlivesReloads(t *testing.T) {
	if *symfonyRoot == "" {
		t.Fatal("needs -symfony, which make test-pages gives")
	}
	t.Parallel()
	outliveReloads(t, lifeSite(t, "symfony.php", "processes = 4", "SYMFONY="+*symfonyRoot))
}
