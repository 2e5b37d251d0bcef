package search

import (
	"cmp"
	"context"
	"slices"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// sliceTime is how long one call reads jobs, after it has found its place in each queue.
const sliceTime = 35 * time.Millisecond

// Among many queues, finding the place would take half of a long search. So calls after the first read for longer.
const (
	slicePerQueue = 35 * time.Microsecond
	longestSlice  = 100 * time.Millisecond
)

// visitor is given a job that matches, and must keep no reference to it. If it returns false, the slice ends before
// that job.
type visitor func(in *queue.Summary, r queue.Record) (taken bool)

// slice is one call's part of a search.
type slice struct {
	Progress
	ctx     context.Context // of the call
	replica Replica
	marker  Marker
	clock   clock.Clock

	query       Query
	matches     func(*queue.Job) bool
	narrow      *phrase         // what a job must also have to be counted or changed; nil: nothing
	queues      []queue.Summary // those with candidates
	oldestFirst bool            // also among failed and completed jobs

	now     int64  // cluster time at its beginning
	counter uint64 // of this node's copy, then
	at      Cursor
	lasts   time.Duration
	end     time.Duration // on the clock; 0 until a job was read
	busy    error         // why it has ended early
}

// chooseQueues lists the queues that have candidates. It runs under the state's lock.
func (sl *slice) chooseQueues(s *queue.Reader) {
	for q := range s.Summaries() {
		if !sl.query.looksIn(q.Name) {
			continue
		}

		before := sl.Total
		for _, state := range sl.query.states() {
			sl.Total += q.Gauges.In(state)
		}
		if sl.Total > before {
			sl.queues = append(sl.queues, q)
		}
	}
}

// run visits the jobs that match, until the slice is over. It sets Next if there may be more.
func (sl *slice) run(visit visitor) error {
	err := sl.walk(visit)
	return cmp.Or(err, sl.busy)
}

// hasRoomFor waits for the memory in which words are looked for in a job.
func (sl *slice) hasRoomFor(j *queue.Job) bool {
	if sl.query.Words != "" {
		sl.busy = awaitRoom(sl.ctx, j.PayloadSize())
	}
	return sl.busy == nil
}

func (sl *slice) walk(visit visitor) error {
	if len(sl.queues) == 0 {
		return nil
	}
	if sl.query.hasID() {
		return sl.lookUp(visit)
	}
	if sl.query.Newest {
		return sl.walkNewest(visit)
	}

	states := sl.query.states()
	began := sl.clock.Mono()
	walked := false
	for _, state := range states[max(slices.Index(states, sl.at.State), 0):] {
		if !slices.ContainsFunc(sl.queues, func(q queue.Summary) bool { return q.Gauges.In(state) > 0 }) {
			continue
		}
		if state != sl.at.State {
			sl.at.State, sl.at.After = state, queue.Position{}
		}

		// Finding its place in thousands of queues takes time, even if it leads to no job.
		if walked && sl.clock.Mono()-began >= sliceTime {
			sl.Next = &sl.at
			return nil
		}
		walked = true

		walk := sl.walkStored
		if state == queue.IsReserved {
			walk = sl.walkReserved
		}
		if err := walk(visit); err != nil || sl.Next != nil {
			return err
		}
	}
	return nil
}

// step tests one job, and reports whether the slice goes on. Each slice takes at least one step.
func (sl *slice) step(in *queue.Summary, r queue.Record, visit visitor) bool {
	if sl.isOver() || !sl.hasRoomFor(r.Job) || (sl.selects(r.Job) && !visit(in, r)) {
		sl.Next = &sl.at
		return false
	}

	sl.Scanned++
	sl.at.After = r.Position()
	return true
}

// isOver reports whether the slice's time is up. That time begins with the first call.
func (sl *slice) isOver() bool {
	now := sl.clock.Mono()
	if sl.end == 0 {
		sl.end = now + sl.lasts
	}
	return now >= sl.end
}

// selects tests a job, other than by its queue, state and id. It adds to DeadLetters.
func (sl *slice) selects(j *queue.Job) bool {
	if sl.query.DeadLetter.admits(j.IsDeadLetter()) {
		return sl.matches(j)
	}
	if j.IsDeadLetter() && sl.matches(j) {
		sl.DeadLetters++
	}
	return false
}

func (sl *slice) walkStored(visit visitor) error {
	state := sl.at.State
	return sl.replica.View(func(tx *storage.Tx) error {
		w := queue.Walker{State: state, Tag: sl.query.Tag, Backwards: state.Ended() && !sl.oldestFirst}
		all, err := openMerged(tx, sl.queues, w, sl.at.After)
		for ; err == nil && len(all) > 0; err = nextMerged(&all) {
			r, err := all[0].Record()
			if err != nil || !sl.step(all[0].in, r, visit) {
				return err
			}
			r.Recycle()
		}
		return err
	})
}

func (sl *slice) walkReserved(visit visitor) error {
	var jobs []*queue.Job
	err := sl.marker.Marked(func(s *queue.Reader, _ queue.Mark) {
		jobs = s.ReservedJobs(func(j *queue.Job) bool { return j.Lease > sl.at.After.Place && sl.queueOf(j) != nil })
	})
	step := func(r queue.Record) bool { return sl.step(sl.queueOf(r.Job), r, visit) }
	return cmp.Or(err, eachWhole(sl.ctx, sl.replica, jobs, step))
}

// queueOf returns the queue of a reserved job, or nil if it is not searched.
func (sl *slice) queueOf(j *queue.Job) *queue.Summary {
	byNumber := func(q queue.Summary, id uint32) int { return int(q.Number) - int(id) }
	if i, found := slices.BinarySearchFunc(sl.queues, j.QueueNumber(), byNumber); found {
		return &sl.queues[i]
	}
	return nil
}

// lookUp visits the job with the query's id. Reserved jobs are in memory and the others in the file, so it tries the
// reserved ones twice: the job may be on its way in either direction.
func (sl *slice) lookUp(visit visitor) error {
	found := func(in *queue.Summary, r queue.Record) {
		sl.Scanned = 1
		if slices.Contains(sl.query.states(), r.State) && sl.hasRoomFor(r.Job) && sl.selects(r.Job) {
			visit(in, r)
		}
	}

	for _, look := range []func(command.JobID, func(*queue.Summary, queue.Record)) error{
		sl.findReserved, sl.findStored, sl.findReserved,
	} {
		if err := look(sl.query.ID, found); err != nil || sl.Scanned > 0 {
			return err
		}
	}
	return nil
}

func (sl *slice) findReserved(id command.JobID, found func(*queue.Summary, queue.Record)) error {
	var job *queue.Job
	err := sl.marker.Marked(func(s *queue.Reader, _ queue.Mark) { job = s.ReservedJob(id) })
	if job == nil || sl.queueOf(job) == nil {
		return err
	}

	job, err = whole(sl.ctx, sl.replica, job)
	if job != nil {
		found(sl.queueOf(job), queue.Record{Job: job})
	}
	return err
}

func (sl *slice) findStored(id command.JobID, found func(*queue.Summary, queue.Record)) error {
	return sl.replica.View(func(tx *storage.Tx) error {
		for i := range sl.queues {
			in := &sl.queues[i]
			r, err := in.Find(tx, id)
			if r.Job != nil {
				found(in, r)
			}
			if r.Job != nil || err != nil {
				return err
			}
		}
		return nil
	})
}
