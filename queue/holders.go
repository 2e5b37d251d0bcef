package queue

// holder lists the jobs that a session has reserved, in lease order. The session's node reads it
// after each entry. It is a linked list, so removing a job takes constant time.
type holder struct {
	first, last *Job
}

func (s *State) holder(session uint64) *holder {
	h := s.holders[session]
	if h == nil {
		h = &holder{}
		s.holders[session] = h
	}
	return h
}

// add appends a reserved job, whose lease is newer than all others.
func (h *holder) add(j *Job) {
	j.holder, j.before = h, h.last
	if h.last == nil {
		h.first = j
	} else {
		h.last.after = j
	}
	h.last = j
}

// drop forgets a job that is not reserved any more.
func (h *holder) drop(j *Job) {
	if j.before == nil {
		h.first = j.after
	} else {
		j.before.after = j.after
	}
	if j.after == nil {
		h.last = j.before
	} else {
		j.after.before = j.before
	}
	j.holder = nil
	j.before = nil
	j.after = nil
}

// Reserved appends the deliveries of a session to buf, oldest lease first.
func (s *State) Reserved(buf []Delivery, session uint64) []Delivery {
	h := s.holders[session]
	if h == nil {
		return buf
	}
	for j := h.first; j != nil; j = j.after {
		buf = append(buf, j.delivery())
	}
	return buf
}
