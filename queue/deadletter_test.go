package queue_test

import (
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

func TestAJobThatAsksGetsOneNoticeOfAnEndThatItsWorkerHasNotSeen(t *testing.T) {
	t.Parallel()
	crash := func(n nursery) {
		c := queuetest.Settle(command.Release, n.next("q"))
		c.Cause = command.Crashed
		n.must(c)
	}
	for name, c := range map[string]struct {
		end        func(nursery)
		asks       bool
		failedTo   string
		own, other uint64
	}{
		"a crash":                {crash, true, "", 1, 0},
		"an expiry":              {func(n nursery) { n.pass(time.Hour) }, true, "", 1, 0},
		"a time-out":             {func(n nursery) { n.next("q"); n.pass(time.Minute) }, true, "", 1, 0},
		"its worker fails it":    {func(n nursery) { n.fail(n.next("q"), "boom") }, true, "", 0, 0},
		"it has not asked":       {crash, false, "", 0, 0},
		"a crash with failed_to": {crash, true, "other", 0, 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			n := newNursery(t)
			n.Define(&queue.Definitions{Queues: map[string]queue.Definition{ // no notice would fit
				"q": {
					MaxBytes: 1, MaxAttempts: 1, MaxCrashes: 1, VisibilityTimeout: time.Second, FailedTo: c.failedTo,
				},
				"other": {MaxBytes: 1},
			}})
			n.must(new(jobIn("q", command.Options{FailureNotice: c.asks, Expires: time.Hour})))
			c.end(n)
			n.wantReady("q", c.own)
			n.wantReady("other", c.other)

			if c.own > 0 { // a notice gets no notice
				crash(n)
				n.wantReady("q", 0)
			}
		})
	}
}

func TestANoticePassesTheBacklog(t *testing.T) {
	t.Parallel()
	n := newNursery(t)
	n.Push("q", "waits")
	n.must(new(jobIn("q", command.Options{FailureNotice: true, Expires: time.Second})))
	n.pass(time.Second)
	if d := n.next("q"); !strings.Contains(string(d.Payload), `"reason":"expired"`) {
		t.Errorf("the first job is %s", d.Payload)
	}
}

func TestOnlyACapOfItsOwnQueueDropsADeadLetter(t *testing.T) {
	t.Parallel()
	all := queue.Definition{MaxMessages: 1, MaxBytes: 1}
	for name, c := range map[string]struct {
		failures queue.Definition
		letters  uint64
	}{
		"the caps of all":  {all, 3},
		"former caps":      {queue.Definition{MaxMessages: 2, Source: queue.FromNeed}, 3},
		"its own of jobs":  {queue.Definition{MaxMessages: 2, MaxBytes: 1}, 2},
		"its own of bytes": {queue.Definition{MaxMessages: 1, MaxBytes: 2}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			n := newNursery(t)
			n.Define(&queue.Definitions{Default: all, Queues: map[string]queue.Definition{
				"q": {FailedTo: "failures"}, "failures": c.failures,
			}})
			for range 3 {
				n.Push("q", "")
				n.fail(n.next("q"), "boom")
			}
			n.wantReady("failures", c.letters)
		})
	}
}

func laravelJobIn(name string, o command.Options) *command.Command {
	push := jobIn(name, o)
	push.Payload = []byte(`{"displayName":"Ship","maxTries":0,"maxExceptions":null}`)
	return &push
}

func TestAJobOfLaravelGetsItsNoticeWithoutAsking(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		end     func(nursery)
		notices uint64
	}{
		"a crash": {func(n nursery) {
			c := queuetest.Settle(command.Release, n.next("q"))
			c.Cause = command.Crashed
			n.must(c)
		}, 1},
		"an expiry":           {func(n nursery) { n.pass(time.Hour) }, 1},
		"a time-out":          {func(n nursery) { n.next("q"); n.pass(time.Minute) }, 1},
		"its worker fails it": {func(n nursery) { n.fail(n.next("q"), "boom") }, 0},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			n := newNursery(t)
			n.Define(&queue.Definitions{Queues: map[string]queue.Definition{
				"q": {MaxAttempts: 1, MaxCrashes: 1, VisibilityTimeout: time.Second},
			}})
			n.must(laravelJobIn("q", command.Options{Expires: time.Hour}))
			c.end(n)
			n.wantReady("q", c.notices)
		})
	}
}

func TestAJobOfLaravelThatKeepsExhaustingMemoryFails(t *testing.T) {
	t.Parallel()
	const memory = "Allowed memory size of 9 bytes exhausted"
	for name, c := range map[string]struct {
		push   *command.Command
		reason string
		fails  bool
	}{
		"memory":        {laravelJobIn("q", command.Options{}), memory, true},
		"another error": {laravelJobIn("q", command.Options{}), "boom", false},
		"another job":   {new(jobIn("q", command.Options{})), memory, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			n := newNursery(t)
			n.Define(&queue.Definitions{Queues: map[string]queue.Definition{
				"q": {MaxCrashes: 2, Backoff: []time.Duration{time.Second, time.Second * 2, time.Hour}},
			}})
			id := n.must(c.push).Job
			for attempt := range 2 {
				release := queuetest.Settle(command.Release, n.next("q"))
				release.Cause, release.Reason = command.Broke, c.reason
				n.must(release)
				n.pass(time.Duration(attempt+1) * time.Second)
			}
			n.Check()
			if isNotice := n.next("q").Job != id; isNotice != c.fails {
				t.Errorf("a notice is next: %v", isNotice)
			}
		})
	}
}
