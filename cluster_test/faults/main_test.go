// Package faults_test tests nodes and clusters under load, while they are killed, cut off, damaged and upgraded.
package faults_test

import (
	"testing"

	"pogod/cluster_test/harness"
)

func TestMain(m *testing.M) { harness.Main(m) }
