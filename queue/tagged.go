package queue

import (
	"slices"

	"pogod/internal/command"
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
func (rd *Reader) Tagged(tx *storage.Tx, queues []string, tag string) (best Sighting, err error) {
	hasReserved := false
	for _, name := range queues {
		q := rd.queues.byName[name]
		if q == nil {
			continue
		}
		hasReserved = hasReserved || q.gauges.Reserved > 0

		for _, state := range recordStates {
			seen, err := q.records.tagged(tx, state, tag)
			if err != nil {
				return Sighting{}, err
			}
			best = best.Or(seen)
		}
	}
	if !hasReserved {
		return best, nil
	}

	for j := range rd.leases.all() { // they have no index
		if slices.Contains(j.Options().Tags, tag) {
			best = best.Or(Sighting{Queue: j.queue.name, ID: j.ID, State: IsReserved, order: j.ID.Seq})
		}
	}
	return best, nil
}
