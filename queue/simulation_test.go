package queue_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/internal/testseed"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// event is one step of a log: a command, a session that begins or ends, or time that is set.
type event struct {
	now     int64
	command *command.Command
	opened  uint64 // a session
	ended   uint64
	set     int64 // time, by so many milliseconds
}

func (e event) apply(m *queuetest.Machine) string {
	m.Now = e.now
	switch {
	case e.opened > 0:
		m.OpenSession()
		return fmt.Sprint("session ", m.Counter)
	case e.ended > 0:
		m.EndSession(e.ended)
		return ""
	case e.command == nil:
		m.SetTime(e.set)
		return ""
	}
	return fmt.Sprintf("%+v", m.Apply(e.command))
}

// generate makes a log of n events by driving m, so that ids and leases fit.
func generate(m *queuetest.Machine, r *rand.Rand, n int) (log []event, answers []string) {
	names := []string{"a", "a", "b", "b", "c", "made"}
	var sessions []uint64
	var handed []queue.Delivery
	var ids []command.JobID
	do := func(e event) {
		e.now = m.Now
		log, answers = append(log, e), append(answers, e.apply(m))
	}
	name := func() string { return names[r.IntN(len(names))] }
	for len(log) < n {
		if len(sessions) == 0 || r.IntN(200) == 0 {
			do(event{opened: 1})
			sessions = append(sessions, m.Counter)
		}
		session := sessions[max(0, len(sessions)-1-r.IntN(3))]
		c := &command.Command{Queue: name()}
		switch k := r.IntN(100); {
		case k < 35:
			c.Op, c.Payload = command.Push, bytes.Repeat([]byte{'p'}, r.IntN(300))
			c.Delay = uint64(max(0, r.IntN(4000)-2500))
			if r.IntN(2) == 0 {
				withOptions(c, r.IntN)
				withOnDuplicate(c, r.IntN)
			}
			if r.IntN(2) == 0 {
				inGroups(c, r.IntN)
			}
		case k < 55:
			c.Op, c.Session, c.Worker, c.Count = command.Reserve, session, "jobs", uint64(r.IntN(4))
			before := m.Counter
			do(event{command: c})
			for _, d := range m.Newer(session, before) {
				handed, ids = append(handed, d), append(ids, d.Job)
			}
			continue
		case k < 85 && len(handed) > 0:
			d := handed[max(0, len(handed)-1-r.IntN(20))]
			c.Op = []command.Op{command.Ack, command.Release, command.Release, command.Fail, command.Touch}[r.IntN(5)]
			c.Queue, c.Job, c.Lease = d.Queue, d.Job, d.Lease
			if c.Op == command.Release {
				c.Cause = command.Cause(r.IntN(int(command.Crashed) + 1))
				c.Delay = uint64(r.IntN(2) * r.IntN(500))
			}
			if c.Op != command.Ack && c.Op != command.Touch {
				c.Reason = "boom"
			}
			if r.IntN(6) == 0 {
				c = queuetest.Settle(command.Postpone, &d)
				somePostpone(c, r.IntN)
			}
		case k < 87 && r.IntN(2) == 0:
			someNamePause(c, r.IntN)
		case k < 87 && r.IntN(2) == 0:
			someHold(c, r.IntN)
		case k < 87:
			c = someOverride(r.IntN).command(c.Queue, r.Uint64N(20_000))
		case k < 93:
			m.Now += int64(r.IntN(1500))
			if r.IntN(40) == 0 {
				m.Now += 24 * time.Hour.Milliseconds()
			}
			c = &command.Command{Op: command.Tick}
		case k < 97 && len(ids) > 0:
			c.Op = []command.Op{command.RetryFailed, command.ForgetFailed}[r.IntN(2)]
			c.Job = ids[r.IntN(len(ids))]
		case k < 98 && r.IntN(5) == 0:
			c.Op = command.PurgeFailed
		case k < 98 && len(ids) > 0:
			randomOperation(c, r, ids, m.Counter)
		case k < 99 && r.IntN(4) == 0:
			do(event{ended: session})
			continue
		case k < 99 && r.IntN(3) == 0:
			do(event{set: int64(r.IntN(20_000) - 10_000)})
			continue
		default:
			c = &command.Command{Op: command.Define}
			c.Definitions, c.Hash = randomDefinitions(r).Encode()
		}
		do(event{command: c})
	}
	return log, answers
}

// One seed drives three replicas through the same log. They commit and restart at
// moments of their own; the last one crashes too, and applies again what it lost. In
// the end their files hold the same bytes, and every answer was the same.
func TestReplicasAgree(t *testing.T) {
	t.Parallel()
	seeds := 12
	if testing.Short() {
		seeds = 2
	}
	const setsTimeByZero = 1074162810
	for _, seed := range append(slices.Collect(testseed.Series(seeds)), setsTimeByZero) {
		t.Run(fmt.Sprintf("seed=%d", seed), func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			replica := func(name string) *queuetest.Machine {
				m := queuetest.NewMachine(t, filepath.Join(dir, name))
				m.Now = 1_000_000
				m.Budget = []int{queue.EntryBudget, 500}[seed%2]
				return m
			}
			// The leader of this log commits once, at the end.
			first := replica("first")
			log, answers := generate(first, rand.New(rand.NewPCG(seed, 1)), 3000)
			first.Commit()
			first.Check()
			first.Close()
			want := dump(t, first.Path)

			r := rand.New(rand.NewPCG(seed, 2))
			second, third := replica("second"), replica("third")
			replay(t, second, log, answers, func() string { return pick(r, 100, "commit", 400, "restart") })
			replay(t, third, log, answers, func() string { return pick(r, 60, "commit", 600, "crash") })
			for _, m := range []*queuetest.Machine{second, third} {
				if got := dump(t, m.Path); !bytes.Equal(got, want) {
					t.Errorf("%s differs from the first:\n%s", filepath.Base(m.Path), firstDifference(got, want))
				}
			}
		})
	}
}

// pick returns one with 1 in n, other with 1 in k.
func pick(r *rand.Rand, n int, one string, k int, other string) string {
	switch {
	case r.IntN(n) == 0:
		return one
	case r.IntN(k) == 0:
		return other
	}
	return ""
}

// replay applies log to m, does after each event what then says, and commits and
// closes at the end.
func replay(t *testing.T, m *queuetest.Machine, log []event, answers []string, then func() string) {
	t.Helper()
	type kept struct {
		now      int64
		counter  uint64
		sessions []uint64
		next     int
	}
	// What raftfsm commits together with the queue.
	save := func(next int) (k kept) {
		k = kept{m.Now, m.Counter, nil, next}
		for s := range m.Live {
			k.sessions = append(k.sessions, s)
		}
		return k
	}
	m.Commit()
	committed := save(0)
	for i := 0; i < len(log); i++ {
		if got := log[i].apply(m); got != answers[i] {
			t.Fatalf("event %d: %s answers %s, the first %s", i, filepath.Base(m.Path), got, answers[i])
		}
		switch then() {
		case "commit":
			m.Commit()
			committed = save(i + 1)
		case "restart":
			m.Restart()
			m.Check()
			committed = save(i + 1)
		case "crash":
			m.Now, m.Counter, m.Live = committed.now, committed.counter, map[uint64]bool{}
			for _, s := range committed.sessions {
				m.Live[s] = true
			}
			m.Crash()
			i = committed.next - 1
		}
	}
	m.Commit()
	m.Check()
	m.Close()
}

func firstDifference(got, want []byte) string {
	g, w := bytes.Split(got, []byte("\n")), bytes.Split(want, []byte("\n"))
	for i := range max(len(g), len(w)) {
		var a, b []byte
		if i < len(g) {
			a = g[i]
		}
		if i < len(w) {
			b = w[i]
		}
		if !bytes.Equal(a, b) {
			return fmt.Sprintf("line %d: %.400s\n   want: %.400s", i+1, a, b)
		}
	}
	return "none"
}

// randomOperation makes c one of the commands of an operator.
func randomOperation(c *command.Command, r *rand.Rand, ids []command.JobID, counter uint64) {
	switch r.IntN(15) {
	case 12, 13, 14:
		c.Op = oneOf(r.IntN, command.PromoteMany, command.RetryMany)
		for _, id := range ids[max(len(ids)-30, 0):] {
			c.Items = tagged.Item(c.Items, id.String())
		}
	case 9, 10, 11:
		c.Op, c.States = command.DeleteMany, r.Uint64N(32)
		for _, id := range ids[max(len(ids)-10, 0):] {
			c.Items = tagged.Item(c.Items, id.String())
		}
	case 0:
		c.Op, c.From = command.Clear, uint64(r.IntN(2))*counter
	case 1:
		c.Op = command.Pause
	case 8:
		c.Op, c.Queue = command.RemoveQueue, "made"
	case 2, 3:
		c.Op = command.Resume
	case 4, 5:
		c.Op, c.From, c.Reason, c.Delay = command.RetryAll, uint64(r.IntN(2))*counter/2,
			[]string{"", "boo"}[r.IntN(2)], uint64(r.IntN(2000))
	default:
		c.Op, c.Job = command.Delete, ids[r.IntN(len(ids))]
	}
}

func randomDefinitions(r *rand.Rand) *queue.Definitions {
	d := &queue.Definitions{AutoCreate: r.IntN(2) == 0, Queues: map[string]queue.Definition{}}
	for _, name := range []string{"a", "b", "c"} {
		if r.IntN(4) > 0 {
			d.Queues[name] = queue.Definition{
				MaxMessages: uint64(r.IntN(2) * 200), MaxAttempts: uint64(r.IntN(4)),
				MaxCrashes: uint64(r.IntN(3)), VisibilityTimeout: time.Second,
				MaxFailed:    uint64(r.IntN(2) * r.IntN(5)),
				RetainFailed: time.Duration(r.IntN(2)*r.IntN(20)) * time.Second,
				MaxCompleted: r.Uint64N(8), MaxIdempotencyKeys: r.Uint64N(2),
				FailedTo: oneOf(r.IntN, "", "a", "made"),
				Limits:   oneOf(r.IntN, modelCaps{}, someCaps(r.IntN)).real(),
				Backoff:  []time.Duration{time.Duration(r.IntN(3)) * 100 * time.Millisecond},
			}
		}
	}
	return d
}
