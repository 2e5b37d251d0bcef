package workers

import (
	"context"
	"iter"
	"log/slog"
	"maps"
	"sync"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/memory"
	"pogod/internal/wake"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/raftfsm/leader"
	"pogod/raftfsm/proposer"
	"pogod/workers/ahead"
	"pogod/workers/attempts"
	"pogod/workers/hosts"
	"pogod/workers/outlived"
	"pogod/workers/owed"
	"pogod/workers/progress"
)

// Reservations shows which jobs the state machine holds for this node.
type Reservations interface {
	// Reserved appends the deliveries of a session to buf, oldest lease first, and returns the
	// index of the last applied entry.
	Reserved(buf []queue.Delivery, session uint64) (deliveries []queue.Delivery, applied uint64)
	// Applied returns that index without waiting.
	Applied() uint64
	// Watch gets a signal after entries were applied.
	Watch() <-chan struct{}
	// Ready returns how many jobs of a queue wait.
	Ready(queue string) uint64
	// Waiting is queue.Table.Waiting.
	Waiting(prefix string) iter.Seq[string]
	// Paused reports whether nothing is reserved from a queue.
	Paused(queue string) bool
	PausedNames(queue string) []string
	// Gate is nil unless a queue has limits, or it or one of its groups is held.
	Gate(queue string) *queue.Gate
	// HasGroups reports whether the jobs of a queue take turns.
	HasGroups(queue string) bool
	// IsOvertaken reports whether a more urgent job has become ready since d was reserved, and still waits.
	IsOvertaken(d *queue.Delivery) bool
	// Now estimates cluster time, in unix milliseconds.
	Now() int64
}

// Session describes this node's session. *proposer.Proposer implements it.
type Session interface {
	// Session returns the current session, 0 while there is none.
	Session() uint64
	// Confirmed gets a signal when a session was opened, ended, confirmed or became overdue.
	Confirmed() <-chan struct{}
	// Freshness says what may be done with the jobs of a session, in a state that has applied up to that index.
	Freshness(session, applied uint64) proposer.Freshness
}

// Attempts tracks running attempts, and releases the jobs that a handler left unsettled. *client.Client implements it.
type Attempts interface {
	// Begin records that an attempt starts. settling is called before each ack, release or fail of
	// its handler is proposed.
	Begin(d *queue.Delivery, settling func())
	// Settling reports whether the handler has settled, or is settling, the delivery.
	Settling(lease uint64) bool
	// End records that the attempt ended, and releases the job if it was not settled. Its errors, and those of
	// GiveBack, are a *client.OwedError.
	End(ctx context.Context, d *queue.Delivery, cause command.Cause, reason string) (released bool, err error)
	// Leave keeps End from releasing the job.
	Leave(lease uint64)
	// GiveBack releases a delivery that never started.
	GiveBack(ctx context.Context, d *queue.Delivery) error
	// AckAsync acks an attempt, and calls done when that is committed or never will be.
	AckAsync(d *queue.Delivery, when command.Urgency, done func(error))
	// CatchUp waits until this node has applied all that the leader has proposed so far.
	CatchUp(ctx context.Context) error
}

// Leader receives the number of this node's free runners. *leader.Leader implements it.
type Leader interface {
	SetCredits(c leader.Credits)
}

// Processes controls the PHP hosts. *hosts.Hosts implements it.
type Processes interface {
	attempts.Processes

	// Ended waits a moment for the process to exit, and says how it exited. ok is false if it still
	// runs or is not a host.
	Ended(pid int) (e hosts.Exit, ok bool)
	// Starting reports whether the process is a host that is not ready yet. If its script ends, the
	// host exits too, and one log line reports both.
	Starting(pid int) bool
	// Surplus reports whether the process is a host that was retired because the load fell.
	Surplus(pid int) bool
	// GenerationOf returns the generation of a worker's host, and for any other process the one that serves.
	GenerationOf(pid int) uint64
}

// Config of Runners.
type Config struct {
	Workers      []Worker
	Reservations Reservations
	Session      Session
	Attempts     Attempts
	Leader       Leader
	Processes    Processes
	Payloads     Payloads
	// IsSetAside reports whether only a worker that names a queue gets its jobs. It must not wait.
	IsSetAside func(queue string) bool
	// Budget is that of the node's memory; nil: none.
	Budget *memory.Budget
	// Room returns how many more processes fit into the memory.
	Room func() int
	// Ack settles the job of a Program that succeeded. Output receives what a Program prints.
	Ack    func(ctx context.Context, queue, delivery string) error
	Output func(worker string, lease uint64, text string)
	// Settle releases the job of a Program that has named a delay.
	Settle func(ctx context.Context, all []client.Settlement) []error
	// Touch renews the lease of an attempt that outlives its time-out.
	Touch func(ctx context.Context, queue, delivery string, run time.Duration) error
	// Untie frees the locks that are tied to a context of Handling. It returns when they are free, or when ctx ends.
	Untie func(ctx context.Context, handling any)
	// SlowAfter returns how long an attempt may run before OnSlow is called for it, or 0. Both may be nil.
	SlowAfter func() time.Duration
	OnSlow    func(lease uint64, after time.Duration)
	// Alone says that the node is in no cluster.
	Alone bool
	// Progress is told which jobs begin. It is nil in a cluster.
	Progress *progress.Record
	// Scripts is told who asks for jobs. It may be nil.
	Scripts *outlived.Scripts
	// KillGrace is how long after its interrupt an attempt may be stuck before its PHP
	// host is killed.
	KillGrace time.Duration
	Clock     clock.Clock
	Log       *slog.Logger
}

// Runners serves the calls of the processes that take jobs.
type Runners struct {
	cfg Config

	// These guard themselves. Their methods may be called while mu is held, unless they wait.
	roster   roster
	patterns patterns
	attempts *attempts.Table
	owed     *owed.Ledger

	// mu guards the fields down to restarts, and every runner. An attempt is added to the table and removed from it
	// only under mu, so its owner and the table always agree. It is never held during a call that waits.
	mu        stepLock
	matcher   matcher
	pending   *ahead.Pending
	loops     map[*link.Conn]*loop
	reservers map[*link.Conn]*reserver
	feeders   map[*link.Conn]*feeder
	launchers map[string]*launcher // by worker
	polls     polls

	leaving  map[int]bool            // process ids of hosts that get no new jobs
	slow     map[string]bool         // the workers whose loops are slow (sleep.go)
	claims   map[string]uint64       // by queue (watch.go)
	held     account                 // of all scripts together
	recalls  []recall                // at most one for each clear that is under way
	restarts map[string]WorkerStatus // by worker; only what countRestart fills

	wake chan struct{} // holds one signal: a runner came free, an attempt ended
	quit chan struct{}
	wg   sync.WaitGroup
}

// NewRunners starts to serve runners. Close stops it.
func NewRunners(cfg Config) *Runners {
	rs := newRunners(cfg)
	rs.wg.Go(rs.run) // ended by Close
	return rs
}

func newRunners(cfg Config) *Runners {
	rs := &Runners{
		cfg: cfg, wake: make(chan struct{}, 1), quit: make(chan struct{}),
		loops: map[*link.Conn]*loop{}, reservers: map[*link.Conn]*reserver{}, launchers: map[string]*launcher{},
		polls:   polls{lines: map[string]*pollLine{}},
		leaving: map[int]bool{}, slow: map[string]bool{}, restarts: map[string]WorkerStatus{},
		claims: map[string]uint64{}, feeders: map[*link.Conn]*feeder{},
	}
	rs.attempts = attempts.New(attempts.Config{
		Queue: cfg.Attempts, Processes: cfg.Processes, Timeout: cfg.timeoutOf, KillGrace: rs.roster.killGrace,
		OnSettling: rs.settling, TakeBack: rs.takeBack, Clock: cfg.Clock, Log: cfg.Log,
		Touch: cfg.Touch, SlowAfter: cfg.SlowAfter, OnSlow: cfg.OnSlow,
	})
	rs.owed = owed.New(owed.Config{Queue: cfg.Attempts, Timeout: settleTimeout, Clock: cfg.Clock, Log: cfg.Log})
	rs.pending = ahead.New(ahead.Config{Queues: cfg.Reservations, Alone: cfg.Alone, WorksAhead: rs.roster.worksAhead})
	rs.patterns = patterns{cfg.Reservations, &rs.roster, cfg.IsSetAside}
	rs.matcher = matcher{session: cfg.Session, roster: &rs.roster, patterns: rs.patterns, pending: rs.pending}

	rs.roster.followed = map[string]followed{}
	rs.roster.set(cfg.Workers, cfg.KillGrace)
	rs.addLaunchers()
	return rs
}

// timeoutOf returns the time-out that the state has for a lease of this node, or 0.
func (cfg *Config) timeoutOf(lease uint64) time.Duration {
	reserved, _ := cfg.Reservations.Reserved(nil, cfg.Session.Session())
	if d := findLease(reserved, lease); d != nil {
		return d.Timeout
	}
	return 0
}

// Configure replaces Config.Workers and KillGrace. Runners of a worker that was removed finish
// their attempts and get no more jobs.
//
// While the configuration changes, old and new hosts both have runners. So the node first configures the old and the
// new workers together, then replaces the hosts, and then configures only the new workers.
func (rs *Runners) Configure(workers []Worker, killGrace time.Duration) {
	rs.mu.Lock()
	defer rs.mu.Unlock()

	rs.roster.set(workers, killGrace)
	rs.addLaunchers()
	maps.DeleteFunc(rs.restarts, func(worker string, _ WorkerStatus) bool { return rs.roster.find(worker) == nil })
	clear(rs.slow) // the scripts may be others

	rs.matcher.dismiss()
	rs.signal()
}

// Close stops reconciling and waits for the work in progress. Call Drain first.
func (rs *Runners) Close() {
	close(rs.quit)
	rs.wg.Wait()
	rs.owed.Close()
}

// Reconsider is for a change in the answers of Config.IsSetAside.
func (rs *Runners) Reconsider() { rs.signal() }

func (rs *Runners) signal() { wake.Signal(rs.wake) }
