package queue

import (
	"errors"
	"testing"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/families"
)

func TestStepsKeepTheirTotalsAndARestartOnlyTheSignals(t *testing.T) {
	t.Parallel()
	b := newBench(t, Definition{})
	j := b.job("x", command.Options{})
	ss := steps{&b.buckets, &b.gauges.Bytes, new(families.Set), b.env.Tx, j}
	check := func() error {
		var expected buckets.Expected
		return errors.Join(ss.expect(&expected, nil), compareSteps(b.env.Tx, &b.buckets, &expected))
	}

	for i, key := range []StepKey{{SignalStep, "paid"}, {WorkStep, "mail"}} {
		b.ok(ss.put(nil, &Step{StepKey: key, Result: "1", EndedAt: 1, order: uint64(i)}), check())
	}
	if all, err := ss.all(); err != nil || all[0].Name != "paid" || j.Kept != (StepTotals{Count: 2, Bytes: 10}) {
		t.Errorf("%+v, %+v, %v", all, j.Kept, err)
	}

	b.ok(ss.dropAllButSignals(b.env.Features), check())
	if kept, err := ss.find(StepKey{SignalStep, "paid"}); kept == nil || j.Kept.Count != 1 {
		t.Errorf("%+v, %v", j.Kept, err)
	}
	b.ok(ss.dropAll(), check())
}

func TestTrailsLeadFromEachEarlierIDUntilTheyAreDropped(t *testing.T) {
	t.Parallel()
	b := newBench(t, Definition{})
	ts := trails{&b.buckets, &b.gauges.Trails, b.env.Tx}
	jobs := []*Job{b.job("x", command.Options{})}
	for i := range 3 {
		trail, err := ts.extend(jobs[i], jobs[i].asEarlier(), command.At(command.MaxLevel()))
		b.ok(err)
		next := b.job("x", command.Options{})
		next.First, next.trailWeight, trail.Newest = jobs[0].ID, trail.weight(), next.ID
		b.ok(ts.store(trail))
		jobs = append(jobs, next)
	}

	for _, j := range jobs {
		if id, err := ts.newest(j.ID); err != nil || id != jobs[3].ID {
			t.Errorf("%s leads to %s: %v", j.ID, id, err)
		}
	}
	var expected buckets.Expected
	b.ok(ts.expect(&expected, jobs[3]), ts.compare(&expected))
	if b.ok(ts.drop(jobs[3]), ts.compare(new(buckets.Expected))); b.gauges.Trails != 0 {
		t.Error(b.gauges.Trails)
	}
}
