package rate

// Meter counts the jobs that have gone under a Rate. Its methods take the rate that is in force, and steady time in
// milliseconds. The zero value has counted none.
//
// Offers that were made at the right distance may all be accepted at once. So a meter has two paces: Reserve obeys the
// one that includes offers, and Accept obeys the one of the jobs that have started. reserved is never behind started,
// so a job that Reserve starts obeys both.
type Meter struct {
	reserved pace
	started  pace // stays 0 below the rule OffersStartNothing
}

// Stored points to the numbers that the meter's owner stores.
func (m *Meter) Stored() (reserved, started *int64) {
	return (*int64)(&m.reserved), (*int64)(&m.started)
}

// Allows returns how many jobs may be reserved now.
func (m *Meter) Allows(r Rate, now int64) uint64 { return r.allows(m.reserved, now) }

// Reserve counts a reservation.
func (m *Meter) Reserve(r Rate, now int64) { m.reserved = r.spend(m.reserved, now) }

// Times returns when the next job may be reserved, and from when the meter may be forgotten. Both are 0 if it has
// counted none.
func (m *Meter) Times(r Rate) (next, recovered int64) { return r.times(m.reserved) }

// AllowsStart reports whether a job that was offered may start now.
func (m *Meter) AllowsStart(r Rate, now int64) bool { return r.allows(m.started, now) > 0 }

// Start counts the start of a job whose reservation is counted already.
func (m *Meter) Start(r Rate, now int64) {
	if r.Count > 0 {
		m.started = r.spend(m.started, now)
		m.align()
	}
}

// Refund lets another job go in place of one that was reserved at a time, and has never begun.
func (m *Meter) Refund(r Rate, isOffer bool, went int64) {
	switch {
	case r.Count == 0 || isOffer && m.reserved == 0: // the rate may be newer than the offer
		return
	case isOffer: // whichever jobs have gone since, started keeps the distance to them
		interval, _ := r.steps()
		m.reserved -= pace(interval)
	default:
		m.reserved = r.refund(m.reserved, went)
		m.started = r.refund(m.started, went)
	}
	m.align()
}

// Adopt fits the paces to a rate that may have changed.
func (m *Meter) Adopt(r Rate, now int64) {
	m.reserved = r.adopt(m.reserved, now)
	if m.started != 0 {
		m.started = r.adopt(m.started, now)
	}
}

// align moves reserved up to started.
func (m *Meter) align() {
	if m.started != 0 {
		m.reserved = max(m.reserved, m.started)
	}
}
