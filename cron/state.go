package cron

import (
	"cmp"
	"container/heap"
	"fmt"
	"maps"
	"math"
	"slices"
	"sync/atomic"
	"time"

	"pogod/cron/scheduled"
	"pogod/internal/command"
)

// Never is the slot of a schedule that has no more slots.
const Never = math.MaxInt64

// retryAfter is how long after a push was refused its slot is tried again.
const retryAfter = time.Second

// Env is everything that a command may use from outside the state.
type Env struct {
	Now     int64   // cluster time, unix milliseconds
	Counter *uint64 // the state's counter
	Queues  Queues

	KeepsGaps bool // the rule GapsKept holds
}

// Queues is the queue's state within the entry that is applied. An error means that the node must stop.
type Queues interface {
	// Push pushes a job of the schedule with that id. State.Ended is called when the job ends.
	Push(id string, d *Definition, payload []byte) (command.Result, error)
	// Progress says whether a job waits or runs.
	Progress(queue string, job command.JobID) (waits, runs bool, err error)
	// MakeWay deletes a job, or asks it to stop, so that the next Push of that definition replaces it.
	MakeWay(d *Definition, job command.JobID) error
	// DelayReplacement lets a job that was just pushed wait for the end of the one that it replaces.
	DelayReplacement(queue string, job command.JobID) error
	// DropRuns removes a queue with its jobs, if it is a queue of runs.
	DropRuns(queue string) error
}

// State is the state machine. It is not safe for concurrent use, except for Next: raftfsm calls it
// under its lock. All schedules are in memory; Flush writes those that changed, before each commit.
type State struct {
	// Tasks is the state machine of the schedules' tasks, which a Status counts. Its registration sets it.
	Tasks *scheduled.State

	byID     map[string]*schedule
	byNumber map[uint64]*schedule
	line     line // all schedules, the next due one first
	next     atomic.Int64

	dirty []*schedule
	gone  []string // removed schedules that are still stored
}

type schedule struct {
	id     string
	def    Definition
	number uint64 // a value of the counter; renewed when its times are redefined
	slot   int64  // the next one, unix milliseconds; until that is planned, the time to plan from
	ahead  bool   // slot is planned
	paused bool

	refused string // why the push for slot was refused; "": it was not
	retryAt int64  // when that push is tried again

	taken spans // slots that were fired or skipped
	inRow bool  // the previous slot is in taken

	fired, missed, skipped uint64 // slots
	last                   firing
	lastMissed             miss
	gap                    gap

	runs         []Run // the last keptRuns, the oldest first
	lastEnded    Run
	failed       uint64 // runs
	failingSince int64  // the end of the first run that failed since the last successful one; 0: none did

	// What this node knows of its times. It is not stored, and no command depends on it.
	surveyed     bool
	uncomputable string // why this node cannot compute the slots; "": it can, or has not tried

	place int // in line
	dirty bool
}

type firing struct {
	slot, at int64 // unix milliseconds
	job      command.JobID
}

type miss struct {
	slot   int64 // the first of the slots that were missed together
	reason string
}

// NewState returns an empty state.
func NewState() *State {
	s := &State{Tasks: scheduled.NewState(nil)}
	s.reset()
	return s
}

func (s *State) reset() {
	s.byID, s.byNumber, s.line, s.dirty, s.gone = map[string]*schedule{}, map[uint64]*schedule{}, nil, nil, nil
	s.next.Store(Never)
}

// Next returns when a schedule is due next, in unix milliseconds, or Never. It is safe for
// concurrent use.
func (s *State) Next() int64 { return s.next.Load() }

// Define applies the definitions of all schedules, keyed by id. A schedule that is missing from
// them is removed with its runs.
func (s *State) Define(env *Env, encoded map[string]string) error {
	for _, id := range s.ids() {
		if _, stays := encoded[id]; !stays {
			if err := s.remove(env, s.byID[id]); err != nil {
				return err
			}
		}
	}

	for _, id := range slices.Sorted(maps.Keys(encoded)) {
		def, err := Decode(encoded[id])
		if err == nil {
			err = s.define(env, id, def)
		}
		if err != nil {
			return err
		}
	}
	s.next.Store(s.line.first())
	return nil
}

func (s *State) define(env *Env, id string, def Definition) (err error) {
	x := s.byID[id]
	switch {
	case x == nil:
		x = &schedule{id: id, def: def, slot: env.Now}
		s.number(env, x)
		s.byID[id] = x
		heap.Push(&s.line, x)
	case x.def == def:
		return nil
	case !x.def.sameTimes(&def):
		s.number(env, x)
		x.gap = gap{} // the new times have other slots
		if x.ahead {
			// Keep a slot that is due but not fired yet, if it also matches the new times.
			x.beginAt(min(env.Now, x.slot-1))
		}
	}

	if x.def.Queue != def.Queue {
		err = env.Queues.DropRuns(x.def.Queue)
	}
	x.def, x.refused, x.retryAt = def, "", 0
	s.changed(x)
	return err
}

// SetBack makes the schedules continue from now, after cluster time was set back. They will leave
// out the slots that they took while the time was ahead.
func (s *State) SetBack(env *Env) {
	for _, id := range s.ids() {
		x := s.byID[id]
		if x.slot > env.Now {
			s.number(env, x)
			x.beginAt(env.Now)
		}
		x.gap = x.gap.upTo(env.Now) // later slots will come again
		x.retryAt, x.failingSince = 0, min(x.failingSince, env.Now)
		s.changed(x)
	}
}

// Definitions returns the current definitions, as Define received them.
func (s *State) Definitions() map[string]string {
	if len(s.byID) == 0 {
		return nil
	}
	all := make(map[string]string, len(s.byID))
	for name, x := range s.byID {
		all[name] = x.def.Encode()
	}
	return all
}

func (s *State) ids() []string { return slices.Sorted(maps.Keys(s.byID)) }

// number gives a schedule a new number, which voids the commands proposed for its old times.
// A change of queue, payload or catch_up keeps the number: commands do not carry those.
func (s *State) number(env *Env, x *schedule) {
	delete(s.byNumber, x.number)
	*env.Counter++
	x.number, x.surveyed, x.uncomputable = *env.Counter, false, ""
	s.byNumber[x.number] = x
}

// remove forgets a schedule, with its runs.
func (s *State) remove(env *Env, x *schedule) error {
	heap.Remove(&s.line, x.place)
	delete(s.byID, x.id)
	delete(s.byNumber, x.number)
	s.gone = append(s.gone, x.id)
	return env.Queues.DropRuns(x.def.Queue)
}

// changed puts a changed schedule at its place in the heap, and marks it for Flush.
func (s *State) changed(x *schedule) {
	heap.Fix(&s.line, x.place)
	s.next.Store(s.line.first())
	if !x.dirty {
		x.dirty = true
		s.dirty = append(s.dirty, x)
	}
}

// Apply applies one command. An error means that the node must stop. If the command's slot is not
// the next one, or its schedule was redefined, it answers Failure and changes nothing.
func (s *State) Apply(env *Env, c *command.Command) (command.Result, error) {
	x := s.byNumber[c.Number]
	if x == nil {
		return command.Result{Code: command.Failure}, nil
	}

	switch c.Op {
	case command.Fire:
		return s.fire(env, x, c)
	case command.Skip:
		return s.skip(env, x, c), nil
	case command.RunSchedule:
		return s.runOnce(env, x, c)

	case command.PauseSchedule:
		s.pause(x)
		return command.Result{Code: command.Accepted}, nil
	case command.ResumeSchedule:
		if x.paused {
			x.paused = false
			x.beginAt(env.Now)
			s.changed(x)
		}
		return command.Result{Code: command.Accepted}, nil
	}
	return command.Result{}, fmt.Errorf("%w: command %d is not a schedule command", command.ErrUnknown, c.Op)
}

func (s *State) pause(x *schedule) {
	if !x.paused {
		x.paused = true
		s.changed(x)
	}
}

// PauseAll pauses all schedules of a data file that no node uses yet.
func (s *State) PauseAll() {
	for _, x := range slices.Clone(s.line) { // a pause reorders the line
		s.pause(x)
	}
}

// isNext reports whether a command is for the schedule's next slot, and names a later slot after it.
func (x *schedule) isNext(c *command.Command) bool {
	return !x.paused && c.From == uint64(x.slot) && c.To > c.From && c.To <= Never
}

// fire pushes the job of a slot, unless it is not that time yet: cluster time may have been set
// back. When the push is refused the slot stays due.
func (s *State) fire(env *Env, x *schedule, c *command.Command) (command.Result, error) {
	late := env.Now - x.def.delay(x.id) - x.slot
	if !x.isNext(c) || !x.ahead || late < 0 {
		return command.Result{Code: command.Failure}, nil
	}
	defer s.changed(x)

	r, err := x.pushSlot(env, late)
	switch {
	case err != nil:
		return r, err
	case r.Code != command.Accepted:
		x.refused, x.retryAt = refusal(r.Code, x.def.Queue), env.Now+retryAfter.Milliseconds()
		return r, nil
	case r.Duplicate:
		x.skipped++
	default:
		x.fired++
		x.last = firing{x.slot, env.Now, r.Job}
	}

	x.take()
	x.goOn(int64(c.To))
	return r, nil
}

// pushSlot pushes the job of the next slot, which is late by so many milliseconds. If overlap forbids that, the result
// is Duplicate with the earlier job, as for a unique key.
func (x *schedule) pushSlot(env *Env, late int64) (command.Result, error) {
	// Late slots are fired together, so the overlap rule would drop all but one.
	if x.def.Overlap == OverlapAllow || x.def.takesTurn(late) {
		return x.push(env, x.slot)
	}

	waits, runs, err := env.Queues.Progress(x.def.Queue, x.last.job)
	switch {
	case err != nil || !waits && !runs:
	case x.def.Overlap == OverlapReplace:
		if runs || !x.def.takesTurn(x.last.at-x.def.delay(x.id)-x.last.slot) {
			err = env.Queues.MakeWay(&x.def, x.last.job)
		}
	case x.def.Overlap == OverlapSkip || waits:
		return command.Result{Code: command.Accepted, Duplicate: true, Job: x.last.job}, nil
	}
	if err != nil {
		return command.Result{}, err
	}

	r, err := x.push(env, x.slot)
	if err == nil && x.def.Overlap == OverlapReplace && r.Code == command.Accepted && !r.Duplicate {
		err = env.Queues.DelayReplacement(x.def.Queue, r.Job)
	}
	return r, err
}

// takesTurn reports whether a slot that is this late is being caught up under CatchUpAll.
func (d *Definition) takesTurn(late int64) bool {
	return d.CatchUp == CatchUpAll && late > Grace.Milliseconds()
}

func refusal(code command.Code, queue string) string {
	switch code {
	case command.Full:
		return "queue " + queue + " is full"
	case command.TooLarge:
		return "the payload is over max_payload_bytes of queue " + queue
	case command.UnknownQueue:
		return "there is no queue " + queue
	}
	return "queue " + queue + " refused the job"
}

func (s *State) skip(env *Env, x *schedule, c *command.Command) command.Result {
	if !x.isNext(c) {
		return command.Result{Code: command.Failure}
	}
	if c.Count > 0 {
		x.missed += c.Count
		x.lastMissed = miss{x.slot, c.Reason}
		if env.KeepsGaps && x.def.CatchUp != CatchUpNone { // else a late job is of no use, or does harm
			// The command also passes over the slots that were taken while time was ahead.
			x.gap = x.gap.followedBy(gap{x.slot, min(int64(c.To), x.taken.firstAfter(x.slot))})
		}
	}
	x.inRow = false
	x.goOn(int64(c.To))
	s.changed(x)
	return command.Result{Code: command.Accepted}
}

// goOn makes another slot the next one.
func (x *schedule) goOn(slot int64) {
	x.slot, x.ahead, x.refused, x.retryAt = slot, true, "", 0
}

// beginAt makes the leader plan the first slot after a time.
func (x *schedule) beginAt(millis int64) {
	x.slot, x.ahead, x.refused, x.retryAt = millis, false, "", 0
}

// Due is a schedule that is due, or whose next slot is not planned yet.
type Due struct {
	ID         string
	Number     uint64
	Definition Definition
	Slot       int64 // unix milliseconds; if not Planned, the time to plan from
	Planned    bool  // Slot is a real slot
	Refused    string

	taken spans // those after Slot
}

// Due returns schedules that are due by a time, the longest due first; limit bounds how many. Like Next, it
// leaves out those that this node cannot compute.
func (s *State) Due(now int64, limit int) (all []Due) {
	var look func(place int)
	look = func(place int) { // children in the heap are not due before their parent
		if place >= len(s.line) || len(all) == limit || s.line[place].due() > now {
			return
		}
		x := s.line[place]
		all = append(all, Due{x.id, x.number, x.def, x.slot, x.ahead, x.refused, x.taken.after(x.slot)})
		look(2*place + 1)
		look(2*place + 2)
	}
	look(0)
	slices.SortFunc(all, func(a, b Due) int {
		return cmp.Or(cmp.Compare(a.Slot, b.Slot), cmp.Compare(a.Number, b.Number))
	})
	return all
}
