package leader

import (
	"context"
	"errors"
	"fmt"
	"time"

	"pogod/internal/command"
	"pogod/raftfsm"
	"pogod/raftfsm/proposer"
)

// Clocks is *clocks.Clocks: what is known of the voters' clocks.
type Clocks interface {
	// Median returns the median of the voters' clocks in unix milliseconds; of two middle clocks it
	// takes the earlier. known is false while the clocks of a majority are unknown, and agreed unless
	// they show the median. now and mono are this node's clocks, read together. It is called for each
	// entry, and takes no lock.
	Median(now time.Time, mono time.Duration) (millis int64, known, agreed bool)
}

// stamps is this leader's cluster time. The zero value starts from the time in the state.
type stamps struct {
	begun bool
	first bool          // nothing was stamped yet; time that passed in an election is not a leap
	last  int64         // unix milliseconds
	at    time.Duration // Mono at which the time was last
	leap  int64         // milliseconds by which last has leapt, and that no entry has announced yet
	sure  bool          // the clocks of a majority agreed at last; otherwise it may lag

	found   int64         // cluster time when it began
	begunAt time.Duration // Mono

	waits bool          // it waits for the clocks of a majority before it begins
	since time.Duration // Mono
}

// A new leader that does not know the clocks of a majority yet accepts nothing for up to
// clocksWithin, and checks again every clocksPause. Otherwise time would start where the previous
// leader left it, perhaps a night ago, and leap when the clocks become known.
const (
	clocksWithin = 2 * time.Second
	clocksPause  = 20 * time.Millisecond
)

var errNoClocks = fmt.Errorf("%w: the clocks of a majority of the voters are not known yet", proposer.ErrNotSent)

// begin starts from the time in the state, once the clocks are known or clocksWithin has passed. Until then it fails
// with errNoClocks. mu is held.
func (l *Leader) begin() error {
	s := &l.stamps
	if s.begun {
		return nil
	}
	_, known, _, mono := l.median()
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
func (l *Leader) median() (millis int64, known, agreed bool, mono time.Duration) {
	now, mono := l.cfg.Clock.Now(), l.cfg.Clock.Mono()
	if l.cfg.Clocks == nil {
		return now.UnixMilli(), true, true, mono
	}
	millis, known, agreed = l.cfg.Clocks.Median(now, mono)
	return millis, known, agreed, mono
}

// time returns cluster time: the median of the voters' clocks, except that it never goes back.
// While the median is unknown or behind the last stamp, time runs at half speed until the clocks
// have caught up. begin must have succeeded. mu is held.
func (l *Leader) time() int64 {
	median, known, agreed, mono := l.median()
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
	s.first, s.sure = false, agreed
	return s.last
}

// stamp returns an entry with its time and commands. After a leap the entry keeps the old time and ends with a
// SetTime, which moves all leases, also those that the entry makes. mu is held.
func (l *Leader) stamp(commands []byte) command.Entry {
	now := l.time()
	e := command.Entry{Time: now, Commands: commands, Lag: l.lag()}
	leap := l.stamps.leap
	if leap == 0 {
		return e
	}
	l.stamps.leap = 0
	enc, err := (&command.Command{Op: command.SetTime, Time: now}).Append(commands)
	if err != nil {
		return e // cannot happen: the command is small
	}
	e.Time, e.Commands = now-leap, enc
	return e
}

// announceAgain leaves a leap to the next entry, because raft has refused the one that had it.
func (l *Leader) announceAgain(leap int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.stamps.leap += leap
}

// lag says whether the time of the next entry may be behind. mu is held.
func (l *Leader) lag() command.Lag {
	switch s := &l.stamps; {
	case s.sure && s.leap == 0:
		return command.NoLag
	case s.sure:
		return command.EndsLag
	}
	return command.MayLag
}

// resetFrom is how far cluster time must be ahead of the clocks before it can be set back. The
// clocks catch up with less in seconds.
const resetFrom = time.Second

// ErrNotReset is wrapped by the errors with which ResetTime refuses.
var ErrNotReset = errors.New("cluster time was not set back")

// Reset is what ResetTime has done.
type Reset struct {
	Back time.Duration // how far time was set back
	To   time.Time     // the new cluster time
}

// ResetTime sets cluster time back to the median of the voters' clocks, if it is ahead, and returns
// by how much. Leases move with it. Anything that is due at a given time stays due at that time.
// After an error that wraps proposer.ErrNotSent, ask another leader.
func (l *Leader) ResetTime(context.Context) (Reset, error) {
	r, wait, err := l.proposeReset()
	if err != nil {
		return Reset{}, err
	}
	if _, err := wait(); err != nil {
		l.mu.Lock()
		l.stamps = stamps{} // start again from the time in the state
		l.mu.Unlock()
		return Reset{}, err
	}

	l.signal() // due times are further away now
	l.cfg.Log.Warn("cluster time was set back to the median of the voters' clocks", "by", r.Back)
	return r, nil
}

// proposeReset gives raft the entry that sets time back, or says why not.
func (l *Leader) proposeReset() (r Reset, wait func() (*raftfsm.Outcome, error), err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.unbroken() {
		return r, nil, fmt.Errorf("%w: node %s, which was asked, is not the leader", proposer.ErrNotSent, l.cfg.Node)
	}
	if err := l.begin(); err != nil {
		return r, nil, err
	}

	from := l.time()
	to, known, _, mono := l.median()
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
	// A leap that no entry has announced is dropped: its SetTime would come last, and set time ahead again.
	l.stamps.last, l.stamps.leap = l.stamps.last-l.stamps.leap, 0
	wait = l.giveToRaft(nil, extra{commands: enc})
	// Later entries are stamped from the new time. Otherwise they would set it ahead again.
	l.stamps = stamps{begun: true, last: to, at: mono}
	return r, wait, nil
}
