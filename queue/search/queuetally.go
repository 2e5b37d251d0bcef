package search

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"pogod/queue"
	"pogod/storage"
)

// queueTally is the tally of one queue.
type queueTally struct {
	id    uint32
	name  string
	jobs  []talliedJob // by place
	kinds map[kindKey]*kind

	failedTotal uint64 // the queue's counter when all new jobs were last read
	swept       uint64 // the place from which the search for removed jobs goes on
}

type talliedJob struct {
	place   uint64
	endedAt int64
	kind    *kind
}

// kindKey is zero for the jobs beyond maxKinds.
type kindKey struct {
	name, reason string
	isDeadLetter bool
}

// kind is the jobs of a queue that have one name and one key. Its shape also covers jobs that are gone.
type kind struct {
	alike
	name         string
	isDeadLetter bool
}

// within yields each kind with those of its jobs that failed at the times of a filter.
func (q *queueTally) within(f *queue.Filter) iter.Seq2[*kind, *alike] {
	if f.Since == 0 && f.Before == 0 {
		return func(yield func(*kind, *alike) bool) {
			for _, k := range q.kinds {
				if !yield(k, &k.alike) {
					return
				}
			}
		}
	}

	parts := map[*kind]*alike{}
	for _, j := range q.jobs {
		if !f.MatchesTime(j.endedAt, j.endedAt) {
			continue
		}
		part := parts[j.kind]
		if part == nil {
			part = new(j.kind.alike)
			part.Count = 0
			parts[j.kind] = part
		}
		part.add(1, j.endedAt, j.endedAt)
	}
	return maps.All(parts)
}

// sweep forgets up to gone jobs that the queue no longer has. It reads only keys, and stops at the last of them. Most
// often they are the oldest.
func (q *queueTally) sweep(tx *storage.Tx, gone int, over func() bool) error {
	byPlace := func(j talliedJob, place uint64) int { return cmp.Compare(j.place, place) }
	kept, _ := slices.BinarySearchFunc(q.jobs, q.swept, byPlace)
	next := kept

	w := queue.Walker{State: queue.IsFailed}
	err := w.Open(tx, q.id, queue.Position{Place: q.swept})
	for err == nil && next < len(q.jobs) && next-kept < gone && !over() {
		j := q.jobs[next]
		next++
		if w.Key() != nil && w.Place() == j.place {
			q.jobs[kept] = j
			kept++
			err = w.Next()
		}
	}

	q.swept = 0
	if next < len(q.jobs) && next-kept < gone {
		q.swept = q.jobs[next].place
	}
	if next > kept {
		q.jobs = slices.Delete(q.jobs, kept, next)
		q.addUp()
	}
	return err
}

// addUp computes the kinds anew from the jobs.
func (q *queueTally) addUp() {
	for _, k := range q.kinds {
		k.Count = 0
	}
	for _, j := range q.jobs {
		j.kind.add(1, j.endedAt, j.endedAt)
	}
	maps.DeleteFunc(q.kinds, func(_ kindKey, k *kind) bool { return k.Count == 0 })
}
