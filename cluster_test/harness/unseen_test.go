package harness

import (
	"testing"
	"time"
)

func TestALateStallExcusesNoEarlyJob(t *testing.T) {
	t.Parallel()
	late := (39 * time.Minute).Microseconds()
	h := &History{Pushes: map[int64]*PushSeen{1: {}}, stuck: []span{{late, late + 1}}}
	if n := h.unseen(&jobHistory{n: 1, failed: &FailedJob{Attempts: 50}}, 0); n > 0 {
		t.Errorf("one stall in minute 39 excuses %d attempts of a job from minute 0", n)
	}
}
