//go:build !race

package raftfsm_test

import (
	"cmp"
	"fmt"
	"maps"
	"time"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm"
)

// stageQueue is in no random command for a whole queue, so nothing pauses or fills it. Random moves do find the jobs
// that are left in it.
const stageQueue = "stage"

// stage plays one command at a time, each in an entry of its own. So the twins part between any two of them.
type stage struct {
	g   *generator
	key string // no job, row or push of this run has had it
}

// newStage defines the stage's queue, and empties it.
func newStage(g *generator, def queue.Definition) stage {
	def.VisibilityTimeout = time.Minute
	d, _ := g.fsm.Definitions()
	d.Queues[stageQueue] = def
	commands := g.defineWithin(d)
	if _, isLive := g.fsm.Sessions()[g.sessions[0]]; !isLive {
		commands = append(commands, g.open(nodeNames[0]))
	}

	s := stage{g, fmt.Sprint("staged ", len(g.log))}
	s.playAll(commands...)
	s.playAll(
		command.Command{Op: command.Clear, Queue: stageQueue},
		command.Command{Op: command.PurgeFailed, Queue: stageQueue})
	return s
}

// playAll plays commands in one entry, and returns the step. Like a node, it sends a batch again that was not applied.
func (s stage) playAll(commands ...command.Command) *step {
	for {
		s.g.enter(command.NoLag, 0, commands)
		last := &s.g.log[len(s.g.log)-1]
		if s.g.found != nil || last.outcome.Status != raftfsm.Gap {
			return last
		}
	}
}

// play returns the result of a command. That is empty if the level lacks the command.
func (s stage) play(c command.Command) (r command.Result) {
	for _, a := range s.playAll(c).answers() {
		if a.Op == c.Op {
			r = a.result
		}
	}
	return r
}

// onQueue plays a command for the stage's queue.
func (s stage) onQueue(c command.Command) command.Result {
	c.Queue = stageQueue
	return s.play(c)
}

// onJob plays a command of an operator or a sender.
func (s stage) onJob(job command.JobID, c command.Command) command.Result {
	c.Job = job
	return s.onQueue(c)
}

// inAttempt plays a command of a job's handler, with its lease.
func (s stage) inAttempt(job command.JobID, c command.Command) {
	for _, d := range s.g.held() {
		if d.Job == job {
			c.Lease = d.Lease
		}
	}
	s.onJob(job, c)
}

func pushWith(o command.Options) command.Command {
	return command.Command{Op: command.Push, Queue: stageQueue, Payload: []byte("job"), Options: o.Encode()}
}

func (s stage) reserve() {
	s.onQueue(command.Command{Op: command.Reserve, Session: s.g.sessions[0], Count: 1})
}

// start pushes a job, and reserves it.
func (s stage) start(push command.Command) command.JobID {
	job := s.play(push).Job
	s.reserve()
	return job
}

// failWithStep returns a failed job that has kept a step with a result of so many bytes.
func (s stage) failWithStep(o command.Options, size int) command.JobID {
	job := s.start(pushWith(o))
	s.inAttempt(job, command.Command{Op: command.KeepStep, Step: "s", Payload: make([]byte, size)})
	s.inAttempt(job, command.Command{Op: command.Fail})
	return job
}

// stepThatPushes returns a KeepStep with these pushes.
func stepThatPushes(pushes ...command.Command) command.Command {
	c := command.Command{Op: command.KeepStep, Step: "pushes"}
	for _, push := range pushes {
		c.Pushes = append(c.Pushes, encodeWithin(push, command.At(command.MaxLevel()))...)
	}
	return c
}

// suspension is a Sleep, a WaitFor or an AwaitChildren.
func suspension(op command.Op, lasts time.Duration) command.Command {
	return command.Command{Op: op, Step: "s", Delay: uint64(lasts.Milliseconds())}
}

// approval is the signal for a suspension. With a key it needs no job.
func approval(key string) command.Command {
	return command.Command{Op: command.Signal, Key: key, Step: "s", Payload: []byte("1")}
}

func (s stage) tickAfter(d time.Duration) {
	s.g.now += d.Milliseconds()
	s.play(command.Command{Op: command.Tick})
}

// pushRow pushes a row that was read in a round.
func (s stage) pushRow(key string, round uint64) {
	c := pushWith(command.Options{})
	c.Outbox, c.Key = "o", s.key+key
	c.Number = round
	s.play(c)
}

// beginRound pushes a row under another name of its outbox, and lets its receipt go.
func (s stage) beginRound(key string) {
	c := pushWith(command.Options{})
	c.Outbox, c.Key = "oo", s.key+key
	c.Number = s.g.presentRound()
	s.play(c)
	s.play(command.Command{Op: command.ForgetReceipts, Outbox: c.Outbox, To: s.g.fsm.Counter()})
}

const (
	stagedSchedule = "staged"
	stagedEvery    = 3 * time.Second
)

// schedule adds a schedule until remove is called. By default it is for the stage's queue.
func (s stage) schedule(def cron.Definition) (remove func()) {
	def.Every, def.Queue = stagedEvery, cmp.Or(def.Queue, stageQueue)
	def.Payload = cron.Slot
	d, _ := s.g.fsm.Definitions()
	without := s.g.defineWithin(d)[0]

	schedules := map[string]string{stagedSchedule: def.Encode()}
	maps.Copy(schedules, d.Schedules)
	d.Schedules = schedules
	s.play(s.g.defineWithin(d)[0])
	return func() { s.play(without) }
}

// fire waits for the next slot of that schedule, and does with it what a leader would.
func (s stage) fire() {
	s.g.now += stagedEvery.Milliseconds()
	var planner cron.Planner
	for range 2 { // the first plan of a new schedule only finds its first slot
		for _, due := range s.g.fsm.DueSlots(s.g.now, cron.MaxDue) {
			if due.ID != stagedSchedule {
				continue
			}
			for _, planned := range planner.Plan([]cron.Due{due}, s.g.now, "") {
				s.play(planned.Command)
			}
		}
	}
}
