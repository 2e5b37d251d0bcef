package queue

import (
	"math"
	"testing"
)

func TestOnlyGeneratedNamesBelongToBench(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]bool{
		BenchName(0): true, BenchName(math.MaxUint64): true, BenchName(1) + "0": false,
		"pogod-bench": false, "pogod-bench-1": false, "pogod-bench-0000000z00000000": false, "0123456789abcdef": false,
	} {
		if IsBench(name) != want {
			t.Errorf("%s: want %v", name, want)
		}
	}
}
