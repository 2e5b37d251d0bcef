package bench

import (
	"slices"
	"testing"
)

func TestOnlyAQueueThatWasIdleBetweenTwoLooksIsAbandoned(t *testing.T) {
	t.Parallel()
	before := map[string]uint64{"idle": 5, "busy": 5, "gone": 0}
	got := unchanged(before, map[string]uint64{"idle": 5, "busy": 6, "new": 0})
	if !slices.Equal(got, []string{"idle"}) {
		t.Error(got)
	}
}
