package faults_test

import (
	"net/url"

	"pogod/cluster_test/harness"
)

// The missed slots of the story, and how they are checked. They are those of the schedule "refused", whose queue
// "narrow" holds one job.

// missedSlots returns those that have no job yet.
func missedSlots(n *harness.Node) (slots []string) {
	n.T.Helper()
	for _, slot := range askAPI(n, "GET", "schedules/refused/missed", "")["slots"].([]any) {
		slots = append(slots, slot.(string))
	}
	return slots
}

// fillMissed returns the ids of the jobs that it has pushed.
func fillMissed(n *harness.Node, from, to string) []any {
	n.T.Helper()
	within := url.Values{"from": {from}, "to": {to}}
	return askAPI(n, "POST", "schedules/refused/backfill-missed?"+within.Encode(), "")["ids"].([]any)
}

// halfFilled leaves a row of missed slots, of which the first has got its job.
func (s *story) halfFilled() {
	s.link.must(1, ackFrame(s.link.take("narrow")))
	s.Missed = missedSlots(s.Node)
	if ids := fillMissed(s.Node, s.Missed[0], s.Missed[0]); len(ids) != 1 {
		s.T.Fatalf("one missed slot has got the jobs %v", ids)
	}
}

// backfillGoesOn checks that only the second missed slot gets a job, and only once. "narrow" must be empty.
func (o *opening) backfillGoesOn(n *harness.Node) {
	if o.Missed == nil {
		return
	}
	for _, difference := range differences("the missed slots", asJSON(o.Missed[1:]), asJSON(missedSlots(n))) {
		o.T.Error(difference)
	}

	ids := fillMissed(n, o.Missed[0], o.Missed[1])
	if len(ids) != 1 {
		o.T.Fatalf("one missed slot has got the jobs %v", ids)
	}
	askAPI(n, "DELETE", jobPath("narrow", ids[0].(string)), "")
	if again := fillMissed(n, o.Missed[0], o.Missed[1]); len(again) > 0 {
		o.T.Errorf("the repeated back-fill has pushed %v", again)
	}
}
