package attempts

import (
	"time"

	"pogod/internal/command"
)

// A script that is woken with a job may have work of its own to do first. If it hangs or dies in that, the job must
// not pay for it. So it gets an offer, which counts as an attempt only once the script has accepted it.

// OfferLasts is how long a script may take to accept an offer. It is much shorter than the shortest lease.
const OfferLasts = time.Second

// Offer makes an offer of an attempt that was just added.
func (t *Table) Offer(a *Attempt) {
	t.mu.Lock()
	defer t.mu.Unlock()
	a.state.Offered = true
	if a.Delivery.Shelved == 0 {
		t.startOfferLocked(a)
	}
}

func (t *Table) startOfferLocked(a *Attempt) {
	a.withdraw = t.cfg.Clock.AfterFunc(OfferLasts, func() { t.withdraw(a) })
}

// Loaded is for an attempt whose shelved payload was read, which may have taken long. It reports whether the attempt
// may still be delivered. The time of an offer begins now.
func (t *Table) Loaded(a *Attempt) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if a.ended || a.state.Interrupted != nil {
		return false
	}
	if a.state.Offered {
		t.startOfferLocked(a)
	}
	return true
}

// Accept reports whether the script may start the attempt, which is then no longer an offer.
func (t *Table) Accept(a *Attempt) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if a.withdrawn || a.state.Interrupted != nil {
		return false
	}
	a.state.Offered = false
	return true
}

// Charge lets an attempt count against its job, even if it is an offer that nobody will accept.
func (t *Table) Charge(a *Attempt) {
	t.mu.Lock()
	defer t.mu.Unlock()
	a.state.Offered = false
}

// withdraw takes an offer back, unless its script has accepted it.
func (t *Table) withdraw(a *Attempt) {
	t.mu.Lock()
	open := a.state.Offered
	a.withdrawn = open
	t.mu.Unlock()

	if open {
		t.cfg.TakeBack(a, command.Unstarted)
	}
}
