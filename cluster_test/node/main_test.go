// Package node_test tests one node from outside: its commands, and with the tag php its pages, workers and sockets.
package node_test

import (
	"testing"

	"pogod/cluster_test/harness"
)

func TestMain(m *testing.M) { harness.Main(m) }
