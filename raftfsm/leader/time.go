package leader

import (
	"context"
	"errors"
	"fmt"
	"time"

	"pogod/internal/command"
	"pogod/raftfsm"
)

// Clocks is *clocks.Clocks: what is known of the voters' clocks.
type Clocks interface {
	// Median returns the median of the voters' clocks in unix milliseconds, of two the
	// earlier; known is false while the clocks of a majority are not. now and mono are this
	// node's, read together. It is called for each entry, and takes no lock.
	Median(now time.Time, mono time.Duration) (millis int64, known bool)
}

// stamps is this leader's cluster time. The zero value starts from the time in the state.
type stamps struct {
	begun bool
	first bool          // nothing was stamped since: what passed in an election is no leap
	last  int64         // unix milliseconds
	at    time.Duration // Mono, when time was last
	leap  int64         // of last, milliseconds that no time has passed for and no entry tells of yet

	found   int64         // cluster time when it began
	begunAt time.Duration // Mono

	waits bool          // for the clocks of a majority, before it begins
	since time.Duration // Mono
}

// A new leader that does not know the clocks of a majority yet takes nothing for
// clocksWithin, and looks again each clocksPause: time would stand where its predecessor
// left it, perhaps a night ago, and leap when the clocks are known.
const (
	clocksWithin = 2 * time.Second
	clocksPause  = 20 * time.Millisecond
)

var errNoClocks = fmt.Errorf("%w: the clocks of a majority of the voters are not known yet", raftfsm.ErrNotSent)

// begin starts from the time in the state, once the clocks are known or clocksWithin has passed. Until then it fails
// with errNoClocks. mu is held.
func (l *Leader) begin() error {
	s := &l.stamps
	if s.begun {
		return nil
	}
	_, known, mono := l.median()
	if !known {
		if !s.waits {
			s.waits, s.since = true, mono
		}
		if mono-s.since < clocksWithin {
			return errNoClocks
		}
	}

	_, s.last = l.cfg.State.NextTick()
	s.begun, s.first, s.at, s.leap = true, true, mono, 0
	s.found, s.begunAt = s.last, mono
	return nil
}

// leapFrom: a median that gains more than this on the monotonic clock means that a clock was set. Time then leaps, and
// leases move with it.
const leapFrom = time.Second

// median of the voters' clocks, now.
func (l *Leader) median() (millis int64, known bool, mono time.Duration) {
	now, mono := l.cfg.Clock.Now(), l.cfg.Clock.Mono()
	if l.cfg.Clocks == nil {
		return now.UnixMilli(), true, mono
	}
	millis, known = l.cfg.Clocks.Median(now, mono)
	return millis, known, mono
}

// time is cluster time: the median of the voters' clocks, which never goes back here. While
// the median is behind the last stamp, or not known, time goes on at half speed until the
// clocks have caught up. It has begun. mu is held.
func (l *Leader) time() int64 {
	median, known, mono := l.median()
	s := &l.stamps
	if passed := mono - s.at; known && median >= s.last {
		if leap := median - s.last - passed.Milliseconds(); !s.first && leap > leapFrom.Milliseconds() {
			s.leap += leap
		}
		s.last, s.at = median, mono
	} else {
		step := (passed / 2).Truncate(time.Millisecond)
		s.last += step.Milliseconds()
		s.at += 2 * step
	}
	s.first = false
	return s.last
}

// stamp returns the time of an entry and its commands. After a leap the entry keeps the old time and ends with a
// SetTime, which moves all leases, also those that the entry makes. mu is held.
func (l *Leader) stamp(commands []byte) (millis int64, all []byte) {
	millis = l.time()
	leap := l.stamps.leap
	if leap == 0 {
		return millis, commands
	}
	l.stamps.leap = 0
	enc, err := (&command.Command{Op: command.SetTime, Time: millis}).Append(commands)
	if err != nil {
		return millis, commands // it is small, so never
	}
	return millis - leap, enc
}

// resetFrom is how far ahead of the clocks time must be to be set back: less is caught up
// with in seconds.
const resetFrom = time.Second

// ErrNotReset is wrapped by the errors with which ResetTime refuses.
var ErrNotReset = errors.New("cluster time was not set back")

// Reset is what ResetTime has done.
type Reset struct {
	Back time.Duration // by so much time was set back
	To   time.Time     // and is that now
}

// ResetTime sets cluster time back to the median of the voters' clocks, when it is ahead of
// that, and returns by how much. Leases are moved along. What is due at a time stays due
// then. An error that wraps raftfsm.ErrNotSent says that another leader is to be asked.
func (l *Leader) ResetTime(context.Context) (Reset, error) {
	r, wait, err := l.proposeReset()
	if err != nil {
		return Reset{}, err
	}
	if _, err := wait(); err != nil {
		l.mu.Lock()
		l.stamps = stamps{} // the state knows
		l.mu.Unlock()
		return Reset{}, err
	}

	l.signal() // what is due later now
	l.cfg.Log.Warn("cluster time was set back to the median of the voters' clocks", "by", r.Back)
	return r, nil
}

// proposeReset gives raft the entry that sets time back, or says why not.
func (l *Leader) proposeReset() (r Reset, wait func() (*raftfsm.Outcome, error), err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.unbroken() {
		return r, nil, fmt.Errorf("%w: node %s, which was asked, is not the leader", raftfsm.ErrNotSent, l.cfg.Node)
	}
	if err := l.begin(); err != nil {
		return r, nil, err
	}

	from := l.time()
	to, known, mono := l.median()
	r = Reset{Back: time.Duration(from-to) * time.Millisecond, To: time.UnixMilli(to)}
	switch {
	case !known:
		return r, nil, fmt.Errorf("%w: the clocks of a majority of the voters are not known; "+
			"check that the members are up, and try again", ErrNotReset)
	case r.Back < resetFrom:
		return r, nil, fmt.Errorf("%w: it is not ahead of the clocks", ErrNotReset)
	}

	enc, err := (&command.Command{Op: command.SetTime, Time: to}).Append(nil)
	if err != nil {
		return r, nil, err
	}
	wait = l.giveToRaft(nil, extra{commands: enc})
	// Entries behind it in the log are stamped from there, or they would set it ahead again.
	l.stamps = stamps{begun: true, last: to, at: mono}
	return r, wait, nil
}
