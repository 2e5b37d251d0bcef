package tray

import (
	"slices"
	"strings"
	"time"
)

const (
	// beginWithin is the deadline of a job, from the call that has accepted it. So nothing begins later than that
	// after a pause or a cancellation, even if the feeder is frozen.
	beginWithin = 100 * time.Millisecond
	// takeBackAfter is how long a job waits in a tray. It then goes back, for a worker that may be idle.
	takeBackAfter = 50 * time.Millisecond

	// lookEvery is how often the notes are read while jobs wait, and lookLaterEvery while only one may be running.
	lookEvery      = 4 * time.Millisecond
	lookLaterEvery = 100 * time.Millisecond
	// ackWithin is how long an ack waits for a call that takes further jobs.
	ackWithin  = 15 * time.Millisecond
	retryAfter = 200 * time.Millisecond

	// DoubtFor is how long a call that has failed may still take effect.
	DoubtFor = 10 * time.Second
	// stuckLooks is how often the feeder finds a job that the process has read and neither begun nor given back, before
	// that process counts as stuck. It is no time, because both may have been frozen.
	stuckLooks = 50
)

// phase is how far the process and the feeder are with each other.
type phase int

const (
	isClosed  phase = iota
	isOpen          // the feeder takes jobs
	isDry           // it takes no more, and the process may still begin those that wait
	isClosing       // the process begins no more, and waits until the others are settled
)

// feeder decides what a tray does. Each job that it has got is in one of waiting, running, done and unstarted, until a
// node has taken its ack or has it back.
type feeder struct {
	socket *socket // nil: the process is gone
	notes  *notes  // nil: they are needed no more

	phase     phase
	wish      string
	window    window
	saidDry   bool
	isStopped bool
	isBlind   bool // the notes could not be read

	waiting   []waitingJob // in their order
	laid      int          // how many of those are in the socket, or were read by the process
	running   Name
	done      []Name
	unstarted []Name

	isCalling bool
	calledAt  time.Time
	retryAt   time.Time
	failedAt  time.Time     // of the last call that may have accepted jobs, or may yet; zero: there is none
	seen      map[Name]bool // by Tray.Saw, since the last step
	unknown   map[Name]bool // of those that it had seen before
	endedAt   time.Time     // of the process; the supervisor may die before it has given back that one's own job
	seenAt    time.Time
	lateLooks int // see stuckLooks
}

type waitingJob struct {
	Job
	deadline, takeBackAt time.Time
}

// hear takes a request of the process.
func (f *feeder) hear(request string, now time.Time) {
	switch verb, wish, _ := strings.Cut(request, " "); {
	case f.socket == nil:
	case verb == "open" && f.phase == isClosed:
		f.phase, f.wish, f.saidDry, f.running = isOpen, wish, false, Name{}
		f.window.restart(now)
		if f.notes.empty() != nil {
			f.phase = isDry
		}
	case verb == "more":
		f.window.starved()
	case verb == "close":
		f.readNotes()
		f.close()
	}
}

// close is for a process that begins no further job. Its notes must have been read.
func (f *feeder) close() {
	f.phase = isClosing
	f.socket.readBack()
	f.giveBack(func(int) bool { return true })
}

func (f *feeder) readNotes() {
	if f.socket == nil {
		return
	}

	err := f.notes.readNew(func(kind byte, id string) {
		switch i := slices.IndexFunc(f.waiting[:f.laid], func(j waitingJob) bool { return j.ID == id }); {
		case kind == noteBegun && i >= 0:
			f.running = f.waiting[i].Name
			f.waiting = slices.Delete(f.waiting, i, i+1)
			f.laid--
			f.window.begun++
		case kind == noteDone && f.running.ID == id:
			f.done = append(f.done, f.running)
			f.running = Name{}
		}
	})
	if err != nil { // nobody knows what has begun, so these jobs must end with their leases
		f.waiting, f.laid, f.isBlind, f.isStopped = nil, 0, true, true
	}
}

// step does what needs no node. It returns the call that is due, or else the time until the next step.
func (f *feeder) step(now time.Time) (_ *Refill, pause time.Duration) {
	f.readNotes()
	f.giveBackStrays()

	isOverdue := len(f.waiting) > 0 && !now.Before(f.waiting[0].takeBackAt)
	switch {
	case f.phase != isOpen && f.phase != isDry:
	case isOverdue, f.isStopped && (f.phase == isOpen || len(f.waiting) > 0):
		f.takeBack()
	case f.phase == isOpen && (f.notes.isFull() || !f.window.measure(now)):
		f.phase = isDry
	}
	f.lay()
	if f.lateLooks++; len(f.waiting) == 0 || now.Before(f.waiting[0].deadline) {
		f.lateLooks = 0
	}

	if refill := f.dueRefill(now); refill != nil {
		f.isCalling, f.calledAt = true, now
		return refill, 0
	}
	if f.phase == isClosing && !f.owes() && (f.socket == nil || f.socket.send(closed)) {
		f.phase = isClosed
	}
	f.dropNotesIfSettled()
	return nil, f.pause(now)
}

func (f *feeder) pause(now time.Time) time.Duration {
	switch {
	case f.owes() && now.Before(f.retryAt):
		return f.retryAt.Sub(now)
	case f.phase == isOpen || f.owes() || len(f.waiting) > 0 && now.Before(f.waiting[0].deadline):
		return lookEvery
	case f.phase == isClosed:
		return time.Hour
	}
	return lookLaterEvery
}

// owes reports whether a node has yet to hear of jobs.
func (f *feeder) owes() bool { return len(f.done)+len(f.unstarted) > 0 || f.isCalling }

// hasDoubt reports whether a node may hold jobs for this tray that it has not shown yet.
func (f *feeder) hasDoubt() bool {
	if !f.endedAt.IsZero() && f.seenAt.Sub(f.endedAt) < DoubtFor {
		return true
	}
	return !f.failedAt.IsZero() && (f.seenAt.Sub(f.failedAt) < DoubtFor || len(f.seen)+len(f.unknown) > 0)
}

// lay fills the socket. What has no room there waits for the next step.
func (f *feeder) lay() {
	for f.laid < len(f.waiting) && f.socket.send(jobMessage(&f.waiting[f.laid])) {
		f.laid++
	}
	if f.phase == isDry && f.laid == len(f.waiting) && !f.saidDry {
		f.saidDry = f.socket.send(dry)
	}
}

// takeBack leaves only a job that the process has just read. That begins, or goes back when the process closes.
func (f *feeder) takeBack() {
	unread := f.socket.readBack()
	f.giveBack(func(i int) bool { return i >= f.laid || unread[f.waiting[i].ID] })
	f.phase, f.saidDry, f.window.size = isDry, false, firstJobs
}

// giveBack moves waiting jobs to the unstarted ones. All that stay must be laid.
func (f *feeder) giveBack(goesBack func(i int) bool) {
	var staying []waitingJob
	for i, j := range f.waiting {
		if goesBack(i) {
			f.unstarted = append(f.unstarted, j.Name)
		} else {
			staying = append(staying, j)
		}
	}
	f.waiting, f.laid = staying, len(staying)
}

// giveBackStrays gives back the jobs that two answers in a row show, and that this feeder does not have. No call is
// under way, so each is from an answer that was lost. One answer alone mostly shows jobs that are settled by now.
func (f *feeder) giveBackStrays() {
	seen := f.seen
	if f.seen = nil; seen == nil || f.isBlind {
		return
	}

	delete(seen, f.running)
	for _, name := range slices.Concat(f.done, f.unstarted) {
		delete(seen, name)
	}
	for _, j := range f.waiting {
		delete(seen, j.Name)
	}
	for name := range f.unknown {
		if seen[name] {
			f.unstarted = append(f.unstarted, name)
		}
	}
	f.unknown = seen
}

func (f *feeder) dueRefill(now time.Time) *Refill {
	count := 0
	if f.phase == isOpen && f.laid == len(f.waiting) && len(f.waiting) <= f.window.size/2 {
		count = f.window.size - len(f.waiting)
	}

	acksAreDue := len(f.done) > 0 && (f.phase != isOpen || now.Sub(f.calledAt) >= ackWithin)
	if count == 0 && len(f.unstarted) == 0 && !acksAreDue {
		return nil
	}
	if now.Before(f.retryAt) && count == 0 {
		return nil
	}

	first := func(names []Name) []Name { return slices.Clone(names[:min(len(names), MostJobs)]) }
	return &Refill{Acks: first(f.done), Unstarted: first(f.unstarted), Wish: f.wish, Count: count}
}

// refilled takes the result of a call.
func (f *feeder) refilled(r *Refill, jobs []Job, err error, sentAt, now time.Time) {
	f.isCalling = false
	if err != nil {
		f.retryAt = now.Add(retryAfter)
		if r.Count > 0 {
			f.failedAt = now
		}
		if f.phase == isOpen || f.phase == isDry {
			f.takeBack()
		}
		return
	}
	f.done = slices.Delete(f.done, 0, len(r.Acks))
	f.unstarted = slices.Delete(f.unstarted, 0, len(r.Unstarted))

	deadline := sentAt.Add(beginWithin)
	takeBackAt := now.Add(min(takeBackAfter, deadline.Sub(now)))
	for _, j := range jobs {
		if f.phase == isOpen && len(j.ID)+len(j.JSON)+32 > mostMessage {
			f.phase = isDry
		}
		if f.phase == isOpen {
			f.waiting = append(f.waiting, waitingJob{j, deadline, takeBackAt})
		} else {
			f.unstarted = append(f.unstarted, j.Name)
		}
	}
	if f.phase == isOpen && r.Count > 0 && len(jobs) == 0 {
		f.phase = isDry
	}
}

// dropNotesIfSettled removes those of a process that is gone.
func (f *feeder) dropNotesIfSettled() {
	if f.socket == nil && f.notes != nil && !f.owes() && !f.hasDoubt() {
		f.notes.remove()
		f.notes = nil
	}
}
