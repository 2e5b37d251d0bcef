package feeder

import (
	"slices"
	"strings"
	"time"

	"pogod/internal/lists"
	"pogod/workers/tray"
)

// retryAfter is the pause after a call or a packet that has failed.
const retryAfter = 200 * time.Millisecond

// phase is how far the process and the feeder are with each other.
type phase int

const (
	isClosed  phase = iota
	isOpen          // the feeder takes jobs
	isDry           // it takes no more, and the process may still begin those that wait
	isClosing       // the process begins no more, and waits until the others are settled
)

// state decides what a feeder does. Each job that it has got is in one of waiting, running, done and unstarted, until a
// node has taken its ack or has it back.
type state struct {
	socket *socket    // nil: the process is gone
	tray   *tray.Tray // nil: its notes are needed no more

	phase     phase
	wish      string
	isAsked   bool // the process waits for a batch
	isStopped bool
	isBlind   bool // the notes could not be read

	waiting   []waitingJob // in their order
	laid      int          // how many of those are the process's batch
	running   Name
	done      []Name
	unstarted []Name

	isCalling bool
	retryAt   time.Time
	doubt     doubt
}

type waitingJob struct {
	Job
	deadline, takeBackAt time.Time
}

func namesOf(jobs []waitingJob) []Name {
	return lists.Map(jobs, func(j waitingJob) Name { return j.Name })
}

// hear takes a request of the process.
func (s *state) hear(request string, now time.Time) {
	switch verb, wish, _ := strings.Cut(request, " "); {
	case s.socket == nil:
	case verb == "open" && s.phase == isClosed:
		s.phase, s.wish, s.isAsked, s.running = isOpen, wish, true, Name{}
		if s.isStopped || s.tray.Empty() != nil {
			s.phase = isDry
		}
	case verb == "more":
		s.endBatch(s.tray.Collect, now)
		s.isAsked = true
		s.answer(now)
	case verb == "close":
		s.close(now)
	}
}

// close is for a process that begins no further job.
func (s *state) close(now time.Time) {
	s.endBatch(s.tray.Collect, now)
	s.takeBack(now)
	s.phase, s.isAsked = isClosing, false
}

// takeBack gives back all jobs that have not begun.
func (s *state) takeBack(now time.Time) {
	s.endBatch(s.tray.TakeBack, now)
	s.unstarted = append(s.unstarted, namesOf(s.waiting)...)
	s.waiting = nil
	s.runDry()
}

func (s *state) runDry() {
	if s.phase == isOpen {
		s.phase = isDry
	}
}

// endBatch leaves only the jobs in waiting that have not begun.
func (s *state) endBatch(read func(time.Time) (tray.Taken, error), now time.Time) {
	batch := s.waiting[:s.laid]
	if len(batch) == 0 {
		return
	}
	s.laid = 0

	taken, err := read(now)
	if err != nil { // nobody knows what has begun, so these jobs must end with their leases
		s.waiting, s.isBlind, s.isStopped = s.waiting[len(batch):], true, true
		s.runDry()
		return
	}

	s.done = append(s.done, namesOf(batch[:taken.Done])...)
	if taken.Begun > taken.Done {
		s.running = batch[taken.Done].Name
	}
	s.waiting = s.waiting[taken.Begun:]
	if taken.Each() >= tray.ShortJob || s.tray.IsFull() {
		s.runDry()
	}
}

func (s *state) takeBackIfOverdue(now time.Time) {
	if len(s.waiting) > 0 && !now.Before(s.waiting[0].takeBackAt) {
		s.takeBack(now)
	}
}

// answer gives a process that waits a batch, or tells it that none will come.
func (s *state) answer(now time.Time) {
	s.takeBackIfOverdue(now)
	if s.isAsked && len(s.waiting) > 0 && !s.lay(now) {
		s.takeBack(now)
	}
	if s.isAsked && s.phase == isDry {
		s.isAsked = false
		s.socket.send(dry) // or else the process gives up by itself
	}
}

// lay reports whether the process has got a batch.
func (s *state) lay(now time.Time) bool {
	batch := fitting(s.waiting)
	if len(batch) == 0 {
		return false
	}

	notesAt, err := s.tray.Lay(lists.Map(batch, func(j waitingJob) string { return j.ID }), now)
	if err != nil || !s.socket.send(packetOf(batch, notesAt)) {
		return false
	}
	s.laid, s.isAsked = len(batch), false
	return true
}

// step does what needs no node. It returns the call that is due, or else the time until the next step.
func (s *state) step(now time.Time) (_ *Refill, pause time.Duration) {
	s.answer(now)
	if s.doubt.isNew && !s.isBlind {
		s.giveBackStrays()
	}

	if refill := s.dueRefill(now); refill != nil {
		s.isCalling = true
		return refill, 0
	}
	if s.phase == isClosing && !s.owes() && (s.socket == nil || s.socket.send(closed)) {
		s.phase = isClosed
	}
	if s.socket == nil && s.tray != nil && s.isSettled() {
		s.tray.Remove()
		s.tray = nil
	}

	switch {
	case len(s.waiting) > 0:
		return nil, s.waiting[0].takeBackAt.Sub(now)
	case s.owes():
		return nil, s.retryAt.Sub(now)
	case s.phase == isClosing:
		return nil, retryAfter
	}
	return nil, time.Hour
}

// owes reports whether a node has yet to hear of jobs.
func (s *state) owes() bool { return len(s.done)+len(s.unstarted) > 0 || s.isCalling }

// isSettled reports whether a successor would find nothing to do for a process that is gone.
func (s *state) isSettled() bool { return !s.owes() && !s.doubt.lasts() }

// giveBackStrays is called while no call is under way. So a job that the feeder lacks is from an answer that was lost.
func (s *state) giveBackStrays() {
	has := map[Name]bool{s.running: true}
	for _, name := range slices.Concat(s.done, s.unstarted, namesOf(s.waiting)) {
		has[name] = true
	}
	s.unstarted = append(s.unstarted, s.doubt.strays(has)...)
}

// dueRefill asks for the next batch as soon as the process has got the last one.
func (s *state) dueRefill(now time.Time) *Refill {
	count := 0
	if s.phase == isOpen && s.laid == len(s.waiting) {
		count = s.tray.Room()
	}
	if count == 0 && (!s.owes() || now.Before(s.retryAt)) {
		return nil
	}

	first := func(names []Name) []Name { return slices.Clone(names[:min(len(names), tray.MostJobs)]) }
	return &Refill{Acks: first(s.done), Unstarted: first(s.unstarted), Wish: s.wish, Count: count}
}

// refilled takes the result of a call. A job's deadline counts from when that was sent.
func (s *state) refilled(r *Refill, jobs []Job, err error, sentAt, now time.Time) {
	s.isCalling = false
	if err != nil {
		s.retryAt = now.Add(retryAfter)
		if r.Count > 0 {
			s.doubt.failedAt = now
		}
		s.takeBack(now)
		return
	}
	s.done = slices.Delete(s.done, 0, len(r.Acks))
	s.unstarted = slices.Delete(s.unstarted, 0, len(r.Unstarted))

	deadline := sentAt.Add(tray.BeginWithin)
	takeBackAt := now.Add(min(tray.TakeBackAfter, deadline.Sub(now)))
	for _, j := range jobs {
		if s.phase == isOpen {
			s.waiting = append(s.waiting, waitingJob{j, deadline, takeBackAt})
		} else {
			s.unstarted = append(s.unstarted, j.Name)
		}
	}
	if r.Count > 0 && len(jobs) == 0 {
		s.runDry()
	}
}
