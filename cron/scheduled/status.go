package scheduled

import (
	"cmp"
	"slices"

	"pogod/storage"
)

// Status describes a task for users. Its times are unix milliseconds, and 0 for none.
type Status struct {
	ID       string
	Schedule string // its name
	Label
	Paused bool  // its schedule is
	Next   int64 // when it is due

	FailingSince int64  // no run has succeeded since one failed at this time
	Problem      string // the first line of the last error since then
	StayedOut    int64  // it was due at this time, and has had no run and no skip since
	HangingSince int64  // a run that began at this time takes far too long

	Runs, Failed uint64 // that have ended
	Last         Run    // the last that has ended, unless a newer one runs; zero: none
	Skip         Skip   // the last
}

// HasTrouble reports whether a task fails, hangs or has stayed out, while its schedule is not paused.
func (s *Status) HasTrouble() bool {
	return !s.Paused && (s.FailingSince != 0 || s.HangingSince != 0 || s.StayedOut != 0)
}

// Compare orders tasks: those with trouble first, then by name.
func Compare(a, b Status) int {
	switch {
	case a.HasTrouble() && !b.HasTrouble():
		return -1
	case b.HasTrouble() && !a.HasTrouble():
		return 1
	}
	return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
}

// Counts counts the tasks of a schedule.
type Counts struct{ Total, Troubled int }

// Counts counts the tasks of the schedule with that id.
func (s *State) Counts(schedule string) (c Counts) {
	s.each(schedule, func(st *Status) {
		c.Total++
		if st.HasTrouble() {
			c.Troubled++
		}
	})
	return c
}

// Select returns the tasks that keep accepts, in no order.
func (s *State) Select(keep func(*Status) bool) (all []Status) {
	for schedule := range s.bySchedule {
		s.each(schedule, func(st *Status) {
			if keep(st) {
				all = append(all, *st)
			}
		})
	}
	return all
}

// RunDetail is a run with its text.
type RunDetail struct {
	Run
	Text
}

// History is a task with its runs.
type History struct {
	Status
	Kept []RunDetail // the newest first
}

// History returns the task with that id. It fails with ErrUnknown, or with an error of the data file.
func (s *State) History(tx *storage.Tx, id string) (History, error) {
	t := s.byID[id]
	if t == nil {
		return History{}, ErrUnknown
	}

	h := History{Status: s.sightOf(t.schedule).status(t)}
	for _, r := range slices.Concat(t.running, t.ended) {
		text, err := s.text(tx, id, r)
		if err != nil {
			return History{}, err
		}
		h.Kept = append(h.Kept, RunDetail{r, text})
	}
	slices.SortFunc(h.Kept, func(a, b RunDetail) int { return cmp.Compare(b.StartedAt, a.StartedAt) })
	return h, nil
}

// each calls f with the status of each task of a schedule. It is valid only during the call.
func (s *State) each(schedule string, f func(*Status)) {
	if len(s.bySchedule[schedule]) == 0 {
		return
	}

	sight := s.sightOf(schedule)
	var st Status
	for _, t := range s.bySchedule[schedule] {
		st = sight.status(t)
		f(&st)
	}
}

// sight is what the status of a task depends on, beside the task.
type sight struct {
	schedule string // its name
	paused   bool
	now      int64 // of the last entry, so nothing becomes overdue while the cluster is down
	outage   outage

	// A scheduler runs one task after another, so a slow one makes the others late.
	busy      int64           // until when it has last run one
	busyUntil map[int64]int64 // likewise, by the slot of its run; only for slots that a task has passed
}

func (s *State) sightOf(schedule string) *sight {
	v := &sight{now: s.world.Now(), outage: s.outage, busyUntil: map[int64]int64{}}
	v.schedule, v.paused, _ = s.describe(schedule)

	for _, t := range s.bySchedule[schedule] {
		if t.passed != 0 {
			v.busyUntil[t.passed] = 0
		}
	}
	for _, t := range s.bySchedule[schedule] {
		for _, r := range t.running {
			until := v.now
			if isRemote(schedule) {
				until = min(until, r.StartedAt+longestRemoteWork.Milliseconds())
			}
			v.noteWork(r, until)
		}
		for _, r := range t.ended {
			v.noteWork(r, r.EndedAt)
		}
	}
	return v
}

func (v *sight) noteWork(r Run, until int64) {
	if r.Background || isAhead(until, v.now) {
		return
	}
	v.busy = max(v.busy, until)
	if before, matters := v.busyUntil[r.Slot]; matters {
		v.busyUntil[r.Slot] = max(before, until)
	}
}

func (v *sight) status(t *task) Status {
	st := Status{
		ID: t.id, Schedule: v.schedule, Label: t.label, Paused: v.paused,
		FailingSince: t.failingSince, Problem: t.problem, Runs: t.runs, Failed: t.failed, Skip: t.skip,
		HangingSince: v.hangingSince(t),
	}
	if !v.paused {
		st.Next, st.StayedOut = t.awaited(), v.stayedOut(t)
	}

	if n := len(t.ended); n > 0 {
		st.Last = t.ended[n-1]
	}
	if n := len(t.running); n > 0 && t.running[n-1].StartedAt > st.Last.StartedAt {
		st.Last = t.running[n-1]
	}
	return st
}

// stayedOut returns the due time for which a task is overdue, or 0.
func (v *sight) stayedOut(t *task) int64 {
	// Once the application has gone past a due time, only the run of that slot can still make up for it.
	due, busy := t.passed, v.busyUntil[t.passed]
	if due == 0 {
		due, busy = t.awaited(), v.busy
	}

	if !v.hasPassed(max(due, busy) + Grace.Milliseconds()) {
		return 0
	}
	return due
}

// hasPassed reports whether a deadline has passed. One within an outage moves to Grace after it.
func (v *sight) hasPassed(deadline int64) bool {
	if deadline > v.outage.from && !isAhead(v.outage.to, v.now) {
		deadline = max(deadline, v.outage.to+Grace.Milliseconds())
	}
	return v.now > deadline
}
