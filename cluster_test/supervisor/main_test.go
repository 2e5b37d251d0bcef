// Package supervisor_test runs "pogod work" beside real nodes.
package supervisor_test

import (
	"os"
	"testing"

	"pogod/cluster_test/harness"
)

func TestMain(m *testing.M) {
	if len(os.Args) > 1 && os.Args[1] == asWorker {
		work()
	}
	harness.Main(m)
}
