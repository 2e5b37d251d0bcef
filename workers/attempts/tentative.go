package attempts

import (
	"time"

	"pogod/internal/command"
)

// A script that is woken with a job may have work of its own to do first. If it hangs or dies in that, the job must
// not pay for it. So its attempt is tentative: it counts only once the script has accepted it.

// AcceptWithin is how long a script may take to accept a tentative attempt: much less than the shortest lease.
const AcceptWithin = time.Second

// MakeTentative is for an attempt that was just added.
func (t *Table) MakeTentative(a *Attempt) {
	t.mu.Lock()
	defer t.mu.Unlock()
	a.state.Tentative = true
	if a.Delivery.Shelved == 0 {
		t.awaitAcceptLocked(a)
	}
}

func (t *Table) awaitAcceptLocked(a *Attempt) {
	a.withdraw = t.cfg.Clock.AfterFunc(AcceptWithin, func() { t.withdraw(a) })
}

// Loaded is for an attempt whose shelved payload was read, which may have taken long. It reports whether the attempt
// may still be delivered. The time to accept it begins now.
func (t *Table) Loaded(a *Attempt) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if a.ended || a.state.Interrupted != nil {
		return false
	}
	if a.state.Tentative {
		t.awaitAcceptLocked(a)
	}
	return true
}

// Accept reports whether the script may start the attempt, which is then no longer tentative.
func (t *Table) Accept(a *Attempt) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if a.withdrawn || a.state.Interrupted != nil {
		return false
	}
	a.state.Tentative = false
	return true
}

// Charge lets an attempt count against its job, even if it is tentative and nobody will accept it.
func (t *Table) Charge(a *Attempt) {
	t.mu.Lock()
	defer t.mu.Unlock()
	a.state.Tentative = false
}

// withdraw takes a tentative attempt back, unless its script has accepted it.
func (t *Table) withdraw(a *Attempt) {
	t.mu.Lock()
	open := a.state.Tentative
	a.withdrawn = open
	t.mu.Unlock()

	if open {
		t.cfg.TakeBack(a, command.Unstarted)
	}
}
