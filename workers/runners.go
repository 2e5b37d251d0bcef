package workers

import (
	"context"
	"log/slog"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/wake"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/raftfsm/leader"
	"pogod/raftfsm/proposer"
	"pogod/workers/hosts"
)

// Reservations shows which jobs the state machine holds for this node.
type Reservations interface {
	// Reserved appends the deliveries of a session to buf, oldest lease first, and returns the
	// index of the last applied entry.
	Reserved(buf []queue.Delivery, session uint64) (deliveries []queue.Delivery, applied uint64)
	// Watch gets a signal after entries were applied.
	Watch() <-chan struct{}
	// Ready returns how many jobs of a queue wait.
	Ready(queue string) uint64
	// Paused reports whether nothing is reserved from a queue.
	Paused(queue string) bool
	// Gate is nil unless a queue has limits, or it or one of its groups is held.
	Gate(queue string) *queue.Gate
	// Now estimates cluster time, in unix milliseconds.
	Now() int64
}

// Session describes this node's session. *proposer.Proposer implements it.
type Session interface {
	// Session returns the current session, 0 while there is none.
	Session() uint64
	// Confirmed gets a signal when a session was opened, ended, confirmed or became overdue.
	Confirmed() <-chan struct{}
	// Standing says what may be done with the jobs of a session, in a state that has applied up to that index.
	Standing(session, applied uint64) proposer.Standing
}

// Attempts tracks running attempts, and releases the jobs that a handler left unsettled. *client.Client implements it.
type Attempts interface {
	// Begin notes that an attempt starts. settling is called before each ack, release or fail of
	// its handler is proposed.
	Begin(d *queue.Delivery, settling func())
	// Settling reports whether the handler has settled, or is settling, the delivery.
	Settling(lease uint64) bool
	// End notes that the attempt ended, and releases the job if it was not settled. Its errors, and those of
	// GiveBack, are a *queue.OwedError.
	End(ctx context.Context, d *queue.Delivery, cause command.Cause, reason string) (released bool, err error)
	// GiveBack releases a delivery that never started.
	GiveBack(ctx context.Context, d *queue.Delivery) error
	// AckAsync acks an attempt, and calls done when that is committed or never will be.
	AckAsync(d *queue.Delivery, when command.Urgency, done func(error))
	// CatchUp waits until this node has applied all that the leader has proposed so far.
	CatchUp(ctx context.Context) error
}

// Offers receives the number of this node's free runners. *leader.Leader implements it.
type Offers interface {
	Offer(c leader.Credits)
}

// Processes controls the PHP hosts. *hosts.Hosts implements it.
type Processes interface {
	// Interrupt stops an attempt in the host with that process id.
	Interrupt(pid int, lease uint64)
	// TimeOut is Interrupt for an attempt whose time is over: its script may handle that first.
	TimeOut(pid int, lease uint64)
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

// Worker is one worker of the configuration: a script and its runners, or runners that run outside
// pogod.
type Worker struct {
	Name   string
	Queues []string // served in this order
	Script string   // for messages; "" if the runners run outside pogod
	// MaxJobs is how many jobs a script is given before it is told to end; 0: no bound.
	MaxJobs int
	// WorkAhead takes the disk out of the loop of its runners: see ahead.go.
	WorkAhead bool
	// Program is started for each job, in place of runners; nil: it has runners.
	Program *Program
}

// Config of Runners.
type Config struct {
	Workers      []Worker
	Reservations Reservations
	Session      Session
	Attempts     Attempts
	Offers       Offers
	Processes    Processes
	// Ack settles the job of a Program that succeeded. Output receives what a Program prints.
	Ack    func(ctx context.Context, queue, delivery string) error
	Output func(worker string, lease uint64, text string)
	// Settle releases the job of a Program that has named a delay.
	Settle func(ctx context.Context, all []client.Settlement) []error
	// Untie frees the locks that are tied to a context of Handling. It returns when they are free, or when ctx ends.
	Untie func(ctx context.Context, handling any)
	// Alone says that the node is in no cluster.
	Alone bool
	// KillGrace is how long after its interrupt an attempt may be stuck before its PHP
	// host is killed.
	KillGrace time.Duration
	Clock     clock.Clock
	Log       *slog.Logger
}

// Runners is this node's runners and what they run.
type Runners struct {
	cfg Config
	set atomic.Pointer[settings] // what Configure replaces

	mu       sync.Mutex // guards the fields below; held for map operations, never during a call that waits
	runners  map[*link.Conn]*runner
	attempts map[uint64]*attempt     // by lease: running
	handled  map[uint64]bool         // leases that were started, or given back (true), until the state no longer has them
	owed     map[uint64]*debt        // by lease: ends that are not committed yet (owed.go)
	pending  lines                   // reservations that have no runner yet
	view     view                    // when credits were counted last
	ends     map[string]WorkerStatus // by worker: restarts and the last error; Status adds the rest
	slow     slowLoops
	programs map[string]int       // by worker: programs that run
	recent   [keptNames]endedName // names of attempts that ended, a ring
	nextName int                  // where recent is written next
	leaving  map[int]struct{}     // process ids of hosts that get no new jobs
	// Connections that have asked for a delivery (reserve.go).
	reservers  map[*link.Conn]*reserver
	holding    holding       // what they hold together (held.go)
	quietUntil time.Duration // no refusal is logged before, by Clock.Mono
	returning  []string      // workers whose jobs ahead are going back (ahead.go)
	owedAcks   int           // asynchronous acks without an outcome (ahead.go)
	draining   bool
	idle       chan struct{} // non-nil while Drain waits for the last attempt and its ack

	wake  chan struct{} // holds one signal: a runner came free, an attempt ended
	owing chan struct{} // holds one signal: there is a new debt
	quit  chan struct{}
	wg    sync.WaitGroup
}

// NewRunners starts to serve runners. Close stops it.
func NewRunners(cfg Config) *Runners {
	rs := &Runners{
		cfg: cfg, runners: map[*link.Conn]*runner{}, reservers: map[*link.Conn]*reserver{},
		attempts: map[uint64]*attempt{}, owed: map[uint64]*debt{},
		handled: map[uint64]bool{}, programs: map[string]int{},
		ends: map[string]WorkerStatus{}, slow: slowLoops{}, leaving: map[int]struct{}{},
		wake: make(chan struct{}, 1), owing: make(chan struct{}, 1), quit: make(chan struct{}),
	}
	rs.set.Store(&settings{cfg.Workers, cfg.KillGrace})
	rs.wg.Go(rs.run)   // ended by Close
	rs.wg.Go(rs.repay) // ended by Close
	return rs
}

// While the configuration changes, old and new hosts both have runners. So the node first
// configures Runners and Dispatch with the old and the new entries together, then replaces the
// hosts, and then configures only the new entries.

// settings of Runners, which change together.
type settings struct {
	workers   []Worker
	killGrace time.Duration
}

// Configure replaces Config.Workers and KillGrace. Runners of a worker that was removed finish
// their attempts and get no more jobs.
func (rs *Runners) Configure(workers []Worker, killGrace time.Duration) {
	rs.set.Store(&settings{workers, killGrace})

	rs.mu.Lock()
	maps.DeleteFunc(rs.ends, func(name string, _ WorkerStatus) bool { return rs.worker(name) == nil })
	clear(rs.slow) // the scripts may be others
	rs.mu.Unlock()

	rs.dismissWaiting()
}

func (rs *Runners) workers() []Worker { return rs.set.Load().workers }

// Close stops reconciling and waits for the work in progress. Call Drain first.
func (rs *Runners) Close() {
	close(rs.quit)
	rs.wg.Wait()
}

func (rs *Runners) signal() { wake.Signal(rs.wake) }
