package queue

import (
	"cmp"
	"iter"
	"maps"
	"math"
	"slices"

	"pogod/internal/command"
	"pogod/queue/internal/timeline"
)

// leases has the reserved jobs of all queues, and knows whose they are and when they end. They are in memory, and each
// flush stores those that are new or have changed. It owns this shared bucket:
//
//	reserved  seq (8)  the job, with its queue
//
// Stored times are steady, so that jobs, which may be large, need not be rewritten when cluster time is set.
type leases struct {
	timeline *timeline.Timeline

	bySeq     map[uint64]*Job
	bySession map[uint64]*leaseList // the same jobs, but for the remote ones
	remote    RemoteLeases

	dropped   []uint64 // jobs that are stored as reserved and no longer are
	unwritten int      // bytes of the jobs that the next flush writes

	firstDeadline int64 // a lower bound: no lease expires earlier
	hasOrphans    bool  // a session ended and some of its jobs are still reserved
}

func newLeases(t *timeline.Timeline) leases {
	return leases{
		timeline: t, bySeq: map[uint64]*Job{}, bySession: map[uint64]*leaseList{},
		remote: RemoteLeases{byLease: map[uint64]*Job{}}, firstDeadline: math.MaxInt64,
	}
}

// all yields the jobs in a random order, on which no result may depend. The caller may remove them meanwhile.
func (l *leases) all() iter.Seq[*Job] { return maps.Values(l.bySeq) }

// find returns the reserved job with an id, or nil.
func (l *leases) find(id command.JobID) *Job {
	if j := l.bySeq[id.Seq]; j != nil && j.ID == id {
		return j
	}
	return nil
}

// held returns the job with that lease. It fails with ErrNotHeld.
func (l *leases) held(id command.JobID, lease uint64) (*Job, error) {
	if j := l.find(id); j != nil && j.Lease == lease {
		return j, nil
	}
	return nil, ErrNotHeld
}

// ofSession appends the deliveries of a session to buf, oldest lease first.
func (l *leases) ofSession(buf []Delivery, session uint64) []Delivery {
	if list := l.bySession[session]; list != nil {
		return list.appendTo(buf)
	}
	return buf
}

// ofRemoteWorkers returns the leases that belong to no session.
func (l *leases) ofRemoteWorkers() *RemoteLeases { return &l.remote }

// beginCommand forgets which remote leases the last command has ended.
func (l *leases) beginCommand() {
	l.remote.ended, l.remote.takenFrom = l.remote.ended[:0], l.remote.takenFrom[:0]
}

// add adds a job that has just got its lease. assign must follow.
func (l *leases) add(j *Job) {
	l.bySeq[j.ID.Seq] = j
	l.unwritten += j.PayloadSize()
	l.firstDeadline = min(l.firstDeadline, j.Deadline)
}

// assign gives a job to its remote worker, or else to its session.
func (l *leases) assign(j *Job) {
	if j.leaseList != nil { // it was a session's
		j.leaseList.drop(j)
	}
	if j.IsRemote() {
		l.remote.add(j)
		return
	}

	list := l.bySession[j.Session]
	if list == nil {
		list = &leaseList{}
		l.bySession[j.Session] = list
	}
	list.add(j)
}

// setDeadline is for a job that is new, or that the caller rewrites.
func (l *leases) setDeadline(j *Job, at int64) {
	j.Deadline = at
	l.firstDeadline = min(l.firstDeadline, at)
}

// replacePayload is for a job that is being settled, and whose payload is not shelved.
func (l *leases) replacePayload(j *Job, payload []byte) {
	if !j.stored {
		l.unwritten += len(payload) - len(j.Payload)
	}
	if j.IsRemote() {
		l.remote.bytes += len(payload) - len(j.Payload)
	}
	j.Payload = payload
}

// rewrite makes the next flush store a job that has changed.
func (l *leases) rewrite(j *Job) {
	if j.stored {
		l.dropped = append(l.dropped, j.ID.Seq)
		l.unwritten += j.PayloadSize()
		j.stored = false
	}
}

// remove ends a job's lease.
func (l *leases) remove(j *Job) {
	delete(l.bySeq, j.ID.Seq)
	j.leaseList.drop(j)
	if j.IsRemote() {
		l.remote.end(j)
	}
	if j.stored {
		l.dropped = append(l.dropped, j.ID.Seq)
		j.stored = false
	} else {
		l.unwritten -= j.PayloadSize()
	}

	j.Reservation = Reservation{}
	if len(l.bySeq) == 0 {
		l.firstDeadline = math.MaxInt64 // so that an idle queue needs no Tick for jobs that were acked long ago
	}
}

// move shifts all leases when cluster time was set forward or back.
func (l *leases) move(millis int64) {
	l.firstDeadline = math.MaxInt64
	for _, j := range l.bySeq {
		j.ReservedAt += millis
		l.setDeadline(j, j.Deadline+millis)
	}
}

// due returns when a Tick must free a job, at the earliest. 0 means now.
func (l *leases) due() int64 {
	if l.hasOrphans {
		return 0
	}
	return l.firstDeadline
}

// sessionEnded has the next freeOrphans look for its jobs.
func (l *leases) sessionEnded() { l.hasOrphans = true }

// freeOrphans calls free for the jobs whose session is not live, in the order of their numbers, until a is spent.
func (l *leases) freeOrphans(a *allowance, free func(*Job) error) error {
	if !l.hasOrphans {
		return nil
	}

	var orphans []*Job
	for session, list := range l.bySession {
		if a.env.Live(session) {
			continue
		}
		for j := list.first; j != nil; j = j.after {
			orphans = append(orphans, j)
		}
		if list.first == nil {
			delete(l.bySession, session)
		}
	}

	slices.SortFunc(orphans, bySeq)
	l.hasOrphans = false
	for _, j := range orphans {
		if a.Spent() {
			l.hasOrphans = true
			break
		}
		a.take(j)
		if err := free(j); err != nil {
			return err
		}
	}
	return nil
}

// freeLate calls free for the jobs whose lease has expired, earliest first, until a is spent.
func (l *leases) freeLate(a *allowance, free func(*Job) error) error {
	if l.firstDeadline > a.env.Now {
		return nil
	}

	var late []*Job
	l.firstDeadline = math.MaxInt64
	for _, j := range l.bySeq {
		if j.Deadline <= a.env.Now {
			late = append(late, j)
		} else {
			l.firstDeadline = min(l.firstDeadline, j.Deadline)
		}
	}

	slices.SortFunc(late, func(a, b *Job) int { return cmp.Or(cmp.Compare(a.Deadline, b.Deadline), bySeq(a, b)) })
	for _, j := range late {
		if a.Spent() {
			l.firstDeadline = min(l.firstDeadline, j.Deadline)
			break
		}
		a.take(j)
		if err := free(j); err != nil {
			return err
		}
	}
	return nil
}

// freeRemote calls free for all jobs of remote workers, oldest lease first. free must remove the job.
func (l *leases) freeRemote(free func(*Job) error) error {
	for j := l.remote.list.first; j != nil; j = l.remote.list.first {
		if err := free(j); err != nil {
			return err
		}
	}
	return nil
}
