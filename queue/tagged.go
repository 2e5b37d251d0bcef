package queue

import (
	"cmp"
	"encoding/binary"
	"math"
	"slices"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// Sighting is where a job was seen. The zero value means nowhere.
type Sighting struct {
	Queue string
	ID    command.JobID
	State JobState
	Size  int // of its result

	order uint64 // the state's counter at its end, or else at its push
}

// Or returns the one that says more about what jobs with a tag do now: a job that has not ended, or else the later one.
func (a Sighting) Or(b Sighting) Sighting {
	prefersB := b.order > a.order
	if a.Queue != "" && b.Queue != "" && a.State.Ended() != b.State.Ended() {
		prefersB = a.State.Ended()
	}

	if prefersB {
		return b
	}
	return a
}

// Tagged looks for a job with a tag in these queues. Sighting.Or chooses among several.
func (s *State) Tagged(tx *storage.Tx, queues []string, tag string) (best Sighting, err error) {
	hasReserved := false
	for _, name := range queues {
		q := s.queues.byName[name]
		if q == nil {
			continue
		}
		hasReserved = hasReserved || q.gauges.Reserved > 0

		for _, state := range recordStates {
			seen, err := q.tagged(tx, state, tag)
			if err != nil {
				return Sighting{}, err
			}
			best = best.Or(seen)
		}
	}
	if !hasReserved {
		return best, nil
	}

	for j := range s.leases.all() { // they have no index
		if slices.Contains(j.Options().Tags, tag) {
			best = best.Or(Sighting{Queue: j.queue.name, ID: j.ID, State: IsReserved, order: j.ID.Seq})
		}
	}
	return best, nil
}

// tagged returns the first job with a tag in the list of a state.
func (q *queueState) tagged(tx *storage.Tx, state JobState, tag string) (Sighting, error) {
	if q.gauges.In(state) == 0 {
		return Sighting{}, nil
	}
	prefix := tagPrefix(tag, state)
	entry, err := q.buckets.First(tx, tagIndex, prefix, prefix)
	if entry != nil && state.Ended() {
		entry, err = q.lastEnded(tx, prefix, entry)
	}
	if entry == nil || err != nil {
		return Sighting{}, err
	}

	key := entry[len(prefix):]
	value, err := q.buckets.Get(tx, bucketsOf[state].jobs, key)
	if value == nil {
		return Sighting{}, cmp.Or(err, q.buckets.Lacks("a job with the tag "+tag))
	}
	r, err := readRecord(state, key, value)
	if err != nil {
		return Sighting{}, err
	}

	seen := Sighting{Queue: q.name, ID: r.ID, State: state, Size: len(r.Result), order: r.ID.Seq}
	if state.Ended() {
		seen.order = r.Place()
	}
	return seen, nil
}

// lastEnded returns the last entry of the tags with a prefix, given the first. It bisects their places, because a cursor
// of the write transaction cannot go backwards.
func (q *queueState) lastEnded(tx *storage.Tx, prefix, entry []byte) ([]byte, error) {
	low, high := binary.BigEndian.Uint64(entry[len(prefix):]), uint64(math.MaxUint64)
	for try := low + 1; low+1 < high; try = low + (high-low)/2 { // mostly there is only one
		later, err := q.buckets.First(tx, tagIndex, prefix, slices.Concat(prefix, buckets.Number(try)))
		switch {
		case err != nil:
			return nil, err
		case later == nil:
			high = try
		default:
			entry = later
			low = binary.BigEndian.Uint64(entry[len(prefix):])
		}
	}
	return entry, nil
}
