package testseed

import (
	"slices"
	"testing"
)

func TestSeedsAreFixedUnlessOneIsGiven(t *testing.T) {
	t.Setenv(variable, "")
	fixed := Rand(2).Uint64()
	if Or(7) != 7 || !slices.Equal(slices.Collect(Series(2)), []uint64{0, 1}) || Rand(2).Uint64() != fixed {
		t.Error("without the variable, the seeds are not the fixed ones")
	}

	t.Setenv(variable, "40")
	if Or(7) != 40 || !slices.Equal(slices.Collect(Series(2)), []uint64{40, 41}) || Rand(2).Uint64() == fixed {
		t.Error("the variable has not replaced the fixed seeds")
	}
}

func TestAMistypedSeedIsRefused(t *testing.T) {
	t.Setenv(variable, "4O")
	defer func() {
		if recover() == nil {
			t.Error("the run would go on with another seed")
		}
	}()
	Or(1)
}
