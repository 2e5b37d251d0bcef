package ahead

import (
	"slices"
	"testing"
	"time"

	"pogod/queue"
)

// node drives a Pending. Its worker "ahead" works ahead, and its worker "plain" does not.
type node struct {
	*Pending
	now      time.Time
	reserved []queue.Delivery
	lease    uint64
	paused   bool
	names    []string // that are paused
	gate     *queue.Gate
	free     int  // processes
	closing  bool // no process will come
}

func newNode() *node {
	n := &node{now: time.UnixMilli(1_000_000)}
	n.Pending = New(Config{Queues: n, WorksAhead: func(worker string) bool { return worker == "ahead" }})
	return n
}

func (n *node) PausedNames(string) []string      { return n.names }
func (n *node) Paused(string) bool               { return n.paused }
func (n *node) Gate(string) *queue.Gate          { return n.gate }
func (n *node) IsOvertaken(*queue.Delivery) bool { return true }

// reserve adds a job. Leases count from 1.
func (n *node) reserve(d queue.Delivery) {
	n.lease++
	d.Lease = n.lease
	n.reserved = append(n.reserved, d)
}

// match requires which leases start and which go back, and returns when to look again.
func (n *node) match(t *testing.T, wantStarted, wantLate []uint64) time.Duration {
	t.Helper()
	var started, late []uint64
	start := func(d *queue.Delivery) bool {
		if n.free == 0 {
			return false
		}
		n.free--
		started = append(started, d.Lease)
		return true
	}

	back, again := n.Match(n.reserved, n.now, start, func(*queue.Delivery) bool { return !n.closing })
	for _, d := range back {
		late = append(late, d.Lease)
	}
	if !slices.Equal(started, wantStarted) || !slices.Equal(late, wantLate) {
		t.Fatalf("%v start and %v go back, want %v and %v", started, late, wantStarted, wantLate)
	}
	return again
}

func TestAJobStartsOrGoesBackOnce(t *testing.T) {
	t.Parallel()
	n := newNode()
	n.free = 1
	n.reserve(queue.Delivery{Worker: "plain"})
	n.reserve(queue.Delivery{Worker: "plain"})
	if again := n.match(t, []uint64{1}, nil); again != MaxWait || n.Len("plain") != 1 {
		t.Errorf("%d wait, for %s", n.Len("plain"), again)
	}

	n.now = n.now.Add(MaxWait)
	n.match(t, nil, []uint64{2})
	n.free = 2
	n.match(t, nil, nil)

	n.Withdraw(3)
	n.Forget(func(uint64) *queue.Delivery { return nil })
	if len(n.handled)+len(n.offers) != 0 {
		t.Error("it remembers", n.handled, n.offers)
	}
}

func TestAJobGoesBackAtOnceIfItCannotStart(t *testing.T) {
	t.Parallel()
	n := newNode()
	n.free = 1
	n.reserve(queue.Delivery{Worker: "plain", Stopping: true})
	n.reserve(queue.Delivery{Worker: "plain", Waited: MaxAge})
	n.match(t, nil, []uint64{1, 2})

	n.free, n.closing = 0, true
	n.reserve(queue.Delivery{Worker: "plain"})
	n.match(t, nil, []uint64{3})
}

func TestASingleNodeStartsAJobOnlyWithHalfItsTime(t *testing.T) {
	t.Parallel()
	n := newNode()
	n.cfg.Alone, n.free = true, 2
	for _, age := range []time.Duration{50 * time.Second, 10 * time.Second} {
		n.reserve(queue.Delivery{Worker: "plain", Timeout: time.Minute, ReservedAt: n.now.Add(-age).UnixMilli()})
	}
	n.match(t, []uint64{2}, []uint64{1})
}

func TestTakeGivesTheOldestJobWhileItMayStart(t *testing.T) {
	t.Parallel()
	for name, stop := range map[string]func(*node){
		"paused":  func(n *node) { n.paused = true },
		"limited": func(n *node) { n.gate = &queue.Gate{} },
		"waited":  func(n *node) { n.now = n.now.Add(MaxWaitAhead) },
	} {
		n := newNode()
		n.reserve(queue.Delivery{Worker: "ahead"})
		n.reserve(queue.Delivery{Worker: "ahead"})
		n.match(t, nil, nil)
		if d := n.Take("ahead", n.now); d == nil || d.Lease != 1 || n.Take("plain", n.now) != nil {
			t.Fatalf("%s: the first is %+v", name, d)
		}

		stop(n)
		if d := n.Take("ahead", n.now); d != nil {
			t.Errorf("%s: %+v starts", name, d)
		}
		n.match(t, nil, []uint64{2})
	}
}

func TestOnlyTheJobOfAPausedNameYields(t *testing.T) {
	t.Parallel()
	n := newNode()
	n.reserve(queue.Delivery{Worker: "ahead", Name: "Mail"})
	n.reserve(queue.Delivery{Worker: "ahead", Name: "Wild"})
	n.match(t, nil, nil)

	n.names = []string{"Other", "Wild"}
	if d := n.Take("ahead", n.now); d == nil || d.Name != "Mail" {
		t.Fatalf("the first is %+v", d)
	}
	if d := n.Take("ahead", n.now); d != nil {
		t.Errorf("%+v starts", d)
	}
	n.match(t, nil, []uint64{2})
}

func TestLaterJobsFollowOneThatGoesBack(t *testing.T) {
	t.Parallel()
	n := newNode()
	n.free = 1
	n.reserve(queue.Delivery{Worker: "ahead", Waited: MaxAge})
	n.match(t, nil, []uint64{1})

	n.reserved = nil
	n.reserve(queue.Delivery{Worker: "ahead"})
	n.match(t, nil, []uint64{2})
	if now, ahead := n.Credits("ahead", 1, 1); now+ahead != 0 {
		t.Errorf("it asks for %d and %d jobs", now, ahead)
	}

	n.reserved = nil
	n.match(t, nil, nil)
	n.reserve(queue.Delivery{Worker: "ahead"})
	n.match(t, []uint64{3}, nil)
}

func TestPendingJobsFillTheCredits(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ pending, bytes, free, needs, now, ahead int }{
		{pending: 0, free: 2, needs: 0, now: 2, ahead: 0},
		{pending: 1, free: 2, needs: 5, now: 1, ahead: 5},
		{pending: 4, free: 2, needs: 5, now: 0, ahead: 3},
		{pending: 9, free: 2, needs: 5, now: 0, ahead: 0},
		{pending: 0, free: 1, needs: 2 * MaxJobs, now: 1, ahead: MaxJobs},
		{pending: 1, bytes: MaxBytes, free: 2, needs: 5, now: 1, ahead: 0},
	} {
		n := newNode()
		for range c.pending {
			n.reserve(queue.Delivery{Worker: "ahead", Payload: make([]byte, c.bytes)})
		}
		n.match(t, nil, nil)
		if now, ahead := n.Credits("ahead", c.free, c.needs); now != c.now || ahead != c.ahead {
			t.Errorf("%+v: it asks for %d and %d", c, now, ahead)
		}
	}
}

func TestOnlyShortJobsAreNeededAhead(t *testing.T) {
	t.Parallel()
	pace, now := NewPace(), time.Unix(1000, 0)
	pace.Begins(now)
	atFirst := pace.Needs(now)
	for range 50 {
		pace.Returns(now)
	}
	afterShort := pace.Needs(now)
	now = now.Add(time.Second)
	pace.Returns(now)

	if atFirst != 0 || afterShort != MaxJobs || pace.Needs(now) != 0 {
		t.Errorf("it needs %d, then %d, then %d", atFirst, afterShort, pace.Needs(now))
	}
}
