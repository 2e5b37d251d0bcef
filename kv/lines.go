package kv

import (
	"container/list"
	"fmt"
	"slices"
	"sync"
	"time"

	"pogod/internal/clock"
	"pogod/internal/wake"
)

// MaxWaiters is how many calls may wait for locks on one node.
const MaxWaiters = 10_000

// lines are the calls that wait for locks. It implements Watcher.
//
// On a node they stand in line, and only the first tries. The nodes take turns too, because the leader hears of a
// release first and would always win. Every node sees in the log which sessions were refused, so they agree on the order
// without storing it. It is only politeness: the state machine gives a free lock to whoever asks.
type lines struct {
	clock clock.Clock

	mu      sync.Mutex            // guards the rest
	here    map[string]*list.List // of *waiter, by the lock's name; none is empty
	waiters int
	turns   map[string]*turns // by the lock's name
}

// waiter is a call that waits.
type waiter struct {
	name  string
	place *list.Element
	woken chan struct{} // holds one signal: look again
}

// turns is the order in which nodes get a lock.
type turns struct {
	sessions []uint64 // that were refused, oldest first; some may not wait any more
	free     bool
	freedAt  time.Duration // Mono
}

// maxTurns bounds the locks whose turns are remembered, and maxSessions the sessions of each.
const (
	maxTurns    = 10_000
	maxSessions = 16
)

func newLines(c clock.Clock) *lines {
	return &lines{clock: c, here: map[string]*list.List{}, turns: map[string]*turns{}}
}

// join puts a call at the end of a lock's line. Call leave afterwards.
func (l *lines) join(name string) (*waiter, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.waiters >= MaxWaiters {
		return nil, fmt.Errorf("%w: the limit is %d", ErrTooManyWaiters, MaxWaiters)
	}

	if l.here[name] == nil {
		l.here[name] = list.New()
	}
	w := &waiter{name: name, woken: make(chan struct{}, 1)}
	w.place = l.here[name].PushBack(w)
	l.waiters++
	return w, nil
}

func (l *lines) leave(w *waiter) {
	l.mu.Lock()
	defer l.mu.Unlock()
	line := l.here[w.name]
	first := line.Front() == w.place
	line.Remove(w.place)
	l.waiters--

	if line.Len() == 0 {
		delete(l.here, w.name)
	} else if first {
		l.wakeFirst(w.name)
	}
}

func (l *lines) count() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.waiters
}

// pause returns how long a call should sleep before it tries, unless it is woken. It forgets earlier signals.
func (l *lines) pause(w *waiter, session uint64) time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	select {
	case <-w.woken:
	default:
	}
	if l.here[w.name].Front() != w.place {
		return MaxWait
	}

	t := l.turns[w.name]
	if t == nil || !t.free {
		return 0
	}
	ahead := slices.Index(t.sessions, session)
	if ahead < 0 {
		ahead = len(t.sessions)
	}
	return max(t.freedAt+time.Duration(ahead)*turnLasts-l.clock.Mono(), 0)
}

// wakeFirst wakes the first call in a lock's line, if there is one. mu is held.
func (l *lines) wakeFirst(name string) {
	if line := l.here[name]; line != nil {
		wake.Signal(line.Front().Value.(*waiter).woken)
	}
}

// awaited reports whether a call on any node may wait for a lock.
func (l *lines) awaited(name string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.turns[name] != nil
}

func (l *lines) Awaited(name string, session uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	t := l.turns[name]
	if t == nil {
		if len(l.turns) >= maxTurns {
			clear(l.turns)
		}
		t = &turns{}
		l.turns[name] = t
	}
	if len(t.sessions) < maxSessions && !slices.Contains(t.sessions, session) {
		t.sessions = append(t.sessions, session)
	}
}

func (l *lines) Taken(name string, session uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	t := l.turns[name]
	if t == nil {
		return
	}

	if t.free { // those that have let their turns pass do not wait any more
		missed := int((l.clock.Mono() - t.freedAt) / turnLasts)
		t.sessions, t.free = t.sessions[min(missed, len(t.sessions)):], false
	}
	if t.sessions = slices.DeleteFunc(t.sessions, func(s uint64) bool { return s == session }); len(t.sessions) == 0 {
		delete(l.turns, name)
	}
	l.wakeFirst(name) // a call that has left the lock to others must ask now, to get a turn
}

func (l *lines) Freed(name string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if t := l.turns[name]; t != nil {
		t.free, t.freedAt = true, l.clock.Mono()
	}
	l.wakeFirst(name)
}

func (l *lines) Shortened(name string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.wakeFirst(name)
}

func (l *lines) Loaded() {
	l.mu.Lock()
	defer l.mu.Unlock()
	clear(l.turns)
	for name := range l.here {
		l.wakeFirst(name)
	}
}
