package queue

import (
	"slices"

	"pogod/storage"
)

// Vitals are the few figures that show whether a queue is in trouble.
type Vitals struct {
	Name        string
	Paused      bool
	Ready       uint64
	FailedTotal uint64
	Heads       []Head // of each priority that has ready jobs; none while the queue is paused
}

// Head is the first ready job of a priority. A job does not store when it became ready, but its place tells the order.
type Head struct {
	NotBefore int64  // its push, or the end of its last attempt, in unix milliseconds
	Place     uint64 // the state's counter when it became ready after a delay or a release; 0: it had neither
}

// Vitals lists the queues that are paused, have ready jobs, or ever had a failure, without the queues of runs.
func (c *Client) Vitals() (all []Vitals, err error) {
	for names := range slices.Chunk(c.reader.Queues().Names(), seenAtOnce) {
		err := c.reader.Inspect(func(s *State, tx *storage.Tx) error {
			for _, name := range names {
				q := s.queues.byName[name]
				if q == nil || holdsRuns(name) || !q.paused && q.gauges.Ready == 0 && q.counters.FailedTotal == 0 {
					continue
				}
				heads, err := q.firstOfEachPriority(tx)
				if err != nil {
					return err
				}
				all = append(all, Vitals{name, q.paused, q.gauges.Ready, q.counters.FailedTotal, heads})
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}

func (q *queueState) firstOfEachPriority(tx *storage.Tx) (heads []Head, err error) {
	for from := []byte{0}; from != nil && err == nil && !q.paused; {
		var next []byte
		err = q.scan(tx, IsReady, from, func(r record) bool {
			head := Head{NotBefore: r.ID.Millis}
			if n := len(r.History); n > 0 {
				head.NotBefore = r.History[n-1].EndedAt
			}
			if r.placeKept() {
				head.Place = r.place()
			}
			heads, next = append(heads, head), []byte{r.key[0] + 1}
			return false
		})
		from = next
	}
	return heads, err
}
