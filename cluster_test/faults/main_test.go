// Package faults_test tests nodes and clusters under load, while they are killed, cut off, damaged and upgraded.
package faults_test

import (
	"os"
	"testing"

	"pogod/cluster_test/harness"
)

func TestMain(m *testing.M) { harness.Main(m) }

// phpBin is the node that POGOD_BIN names.
func phpBin(t *testing.T) string {
	t.Helper()
	bin := os.Getenv("POGOD_BIN")
	if bin == "" {
		t.Skip("needs POGOD_BIN, a pogod with PHP: scripts/env.sh --php sets it")
	}
	return bin
}
