package queue

// leaseList lists the jobs that a session has reserved, in lease order. The session's node reads it
// after each entry. It is a linked list, so removing a job takes constant time.
type leaseList struct {
	first, last *Job
}

// add adds a reserved job. Its lease is the newest, unless it has outlived a session.
func (l *leaseList) add(j *Job) {
	j.leaseList, j.before = l, l.last
	for j.before != nil && j.before.Lease > j.Lease {
		j.before, j.after = j.before.before, j.before
	}

	if j.before == nil {
		l.first = j
	} else {
		j.before.after = j
	}
	if j.after == nil {
		l.last = j
	} else {
		j.after.before = j
	}
}

// drop forgets a job that is not reserved any more.
func (l *leaseList) drop(j *Job) {
	if j.before == nil {
		l.first = j.after
	} else {
		j.before.after = j.after
	}
	if j.after == nil {
		l.last = j.before
	} else {
		j.after.before = j.before
	}
	j.leaseList = nil
	j.before = nil
	j.after = nil
}

func (l *leaseList) appendTo(buf []Delivery) []Delivery {
	for j := l.first; j != nil; j = j.after {
		buf = append(buf, j.delivery())
	}
	return buf
}
