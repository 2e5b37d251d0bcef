package workers

import (
	"sync"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm/leader"
	"pogod/workers/attempts"
)

// runner takes jobs: a loop, a reserver, a launcher or a pollLine. Its methods are called under Runners.mu.
type runner interface {
	// credits returns how many jobs to reserve for it, and as which worker.
	credits(now time.Time) leader.Worker
	// take reports whether it has taken a job of that worker.
	take(d *queue.Delivery) bool

	// beginRound notes whether its queues are empty, before reconcile reads the reservations. In the other order, a job
	// that is reserved in between would look neither ready nor reserved.
	beginRound()
	// endRound answers its calls that will get no job. It returns when it needs another round, or 0.
	endRound(now time.Time) time.Duration
	// dismiss ends its calls if it gets no more jobs.
	dismiss()
}

// owner has an attempt: a loop or its keptJobs, a reserver, or an execution. Its methods are called under Runners.mu.
type owner interface {
	// settles is called when the handler begins to settle its job. It reports whether that has added a credit.
	// inTime is false if the node has interrupted or ended the attempt.
	settles(a *attempts.Attempt, inTime bool, now time.Time) bool
	// vacate is called when the attempt has ended. It returns the handler that has ended with it, if any.
	vacate(a *attempts.Attempt, cause command.Cause) handling
	setting() setting
}

// ownerOf needs Runners.mu, because the owner changes when a script keeps its job.
func ownerOf(a *attempts.Attempt) owner { return a.Owner.(owner) }

// stepLock guards a step that decides. What may wait, such as an answer, is done when the step has ended.
type stepLock struct {
	mu   sync.Mutex
	todo []func()
}

func (l *stepLock) Lock() { l.mu.Lock() }

// afterwards leaves f to Unlock. The lock is held.
func (l *stepLock) afterwards(f func()) { l.todo = append(l.todo, f) }

// Unlock ends the step, and then does what the step has left to it, in that order.
func (l *stepLock) Unlock() { l.unlockAnd(func() {}) }

// unlockAnd is Unlock, but does first before all else that is left.
func (l *stepLock) unlockAnd(first func()) {
	var few [4]func() // saves most steps an allocation
	todo := append(few[:0], l.todo...)
	clear(l.todo)
	l.todo = l.todo[:0]
	l.mu.Unlock()

	first()
	for _, f := range todo {
		f()
	}
}
