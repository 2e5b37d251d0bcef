package queue_test

import (
	"fmt"
	"maps"
	"math"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"

	"pgregory.net/rapid"
)

// pair drives a machine and the model with the same commands and compares them.
type pair struct {
	*rapid.T
	m      *queuetest.Machine
	model  *model
	names  []string         // of the queues that commands go to
	ids    []command.JobID  // of all jobs ever
	handed []queue.Delivery // all deliveries ever
	all    []uint64         // all sessions ever
	bursts int              // how many there were
	rest   *command.Command // what a Clear or a RetryAll has left
}

var dataFiles atomic.Int64

// Every command, on random ways through the queues, agrees with the model. Now and
// then so many jobs come at once that a command reaches its bound.
func TestStateAgreesWithModel(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	rapid.Check(t, func(rt *rapid.T) {
		p := newPair(rt, dir, rapid.Uint64Range(1, command.MaxLevel()).Draw(rt, "level"))
		defer p.close()
		p.define(modelDefinitions{queues: map[string]modelLimits{
			"a": p.withRetention(rt, modelLimits{timeout: 1000, completed: 2}),
			"b": {timeout: 100, attempts: 2, crashes: 2, backoff: []int64{10, 200}, failedTo: "a"},
		}})
		actions := map[string]func(*rapid.T){
			"":         p.compare,
			"push":     p.push,
			"push2":    p.push,
			"push3":    p.push,
			"reserve":  p.reserve,
			"reserve2": p.reserve,
			"settle":   p.settle,
			"settle2":  p.settle,
			"settle3":  p.settle,
			"crash":    p.crash,
			"age":      p.age,
			"tick":     p.tick,
			"tick2":    p.tick,
			"set":      p.setTime,
			"retry":    p.onFailed,
			"retry2":   p.onFailed,
			"define":   p.redefine,
			"count":    p.count,
			"session":  p.openSession,
			"end":      p.endSession,
			"commit":   p.commit,
			"restart":  p.restart,
			"burst":    p.burst,
			"pause":    p.pause,
			"remove":   p.remove,
			"remove2":  p.remove,
			"clear":    p.clear,
			"delete":   p.delete,
			"delete2":  p.delete,
			"retryAll": p.retryAll,
			"with":     p.pushWith,
			"with2":    p.pushWith,
			"with3":    p.pushWith,
			"with4":    p.pushWith,
			"many":     p.deleteMany,
			"listed":   p.moveListed,
			"listed2":  p.moveListed,
			"again":    p.again,
			"tries":    p.manyTries,
		}
		if p.m.Level > 1 {
			actions["groups"], actions["postpone"] = p.pushInGroups, p.postpone
			actions["override"], actions["hold"] = p.override, p.hold
		}
		if p.m.Level > 2 {
			actions["rerun"], actions["chain"] = p.runAgain, p.chain
			maps.Copy(actions, p.stepActions())
			actions["rows"], actions["outbox"] = p.pushRows, p.tendOutbox
		}
		if p.m.Level > 4 {
			actions["complete"], actions["complete2"] = p.completeSome, p.completeSome
			maps.Copy(actions, p.childActions())
		}
		maps.Copy(actions, p.remoteActions())
		maps.Copy(actions, p.controlActions())
		for range 3 { // rapid's 30 steps are few for a job that fails twice
			rt.Repeat(actions)
		}
		p.drain()
	})
}

// newPair returns one with a session and without queues.
func newPair(t *rapid.T, dir string, level uint64) *pair {
	path := filepath.Join(dir, strconv.FormatInt(dataFiles.Add(1), 10))
	p := &pair{T: t, m: queuetest.NewMachine(t, path), model: newModel(), names: pairNames}
	p.m.Now, p.m.Level = 1_000_000, level
	p.m.Budget = rapid.SampledFrom([]int{queue.EntryBudget, 60}).Draw(t, "room")
	p.model.now, p.model.level, p.model.room = p.m.Now, level, p.m.Budget
	p.openSession(t)
	return p
}

func (p *pair) close() {
	_ = p.m.Store.Close()
	remove(p.m.Path)
}

var pairNames = []string{"a", "a", "a", "b", "b", "b", "c", "made", "a b", ""}

func (p *pair) name(t *rapid.T) string { return rapid.SampledFrom(p.names).Draw(t, "queue") }

// apply gives c to both and demands the same result.
func (p *pair) apply(c *command.Command) command.Result { return p.applySeen(c, observed{}) }

// applySeen is apply with what is known of the machine before.
func (p *pair) applySeen(c *command.Command, o observed) command.Result {
	before := p.m.Counter
	got := p.m.Apply(c)
	o.job, o.first, o.last, o.next, o.to = got.Job, before+1, p.m.Counter, got.Next, got.To
	o.successor = p.successor
	if c.Op == command.Reserve {
		fresh := p.m.Newer(c.Session, before)
		p.handed = append(p.handed, fresh...)
		for _, d := range fresh {
			o.leases = append(o.leases, d.Lease)
		}
	}
	want := p.model.apply(c, o)
	if got != want {
		p.Fatalf("%+v answers %+v, want %+v", c, got, want)
	}
	if got.Job != (command.JobID{}) {
		p.ids = append(p.ids, got.Job)
	}
	if got.Count > command.MaxRecords && got.Code == command.Accepted {
		p.Fatalf("%+v touched %d jobs", c, got.Count)
	}
	if p.model.sweeping() { // the leader does not wait either
		p.apply(&command.Command{Op: command.Tick})
		return got
	}
	if c.Op == command.Tick && p.model.nextDue() > p.m.Now && p.m.State.NextDue() <= p.m.Now {
		if p.model.cutShort { // the next one finds that out
			p.apply(c)
			return got
		}
		p.Fatalf("a Tick that had nothing more to do is wanted again: due %d, now %d", p.m.State.NextDue(), p.m.Now)
	}
	return got
}

func (p *pair) push(t *rapid.T) {
	p.apply(&command.Command{
		Op: command.Push, Queue: p.name(t),
		Payload: []byte(rapid.SampledFrom([]string{"", "x", "\x00é", "a payload of some length", jobWithUUID}).Draw(t, "payload")),
		Delay:   rapid.SampledFrom([]uint64{0, 0, 0, 0, 1, 50, 50, 3000, 315_360_000_000}).Draw(t, "delay"),
	})
}

func (p *pair) session(t *rapid.T) uint64 {
	if rapid.IntRange(0, 9).Draw(t, "session of no one") == 0 {
		return 999_999
	}
	return p.all[max(0, len(p.all)-1-rapid.IntRange(0, 3).Draw(t, "session back"))]
}

func (p *pair) reserve(t *rapid.T) {
	p.apply(&command.Command{
		Op: command.Reserve, Queue: p.name(t), Session: p.session(t),
		Worker: rapid.SampledFrom([]string{"", "jobs", "slow", "offer/a", "reserve/a", "reserve/a"}).Draw(t, "worker"),
		Count:  rapid.SampledFrom([]uint64{0, 1, 1, 2, 3, 5000}).Draw(t, "n"),
	})
}

func (p *pair) settle(t *rapid.T) {
	c := &command.Command{Queue: p.name(t)}
	held := p.model.in(nil, isReserved)
	switch kind := rapid.SampledFrom([]string{
		"right", "right", "right", "right", "any", "bare", "foreign", "wrong",
	}).Draw(t, "id"); {
	case kind != "any" && len(held) > 0:
		j := rapid.SampledFrom(held).Draw(t, "held")
		c.Queue, c.Job, c.Lease = j.queue.name, j.id, j.lease
		switch kind {
		case "bare":
			c.Lease = 0
		case "foreign":
			c.Queue = p.name(t)
		case "wrong":
			c.Job.Millis++
		}
	case len(p.handed) > 0: // stale, mostly
		d := rapid.SampledFrom(p.handed).Draw(t, "handed")
		c.Queue, c.Job, c.Lease = d.Queue, d.Job, d.Lease
	}
	c.Op = rapid.SampledFrom([]command.Op{
		command.Ack, command.Release, command.Release, command.Release, command.Fail, command.Touch,
	}).Draw(t, "verb")
	if c.Op == command.Touch {
		c.Delay = rapid.SampledFrom([]uint64{0, 30, 3000}).Draw(t, "more time")
		if p.m.Level > 6 && drawer(t)(3) == 0 {
			c.Delay, c.Renews = modelYear, true
		}
		p.reportBefore(t, c)
		p.apply(c)
		return
	}
	if c.Op == command.Release {
		c.Cause = rapid.SampledFrom([]command.Cause{
			command.Asked, command.Asked, command.Unsettled, command.Broke, command.TimedOut,
			command.Interrupted, command.Interrupted, command.Unstarted, command.Unstarted, command.Unstarted,
			command.Crashed, command.Crashed, command.Crashed, command.Crashed,
		}).Draw(t, "cause")
		c.Delay = rapid.SampledFrom([]uint64{0, 0, 30, 3000}).Draw(t, "delay")
	}
	if c.Op != command.Ack {
		c.Reason = rapid.SampledFrom([]string{"", "boom", "it threw", queue.ReasonAbandoned}).Draw(t, "reason")
		c.Payload = []byte(rapid.SampledFrom([]string{"", "", "", "n", "a longer one"}).Draw(t, "new payload"))
	}
	c.Output = rapid.SampledFrom([]string{"", "half way", "é\n"}).Draw(t, "output")
	p.reportBefore(t, c)
	p.apply(c)
}

// crash has the processes of some jobs crash again and again, which few random steps come to.
func (p *pair) crash(t *rapid.T) {
	name, session := rapid.SampledFrom([]string{"a", "b"}).Draw(t, "queue"), p.all[len(p.all)-1]
	for range 3 {
		p.apply(&command.Command{
			Op: command.Reserve, Queue: name, Session: session, Count: rapid.Uint64Range(0, 2).Draw(t, "n"),
		})
		for _, j := range p.model.in(p.model.queue(name), isReserved) {
			if rapid.IntRange(0, 3).Draw(t, "lives on") > 0 {
				p.apply(&command.Command{
					Op: command.Release, Queue: name, Job: j.id, Lease: j.lease, Cause: command.Crashed,
					Reason: rapid.SampledFrom([]string{"", "PHP ended by SIGSEGV"}).Draw(t, "reason"),
				})
			}
		}
	}
}

// age has jobs fail while time is set ahead and back, and the oldest of them go, which few
// random steps come to.
func (p *pair) age(t *rapid.T) {
	name, session := rapid.SampledFrom([]string{"a", "b"}).Draw(t, "queue"), p.all[len(p.all)-1]
	for range 3 {
		p.apply(&command.Command{Op: command.Push, Queue: name})
	}
	p.apply(&command.Command{Op: command.Reserve, Queue: name, Session: session, Count: 3})
	for _, j := range p.model.in(p.model.queue(name), isReserved) {
		p.apply(&command.Command{Op: command.Fail, Queue: name, Job: j.id, Lease: j.lease})
		p.setTime(t)
	}
	for range rapid.IntRange(0, 2).Draw(t, "gone") {
		if failed := p.model.in(p.model.queue(name), isFailed); len(failed) > 0 {
			p.apply(&command.Command{
				Op: rapid.SampledFrom([]command.Op{command.ForgetFailed, command.RetryFailed, command.Delete}).Draw(t,
					"verb"), Queue: name, Job: failed[len(failed)-1].id,
			})
		}
	}
	p.compare(t)
	p.tick(t)
}

func (p *pair) tick(t *rapid.T) {
	now := p.m.Now
	switch rapid.SampledFrom([]string{"same", "1", "some", "due", "due", "due", "far", "day"}).Draw(t, "time") {
	case "1":
		now++
	case "some":
		now += int64(rapid.IntRange(2, 400).Draw(t, "ms"))
	case "due":
		if due := p.model.nextDue(); due < math.MaxInt64 {
			now = max(now, due)
		}
	case "far":
		now += 100_000
	case "day":
		now += modelDay
	}
	p.m.Now, p.model.now = now, now
	if rapid.IntRange(0, 5).Draw(t, "time passes only") > 0 {
		p.apply(&command.Command{
			Op: command.Tick, Time: rapid.SampledFrom([]int64{0, 0, now - 6000}).Draw(t, "inherited"),
		})
	}
}

// setTime sets time, ahead or back: leases and limits move with it, and nothing else does.
func (p *pair) setTime(t *rapid.T) {
	p.setTimeBy(rapid.Int64Range(-5000, 5000).Draw(t, "set by"))
}

func (p *pair) setTimeBy(millis int64) {
	p.m.SetTime(millis)
	p.model.now += millis
	p.model.jumped += millis
	for _, j := range p.model.in(nil, isReserved) {
		j.reservedAt += millis
		j.deadline += millis
	}
	for _, q := range p.model.queues {
		q.jump(millis)
	}
}

func (p *pair) onFailed(t *rapid.T) {
	c := &command.Command{Queue: p.name(t)}
	c.Op = rapid.SampledFrom([]command.Op{
		command.RetryFailed, command.RetryFailed, command.ForgetFailed, command.PurgeFailed,
	}).Draw(t, "verb")
	c.FromStart = c.Op == command.RetryFailed && p.fromStart(t)
	if c.Op != command.PurgeFailed {
		if failed := p.model.in(nil, isFailed); len(failed) > 0 && rapid.IntRange(0, 4).Draw(t, "any id") > 0 {
			j := rapid.SampledFrom(failed).Draw(t, "failed")
			c.Queue, c.Job = j.queue.name, j.id
		} else if len(p.ids) > 0 {
			c.Job = rapid.SampledFrom(p.ids).Draw(t, "job")
		}
		if rapid.IntRange(0, 9).Draw(t, "wrong time") == 0 {
			c.Job.Millis++
		}
	}
	p.apply(c)
}

func (p *pair) drawLimits(t *rapid.T) modelLimits {
	var caps modelCaps
	if p.m.Level > 1 && rapid.Bool().Draw(t, "limited") {
		caps = someCaps(drawer(t))
	}
	return p.withRetention(t, modelLimits{
		caps:     caps,
		messages: rapid.SampledFrom([]uint64{0, 0, 1, 5}).Draw(t, "messages"),
		bytes:    rapid.SampledFrom([]uint64{0, 0, 30, 100}).Draw(t, "bytes"),
		payload:  rapid.SampledFrom([]uint64{0, 0, 2}).Draw(t, "payload"),
		attempts: rapid.SampledFrom([]uint64{0, 1, 2, 3}).Draw(t, "attempts"),
		crashes:  rapid.SampledFrom([]uint64{0, 1, 2}).Draw(t, "crashes"),
		failed:   rapid.SampledFrom([]uint64{0, 0, 1, 3}).Draw(t, "max failed"),
		retain:   rapid.SampledFrom([]int64{0, 0, 50, 5000}).Draw(t, "retain failed"),
		timeout:  rapid.SampledFrom([]int64{100, 1000, 90_000}).Draw(t, "timeout"),
		backoff:  rapid.SampledFrom([][]int64{nil, {0}, {10, 200}, {1, 0, 7}}).Draw(t, "backoff"),

		completed: rapid.SampledFrom([]uint64{0, 1, 4}).Draw(t, "max completed"),
		keys:      rapid.SampledFrom([]uint64{0, 1}).Draw(t, "max idempotency keys"),
		failedTo:  rapid.SampledFrom([]string{"", "a", "b", "made"}).Draw(t, "failed to"),
	})
}

func (p *pair) redefine(t *rapid.T) {
	d := modelDefinitions{
		defaults: p.drawLimits(t), auto: rapid.Bool().Draw(t, "auto_create"), queues: map[string]modelLimits{},
	}
	for _, name := range []string{"a", "b", "c"} {
		if rapid.IntRange(0, 3).Draw(t, "dropped") > 0 {
			d.queues[name] = p.drawLimits(t)
		}
	}
	p.define(d)
}

func (p *pair) define(d modelDefinitions) {
	defs := &queue.Definitions{
		Default: definition(d.defaults), AutoCreate: d.auto, Queues: map[string]queue.Definition{},
	}
	for name, l := range d.queues {
		defs.Queues[name] = definition(l)
	}
	p.m.Define(defs)
	p.model.define(d)
	if p.model.sweeping() {
		p.apply(&command.Command{Op: command.Tick})
	}
}

func definition(l modelLimits) queue.Definition {
	d := queue.Definition{
		MaxMessages: l.messages, MaxBytes: l.bytes, MaxPayloadBytes: l.payload, MaxAttempts: l.attempts,
		MaxCrashes: l.crashes, Limits: l.caps.real(),
		MaxCompleted: l.completed, MaxIdempotencyKeys: l.keys, FailedTo: l.failedTo,
		MaxCompletedBytes: l.completedBytes, RetainCompleted: time.Duration(l.retainCompleted) * time.Millisecond,
		MaxFailed: l.failed, RetainFailed: time.Duration(l.retain) * time.Millisecond,
		VisibilityTimeout: time.Duration(l.timeout) * time.Millisecond,
	}
	for _, w := range l.backoff {
		d.Backoff = append(d.Backoff, time.Duration(w)*time.Millisecond)
	}
	return d
}

// remove removes a queue, mostly one that a push made.
func (p *pair) remove(t *rapid.T) {
	p.apply(&command.Command{
		Op: command.RemoveQueue, Queue: rapid.SampledFrom([]string{"made", "made", "c", "a"}).Draw(t, "queue"),
	})
}

func (p *pair) count(t *rapid.T) {
	n := rapid.Uint64Range(0, 3)
	p.apply(&command.Command{
		Op: command.Count, Queue: p.name(t), TooLarge: n.Draw(t, "large"), Shutdown: n.Draw(t, "shutdown"),
		Backend: n.Draw(t, "backend"),
	})
}

func (p *pair) openSession(*rapid.T) {
	s := p.m.OpenSession()
	p.model.live[s], p.model.last = true, s
	p.all = append(p.all, s)
}

func (p *pair) endSession(t *rapid.T) {
	s := p.session(t)
	before := len(p.model.in(nil, isReserved))
	p.m.EndSession(s)
	p.model.endSession(s)
	if n := before - len(p.model.in(nil, isReserved)); n > command.MaxRecords {
		p.Fatalf("the end of a session touched %d jobs", n)
	}
}

// burst takes many jobs at once to where a bound counts.
func (p *pair) burst(t *rapid.T) {
	if p.bursts == 3 || rapid.IntRange(0, 40).Draw(t, "bursts are rare") > 0 {
		t.Skip("none")
	}
	p.bursts++
	name := rapid.SampledFrom([]string{"a", "b"}).Draw(t, "queue")
	kind := rapid.SampledFrom([]string{"ready", "delayed", "reserved", "failed"}).Draw(t, "kind")
	c := &command.Command{Op: command.Push, Queue: name, Payload: []byte("burst")}
	if kind == "delayed" {
		c.Delay = 50
	}
	for range rapid.IntRange(500, 1300).Draw(t, "jobs") {
		p.apply(c)
	}
	session := p.all[len(p.all)-1]
	if kind == "reserved" || kind == "failed" {
		p.apply(&command.Command{Op: command.Reserve, Queue: name, Session: session, Count: 700})
		p.apply(&command.Command{Op: command.Reserve, Queue: name, Session: session, Count: 700})
	}
	if kind == "failed" {
		for _, j := range p.model.in(p.model.queue(name), isReserved) {
			p.apply(&command.Command{Op: command.Fail, Queue: name, Job: j.id, Lease: j.lease, Reason: "burst"})
		}
	}
}

// compare demands that everything that can be read is as the model says.
func (p *pair) compare(t *rapid.T) {
	p.m.Check()
	p.compareOutboxes()
	p.compareLaravel()
	if got, want := p.m.State.NextDue(), p.model.nextDue(); got > want {
		p.Fatalf("NextDue is %d, but something is due at %d", got, want)
	}
	for _, name := range []string{"a", "b", "c", "made"} {
		p.compareQueue(name)
	}
	for _, s := range p.all[max(0, len(p.all)-6):] {
		p.compareReserved(s, p.m.State.Reserved(nil, s))
	}
	p.compareReserved(0, p.m.State.Remote().All())
	if held := p.m.State.Reserved(nil, 0); len(held) > 0 {
		p.Fatalf("a node without a session would give back %+v", held)
	}
	for _, j := range p.model.jobs {
		if len(j.steps) > 0 || j.child != nil {
			p.compareSteps(j)
		}
	}
	for _, name := range pairNames {
		_, got := p.m.State.Table().Declared(name)
		if want := p.model.takesPushes(name, modelValidName(name)); got != want {
			p.Fatalf("queue %q takes pushes: %v, want %v", name, got, want)
		}
	}
}

func (p *pair) compareQueue(name string) {
	_, known := p.m.State.Table().Number(name)
	st, err := p.m.State.Stats(p.m.Tx(), name)
	p.m.OK(err)
	q := p.model.queue(name)
	if known != (q != nil) {
		p.Fatalf("queue %s is known: %v", name, known)
	}
	if q == nil {
		return
	}
	c := st.Counters
	got := modelCounters{
		c.Enqueued, c.ReservedTotal, c.Acked, c.Released, c.FailedTotal, c.DroppedFull, c.DroppedPayloadTooLarge,
		c.DroppedShutdown, c.BackendErrors, c.Deleted, c.Purged, c.Retried, c.Trimmed, c.Expired, c.Duplicates,
		c.Postponed,
	}
	if got != q.counters {
		p.Fatalf("counters of %s are %v, want %v", name, got, q.counters)
	}
	_, bytes := p.model.load(q)
	ready := p.model.in(q, isReady)
	want := st // compareWaits has the fields that are not set here
	want.Name, want.Declared, want.Paused = name, q.declared, q.paused
	want.MaxPayloadBytes, want.OldestPending = q.limits.payload, time.Time{}
	want.WaitingSince = time.Time{}
	want.KeepsCompleted = q.limits.completed > 0
	if q.droppedUntil > 0 {
		want.CompletedSince = q.droppedUntil
	}
	want.Gauges = queue.Gauges{
		Ready: uint64(len(ready)), Delayed: uint64(len(p.model.in(q, isDelayed))),
		Reserved: uint64(len(p.model.in(q, isReserved))), Failed: uint64(len(p.model.in(q, isFailed))), Bytes: bytes,
		Completed: uint64(len(p.model.in(q, isCompleted))), IdempotencyKeys: uint64(len(q.pushes)),
		Trails: p.model.trails(q),
	}
	slices.SortStableFunc(ready, byLane)
	inFront := false // only jobs that have returned to their places are ahead in the lane
	for i, j := range ready {
		pushed := time.UnixMilli(j.id.Millis)
		if i == 0 || byLane(j, ready[i-1]) != 0 && pushed.Before(want.OldestPending) {
			want.OldestPending = pushed
		}

		since, returned := max(j.id.Millis, j.delayEnded), false
		if n := len(j.history); n > 0 {
			last := j.history[n-1]
			since = max(since, last.ended)
			returned = last.outcome == "postponed" || last.outcome == "interrupted" || j.options.Group != ""
		}
		inFront = inFront || i == 0 || byLane(j, ready[i-1]) != 0
		if i == 0 || (inFront && since < want.WaitingSince.UnixMilli()) {
			want.WaitingSince = time.UnixMilli(since)
		}
		inFront = inFront && returned
	}
	if !reflect.DeepEqual(st, want) {
		p.Fatalf("stats are %+v, want %+v", st, want)
	}
	g := st.Gauges
	if in, out := c.Enqueued, g.Ready+g.Delayed+g.Reserved+c.Acked+c.FailedTotal+c.Deleted; in != out ||
		c.FailedTotal != g.Failed+c.Purged+c.Retried+c.Trimmed {
		p.Fatalf("%s: %d jobs came, of %d is told what became of them: %+v %+v", name, in, out, g, c)
	}
	if p.m.State.Table().Paused(name) != q.paused {
		p.Fatalf("Table says that %s is paused: %v", name, !q.paused)
	}
	listed := slices.DeleteFunc(slices.Collect(p.m.State.Table().Waiting(name)), func(s string) bool { return s != name })
	waits := p.m.State.Table().Ready(name) > 0 && !queue.HoldsRuns(name)
	if len(listed) > 1 || (len(listed) == 1) != waits {
		p.Fatalf("Table lists %s %d times as waiting, and it waits: %v", name, len(listed), waits)
	}
	p.compareGate(q)
	p.compareWaits(q)
	p.compareControls(q, st)
}

func (p *pair) commit(*rapid.T) {
	p.m.Commit()
	p.compareFiled()
}

func (p *pair) restart(*rapid.T) {
	p.m.Restart()
	p.compareFiled()
}

func (p *pair) compareReserved(session uint64, got []queue.Delivery) {
	want := slices.DeleteFunc(p.model.in(nil, isReserved), func(j *modelJob) bool { return j.session != session })
	if len(got) != len(want) {
		p.Fatalf("session %d holds %d, want %d", session, len(got), len(want))
	}
	for i := range got {
		d, j := &got[i], want[i]
		timeout := time.Duration(j.mayRun()) * time.Millisecond
		w := queue.Delivery{
			Queue: j.queue.name, Job: j.id, Lease: j.lease, Worker: j.worker, Payload: []byte(j.payload),
			Attempts: j.attempts, ReservedAt: j.reservedAt, Timeout: timeout,
			Crashes: j.crashes, MaxCrashes: j.limits().crashes, Stopping: j.stopping,
			Name: j.options.Name, Group: j.options.Group, Retried: j.first != j.id,
			Last: j.limits().attempts > 0 && j.spent() >= j.limits().attempts, Unfinished: j.unfinished(),
			Attached: j.steps.weight() + j.trailWeight(), Extra: d.Extra, IsChild: j.child != nil,
			Priority: j.options.Priority.Or(queue.DefaultPriority), History: d.History, IsAhead: j.offer == 1,
			AtMostOnce: j.options.AtMostOnce,
		}
		if len(d.History) != len(j.lastTen()) {
			p.Fatalf("delivery %s tells of %d attempts, want %d", d.ID(), len(d.History), len(j.lastTen()))
		}
		isMoreUrgent := func(other *modelJob) bool { return other.options.Priority.Or(queue.DefaultPriority) > d.Priority }
		if p.m.State.Table().IsOvertaken(d) && !slices.ContainsFunc(p.model.in(j.queue, isReady), isMoreUrgent) {
			p.Fatalf("%s is overtaken, but no more urgent job waits", d.ID())
		}
		if d.LeaseEnd() != j.deadline {
			p.Fatalf("the lease of %s ends at %d, want %d", d.ID(), d.LeaseEnd(), j.deadline)
		}
		backoff := j.limits().backoff
		if nth := min(j.spent()+j.crashes, uint64(len(backoff))); nth > 0 {
			w.Backoff = time.Duration(backoff[nth-1]) * time.Millisecond
		}
		if string(d.Payload) != j.payload {
			p.Fatalf("delivery %s has payload %q, want %q", d.ID(), d.Payload, j.payload)
		}
		if g, s := fmt.Sprintf("%+v", *d), fmt.Sprintf("%+v", w); g != s {
			p.Fatalf("delivery is %s, want %s", g, s)
		}
		if want := fmt.Sprintf("%d-%d:%d", j.id.Millis, j.id.Seq, j.lease); d.ID() != want {
			p.Fatalf("delivery id %s, want %s", d.ID(), want)
		}
	}
}

// drain takes out every job in order, so that the order of all of them is compared.
func (p *pair) drain() {
	p.openSession(nil)
	p.resumeNames()
	open := func(q *modelQueue) bool { return p.model.next(q) != nil } // an ordered group may wait for its head
	for p.model.jobsDue() < math.MaxInt64 {
		p.m.Now = max(p.m.Now, p.model.jobsDue())
		p.model.now = p.m.Now
		if p.apply(&command.Command{Op: command.Tick}).Count == 0 {
			p.Fatalf("nothing was done at %d, though something is due", p.m.Now)
		}
		for _, q := range p.model.queues {
			p.unlimit(q)
		}
		for slices.ContainsFunc(p.model.queues, open) {
			for _, q := range p.model.queues {
				p.apply(&command.Command{Op: command.Reserve, Queue: q.name, Session: p.all[len(p.all)-1], Count: 1000})
			}
			p.compare(nil)
			for _, j := range p.model.in(nil, isReserved) {
				if j.session == p.all[len(p.all)-1] {
					p.apply(&command.Command{Op: command.Ack, Queue: j.queue.name, Job: j.id, Lease: j.lease})
				}
			}
		}
		if left := p.model.in(nil, isReady); len(left) > 0 && p.model.jobsDue() == math.MaxInt64 {
			p.Fatalf("%d jobs wait for ever", len(left))
		}
	}
	p.compare(nil)
	p.commit(nil)
}
