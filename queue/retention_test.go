package queue

import (
	"errors"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
)

type retained struct {
	*bench
	retention
}

func newRetained(t *testing.T, def Definition) *retained {
	b := &retained{bench: newBench(t, def)}
	b.attach(&b.buckets, &b.bench.def, &b.bench.gauges, &b.bench.records, &b.bench.timeline)
	return b
}

// end stores jobs that end a second apart. The first letter of each is its name.
func (b *retained) end(state JobState, payloads string) {
	for payload := range strings.FieldsSeq(payloads) {
		b.env.Now += 1000
		j := b.job(payload, command.Options{Name: payload[:1]})
		j.EndedAt = b.env.Now
		b.ok(b.added(b.env.Tx, b.add(j, state, b.env.next())))
	}
}

func (b *retained) drop(all []Record, err error) ([]Record, error) {
	for _, r := range all {
		err = errors.Join(err, b.bench.records.delete(b.env.Tx, r), b.removed(b.env.Tx, r))
	}
	return all, errors.Join(err, b.refresh(b.env.Tx))
}

func TestRetentionDropsTheOldestOrAFloodsOwnJobs(t *testing.T) {
	t.Parallel()
	b := newRetained(t, Definition{MaxCompleted: 2})
	b.end(IsCompleted, "rare f1 f2 f3")
	b.expectJobs("rare f1")(b.oldestToDrop(b.env.allow(10)))

	b.bench.def.MaxCompletedBytes = 1 << 20
	b.ok(b.catchUp(b.env.allow(10)))
	for _, want := range []string{"f1", "f2"} {
		if b.due() != 0 {
			t.Error("no Tick is due before", want)
		}
		next, err := b.nextToDrop(b.env)
		b.expectJobs(want)(b.drop([]Record{next}, err))
	}

	b.bench.def.RetainCompleted = 10 * time.Second
	b.env.Now = b.due()
	b.expectJobs("rare")(b.drop(b.oldestToDrop(b.env.allow(10))))
	if later := b.due() - b.env.Now; later != 3000 {
		t.Errorf("the last job is due in %d ms", later)
	}
}

func TestRetentionSparesAFailedJobWhileItIsNeeded(t *testing.T) {
	t.Parallel()
	b := newRetained(t, Definition{MaxFailed: 1, RetainFailed: time.Minute})
	b.end(IsFailed, "a needed b c")
	isNeeded := func(j *Job) (bool, error) { return string(j.Payload) == "needed", nil }
	b.expectJobs("a b")(b.drop(b.failedToDrop(b.env.allow(10), isNeeded)))
	if later := b.due() - b.env.Now; later != 60_000 {
		t.Errorf("the last job is due in %d ms", later)
	}

	spared, err := b.bench.records.first(b.env.Tx, IsFailed, nil)
	b.ok(err)
	if goes, err := b.unspare(b.env, spared); !goes || err != nil || !b.isSpared(spared) {
		t.Error(goes, err)
	}
	b.expectJobs("needed")(b.drop([]Record{spared}, nil))
	b.ok(b.check(b.env.Tx, &retentionCensus{}))
}
