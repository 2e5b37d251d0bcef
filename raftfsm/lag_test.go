package raftfsm_test

import (
	"path/filepath"
	"testing"
	"time"

	"pogod/internal/bubble"
	"pogod/internal/command"
	"pogod/queue/client"
)

// lagger applies entries with a lag, and restarts the state machine after each.
type lagger struct {
	*applier
	path    string
	term    uint64
	session uint64
}

const hour = int64(time.Hour / time.Millisecond)

func newLagger(t *testing.T) *lagger {
	t.Helper()
	l := &lagger{path: filepath.Join(t.TempDir(), "f"), term: 1}
	l.applier = newApplier(t, l.path)
	t.Cleanup(func() { _ = l.fsm.Close() })
	encoded, hash := definitions.Encode()
	l.session = l.entry(0, command.NoLag, command.Command{Op: command.SetLevel, Number: command.MaxLevel()},
		command.Command{Op: command.Define, Definitions: encoded, Hash: hash},
		command.Command{Op: command.OpenSession, Node: "n", Number: 1})[2].Session
	return l
}

func (l *lagger) entry(millis int64, lag command.Lag, commands ...command.Command) []command.Result {
	l.t.Helper()
	e := command.Entry{Time: millis, Lag: lag}
	for i := range commands {
		var err error
		if e.Commands, err = commands[i].Append(e.Commands); err != nil {
			l.t.Fatal(err)
		}
	}
	o := l.applyIn(l.term, e)
	if o.Err != nil {
		l.t.Fatal(o.Err)
	}
	l.reopen(l.path)
	return o.Leader
}

// readyAt checks that exactly one more job becomes ready at that time.
func (l *lagger) readyAt(millis int64, lag command.Lag) {
	l.t.Helper()
	before := l.pending()
	if l.entry(millis-1, lag, tick); l.pending() != before {
		l.t.Errorf("a job is ready before %d", millis)
	}
	if l.entry(millis, lag, tick); l.pending() != before+1 {
		l.t.Errorf("%d jobs become ready at %d", l.pending()-before, millis)
	}
}

var tick = command.Command{Op: command.Tick}

func pushDelayed(millis int64) command.Command {
	return command.Command{Op: command.Push, Queue: "q", Delay: uint64(millis)}
}

func setTime(millis int64) command.Command { return command.Command{Op: command.SetTime, Time: millis} }

func TestOnlyDelaysThatBeganInALagMoveWithItsLeaps(t *testing.T) {
	t.Parallel()
	l := newLagger(t)
	l.entry(0, command.NoLag, pushDelayed(2*hour+100))
	l.entry(0, command.MayLag, pushDelayed(5000), pushDelayed(9*hour))
	l.entry(1000, command.MayLag, setTime(hour+1000))
	l.entry(hour+1000, command.MayLag, tick, pushDelayed(6000))
	l.entry(hour+1000, command.EndsLag, pushDelayed(7000), setTime(2*hour-1000))
	l.entry(2*hour-1000, command.NoLag, pushDelayed(2000))
	for _, due := range []int64{100, 1000, 3000, 5000, 6000} {
		l.readyAt(2*hour+due, command.NoLag)
	}

	// The leap of a later lag is not that of the long delay.
	l.entry(3*hour, command.MayLag, pushDelayed(1000))
	l.entry(3*hour, command.EndsLag, setTime(10*hour))
	l.readyAt(10*hour+1000, command.NoLag)
	l.readyAt(11*hour-2000, command.NoLag)
}

// The entry with the leap was lost, or another leader finds the right time.
func TestTimeThatNobodyMeasuredCountsAsALeap(t *testing.T) {
	t.Parallel()
	for lag, term := range map[command.Lag]uint64{command.NoLag: 1, command.MayLag: 2} {
		l := newLagger(t)
		l.entry(0, command.MayLag, pushDelayed(5000))
		l.entry(1000, command.MayLag)
		l.term = term
		l.entry(hour, lag, tick)
		l.readyAt(hour+4000, lag)
	}
}

func TestMoreLeapsThanAreKeptMakeNoJobEarly(t *testing.T) {
	t.Parallel()
	l := newLagger(t)
	commands := []command.Command{pushDelayed(5000)}
	for i := range int64(100) {
		commands = append(commands, setTime((i+1)*hour))
	}
	l.entry(0, command.EndsLag, commands...)
	l.readyAt(100*hour+5000, command.NoLag)
}

func TestReleasesExpiriesAndKeysMoveWithALeap(t *testing.T) {
	t.Parallel()
	l := newLagger(t)
	with := func(o command.Options) command.Command {
		return command.Command{Op: command.Push, Queue: "q", Options: o.Encode()}
	}
	reserve := command.Command{Op: command.Reserve, Session: l.session, Queue: "q", Worker: "p", Count: 1}
	expiring := with(command.Options{Expires: time.Minute})
	unique, once := with(command.Options{
		UniqueKey: "u", UniqueFor: time.Minute,
	}), with(command.Options{IdempotencyKey: "i"})
	duplicates := func(at int64, c command.Command) bool { return l.entry(at, command.NoLag, tick, c)[1].Duplicate }

	l.entry(0, command.NoLag, pushDelayed(0), reserve)
	d := l.held(l.session)[0]
	l.entry(0, command.MayLag, expiring, expiring, unique, once,
		command.Command{Op: command.Release, Queue: "q", Job: d.Job, Lease: d.Lease, Delay: 5000})
	const leap = 48 * hour
	l.entry(0, command.EndsLag, setTime(leap))

	if l.entry(leap, command.NoLag, reserve); l.held(l.session)[0].Job.Seq != d.Lease+1 {
		t.Errorf("the first job has expired before a Tick: %+v", l.held(l.session))
	}
	l.readyAt(leap+5000, command.NoLag)
	expired := func() uint64 {
		st, err := client.New(nil, l.fsm).Seen("q")
		if err != nil {
			t.Fatal(err)
		}
		return st[0].Counters.Expired
	}
	if !duplicates(leap+59_999, unique) || expired() != 0 {
		t.Error("a unique key or a job has expired early")
	}
	if duplicates(leap+60_000, unique) || expired() != 1 {
		t.Error("a unique key or a job has not expired")
	}
	if !duplicates(leap+24*hour, once) || duplicates(leap+24*hour+1000, once) {
		t.Error("an idempotency key is not kept for a day")
	}
}

// All nodes were off. One clock is wrong, as after a flat battery, and a node with a right one boots last.
func TestADelayIsKeptWhenTheThirdClockComesBack(t *testing.T) {
	t.Parallel()
	for _, skew := range []time.Duration{-year, year} {
		t.Run(skew.String(), func(t *testing.T) {
			t.Parallel()
			bubble.Test(t, func(t *testing.T) {
				c := newTrioWith(t, 0, func(_ int, m *member) { m.clocked(bubble.Clock{}) })
				c.measure()
				for _, m := range c.members {
					c.separate(m)
				}
				for _, m := range c.members {
					m.shut()
				}
				for i, off := range []time.Duration{time.Hour, skew, time.Hour} {
					c.members[i].clocked(bubble.Clock{Skew: off})
				}
				c.members[0].back()
				c.members[1].back()

				const wait = 2 * time.Second
				m, begun := c.leading(), time.Now()
				if _, err := m.queue.Push(t.Context(), "q", []byte("later"), wait); err != nil {
					t.Fatal(err)
				}
				c.members[2].back()
				c.until("the job is ready", func() bool { return m.group.FSM.Ready("q") == 1 })
				if passed := time.Since(begun); passed < wait-grain {
					t.Errorf("a job with a delay of %s was ready after %s", wait, passed)
				}
			})
		})
	}
}
