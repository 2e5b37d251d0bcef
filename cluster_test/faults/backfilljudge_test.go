package faults_test

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// The signs that a load of back-fills has done its work.
const (
	signRangeFilled  = "slots of accepted ranges"
	signMissedFilled = "missed slots that were accepted"
	signRepeated     = "repeated calls for missed slots"
)

var backfillSigns = []string{signRangeFilled, signMissedFilled, signRepeated}

// slotText is a slot as {{slot}} writes it.
func slotText(slot time.Time) string { return slot.UTC().Format(time.RFC3339) }

// backfillJudge compares the back-fills of one schedule with the jobs that came. Slots are kept as their slotText.
type backfillJudge struct {
	schedule string

	mu      sync.Mutex        // guards the rest
	slotOf  map[string]string // by job id
	ranges  map[string]int    // by slot: how many plain back-fills had it; each may push a job
	owed    map[string]bool   // the slots that must have a job
	answers []backfillAnswer
	signs   map[string]int
}

// backfillAnswer is a back-fill that was accepted.
type backfillAnswer struct {
	slots   []string
	ids     []string
	isWhole bool // each slot must have one of the ids
}

func newBackfillJudge(schedule string) *backfillJudge {
	return &backfillJudge{
		schedule: schedule, slotOf: map[string]string{}, ranges: map[string]int{}, owed: map[string]bool{},
		signs: map[string]int{},
	}
}

func slotTexts(slots []time.Time) (texts []string) {
	for _, slot := range slots {
		texts = append(texts, slotText(slot))
	}
	return texts
}

func (j *backfillJudge) delivered(id, slot string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.slotOf[id] = slot
}

// asked notes a plain back-fill before it is sent.
func (j *backfillJudge) asked(slots []time.Time) {
	j.mu.Lock()
	defer j.mu.Unlock()
	for _, slot := range slotTexts(slots) {
		j.ranges[slot]++
	}
}

func (j *backfillJudge) rangeAccepted(slots []time.Time, ids []string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.answers = append(j.answers, backfillAnswer{slotTexts(slots), ids, true})
	j.signs[signRangeFilled] += len(slots)
}

// answered notes an accepted back-fill of missed slots. It leaves out those that have a job.
func (j *backfillJudge) answered(slots []time.Time, ids []string) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.answers = append(j.answers, backfillAnswer{slotTexts(slots), ids, false})
}

// owe notes missed slots whose back-fill was accepted while the schedule remembered them.
func (j *backfillJudge) owe(slots []time.Time) {
	j.mu.Lock()
	defer j.mu.Unlock()
	for _, slot := range slotTexts(slots) {
		j.owed[slot] = true
	}
	j.signs[signMissedFilled] += len(slots)
}

func (j *backfillJudge) count(sign string, times int) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.signs[sign] += times
}

func (j *backfillJudge) addSignsTo(sum map[string]int) {
	j.mu.Lock()
	defer j.mu.Unlock()
	for sign, times := range j.signs {
		sum[sign] += times
	}
}

// verdict takes how many jobs the queue has had. All of them must be done.
func (j *backfillJudge) verdict(enqueued int) (found []harness.Violation) {
	j.mu.Lock()
	defer j.mu.Unlock()
	violate := func(kind harness.Kind, format string, args ...any) {
		found = append(found, harness.Violation{Kind: kind, Text: j.schedule + ": " + fmt.Sprintf(format, args...)})
	}

	jobs := map[string]int{} // by slot
	for _, slot := range j.slotOf {
		jobs[slot]++
	}
	for _, slot := range slices.Sorted(maps.Keys(jobs)) {
		if jobs[slot] > max(j.ranges[slot], 1) {
			violate(harness.SlotTwice, "the slot %s has %d jobs", slot, jobs[slot])
		}
	}
	for _, slot := range slices.Sorted(maps.Keys(j.owed)) {
		if jobs[slot] == 0 {
			violate(harness.SlotLost, "the missed slot %s has no job after its back-fill", slot)
		}
	}

	for _, a := range j.answers {
		if !j.fits(a) {
			violate(harness.SlotLost, "the back-fill of %q named the jobs %q, which did not come so", a.slots, a.ids)
		}
	}
	if enqueued != len(j.slotOf) {
		violate(harness.LostJob, "its queue has taken %d jobs, and %d came", enqueued, len(j.slotOf))
	}
	return found
}

// fits reports whether the jobs of an answer came, each for a slot of its range, in their order. mu is held.
func (j *backfillJudge) fits(a backfillAnswer) bool {
	left := a.slots
	for _, id := range a.ids {
		place := slices.Index(left, j.slotOf[id])
		if place < 0 {
			return false
		}
		left = left[place+1:]
	}
	return !a.isWhole || len(a.ids) == len(a.slots)
}

func TestBackfillJudge(t *testing.T) {
	t.Parallel()
	slots := []time.Time{longAgo, longAgo.Add(time.Second)}
	first, second := slotText(slots[0]), slotText(slots[1])
	for name, c := range map[string]struct {
		then func(*backfillJudge) // after the jobs a and b have come, one for each slot
		want harness.Kind         // "": none
	}{
		"all is well":  {func(j *backfillJudge) { j.answered(slots, []string{"b"}); j.owe(slots) }, ""},
		"a second job": {func(j *backfillJudge) { j.delivered("b", first) }, harness.SlotTwice},
		"a range twice": {func(j *backfillJudge) {
			j.asked(slots)
			j.asked(slots)
			j.delivered("a", second)
		}, ""},
		"an owed slot":    {func(j *backfillJudge) { j.owe([]time.Time{longAgo.Add(time.Hour)}) }, harness.SlotLost},
		"an unknown id":   {func(j *backfillJudge) { j.answered(slots, []string{"c"}) }, harness.SlotLost},
		"a wrong order":   {func(j *backfillJudge) { j.rangeAccepted(slots, []string{"b", "a"}) }, harness.SlotLost},
		"half of a range": {func(j *backfillJudge) { j.rangeAccepted(slots, []string{"a"}) }, harness.SlotLost},
	} {
		j := newBackfillJudge("report")
		j.delivered("a", first)
		j.delivered("b", second)
		c.then(j)

		var got harness.Kind
		for _, v := range j.verdict(2) {
			got += v.Kind
		}
		if got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}
