package https

import "time"

// This file decides when a domain's authority is asked. Times are unix milliseconds.

// The pause after a failure doubles. Let's Encrypt allows five failed orders an hour.
const (
	firstPause   = 2 * time.Minute
	longestPause = 24 * time.Hour
	urgentPause  = 2 * time.Hour    // the longest while a replacement waits
	expiryPause  = 30 * time.Minute // the longest around the expiry of a certificate
	leastPause   = time.Minute      // after a reload, which may come on many nodes in turn
	longestHold  = 7 * 24 * time.Hour
)

// renewAt is when the certificate is to be renewed: when the authority advises, or else with a third of its life left.
// No advice delays that until people are warned.
func (r *record) renewAt() int64 {
	life := r.until - r.from
	if r.advised == 0 {
		return r.until - life/3
	}
	return min(r.advised, r.until-life/5)
}

// orderAt is when the next order begins.
func (r *record) orderAt(now int64) int64 {
	at := r.renewAt()
	if r.wanted {
		at = 0
	}
	if r.began-now > urgentPause.Milliseconds() { // the pause was set by a wrong clock
		return at
	}
	if r.held(now) {
		at = max(at, r.heldUntil)
	}
	return max(at, r.next)
}

// held reports whether a pause lasts that the authority has asked for.
func (r *record) held(now int64) bool { return pending(r.heldUntil, now, longestHold) }

// due reports whether to order.
func (r *record) due(now int64) bool { return now >= r.orderAt(now) }

// revocationDue waits for the new certificate, so that no node is left with a revoked one.
func (r *record) revocationDue(now int64) bool {
	return !r.wanted && len(r.unrevoked(now)) > 0 && !pending(r.revokeAt, now, longestHold)
}

// adviceDue reports whether to ask the authority when to renew.
func (r *record) adviceDue(now int64) bool {
	return !r.wanted && now < r.renewAt() && !pending(r.adviceAt, now, longestPause)
}

// begin counts an order as failed, until it is known to have worked.
func (r *record) begin(now int64) {
	r.orders++
	r.began = now
	r.next = now + r.pause(now)
}

// pause is that after an order that fails. It shrinks as expiry comes near, and grows again afterwards.
func (r *record) pause(now int64) int64 {
	longest := longestPause
	if r.wanted {
		longest = urgentPause
	}
	fromExpiry := max(r.until-now, now-r.until)
	return min(doubled(r.orders, longest), max(fromExpiry/8, expiryPause.Milliseconds()))
}

// doubled is the pause after so many failures.
func doubled(failures uint64, longest time.Duration) int64 {
	return min(firstPause<<min(failures-1, 16), longest).Milliseconds()
}

// postpone undoes begin for an order that has not failed, but takes its time.
func (r *record) postpone(retryAfter time.Duration, now int64) {
	r.orders = max(r.orders, 1) - 1
	r.next = max(now+firstPause.Milliseconds()/2, min(now+retryAfter.Milliseconds(), r.order.dropAt))
	r.failure = ""
}

// hold follows the authority's Retry-After. If the certificate would expire meanwhile, it is asked once more in half of
// the time that is left, because it may have recovered sooner.
func (r *record) hold(retryAfter time.Duration, now int64) {
	wait, left := retryAfter.Milliseconds(), r.until-now
	if left > 0 && wait >= left {
		wait = min(wait, max(left/2, expiryPause.Milliseconds()))
	}
	r.heldUntil = now + wait
}

// patience is how long an order may take before another is placed.
func (r *record) patience(now int64) int64 {
	if left := r.until - now; left > 0 {
		return min(longestPause.Milliseconds(), max(left/2, urgentPause.Milliseconds()))
	}
	return longestPause.Milliseconds()
}

// isStale reports whether an order is not worth another look: the authority may never show it again, and what it has
// issued may have expired meanwhile.
func (o *order) isStale(now int64) bool {
	return !pending(o.dropAt+urgentPause.Milliseconds(), now, longestPause)
}

// hurry shortens the pause of an order that began before a reload: its cause may be mended. A reload in the
// future was timed by a wrong clock.
func (r *record) hurry(reloaded, now int64) {
	if r.orders > 0 && r.began < reloaded && reloaded <= now {
		r.next = min(r.next, r.began+leastPause.Milliseconds())
	}
}

// pending reports whether a wait has yet to end. One that ends much later than any can was set by a wrong clock.
func pending(end, now int64, longest time.Duration) bool {
	return now < end && end-now <= 2*longest.Milliseconds()
}
