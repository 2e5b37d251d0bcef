package scheduled

import (
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/internal/tagged"
)

// World is the rest of the replicated state.
type World interface {
	// Now returns cluster time, in unix milliseconds.
	Now() int64
	// Schedule returns the name of the schedule with that id, and whether it or the queue of its runs is paused.
	Schedule(id string) (name string, paused, ok bool)
	// ScheduleID returns the id of the schedule with that name.
	ScheduleID(name string) (id string, ok bool)
	// SlotIsOver reports whether the schedule with that id has had a run for a slot, and all of them have ended.
	SlotIsOver(id string, slot int64) bool
	// Sender returns the session whose command is being applied.
	Sender() uint64
	// IsLive reports whether a session has not ended.
	IsLive(session uint64) bool
	// HasRemoteSchedulers reports whether the feature level has them.
	HasRemoteSchedulers() bool
}

// State is the state machine. It is not safe for concurrent use: raftfsm calls it under its lock. All tasks are in
// memory, and the texts of their runs only in the data file. Flush writes what has changed, before each commit.
type State struct {
	world      World
	byID       map[string]*task
	bySchedule map[string]map[string]*task
	running    map[string]*task // those that have a run that has not ended
	outage     outage

	unwritten unwritten
}

// NewState returns an empty state.
func NewState(w World) *State {
	s := &State{world: w}
	s.reset()
	return s
}

func (s *State) reset() {
	*s = State{
		world: s.world, byID: map[string]*task{}, bySchedule: map[string]map[string]*task{}, running: map[string]*task{},
	}
}

// Apply applies a ReportTasks. It answers Failure, and changes nothing, if the schedule does not exist or an item is
// not valid. Otherwise Count is the number of items that were left out: their task is not listed, or found no room.
func (s *State) Apply(c *command.Command) command.Result {
	changes, ok := decodeChanges(c.Items)
	if _, _, exists := s.describe(c.Key); !ok || !exists {
		return command.Result{Code: command.Failure}
	}

	result := command.Result{Code: command.Accepted}
	for _, change := range changes {
		if !s.apply(c.Key, change.bounded()) {
			result.Count++
		}
	}
	return result
}

func decodeChanges(items []byte) (all []Change, ok bool) {
	err := tagged.Each(items, func(item []byte) error {
		var c Change
		if c.fields().Decode(item) != nil || !c.isValid() {
			return command.ErrMalformed
		}
		all = append(all, c)
		return nil
	})
	return all, err == nil
}

// apply reports whether it has a task for the change. Only a list adds one: otherwise a process from before a
// deployment would bring back the tasks that it has removed.
func (s *State) apply(schedule string, c Change) bool {
	if c.Kind == Listed && s.byID[c.Task] == nil && len(s.byID) < MaxTasks {
		s.add(&task{id: c.Task, schedule: schedule})
	}
	t := s.bySchedule[schedule][c.Task]
	if t == nil {
		return c.Kind == Removed
	}

	now := s.world.Now()
	switch c.Kind {
	case Removed:
		s.remove(t)
		return true
	case Listed:
		t.label = c.Label
		t.expect(c.Next, now)
	case Ran:
		t.answer(c.Run.StartedAt, c.Next, now)
		s.note(t, c.Run, c.Text)
	case Skipped:
		t.answer(c.Skip.At, c.Next, now)
		if !isBefore(c.Skip.At, t.skip.At, now) {
			t.skip = c.Skip
		}
	}
	s.changed(t)
	return true
}

// note records the beginning or the end of a run.
func (s *State) note(t *task, r Run, text Text) {
	switch {
	case !t.isNews(r, s.world.Now()):
	case r.Outcome != Running:
		s.end(t, r, text)
	case isRemote(t.schedule):
		s.giveUp(t)
		t.begin(r)
	case !r.Background && s.world.SlotIsOver(t.schedule, r.Slot):
		// The report is late, and nothing would end this run.
		r.Outcome, r.EndedAt = Unknown, s.world.Now()
		s.end(t, r, Text{})
	default:
		// A process runs one task at a time. So an earlier one was left by another attempt of the schedule's run.
		s.endAll(t.schedule, r.Slot, CutOff, Text{Error: "its process has ended, and another has taken over"})
		s.giveUp(t)
		if r.Background {
			r.session = s.world.Sender()
		}
		t.begin(r)
	}
}

// longestRun is how long the end of a run is awaited once another begins. Its report may be lost for good.
const longestRun = 24 * time.Hour

func (s *State) giveUp(t *task) {
	now := s.world.Now()
	for _, r := range slices.Clone(t.running) {
		if now-r.StartedAt > longestRun.Milliseconds() {
			r.Outcome, r.EndedAt = Unknown, now
			s.end(t, r, Text{})
		}
	}
}

func (s *State) end(t *task, r Run, text Text) {
	r.EndedAt = max(r.EndedAt, r.StartedAt)
	r.session = 0
	t.end(r, text.Error)
	s.unwritten.setText(t.id, r, text)
	if old, ok := t.trim(s.world.Now()); ok {
		s.unwritten.setText(t.id, old, Text{})
	}
}

// endAll ends the runs that a schedule's run has in its own process.
func (s *State) endAll(schedule string, slot int64, how Outcome, text Text) {
	s.endEach(how, text, func(t *task, r Run) bool { return t.schedule == schedule && r.Slot == slot && !r.Background })
}

// SessionEnded cuts off the runs in the background whose nodes have gone. Only their own machines could report them.
func (s *State) SessionEnded() {
	why := Text{Error: "its node has stopped, or has lost touch with the cluster"}
	s.endEach(CutOff, why, func(_ *task, r Run) bool { return r.session != 0 && !s.world.IsLive(r.session) })
}

func (s *State) endEach(how Outcome, text Text, isOver func(*task, Run) bool) {
	for _, t := range s.running { // in any order, for no task depends on another
		for _, r := range slices.Clone(t.running) {
			if isOver(t, r) {
				r.Outcome, r.EndedAt = how, s.world.Now()
				s.end(t, r, text)
				s.changed(t)
			}
		}
	}
}

// RunSucceeded notes that a schedule's run has ended well. So it has dealt with all tasks of its slot, even if their
// reports were lost.
func (s *State) RunSucceeded(schedule string, slot int64) {
	s.endAll(schedule, slot, Unknown, Text{})
	s.excuse(schedule, slot, slot)
}

// RunFailed notes that a schedule's run has failed or was stopped, and so has cut off the task that it was running.
func (s *State) RunFailed(schedule string, slot int64, why Text) {
	s.endAll(schedule, slot, CutOff, why.bounded())
}

// Resumed notes the end of a schedule's pause. No task has stayed out because of it.
func (s *State) Resumed(schedule string) { s.excuse(schedule, 0, s.world.Now()) }

func (s *State) excuse(schedule string, from, to int64) {
	for _, t := range s.bySchedule[schedule] {
		if t.excuse(from, to) {
			s.changed(t)
		}
	}
}

// Prune removes the tasks of schedules that no longer exist.
func (s *State) Prune() {
	for schedule, tasks := range s.bySchedule {
		if _, _, exists := s.describe(schedule); exists {
			continue
		}
		for _, t := range tasks {
			s.remove(t)
		}
	}
}

// outage is the last time in which the log stood still, or cluster time leapt.
type outage struct{ from, to int64 }

// shortestOutage is longer than the time between two slots of a scheduler, and well within Grace.
const shortestOutage = 2 * time.Minute

// TimeMoved notes that cluster time has just moved by so many milliseconds.
func (s *State) TimeMoved(by int64) {
	if by < shortestOutage.Milliseconds() || len(s.byID) == 0 {
		return
	}

	now := s.world.Now()
	from := now - by
	if from < s.outage.to+Grace.Milliseconds() { // tasks may not have recovered from the one before
		from = min(from, s.outage.from)
	}
	s.outage = outage{from, now}
	s.unwritten.outage = true
}

func (s *State) add(t *task) {
	if s.bySchedule[t.schedule] == nil {
		s.bySchedule[t.schedule] = map[string]*task{}
	}
	s.byID[t.id], s.bySchedule[t.schedule][t.id] = t, t
	s.index(t)
}

func (s *State) remove(t *task) {
	delete(s.byID, t.id)
	delete(s.running, t.id)
	delete(s.bySchedule[t.schedule], t.id)
	if len(s.bySchedule[t.schedule]) == 0 {
		delete(s.bySchedule, t.schedule)
	}

	s.unwritten.markTask(t.id)
	for _, r := range t.ended {
		s.unwritten.setText(t.id, r, Text{})
	}
}

func (s *State) changed(t *task) {
	s.index(t)
	s.unwritten.markTask(t.id)
}

func (s *State) index(t *task) {
	if len(t.running) > 0 {
		s.running[t.id] = t
	} else {
		delete(s.running, t.id)
	}
}
