package search

import (
	"container/heap"
	"slices"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// One slice sorts at most so many delayed jobs with a tag, but a few in each queue.
const (
	sortedAtOnce   = 10_000
	sortedPerQueue = 16
)

// newestWalk is a slice of a search with Query.Newest. It merges the reserved jobs, which are in memory, with the
// cursors of the stored ones.
type newestWalk struct {
	*slice
	visit visitor

	reserved []queue.Record         // those still to come, the newest first
	visited  map[command.JobID]bool // of the reserved jobs, which the file may have in their next state already
}

func (sl *slice) walkNewest(visit visitor) error {
	w := newestWalk{slice: sl, visit: visit}
	if err := w.listReserved(); err != nil {
		return err
	}

	for {
		if err := sl.replica.View(w.walkUpToShelved); err != nil || sl.Next != nil || len(w.reserved) == 0 {
			return err
		}

		// Its payload needs the state's lock, which must not be taken within a read transaction.
		shelved := w.reserved[0]
		w.reserved = w.reserved[1:]
		j, err := whole(sl.ctx, sl.replica, shelved.Job)
		if err != nil || !w.take(sl.queueOf(shelved.Job), queue.Record{Job: j}, shelved.Recency()) {
			return err
		}
	}
}

func (w *newestWalk) listReserved() error {
	if !slices.Contains(w.query.states(), queue.IsReserved) {
		return nil
	}

	below := w.at.After
	wanted := func(j *queue.Job) bool {
		return w.queueOf(j) != nil && (below == queue.Position{} || queue.Record{Job: j}.Recency().Compare(below) < 0)
	}
	var jobs []*queue.Job
	err := w.marker.Marked(func(s *queue.Reader, _ queue.Mark) { jobs = s.ReservedJobs(wanted) })

	w.visited = make(map[command.JobID]bool, len(jobs))
	for _, j := range jobs {
		w.reserved = append(w.reserved, queue.Record{Job: j})
		w.visited[j.ID] = false
	}
	slices.SortFunc(w.reserved, func(a, b queue.Record) int { return b.Recency().Compare(a.Recency()) })
	return err
}

// walkUpToShelved goes on until the slice is over, no job is left, or the next is a reserved one without its payload.
func (w *newestWalk) walkUpToShelved(tx *storage.Tx) error {
	stored, err := w.openCursors(tx)
	for goesOn := true; goesOn && err == nil; {
		switch {
		case len(w.reserved) > 0 && (len(stored) == 0 || w.reserved[0].Recency().Compare(stored[0].at) > 0):
			goesOn = !w.reserved[0].IsShelved() && w.takeReserved()
		case len(stored) > 0:
			goesOn, err = w.takeStored(&stored)
		default:
			return nil
		}
	}
	return err
}

func (w *newestWalk) takeReserved() (goesOn bool) {
	r := w.reserved[0]
	w.reserved = w.reserved[1:]
	return w.take(w.queueOf(r.Job), r, r.Recency())
}

func (w *newestWalk) takeStored(stored *cursors) (goesOn bool, err error) {
	first := (*stored)[0]
	r, err := first.Record()
	if err != nil || !w.take(first.in, r, first.at) {
		return false, err
	}
	if r.Job != nil {
		r.Recycle()
	}
	err = first.Next()
	first.at = first.At()
	stored.firstMoved()
	return true, err
}

// take is slice.step for what stands at a position, which may be no job.
func (w *newestWalk) take(in *queue.Summary, r queue.Record, at queue.Position) (goesOn bool) {
	if r.Job == nil || w.visited[r.ID] {
		if w.isOver() {
			w.Next = &w.at
			return false
		}
		w.at.After = at
		return true
	}

	if !w.step(in, r, w.visit) {
		return false
	}
	if _, wasReserved := w.visited[r.ID]; wasReserved {
		w.visited[r.ID] = true
	}
	w.at.After = at
	return true
}

func (w *newestWalk) openCursors(tx *storage.Tx) (all cursors, err error) {
	q := queue.NewestQuery{Tag: w.query.Tag, Below: w.at.After, Sorts: max(sortedAtOnce/len(w.queues), sortedPerQueue)}
	for i := range w.queues {
		in := &w.queues[i]
		for _, state := range w.query.states() {
			if state == queue.IsReserved || in.Gauges.In(state) == 0 {
				continue
			}
			some, err := in.NewestCursors(tx, state, q)
			if err != nil {
				return nil, err
			}
			for _, s := range some {
				all = append(all, &queueCursor{s, in, s.At()})
			}
		}
	}

	all = slices.DeleteFunc(all, (*queueCursor).hasEnded)
	heap.Init(&all)
	return all, nil
}

// queueCursor is a NewestCursor with its queue.
type queueCursor struct {
	queue.NewestCursor
	in *queue.Summary
	at queue.Position // what At returns
}

func (s *queueCursor) hasEnded() bool { return s.at == queue.Position{} }

func (s *queueCursor) isBefore(other *queueCursor) bool { return s.at.Compare(other.at) > 0 }

// cursors merges them, the newest job first.
type cursors = walks[*queueCursor]
