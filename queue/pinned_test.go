package queue

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/pinned"
	"pogod/queue/internal/buckets"
)

// wholeJob is a job with what it points to.
type wholeJob struct {
	job     Job
	options command.Options
	queue   uint32
}

func (w *wholeJob) encode() []byte {
	j := w.job
	j.options, j.queue, j.stored = &w.options, &queueHeader{id: w.queue}, true
	return j.encode()
}

func decodeWholeJob(b []byte) (*wholeJob, error) {
	j, queue, err := decodeJob(b)
	if err != nil {
		return nil, err
	}
	return &wholeJob{*j, *j.Options(), uint32(queue)}, nil
}

func TestPinnedRecords(t *testing.T) {
	t.Parallel()
	pinned.Record(t, "job", (*wholeJob).encode, decodeWholeJob)
	pinned.Record(t, "queue", (*queueState).encode, decodeQueueState)
	pinned.Record(t, "trail", (*Trail).encode, decodeTrail)
	pinned.Record(t, "step", (*Step).encode, func(b []byte) (*Step, error) { return decodeStep(StepKey{}, b) })

	pinned.Record(t, "queue-settings", (*State).encodeSettings, func(b []byte) (*State, error) {
		s := &State{}
		queues, err := s.decodeSettings(b)
		s.queues.all = make([]*queueState, queues)
		return s, err
	})

	pinned.Record(t, "waiting-notices", (*waitingDeadLetters).encode, decodeWaitingDeadLetters)

	encode := func(d *Definitions) []byte {
		b, _ := d.Encode()
		return b
	}
	pinned.Record(t, "definitions", encode, func(b []byte) (*Definitions, error) {
		d, err := DecodeDefinitions(b)
		return &d, err
	})
}

// Where a job is found: the buckets of a queue, and the layout of their keys.
func TestPinnedPlaces(t *testing.T) {
	t.Parallel()
	var named []string
	for name, b := range map[string]buckets.Name{
		"tags": tagIndex, "expiry": expiryIndex, "trails": trailRecords, "ids of replaced jobs": earlierIDs,
		"steps": stepRecords,
	} {
		named = append(named, fmt.Sprintf("%q has %s", b, name))
	}
	for _, name := range buckets.Declared() {
		named = append(named, fmt.Sprintf("%q", name))
	}

	j := &Job{ID: command.JobID{Millis: 1, Seq: 2}, options: &command.Options{Expires: 3 * time.Millisecond}}
	keys := []string{fmt.Sprintf("expiry [%x]", j.expiryKey()), fmt.Sprintf("number [%x]", buckets.Number(2))}
	keys = append(keys, fmt.Sprintf("step [%x]", steps{job: j}.key(StepKey{SleepStep, "x"})))
	keys = append(keys, fmt.Sprintf("successor [%x]", recordKey(IsDelayed, 0, forPredecessor, 2)),
		fmt.Sprintf("job of a paused name [%x]", recordKey(IsDelayed, 0, placeInPause(3, j.rank()), 2)))
	for _, state := range recordStates {
		in := bucketsOf[state]
		named = append(named, fmt.Sprintf("%q has %s jobs", in.jobs, state),
			fmt.Sprintf("%q has places of %s jobs", in.places, state))
		keys = append(keys, fmt.Sprintf("%s job [%x]", state, recordKey(state, j.rank(), 1, 2)),
			fmt.Sprintf("tag of %s job [%x]", state, tagPrefix("x", state)))
	}

	pinned.Formats.Check(t, "queue-bucket", named)
	pinned.Formats.Check(t, "queue-key", keys)
}

func TestPinnedWords(t *testing.T) {
	t.Parallel()
	pinned.Offered.Check(t, "job-state", stateNames[:])
	pinned.Offered.Check(t, "attempt-outcome", slices.Collect(maps.Values(outcomeNames)))
	pinned.Offered.Check(t, "step-kind", slices.Collect(maps.Values(stepKindNames)))
}
