package queue_test

import (
	"bytes"
	"fmt"
	"math"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/testseed"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// What users are promised holds in a long random log, judged without the model. A replica that commits, restarts and
// crashes at other moments ends with the same bytes.
func TestLimitsKeepTheirPromises(t *testing.T) {
	t.Parallel()
	tenASecond, bursty := queue.Rate{Count: 10, Per: time.Second}, queue.Rate{Count: 3, Per: time.Second, Burst: 3}
	for seed, limits := range []queue.Limits{
		{},
		{Concurrency: 3},
		{Rate: tenASecond},
		{GroupConcurrency: 1},
		{GroupConcurrency: 2, Rate: bursty},
		{GroupRate: bursty},
		{Concurrency: 4, GroupConcurrency: 1, Rate: tenASecond, GroupRate: bursty},
	} {
		t.Run(fmt.Sprintf("seed=%d", seed), func(t *testing.T) {
			t.Parallel()
			a := &audit{
				Machine: queuetest.NewMachine(t, filepath.Join(t.TempDir(), "first")), limits: limits,
				random: rand.New(rand.NewPCG(testseed.Or(0)+uint64(seed), 3)),
				starts: map[string][]int64{}, lines: map[string][]command.JobID{},
			}
			a.run(3000)
			a.Commit()
			a.Close()
			if n := len(a.starts[wholeQueue]); n < 100 {
				t.Errorf("only %d jobs were reserved", n)
			}

			second := queuetest.NewMachine(t, filepath.Join(t.TempDir(), "second"))
			replay(t, second, a.log, a.answers, func() string {
				return pick(a.random, 200, "restart", 400, "crash")
			})
			if got, want := dump(t, second.Path), dump(t, a.Path); !bytes.Equal(got, want) {
				t.Errorf("the replicas differ:\n%s", firstDifference(got, want))
			}
		})
	}
}

// wholeQueue is no group's name in these tests.
const wholeQueue = "*"

// audit drives the queue "q", whose limits stay the same, and judges each reservation.
type audit struct {
	*queuetest.Machine
	limits  queue.Limits
	random  *rand.Rand
	log     []event
	answers []string

	session uint64
	jumped  int64                      // the sum of the jumps of time
	starts  map[string][]int64         // of each group's attempts, without the jumps
	lines   map[string][]command.JobID // each group's jobs that have not ended, in the order of their pushes
}

func (a *audit) do(e event) {
	e.now = a.Now
	a.log, a.answers = append(a.log, e), append(a.answers, e.apply(a.Machine))
}

func (a *audit) begin() {
	a.Now = 1_000_000
	c := &command.Command{Op: command.Define}
	c.Definitions, c.Hash = (&queue.Definitions{Queues: map[string]queue.Definition{"q": {
		VisibilityTimeout: time.Second, Backoff: []time.Duration{40 * time.Millisecond}, Limits: a.limits,
	}}}).Encode()
	a.do(event{command: c})
	a.newSession()
}

func (a *audit) run(events int) {
	a.begin()
	for intN := a.random.IntN; len(a.log) < events; {
		switch k := intN(100); {
		case k < 12:
			a.pushSome()
		case k < 40:
			a.reserveSome(uint64(1 + intN(4)))
		case k < 70:
			a.endAttempt()
		case k < 85:
			a.Now += int64(intN(200))
		case k < 96:
			a.do(event{command: &command.Command{Op: command.Tick}})
		case k < 98:
			a.do(event{command: &command.Command{Op: command.Pause, Queue: "q", Key: a.someGroup(), Delay: 300}})
		case k < 99:
			jump := int64(1+intN(10_000)) * oneOf[int64](intN, -1, 1)
			a.jumped += jump
			a.do(event{set: jump})
		default:
			a.do(event{ended: a.session})
			a.newSession()
		}
	}
	a.Check()
}

func (a *audit) newSession() {
	a.do(event{opened: 1})
	a.session = a.Counter
}

func (a *audit) someGroup() string {
	return oneOf(a.random.IntN, "", "large", strconv.Itoa(a.random.IntN(8)), strconv.Itoa(a.random.IntN(8)))
}

func (a *audit) pushSome() {
	o := command.Options{Group: a.someGroup(), Priority: oneOf(a.random.IntN, 0, 0, command.Some(9))}
	a.do(event{command: &command.Command{Op: command.Push, Queue: "q", Options: o.Encode()}})
	a.lines[o.Group] = append(a.lines[o.Group], command.JobID{Millis: a.Now, Seq: a.Counter})
}

func (a *audit) endAttempt() {
	held, intN := a.State.Reserved(nil, a.session), a.random.IntN
	if len(held) == 0 {
		return
	}
	d := oneOf(intN, held...)
	op := oneOf(intN, command.Ack, command.Ack, command.Ack, command.Fail, command.Release, command.Postpone)
	c := queuetest.Settle(op, &d)

	switch c.Op {
	case command.Release:
		c.Cause, c.Delay = command.Cause(intN(int(command.Crashed)+1)), oneOf[uint64](intN, 0, 100)
		if c.Cause == command.Unstarted {
			a.forgetStart(&d)
		}
	case command.Postpone:
		somePostpone(c, intN)
		c.Delay = min(c.Delay, 300)
	default:
		a.lines[d.Group] = slices.DeleteFunc(a.lines[d.Group], func(id command.JobID) bool { return id == d.Job })
	}
	a.do(event{command: c})
}

// forgetStart is for a job that is given back.
func (a *audit) forgetStart(d *queue.Delivery) {
	for _, group := range []string{wholeQueue, d.Group} {
		if i := slices.Index(a.starts[group], d.ReservedAt-a.jumped); i >= 0 {
			a.starts[group] = slices.Delete(a.starts[group], i, i+1)
		}
	}
}

func (a *audit) reserveSome(n uint64) {
	promised, before := mayReserve(a.Machine, "q"), a.Counter
	a.do(event{command: &command.Command{Op: command.Reserve, Queue: "q", Session: a.session, Count: n}})
	fresh := a.Newer(a.session, before)
	if found := uint64(len(fresh)); found < min(promised, n) || found > 0 && promised == 0 {
		a.T.Fatalf("event %d: %d jobs were promised, and a Reserve of %d finds %d", len(a.log), promised, n, found)
	}

	for _, d := range fresh {
		a.judge(wholeQueue, a.limits.Concurrency, a.limits.Rate)
		if d.Group == "" {
			continue
		}
		a.judge(d.Group, a.limits.GroupConcurrency, a.limits.GroupRate)
		if head := a.lines[d.Group][0]; a.limits.GroupConcurrency == 1 && d.Job != head {
			a.T.Fatalf("event %d: job %s of group %s runs before %s", len(a.log), d.Job, d.Group, head)
		}
	}
	if len(fresh) == 0 {
		a.reserveWhenAllowed()
	}
}

// reserveWhenAllowed demands that nothing is found a millisecond before the time that the gate names, and then a job.
func (a *audit) reserveWhenAllowed() {
	at := opensAt(a.Machine, "q")
	if at == math.MaxInt64 || a.random.IntN(2) == 0 {
		return
	}
	if at <= a.Now {
		a.T.Fatalf("event %d: the gate is open since %d, and nothing is found at %d", len(a.log), at, a.Now)
	}

	a.Now = at - 1
	before := a.Counter
	a.do(event{command: &command.Command{Op: command.Reserve, Queue: "q", Session: a.session, Count: 1}})
	if len(a.Newer(a.session, before)) > 0 {
		a.T.Fatalf("event %d: a job is found before the gate opens", len(a.log))
	}
	if a.Now = at; mayReserve(a.Machine, "q") == 0 {
		a.T.Fatalf("event %d: the gate does not open when it said", len(a.log))
	}
	a.reserveSome(1)
}

// judge holds one more attempt against the limits of a group or of the whole queue.
func (a *audit) judge(group string, concurrency uint64, rate queue.Rate) {
	leases := slices.DeleteFunc(a.State.Reserved(nil, a.session), func(d queue.Delivery) bool {
		return group != wholeQueue && d.Group != group
	})
	if concurrency > 0 && uint64(len(leases)) > concurrency {
		a.T.Fatalf("event %d: %s has %d leases", len(a.log), group, len(leases))
	}

	now := a.Now - a.jumped
	a.starts[group] = append(a.starts[group], now)
	starts, window := a.starts[group], int(rate.Count+max(rate.Burst, 1))
	if rate.Count > 0 && len(starts) >= window && now-starts[len(starts)-window] < rate.Per.Milliseconds() {
		a.T.Fatalf("event %d: %s exceeds %s: %v", len(a.log), group, rate, starts[len(starts)-window:])
	}
}
