package queue

// Offers that were made at the right distance may all be accepted at once. So a rate has two paces: Reserve obeys the
// one that includes offers, and Accept obeys the one of the jobs that have started.

// meter is the rate of a queue or a group, with its paces. reserved is never behind started, so a job that Reserve
// starts obeys both. Times are steady.
type meter struct {
	rate     Rate
	reserved *pace
	started  *pace // stays 0 below the rule OffersStartNothing
}

func (q *queueState) meter() meter {
	return meter{q.limits.Rate, &q.throttle.pace, &q.throttle.started}
}
func (g *group) meter() meter { return meter{g.queue.limits.GroupRate, &g.pace, &g.started} }

// meters yields those that limit a reserved job.
func (j *Job) meters(yield func(meter) bool) {
	limits := &j.queue.limits
	if limits.Rate.Count > 0 && !yield(j.queue.meter()) {
		return
	}
	if j.hasGroupRate() {
		yield(j.group.meter())
	}
}

func (j *Job) hasGroupRate() bool { return j.group != nil && j.queue.limits.GroupRate.Count > 0 }

func (m meter) allowsStart(now int64) bool { return m.rate.allows(*m.started, now) > 0 }

// start counts the start of a job whose reservation is counted already.
func (m meter) start(now int64) {
	*m.started = m.rate.spend(*m.started, now)
	m.align()
}

// refundStart is for a job that a node has got at a time, and has given back.
func (m meter) refundStart(went int64) {
	*m.reserved = m.rate.refund(*m.reserved, went)
	*m.started = m.rate.refund(*m.started, went)
	m.align()
}

// refundOffer need not ask which jobs have gone since the offer, because started keeps the distance to them.
func (m meter) refundOffer() {
	if *m.reserved == 0 { // the rate is newer than the offer
		return
	}
	interval, _ := m.rate.steps()
	*m.reserved -= pace(interval)
	m.align()
}

// adopt fits the paces to a rate that may have changed.
func (m meter) adopt(now int64) {
	*m.reserved = m.rate.adopt(*m.reserved, now)
	if *m.started != 0 {
		*m.started = m.rate.adopt(*m.started, now)
	}
}

// align moves reserved up to started.
func (m meter) align() {
	if *m.started != 0 {
		*m.reserved = max(*m.reserved, *m.started)
	}
}
