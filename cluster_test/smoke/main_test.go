//go:build php

// Package smoke_test shows that the programs in bin/ work, on one node and on three. It is a part of make test, so it
// needs neither root nor any other program, and no test may skip or depend on the machine's speed.
package smoke_test

import (
	"testing"

	"pogod/cluster_test/harness"
)

func TestMain(m *testing.M) { harness.Main(m) }
