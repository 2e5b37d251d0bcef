package raftfsm

import "pogod/queue"

// Observer is told what the entries do to jobs. Its methods run with FSM.mu held, and must be quick.
type Observer interface {
	queue.Observer

	// Loaded says that the state was read from a data file: at the start, or because one was received. log identifies
	// this node's log. Under one id an index always names the same entry. The file has the entries up to applied, and
	// those up to last may have been applied before.
	Loaded(log string, applied, last uint64)

	// BeginEntry comes before an entry's commands, with its cluster time and the state's counter. If it returns false,
	// nothing more is said of the entry.
	BeginEntry(index uint64, now int64, counter uint64) (wanted bool)
	// SetTime says that a command has set cluster time.
	SetTime(now int64, counter uint64)
	EndEntry()
}

// observing is an FSM's Observer.
type observing struct {
	Observer // nil: there is none
	log      string
}

// reportLoaded tells the observer that the state was read. mu is held, or raft does not run yet.
func (f *FSM) reportLoaded(logEnd uint64) {
	if o := f.observing; o.Observer != nil {
		o.Loaded(o.log, f.applied.index, max(f.applied.index, logEnd))
	}
}

// beginObserving reports whether an entry is observed. If so, endObserving must follow. mu is held.
func (f *FSM) beginObserving(index uint64) bool {
	if f.observing.Observer == nil || !f.observing.BeginEntry(index, f.now, f.counter) {
		return false
	}
	f.env.Observer = f.observing.Observer
	return true
}

func (f *FSM) endObserving() {
	f.env.Observer = nil
	f.observing.EndEntry()
}

// Backlogs appends the queues that have ready jobs to buf.
func (f *FSM) Backlogs(buf []queue.Backlog) []queue.Backlog {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.queue.Backlogs(buf)
}
