package raftfsm_test

import (
	"errors"
	"math"
	"path/filepath"
	"testing"
	"time"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/internal/testseed"
	"pogod/queue"
)

// FuzzExtremes gives the state machine extreme names and times, which the generator never makes. None stops it, and a
// node that was started again meanwhile has the same state. Each 4 bytes are one command.
func FuzzExtremes(f *testing.F) {
	random := testseed.Rand(2)
	for range 40 {
		p := make([]byte, 1000)
		for i := range p {
			p[i] = byte(random.Uint32())
		}
		f.Add(p)
	}
	f.Fuzz(func(t *testing.T, p []byte) {
		steady, again := play(t, p, false), play(t, p, true)
		if steady != again {
			t.Error("a node that was started again has another state")
		}
	})
}

// monkey applies commands that make sense, and others.
type monkey struct {
	*applier
	sessions []uint64
	numbers  map[uint64]uint64 // of batches, by session
	jobs     []command.JobID
}

var (
	someQueues = []string{"q", "made", "", "a b"}
	someNodes  = []string{"a", "b", "", string(make([]byte, 40_000))}
	someTimes  = []uint64{0, 1, 5000, math.MaxInt64 / 2, math.MaxInt64}
	leaderOps  = []command.Op{
		command.OpenSession, command.OpenSession, command.EndSession, command.Define, command.Tick, command.Reserve,
		command.Reserve, command.SetTime, command.SetLevel, command.Fire, command.Fire, command.Skip,
	}
	nodeOps = []command.Op{
		command.Push, command.Push, command.Push, command.Ack, command.Release, command.Release, command.Release,
		command.Fail, command.RetryFailed, command.ForgetFailed,
		command.PurgeFailed, command.Count, command.Pause, command.Resume, command.Clear, command.Delete,
		command.RetryAll, command.PauseSchedule, command.ResumeSchedule,
		command.RunSchedule, command.Rerun, command.Correct,
	}
)

// play applies the commands of p and returns the state's hash. The node may start again half way.
func play(t *testing.T, p []byte, again bool) [32]byte {
	t.Helper()
	path := filepath.Join(t.TempDir(), "data")
	m := &monkey{applier: newApplier(t, path), numbers: map[uint64]uint64{}}
	for i := 0; i+4 <= len(p); i += 4 {
		if again && i == len(p)/8*4 {
			if err := m.fsm.Close(); err != nil {
				t.Fatal(err)
			}
			m.applier = newApplier(t, path)
		}
		m.act(p[i], p[i+1], p[i+2], p[i+3])
	}
	if err := m.fsm.Close(); err != nil { // it commits
		t.Fatal(err)
	}
	m.applier = newApplier(t, path)
	sum, _, err := m.fsm.Hash()
	if err = errors.Join(err, m.fsm.Close()); err != nil {
		t.Fatal(err)
	}
	return sum
}

func pick[T any](all []T, n byte) (v T) {
	if len(all) > 0 {
		v = all[int(n)%len(all)]
	}
	return v
}

func (m *monkey) act(kind, a, b, c byte) {
	m.t.Helper()
	if kind%4 == 0 {
		m.lead(pick(leaderOps, kind/4), a, b, c)
		return
	}
	cmd := command.Command{Op: pick(nodeOps, kind/4), Queue: pick(someQueues, min(a%16, 4)%5)}
	job := pick(m.jobs, b)
	session := pick(m.sessions, c)
	lease := uint64(b)
	if held, _ := m.fsm.Reserved(nil, session); len(held) > 0 && a%8 > 0 {
		d := pick(held, b)
		cmd.Queue, job, lease = d.Queue, d.Job, d.Lease
	}
	switch cmd.Op {
	case command.Push:
		cmd.Payload, cmd.Delay = make([]byte, b), pick(someTimes, c%16)
	case command.Ack:
		cmd.Job, cmd.Lease = job, lease
	case command.Release:
		cmd.Job, cmd.Lease, cmd.Cause, cmd.Delay = job, lease, command.Cause(c%7), pick(someTimes, c/7)
	case command.Fail:
		cmd.Job, cmd.Lease, cmd.Reason = job, lease, "it failed"
	case command.RetryFailed, command.ForgetFailed, command.Delete, command.Rerun:
		cmd.Job = job
	case command.Correct:
		cmd.Job, cmd.Payload = job, make([]byte, c)
	case command.Count:
		cmd.Backend = math.MaxUint64
	case command.PauseSchedule, command.ResumeSchedule:
		cmd.Queue, cmd.Number = "", m.schedule(b).Number
	case command.RunSchedule:
		s := m.schedule(b)
		cmd.Queue, cmd.Number, cmd.From = s.Definition.Queue, s.Number, pick(someTimes, c)
	case command.Clear:
		cmd.From = uint64(c)
	case command.RetryAll:
		cmd.Reason, cmd.Delay, cmd.From, cmd.To = "fail", pick(someTimes, b), uint64(c), uint64(b)
	}
	m.numbers[session]++
	batch := command.AppendBatch(nil, command.Batch{
		Session: session, Number: m.numbers[session], Watermark: uint64(a), Commands: m.encoded(&cmd),
	})
	if _, err := command.CheckBatch(batch); err != nil {
		m.t.Fatalf("%+v: %v", cmd, err)
	}
	o := m.apply(command.Entry{Time: int64(m.index), Batch: batch})
	if o.Err != nil {
		m.t.Fatalf("%+v: %v", cmd, o.Err)
	}
	if cmd.Op == command.Push && len(o.Results) == 1 && o.Results[0].Code == command.Accepted {
		m.jobs = append(m.jobs, o.Results[0].Job)
	}
}

// lead applies a command of the leader's own.
func (m *monkey) lead(op command.Op, a, b, c byte) {
	m.t.Helper()
	cmd := command.Command{Op: op}
	switch op {
	case command.OpenSession:
		cmd.Node, cmd.Number = pick(someNodes, a), uint64(b)
	case command.EndSession:
		cmd.Session = pick(m.sessions, a)
	case command.Define:
		d := definitions
		d.AutoCreate = a%2 == 0
		d.Default.MaxMessages, d.Default.MaxCrashes = uint64(b), uint64(c%3)
		if c%5 == 0 {
			d.Queues = map[string]queue.Definition{"": {}, "a b": {VisibilityTimeout: math.MaxInt64}}
		}
		if c%3 > 0 {
			one, other := cron.Definition{Every: time.Duration(b+1) * time.Second, Queue: pick(someQueues, a)},
				cron.Definition{Cron: "@daily", Queue: "q"}
			d.Schedules = map[string]string{"one": one.Encode(), pick(someNodes, c%8): other.Encode()}
		}
		cmd.Definitions, cmd.Hash = d.Encode()
		if err := errors.Join(queue.CheckDefinitions(cmd.Definitions, cmd.Hash), cron.Check(d.Schedules)); err != nil {
			return // the leader proposes none
		}
	case command.Reserve:
		cmd.Session, cmd.Queue, cmd.Worker, cmd.Count = pick(m.sessions, a), pick(someQueues, b), "p", uint64(c)
	case command.Fire, command.Skip:
		due := m.schedule(b)
		cmd.Number, cmd.From, cmd.To = due.Number, uint64(due.Slot), uint64(due.Slot)+uint64(c)
	case command.SetTime:
		cmd.Time = int64(pick(someTimes, a))
	case command.SetLevel:
		cmd.Number = uint64(a) % (command.MaxLevel() + 1)
	}
	o := m.apply(command.Entry{Time: int64(m.index), Commands: m.encoded(&cmd)})
	if o.Err != nil {
		m.t.Fatalf("%.200v: %v", cmd, o.Err)
	}
	if o.Leader[0].Session > 0 {
		m.sessions = append(m.sessions, o.Leader[0].Session)
	}
}

// schedule returns one that is due some time.
func (m *monkey) schedule(n byte) cron.Due { return pick(m.fsm.DueSlots(cron.Never, 3), n) }

func (m *monkey) encoded(c *command.Command) []byte {
	m.t.Helper()
	b, err := c.Append(nil)
	if err != nil {
		m.t.Fatal(err)
	}
	return b
}
