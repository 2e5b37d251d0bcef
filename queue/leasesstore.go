package queue

import (
	"slices"

	"pogod/queue/internal/buckets"
	"pogod/storage"
)

var reservedBucket = buckets.Shared("reserved")

// load reads what flush wrote. attach gives each job the queue with that number.
func (l *leases) load(tx *storage.Tx, live func(session uint64) bool, attach func(j *Job, queue uint64) error) error {
	err := tx.Each(reservedBucket, func(_, v []byte) error {
		j, queue, err := decodeJob(v)
		if err != nil {
			return err
		}

		j.State = IsReserved
		j.stored = true
		j.keepSmallPayload()
		j.shelve()
		j.ReservedAt += l.timeline.Moved()
		l.setDeadline(j, j.Deadline+l.timeline.Moved())
		l.bySeq[j.ID.Seq] = j
		return attach(j, queue)
	})

	for _, j := range slices.SortedFunc(l.all(), byLease) {
		l.assign(j)
		l.hasOrphans = l.hasOrphans || !j.IsRemote() && !live(j.Session)
	}
	return err
}

// unwrittenBytes is how many bytes of jobs the next flush will write.
func (l *leases) unwrittenBytes() int { return l.unwritten }

// flush brings the stored reserved jobs up to date. Most jobs are reserved
// and acked between two commits and never get here.
func (l *leases) flush(tx *storage.Tx) error {
	b, err := tx.Bucket(reservedBucket)
	if err != nil {
		return err
	}

	var fresh []*Job
	for _, j := range l.bySeq {
		if !j.stored {
			fresh = append(fresh, j)
		}
	}
	slices.SortFunc(fresh, bySeq)
	for _, j := range fresh { // before their old records are deleted
		if err := j.unshelve(tx); err != nil {
			return err
		}
	}

	for _, seq := range l.dropped {
		if err := b.Delete(buckets.Number(seq)); err != nil {
			return err
		}
	}
	l.dropped = l.dropped[:0]

	for _, j := range fresh {
		j.stored = true
		stored := *j
		j.shelve()
		stored.ReservedAt -= l.timeline.Moved()
		stored.Deadline -= l.timeline.Moved()
		if err := b.Put(buckets.Number(j.ID.Seq), stored.encode()); err != nil {
			return err
		}
	}
	l.unwritten = 0
	return nil
}
