package queue

import (
	"pogod/storage"
)

// Vitals are the few figures that show whether a queue is in trouble.
type Vitals struct {
	Name        string
	Paused      bool
	PausedNames []string // nobody may change the list
	Ready       uint64
	FailedTotal uint64
	WaitsFor    Wait
	Heads       []Head // of each priority that has ready jobs; none while the queue is paused
}

// Head is a ready job at the front of a priority, among those with a group or those without. Below the rule
// DelayEndsKept a job does not store when its delay ended, but its place tells the order.
type Head struct {
	Name      string
	NotBefore int64  // as Job.ReadySince returns it
	Place     uint64 // the state's counter when it became ready after a delay or a release; 0: it had neither
}

// AppendVitals appends those of these queues that have a pause, have ready jobs, or ever had a failure. It leaves out
// the queues of runs.
func (rd *Reader) AppendVitals(all []Vitals, tx *storage.Tx, names []string, now int64) ([]Vitals, error) {
	for _, name := range names {
		q := rd.queues.byName[name]
		if q == nil || HoldsRuns(name) {
			continue
		}
		v := Vitals{Name: name, Ready: q.gauges.Ready, FailedTotal: q.counters.FailedTotal}
		v.Paused, v.PausedNames = q.limiter.isPaused(), q.pauses.Names()
		if !v.Paused && len(v.PausedNames) == 0 && v.Ready == 0 && v.FailedTotal == 0 {
			continue
		}

		heads, err := q.firstOfEachPriority(tx)
		if err != nil {
			return nil, err
		}
		v.WaitsFor, v.Heads = q.limiter.waitsFor(now), heads
		all = append(all, v)
	}
	return all, nil
}

func (q *queueState) firstOfEachPriority(tx *storage.Tx) (heads []Head, err error) {
	if q.limiter.isPaused() {
		return nil, nil
	}
	err = q.records.frontOfEachLane(tx, q.groups.Ready() > 0, func(r Record, _ int) {
		head := Head{Name: r.Name(), NotBefore: r.ReadySince()}
		if r.placeKept() {
			head.Place = r.Place()
		}
		heads = append(heads, head)
	})
	return heads, err
}
