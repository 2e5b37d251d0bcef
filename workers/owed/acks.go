package owed

import (
	"context"

	"pogod/internal/wake"
	"pogod/queue"
	"pogod/workers/joblog"
)

// The proposer repeats an asynchronous ack itself, so the ledger only counts them. The count bounds how many jobs
// may run again after a crash, and lets a node that stops wait for the last one.

// MaxAcks is how many acks the node may owe. Attempts that begin then must wait for theirs.
const MaxAcks = 1024

// HasRoomForAck reports whether the node may owe another ack.
func (l *Ledger) HasRoomForAck() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.acks < MaxAcks
}

// BeginAck counts an ack that its script does not wait for. Call it before the attempt can end, or a node that stops
// could find neither the attempt nor its ack.
func (l *Ledger) BeginAck() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.acks++
}

// EndAck takes the outcome of such an ack: err is nil if it was committed.
func (l *Ledger) EndAck(d *queue.Delivery, err error) {
	if err != nil {
		joblog.For(l.cfg.Log, d).Warn("a job was done, but its ack was not taken: it may run again", "error", err)
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	l.acks--
	l.endWaitLocked()
}

// WaitForAcks waits until every ack has an outcome, or the session is lost. It returns false if ctx ends first.
func (l *Ledger) WaitForAcks(ctx context.Context) bool {
	l.mu.Lock()
	if l.noAcks == nil {
		l.noAcks = make(chan struct{})
	}
	noAcks := l.noAcks
	l.endWaitLocked()
	l.mu.Unlock()

	return wake.Closed(noAcks) || wake.Wait(ctx, noAcks)
}

// endWaitLocked ends WaitForAcks if nothing is left to wait for.
func (l *Ledger) endWaitLocked() {
	if l.noAcks != nil && (l.acks == 0 || l.overdue) {
		close(l.noAcks)
		l.noAcks = nil
	}
}
