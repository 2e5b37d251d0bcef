package tasks

import (
	"container/list"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"pogod/internal/clock"
	"pogod/internal/link"
	"pogod/workers/hosts"
)

// TaskPool is one pool of the configuration: a script that serves dispatched tasks, and
// its runners.
type TaskPool struct {
	Name    string
	Script  string        // for status
	Size    int           // processes, as configured; 0: they run outside pogod
	Max     int           // the most processes, if their number follows the load
	MaxWait time.Duration // the longest that a task waits for a runner
	Timeout time.Duration // the longest that a task runs; 0: no limit
	// FinishTasks lets a task run on when nobody waits for it any more.
	FinishTasks bool
}

// Processes controls the PHP hosts. *hosts.Hosts implements it.
type Processes interface {
	// Interrupt stops a task in the host with that process id.
	Interrupt(pid int, number uint64)
	// Ended waits a moment for the process to exit, and says how it exited. ok is false if it still
	// runs or is not a host.
	Ended(pid int) (e hosts.Exit, ok bool)
	// Kill kills the process, and reports whether it is a host.
	Kill(pid int, why string) bool
	// Starting reports whether the process is a host that is not ready yet. If its script ends, the
	// host exits too, and one log line reports both.
	Starting(pid int) bool
	// Surplus reports whether the process is a host that was retired because the load fell.
	Surplus(pid int) bool
}

// DispatchConfig configures Dispatch.
type DispatchConfig struct {
	Pools     []TaskPool
	Processes Processes
	// Memory returns how many bytes the messages and results of all tasks may take; nil: there is no such limit. It
	// is called under the lock of all tasks, so it must be cheap.
	Memory func() int64
	// KillGrace is how long after its interrupt a task may be stuck before its PHP process
	// is killed.
	KillGrace time.Duration
	Clock     clock.Clock
	Log       *slog.Logger
}

// Limits on waiting tasks and results. A task that exceeds one fails at once, with a message that says so.
const (
	maxQueued   = 65_536    // tasks of one pool that wait for a runner
	maxKeptSize = 256 << 20 // bytes of their messages, and of the results that one connection has not awaited
)

// modestSize is what a pool or a connection may keep even if others have used up the memory of all tasks.
const modestSize = 256 << 10

// resultHeader is what link.AppendResult adds to a result, in bytes.
const resultHeader = 28

// Dispatch hands tasks from the connections that dispatch them to the runners of pools,
// and their results back. All of it is in memory, and a task ends with its caller's
// connection: nothing here outlives a process.
//
// Each event is handled on the goroutine of its connection. Answers and interrupts are gathered under
// the lock, and unlock sends them.
type Dispatch struct {
	cfg     DispatchConfig
	maxKept int          // maxKeptSize; tests lower it
	grace   atomic.Int64 // KillGrace, which Configure replaces

	mu      sync.Mutex // guards the fields below; held briefly, never during a write
	pools   map[string]*taskPool
	order   []*taskPool // as configured
	callers map[*link.Conn]*taskCaller
	runners map[*link.Conn]*taskRunner
	retired map[int]struct{} // process ids whose runners must leave, including those that connect later
	running map[uint64]*task // by number
	queued  int              // in all pools
	kept    int              // bytes in the queues of all pools, and of the results of all callers
	number  uint64           // of the last task, without link.TaskBit
	leaving bool             // only tasks that run may still dispatch
	closed  bool             // no task starts
	idle    chan struct{}    // non-nil while Drain waits for the last task
	replies []reply          // for unlock to write
	stops   []*task          // for unlock to interrupt

	wg sync.WaitGroup // writes of large answers
}

// taskPool is a pool and its statistics.
type taskPool struct {
	TaskPool
	queue   list.List     // of *task, the oldest first: it is the first to wait too long
	size    int           // bytes of the messages in the queue
	free    []*taskRunner // waiting runners; the newest has the warmest caches and is used first
	timer   clock.Timer   // checks the oldest task; nil until a task has waited
	armed   bool
	watch   clock.Timer // checks the tasks that run; nil: it is not set
	figures taskFigures
}

// oldest returns the task that has waited longest. One must wait.
func (p *taskPool) oldest() *task { return p.queue.Front().Value.(*task) }

// taskRunner is one connection that has called NextTask.
type taskRunner struct {
	conn    *link.Conn
	pool    *taskPool
	running *task
	leaving bool // it is told to leave at its next call
}

// taskCaller is one connection that has dispatched.
type taskCaller struct {
	conn     *link.Conn
	tasks    map[int64]*task // by handle, until the caller has their results
	done     []*task         // those that have ended; delivered ones are skipped
	kept     int             // bytes of the results in done
	awaited  *task           // what its call of Await waits for
	timeout  time.Duration   // of that call
	deadline time.Time       // of that call
	timer    clock.Timer     // nil before the first call that waited
	fires    time.Time       // when timer fires; zero: it is not set
}

// task is one dispatched call.
type task struct {
	handle    int64
	number    uint64
	caller    *taskCaller
	pool      *taskPool
	body      []byte // of NextTask's answer
	at, began time.Time
	runner    *taskRunner   // the runner that runs it
	queued    *list.Element // its place in the pool's queue; nil: it has none
	canceled  string        // why nobody waits for its result any more; "" while somebody does
	isStopped bool          // it was interrupted for that
	delivered bool          // its caller has the result
	outcome   link.Outcome  // NoOutcome until it has ended
	result    []byte
}

// reply is an answer that waits to be written.
type reply struct {
	conn *link.Conn
	code int32
	body []byte
	of   []*task // whose results make the body, if any
}

// NewDispatch returns the pools, which have no runners yet.
func NewDispatch(cfg DispatchConfig) *Dispatch {
	d := &Dispatch{
		cfg: cfg, maxKept: maxKeptSize, pools: map[string]*taskPool{}, callers: map[*link.Conn]*taskCaller{},
		runners: map[*link.Conn]*taskRunner{}, retired: map[int]struct{}{}, running: map[uint64]*task{},
	}
	d.Configure(cfg.Pools, cfg.KillGrace)
	return d
}

// Sizes returns the sizes of the pools, for the greeting on a new connection. A pool that follows the load gives its
// largest: a caller that dispatched only as many tasks as there are processes now would never make it grow.
func (d *Dispatch) Sizes() []link.PoolSize {
	d.mu.Lock()
	defer d.mu.Unlock()
	all := make([]link.PoolSize, 0, len(d.order))
	for _, p := range d.order {
		all = append(all, link.PoolSize{Name: p.Name, Processes: max(p.Size, p.Max)})
	}
	return all
}

// Dispatch accepts a task. If it is refused, Await says why.
func (d *Dispatch) Dispatch(c *link.Conn, handle int64, pool string, message []byte) error {
	d.mu.Lock()
	defer d.unlock()

	caller := d.callers[c]
	if caller == nil {
		caller = &taskCaller{conn: c, tasks: map[int64]*task{}}
		d.callers[c] = caller
	}
	if caller.tasks[handle] != nil {
		return fmt.Errorf("%w: handle %d is in use", link.ErrFrame, handle)
	}

	p := d.pools[pool]
	t := &task{handle: handle, caller: caller, pool: p, at: d.cfg.Clock.Now()}
	caller.tasks[handle] = t
	if why := d.refusalLocked(c, p, pool, len(message)); why != "" {
		if p != nil {
			p.figures.Failed++
		}
		d.concludeLocked(t, link.Broke, []byte(why))
		return nil
	}

	d.number++
	t.number = d.number | link.TaskBit
	t.body = link.AppendDelivery(make([]byte, 0, 8+len(message)), t.number, message)
	if n := len(p.free); n > 0 {
		d.beginLocked(t, p.free[n-1])
		p.free = p.free[:n-1]
	} else {
		d.enqueueLocked(t)
	}
	return nil
}

// refusalLocked says why a task cannot be accepted, "" when it can. mu is held.
func (d *Dispatch) refusalLocked(c *link.Conn, p *taskPool, name string, size int) string {
	switch runner := d.runners[c]; {
	case p == nil:
		return fmt.Sprintf("unknown Pogo pool %q: name it with [[pool]] in pogod.toml", name)
	case d.closed, d.leaving && (runner == nil || runner.running == nil):
		return "the node is shutting down"
	case len(p.free) > 0:
		return ""
	case p.queue.Len() >= maxQueued:
		return fmt.Sprintf("pool %q is full: %d tasks wait for a process", name, p.queue.Len())
	case p.size+size > d.maxKept:
		return fmt.Sprintf("pool %q is full: the tasks that wait for a process take %d MiB", name, p.size>>20)
	case d.lacksMemoryLocked(p.size, size):
		return fmt.Sprintf("pool %q is full: the tasks of this node take all of their %d MiB", name, d.cfg.Memory()>>20)
	}
	return ""
}

// lacksMemoryLocked reports whether a pool or a caller that keeps so many bytes must not keep more. mu is held.
func (d *Dispatch) lacksMemoryLocked(has, more int) bool {
	return has+more > modestSize && d.cfg.Memory != nil && int64(d.kept+more) > d.cfg.Memory()
}

// enqueueLocked puts a task behind those that wait. mu is held.
func (d *Dispatch) enqueueLocked(t *task) {
	p := t.pool
	t.queued = p.queue.PushBack(t)
	p.size += len(t.body)
	d.kept += len(t.body)
	d.queued++

	if p.armed {
		return
	}
	p.armed = true
	if p.timer == nil {
		p.timer = d.cfg.Clock.AfterFunc(p.MaxWait, func() { d.waitedTooLong(p) })
		return
	}
	p.timer.Reset(p.MaxWait)
}

// unqueueLocked takes a task out of its pool's queue. mu is held.
func (d *Dispatch) unqueueLocked(t *task) {
	p := t.pool
	p.queue.Remove(t.queued)
	t.queued = nil
	p.size -= len(t.body)
	d.kept -= len(t.body)
	d.queued--
}

// beginLocked makes a runner run a task. mu is held.
func (d *Dispatch) beginLocked(t *task, runner *taskRunner) {
	t.began, t.runner = d.cfg.Clock.Now(), runner
	runner.running = t
	d.running[t.number] = t
	d.watchLocked(t.pool, t.pool.Timeout)
	t.pool.figures.begun++
	t.pool.figures.waited += t.began.Sub(t.at)
	d.replies = append(d.replies, reply{conn: runner.conn, code: 1, body: t.body})
	t.body = nil
}

// freeLocked notes that a task no longer runs. mu is held.
func (d *Dispatch) freeLocked(t *task) {
	delete(d.running, t.number)
	if t.runner.running == t {
		t.runner.running = nil
	}
	t.pool.figures.ended++
	t.pool.figures.ran += d.cfg.Clock.Now().Sub(t.began)
}

// concludeLocked keeps a task's result for its caller, and answers if the caller waits for it now.
// mu is held.
func (d *Dispatch) concludeLocked(t *task, outcome link.Outcome, result []byte) {
	caller := t.caller
	switch {
	case caller.awaited == t:
	case caller.kept+len(result) > d.maxKept:
		const why = "the results that this script has not awaited take over %d MiB: await them sooner"
		outcome, result = link.Broke, fmt.Appendf(nil, why, d.maxKept>>20)
	case d.lacksMemoryLocked(caller.kept, len(result)):
		const why = "the tasks and results that this node's scripts have not awaited take over %d MiB: await them sooner"
		outcome, result = link.Broke, fmt.Appendf(nil, why, d.cfg.Memory()>>20)
	}
	t.body = nil                                        // it may never have run
	t.outcome, t.result = outcome, slices.Clone(result) // result points into a reused buffer
	caller.kept += len(t.result)
	d.kept += len(t.result)
	caller.done = append(caller.done, t)
	if caller.awaited == t {
		caller.awaited = nil
		d.resultsLocked(caller, t)
	}
}

// resultsLocked builds the answer to Await: the awaited result, and as many other finished results
// as fit. mu is held.
func (d *Dispatch) resultsLocked(caller *taskCaller, t *task) {
	r := reply{conn: caller.conn, code: 1}
	size := 0
	take := func(t *task) {
		t.delivered = true
		delete(caller.tasks, t.handle)
		caller.kept -= len(t.result)
		d.kept -= len(t.result)
		size += resultHeader + len(t.result)
		r.of = append(r.of, t)
	}

	take(t)
	n := 0
	for ; n < len(caller.done); n++ {
		other := caller.done[n]
		if other.delivered {
			continue
		}
		if size+resultHeader+len(other.result) > link.InlineAnswer {
			break
		}
		take(other)
	}

	if caller.done = caller.done[n:]; len(caller.done) == 0 {
		caller.done = nil
	}
	d.replies = append(d.replies, r)
}

// NextTask is a runner's call for its next task, and reports the outcome of the previous one. It is
// answered when there is a task, or with 0 when the script must leave its loop.
func (d *Dispatch) NextTask(c *link.Conn, pool string, number uint64, outcome link.Outcome, result []byte) error {
	d.mu.Lock()
	p, runner := d.pools[pool], d.runners[c]
	if runner != nil && runner.leaving && runner.pool.Name == pool { // the pool may have been removed or replaced
		p = runner.pool
	}
	if p == nil {
		d.mu.Unlock()
		d.cfg.Log.Warn("a script asked for tasks of a pool that is not in the configuration; add it as [[pool]]",
			"pool", pool, "pid", c.Peer.PID)
		return c.Answer(0, nil)
	}
	defer d.unlock()

	if runner == nil {
		_, retired := d.retired[c.Peer.PID]
		runner = &taskRunner{conn: c, pool: p, leaving: retired}
		d.runners[c] = runner
	}
	if runner.pool != p || slices.Contains(p.free, runner) {
		return fmt.Errorf("%w: a runner that waits, or has another pool, asked pool %q for a task", link.ErrFrame, pool)
	}

	if last := runner.running; last != nil && last.number != number {
		number, outcome, result = last.number, link.Broke, []byte("the worker did not return a result")
	}
	d.endLocked(number, outcome, result)

	switch {
	case runner.leaving || d.closed:
		d.replies = append(d.replies, reply{conn: c})
	case p.queue.Len() > 0:
		t := p.oldest()
		d.unqueueLocked(t)
		d.beginLocked(t, runner)
	default:
		p.free = append(p.free, runner)
	}
	return nil
}

// unlock ends an event. It wakes Drain if all tasks have ended, releases mu, and sends what was gathered.
func (d *Dispatch) unlock() {
	if d.idle != nil && d.queued == 0 && len(d.running) == 0 {
		close(d.idle)
		d.idle = nil
	}

	replies := append(make([]reply, 0, 2), d.replies...) // enough for most events, so they allocate nothing
	stops := d.stops
	clear(d.replies)
	d.replies, d.stops = d.replies[:0], nil
	d.mu.Unlock()

	for _, t := range stops {
		d.interrupt(t)
	}
	for _, r := range slices.Backward(replies) { // a runner gets its next task before its last result is passed on
		d.post(r)
	}
}

// post writes an answer. A peer that is gone needs none: Closed cleans up after it.
func (d *Dispatch) post(r reply) {
	size := len(r.body)
	for _, t := range r.of {
		size += resultHeader + len(t.result)
	}
	write := func() {
		for _, t := range r.of {
			r.body = link.AppendResult(r.body, t.handle, t.outcome, t.result)
			t.result = nil // its caller's list may keep the task behind an older one
		}
		_ = r.conn.Answer(r.code, r.body)
	}

	if size <= link.InlineAnswer {
		write()
		return
	}
	d.wg.Go(write) // ended by the peer, which reads or closes, or by the link's end
}
