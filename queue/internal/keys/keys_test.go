package keys

import (
	"errors"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/buckets/bucketstest"
	"pogod/queue/internal/entry"
	"pogod/queue/internal/timeline"
)

type fixture struct {
	*testing.T
	Set
	env      entry.Env
	timeline timeline.Timeline

	remembered, failed uint64
}

func newFixture(t *testing.T) *fixture {
	f := &fixture{T: t, env: entry.Env{Tx: bucketstest.Tx(t), Now: 1000, Features: command.At(command.MaxLevel())}}
	f.Attach(new(buckets.Of(1, "q")), &f.timeline, &f.remembered, &f.failed)
	return f
}

func (f *fixture) expect(want command.JobID) func(Claim, error) {
	return func(got Claim, err error) {
		f.Helper()
		if err != nil || got.Job != want {
			f.Errorf("the key leads to %s, not to %s: %v", got.Job, want, err)
		}
	}
}

var first, second, none = command.JobID{Millis: 1000, Seq: 1}, command.JobID{Millis: 2000, Seq: 2}, command.JobID{}

func TestAJobFreesOnlyTheKeyThatItStillHas(t *testing.T) {
	t.Parallel()
	f, o := newFixture(t), &command.Options{UniqueKey: "k", UniqueFor: time.Second}
	bucketstest.OK(t, f.Take(f.env, first, o))
	f.expect(first)(f.Holder(f.env, o, none))

	f.expect(none)(f.Holder(f.env, o, first))
	bucketstest.OK(t, f.HandOver(f.env, first, o, &command.Options{UniqueKey: "another"}))

	f.env.Now = 2000
	f.expect(none)(f.Holder(f.env, o, none))
	f.expect(first)(f.LastHolder(f.env.Tx, "k"))

	bucketstest.OK(t, f.Take(f.env, second, o), f.Free(f.env, first, o))
	f.expect(second)(f.Holder(f.env, o, none))
	if err := f.NewCensus(f.env.Tx).Compare(); !errors.Is(err, buckets.ErrInconsistent) {
		t.Error("a key without a job:", err)
	}

	bucketstest.OK(t, f.Free(f.env, second, o), f.NewCensus(f.env.Tx).Compare())
}

func TestAKeyLeadsToAFailedJobUntilTheNextTakesIt(t *testing.T) {
	t.Parallel()
	for _, level := range []uint64{3, 4} {
		f, o := newFixture(t), &command.Options{UniqueKey: "k"}
		f.env.Features = command.At(level)
		bucketstest.OK(t, f.Take(f.env, first, o))
		trace, err := f.Fail(f.env, first, o)
		failed := Failed{first, o, buckets.Pair(1, 1), trace}
		bucketstest.OK(t, err, f.Free(f.env, first, o), f.AddFailed(f.env.Tx, failed))
		f.failed++
		f.expect(none)(f.Holder(f.env, o, none))
		f.expect(first)(f.LastHolder(f.env.Tx, "k"))

		f.env.Features = command.At(4)
		bucketstest.OK(t, f.Take(f.env, second, o), f.Free(f.env, second, o))
		f.expect(none)(f.LastHolder(f.env.Tx, "k"))
		c := f.NewCensus(f.env.Tx)
		bucketstest.OK(t, c.CountFailed(failed), c.Compare())
	}
}

func TestIdempotencyKeysExpireInPortionsAndMoveWithALeap(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	for _, key := range []string{"a", "b"} {
		bucketstest.OK(t, f.RememberPush(f.env, key, command.Result{Job: first}))
	}
	f.timeline.BeginEntry(command.MayLag, 1, first.Seq, 0)
	bucketstest.OK(t, f.RememberPush(f.env, "lagged", command.Result{Job: second}))
	f.timeline.Leap(second.Seq, 60_000)

	for _, left := range []uint64{2, 1, 1} {
		f.env.Now = f.Due()
		bucketstest.OK(t, f.Expire(f.env, bucketstest.Quota(1)), f.NewCensus(f.env.Tx).Compare())
		if f.remembered != left {
			t.Fatalf("%d keys are left, want %d", f.remembered, left)
		}
	}
	f.expect(none)(f.EarlierPush(f.env.Tx, "a"))
	f.expect(second)(f.EarlierPush(f.env.Tx, "lagged"))
	if later := f.Due() - f.env.Now; later < 60_000 {
		t.Errorf("the last key is due in %d ms", later)
	}
}

func TestOnlyTheSameKeyInTheSameQueueKeepsAJobOfABatchOut(t *testing.T) {
	t.Parallel()
	b := Batch{}
	for i, job := range []struct {
		queue, key string
		isKeptOut  bool
	}{{"a", "", false}, {"a", "", false}, {"a", "k", false}, {"b", "k", false}, {"a", "k", true}} {
		if b.Add(job.queue, &command.Options{UniqueKey: job.key}) != job.isKeptOut {
			t.Errorf("job %d: %v", i, b)
		}
	}
}
