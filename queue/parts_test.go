package queue

import (
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/buckets/bucketstest"
	"pogod/queue/internal/handles"
	"pogod/queue/internal/timeline"
)

// bench has what the parts of one queue share, for tests that build no State.
type bench struct {
	*testing.T
	env      *Env
	buckets  buckets.Set
	gauges   Gauges
	def      Definition
	timeline timeline.Timeline
	records  records
}

func newBench(t *testing.T, def Definition) *bench {
	b := &bench{T: t, buckets: buckets.Of(1, "q"), def: def}
	b.env = &Env{
		Tx: bucketstest.Tx(t), Now: 1_000_000, Counter: new(uint64), Budget: EntryBudget,
		Features: command.At(command.MaxLevel()), Live: func(session uint64) bool { return session == 1 },
	}
	b.records = newRecords(&b.buckets, &b.gauges, new(handles.Index), new(newestReady))
	return b
}

func (b *bench) ok(errs ...error) {
	b.Helper()
	bucketstest.OK(b.T, errs...)
}

// job returns a new one, whose payload is its name in expectJobs.
func (b *bench) job(payload string, o command.Options) *Job {
	return &Job{ID: command.JobID{Millis: b.env.Now, Seq: b.env.next()}, Payload: []byte(payload), options: &o}
}

func (b *bench) add(j *Job, state JobState, place uint64) Record {
	b.Helper()
	key, err := b.records.add(b.env.Tx, j, state, place)
	b.ok(err)
	return Record{j, key}
}

// expectJobs returns a check that jobs have these payloads, which spaces divide.
func (b *bench) expectJobs(want string) func([]Record, error) {
	return func(found []Record, err error) {
		b.Helper()
		var got []string
		for _, r := range found {
			got = append(got, string(r.Payload))
		}
		if err != nil || strings.Join(got, " ") != want {
			b.Errorf("the jobs are %q, want %q: %v", got, want, err)
		}
	}
}
