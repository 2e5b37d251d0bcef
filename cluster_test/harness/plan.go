package harness

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"pogod/internal/link"
)

// The queues of the load, see QueueRules.
const (
	QueueNow   = "now"
	QueueLater = "later"
	QueueLate  = "late"
	QueueTight = "tight"
	QueuePHP   = "php"
	NoQueue    = "nowhere" // not declared
)

// The workers that the load is, by the queues that they take jobs from.
const (
	WorkerExt  = "ext"
	workerLate = "ext-late"
)

// Rule is what a queue is declared with.
type Rule struct {
	maxAttempts int
	timeout     time.Duration // visibility_timeout
	settings    string        // the rest, as TOML
}

// QueueRules are the declared queues. tight is full most of the time.
var QueueRules = map[string]Rule{
	QueueNow:   {maxAttempts: 3, timeout: time.Minute, settings: `backoff = ["0s"]`},
	QueueLater: {maxAttempts: 2, timeout: time.Minute, settings: `backoff = ["100ms"]`},
	QueueLate:  {maxAttempts: 3, timeout: 300 * time.Millisecond, settings: `backoff = ["50ms"]`},
	QueueTight: {maxAttempts: 3, timeout: time.Minute, settings: "max_messages = 2\nmax_payload_bytes = 2000"},
	QueuePHP:   {maxAttempts: 3, timeout: time.Minute, settings: `backoff = ["0s"]`},
}

// allRules are the queues of a node with FastWay.
var allRules = func() map[string]Rule {
	all := maps.Clone(QueueRules)
	all[queueAhead], all[queueBatched] = all[QueueNow], all[QueueNow]
	return all
}()

// rules are the queues of the load that the node declares.
func (n *Node) rules() map[string]Rule {
	if n.FastWay {
		return allRules
	}
	return QueueRules
}

// declarations are the queues and workers of the load, as TOML.
func (n *Node) declarations() string {
	var b strings.Builder
	for _, name := range slices.Sorted(maps.Keys(n.rules())) {
		r := allRules[name]
		fmt.Fprintf(&b, "\n[queue.%s]\nmax_attempts = %d\nvisibility_timeout = %q\n%s\n",
			name, r.maxAttempts, r.timeout, r.settings)
	}

	fmt.Fprintf(&b, "\n[[worker]]\nname = %q\nqueues = [%q, %q, %q]\n", WorkerExt, QueueNow, QueueLater, QueueTight)
	fmt.Fprintf(&b, "\n[[worker]]\nname = %q\nqueues = [%q]\n", workerLate, QueueLate)
	if n.FastWay {
		fmt.Fprintf(&b, "\n[[worker]]\nname = %q\nqueues = [%q]\nwork_ahead = true\n", workerAhead, queueAhead)
	}
	if n.NoScripts {
		return strings.ReplaceAll(b.String(), "[[worker]]\n", "[[worker]]\nprocesses = 0\n")
	}
	return b.String()
}

// Plan is what becomes of a job; its payload says it, so any consumer can follow it.
type Plan string

// The plans. "First" means attempt 1: what an interruption ends is not done again.
const (
	planAck     Plan = "ack"     // acked at once
	planSlow    Plan = "slow"    // acked after some milliseconds
	planTwice   Plan = "twice"   // acked twice: the second answer is the first's
	planDelayed Plan = "delayed" // pushed with a delay, acked
	planFail    Plan = "fail"    // failed by its handler
	planRelease Plan = "release" // first released at once, then acked
	planStale   Plan = "stale"   // first released, then acked with the lease that is gone; then acked
	planPause   Plan = "pause"   // first released with a delay, then acked
	planExhaust Plan = "exhaust" // always released: failed by max_attempts
	planLeave   Plan = "leave"   // first left unsettled, then acked
	planForget  Plan = "forget"  // always left unsettled: failed by max_attempts
	planLate    Plan = "late"    // first acked after the lease is lost, then acked
	planTight   Plan = "tight"   // pushed where there is rarely room
	planLarge   Plan = "large"   // pushed where it is too large
	planNowhere Plan = "nowhere" // pushed to a queue that is not declared
	planLong    Plan = "long"    // acked after some seconds
	planPHP     Plan = "php"     // acked by a PHP worker
)

// shares of the plans among the pushes.
var shares = []struct {
	plan  Plan
	share int
}{
	{planAck, 50},
	{planSlow, 8},
	{planTwice, 2},
	{planDelayed, 10},
	{planFail, 4},
	{planRelease, 8},
	{planStale, 3},
	{planPause, 4},
	{planExhaust, 2},
	{planLeave, 4},
	{planForget, 1},
	{planLate, 1},
	{planTight, 1},
	{planLarge, 1},
	{planNowhere, 1},
}

// pushed is one push of the load.
type pushed struct {
	n       int64
	plan    Plan
	queue   string
	delay   time.Duration // whole seconds
	payload string
}

// request is the call that makes the push. Its options change nothing that the checker looks at: the
// job's key is its own.
func (p pushed) request(options bool) link.Builder {
	seconds := int64(p.delay / time.Second)
	if !options {
		return link.Request(nil, link.Push).String(p.queue).String(p.payload).Int(seconds)
	}
	key := []string{"unique_key", "idempotency_key"}[p.n/4%2]
	return link.Request(nil, link.PushWith).String(p.queue).String(p.payload).String(
		fmt.Sprintf(`{"delay":%d,"priority":%d,"tags":[%q],%q:"%d"}`, seconds, p.n%9, p.plan, key, p.n))
}

// One push in so many has a payload larger than a batch of the proposer: mostly, and in
// a heavy round, whose log grows fast enough for a snapshot.
const (
	largeLight = 500
	largeHeavy = 8
)

// newPush draws the n-th push. php and long are the shares in a hundred that PHP handles,
// and whose handlers take seconds; one in large has a large payload.
func newPush(r *rand.Rand, n int64, php, long, large int) pushed {
	if r.IntN(100) < php {
		return newPushOf(r, n, planPHP, large)
	}
	if long > 0 && r.IntN(100) < long {
		return newPushOf(r, n, planLong, large)
	}
	left := r.IntN(100)
	for _, s := range shares {
		if left -= s.share; left < 0 {
			return newPushOf(r, n, s.plan, large)
		}
	}
	return newPushOf(r, n, planAck, large)
}

// newPushOf draws what is left open by the plan.
func newPushOf(r *rand.Rand, n int64, of Plan, large int) pushed {
	p := pushed{n: n, plan: of, queue: QueueNow}
	units := r.IntN(40)
	switch {
	case r.IntN(large) == 0:
		units = 70_000
	case r.IntN(100) == 0:
		units = r.IntN(5000)
	}
	switch p.plan {
	case planDelayed:
		p.queue, p.delay = QueueLater, time.Duration(1+r.IntN(3))*time.Second
	case planPause, planForget:
		p.queue = QueueLater
	case planLate:
		p.queue = QueueLate
	case planTight:
		p.queue, p.delay, units = QueueTight, time.Second, 1
	case planLarge:
		p.queue, units = QueueTight, 3000
	case planNowhere:
		p.queue = NoQueue
	case planPHP:
		p.queue, units = QueuePHP, 0
	}
	p.payload = payload(n, p.plan, units)
	return p
}

// payload is n, the plan, and padding that follows from n: what is changed on the way
// is seen. The padding has bytes that are easily mangled.
func payload(n int64, p Plan, units int) string {
	unit := strconv.FormatInt(n, 10) + "é\x00"
	return fmt.Sprintf("%d-%s-%s", n, p, strings.Repeat(unit, units))
}

// ParsePayload is the reverse; ok is false for what payload did not make.
func ParsePayload(s string) (n int64, p Plan, ok bool) {
	number, rest, ok1 := strings.Cut(s, "-")
	name, pad, ok2 := strings.Cut(rest, "-")
	n, err := strconv.ParseInt(number, 10, 64)
	if !ok1 || !ok2 || err != nil {
		return -1, "", false
	}
	units := len(pad) / len(number+"é\x00")
	return n, Plan(name), s == payload(n, Plan(name), units)
}

// failReason is what a handler gives as the reason of job n.
func failReason(n int64) string { return "the handler of " + strconv.FormatInt(n, 10) + " failed" }

// The queues of optionLoad.
const (
	QueueUnique = "unique"
	QueueRanked = "ranked"
	QueueTrail  = "trail"
)

// The queues of limitLoad.
const (
	QueueCapped  = "capped"
	QueuePaced   = "paced"
	QueueOrdered = "ordered"
)

// The queues of stepLoad and keptSteps.
const (
	QueueSteps    = "steps"
	QueueStepsPHP = "steps-php" // a worker on Pogod\Job runs its jobs
	QueueChildren = "children"  // the jobs that steps push
)

// The queues of remote workers.
const (
	QueueRemote      = "remote"
	QueueStepsRemote = "steps-remote" // their share of the jobs of stepLoad
	QueueKeptLease   = "kept-lease"   // for one job that runs through an upgrade
	QueueResults     = "results"      // its jobs report progress, and leave results
	QueueOverdue     = "overdue"      // its jobs are acked after their leases have run out
)

// The queues of the workers that supervisors run.
const (
	QueueSupervised = "supervised" // its leases outlast all faults
	QueueHanging    = "hanging"    // its jobs have a time-out of a second
	QueueTray       = "tray"       // as in faults/testdata/tray-worker.php
	QueueTrayHosted = "tray-hosted"
	QueueTrayLoop   = "tray-loop"
)

// The queues of parents and their children, by who runs them in familyLoad.
const (
	QueueFamilies       = "families" // also that of keptFamily
	QueueFamiliesRemote = "families-remote"
	QueueFamiliesPHP    = "families-php"
)

// QueueNumbered keeps the jobs of numberedLoad until they are judged.
const QueueNumbered = "numbered"

// QueueAside has the paused names and the replaced jobs of asideLoad.
const QueueAside = "aside"

// QueueRows gets the rows of outboxLoad.
const QueueRows = "rows"

// QueuesBackfilled begins the names of the schedules that are back-filled, and of their queues.
const QueuesBackfilled = "backfilled-"

// The queues and schedules that outages, streams and reloads work with.
const (
	QueueBallast  = "ballast"  // its jobs only make the log grow
	QueueGuarded  = "guarded"  // has failed jobs, which a refused file would trim
	QueueDeclared = "declared" // in all files but that of NeedyNode
	KeptPaused    = "kept"     // a paused schedule, which a refused file would remove
	RunsOften     = "often"    // has a run most of the time
	RunsInOutage  = "outlasts" // its runs last until an outage is over

	NeedyNode     = 2 // its file needs QueueDeclared at times, and never declares it
	GuardedJobs   = 5
	ExpiresAtOnce = `{"expires":0.001}`
)

// QueueProbed gets the jobs that such a node pushes by itself. The record of the load lacks them.
const QueueProbed = "probed"
