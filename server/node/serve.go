package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"pogod/cron"
	"pogod/internal/datadir"
	"pogod/internal/link"
	"pogod/internal/memory"
	"pogod/kv"
	"pogod/queue/client"
	"pogod/raftfsm"
	"pogod/raftfsm/clocks"
	"pogod/raftfsm/disk"
	"pogod/raftfsm/leader"
	"pogod/raftfsm/proposer"
	"pogod/server/cluster"
	"pogod/server/cluster/copies"
	"pogod/server/cluster/forming"
	"pogod/server/cluster/identity"
	"pogod/server/config"
	"pogod/server/config/definitions"
	"pogod/server/history"
	"pogod/server/node/deadline"
	"pogod/server/node/programs"
	"pogod/server/node/reload"
	"pogod/server/node/systemd"
	"pogod/server/survey"
	"pogod/workers"
	"pogod/workers/daemons"
	"pogod/workers/hosts"
	"pogod/workers/outlived"
	"pogod/workers/progress"
	"pogod/workers/tasks"
)

// node is a running pogod: its parts, from the bottom up. A part is nil until start has opened it.
type node struct {
	build      Build
	cfg        *config.Config                 // as at the start; keys that a reload can change are read from current
	reread     func() (*config.Config, error) // reads the configuration again
	current    *reload.Current
	budget     *memory.Budget
	headroom   *memory.Headroom
	log        *slog.Logger
	logging    *logging
	supervisor supervisor
	started    time.Time

	dir       *datadir.Dir
	appGroup  int    // the id of [node] group, or link.Nobody
	misfit    string // see found.misfit
	candidate *forming.Candidate
	member    // zero on a single node
	migration migration
	history   *history.Keeper
	group     *raftfsm.Group
	copies    *copies.Keeper
	space     *disk.Space
	clocks    *clocks.Clocks
	leader    *leader.Leader
	toLeader  cluster.Leader // leader on a single node; otherwise cluster, which forwards
	editor    *definitions.Editor
	proposer  *proposer.Proposer
	members   *survey.Members
	queue     *client.Client
	cron      *cron.Client
	kv        *kv.Client
	sockets   sockets
	web       listeners
	hosts     *hosts.Hosts
	runners   *workers.Runners
	remote    *workers.Remote
	progress  *progress.Record // nil in a cluster
	scripts   *outlived.Scripts
	tasks     *tasks.Dispatch
	taskShare atomic.Int64 // bytes; see followShares
	daemons   *daemons.Daemons
	services  // see connect
	link      *link.Server
	admin     *endpoint

	life       context.Context
	cancel     context.CancelFunc // ends life, and with it the calls in progress
	background sync.WaitGroup     // goroutines that end with life
	stopping   atomic.Bool        // a stop has begun
	leaving    atomic.Bool        // it has come so far that the node is no longer ready
	drained    chan struct{}      // closed when a stop has ended all work
	departure  *departure
	outside    chan error     // holds why a disposable node is no member any more
	hangups    chan os.Signal // SIGHUP; holds one
	reloadLock reload.Lock
	diskWait   diskWait
}

// Build describes the binary.
type Build struct {
	Version  string       // of pogod, as "0.1.0"
	PHPHost  string       // the program that runs PHP; "": this node runs none
	Programs programs.Set // held since the start
}

// hasPHP says whether this node runs PHP.
func (b *Build) hasPHP() bool { return b.PHPHost != "" }

func newNode(
	build Build, cfg *config.Config, reread func() (*config.Config, error), log *slog.Logger, settings *logging,
) *node {
	current := reload.NewCurrent(cfg)
	headroom := memory.NewHeadroom(memory.ThisMachine().UntilKilled)
	patience := func() time.Duration { return current.Config().Node.PushTimeout }
	budget := memory.NewBudget(cfg.Node.MemoryLimit(), patience).Within(headroom)
	return &node{
		build: build, cfg: cfg, reread: reread, current: current, budget: budget, headroom: headroom,
		started: time.Now(), log: log, logging: settings, supervisor: supervisor{&systemd.Notifier{}, log},
		admin: &endpoint{cfg: cfg, budget: budget, log: log}, departure: newDeparture(log),
		outside: make(chan error, 1), hangups: make(chan os.Signal, 1), drained: make(chan struct{}),
	}
}

// Serve runs a node until ctx ends, or until it cannot continue. reread reads its configuration
// again, and returns both results of config.Load or config.Check. The process must exit afterwards.
func Serve(ctx context.Context, build Build, cfg *config.Config, reread func() (*config.Config, error)) error {
	log, logging := newLogger(os.Stderr, cfg.Node.LogLevel, cfg.Node.LogFormat)
	n := newNode(build, cfg, reread, log, logging)
	n.supervisor.Notifier = systemd.New()
	signal.Notify(n.hangups, syscall.SIGHUP) // a signal during the start is handled afterwards
	defer signal.Stop(n.hangups)

	// Both end with the process. The signal may find the node in a start or a restart that hangs.
	context.AfterFunc(ctx, func() {
		deadline.Exit(context.Background(), n.current.Config().Node.ShutdownTimeout+endWithin, log)
	})
	defer func() { go deadline.Exit(context.Background(), printedWithin, log) }()

	if err := n.start(ctx); err != nil {
		return n.startFailed(ctx, err)
	}
	n.saveEnd(nil)
	banner(os.Stdout, n.build, n.cfg.Node, n.places(), stopHint(os.Stdout))
	n.supervise()

	return n.awaitEnd(ctx)
}

// supervise keeps the service manager informed, if there is one.
func (n *node) supervise() {
	if !n.supervisor.Enabled() {
		return
	}
	n.background.Go(func() { n.supervisor.tellStatus(n.life, n.status.Ready) }) // ended by life

	go n.supervisor.pingWhileAlive(n.life, n.group) // ended by life, or with the process: its checks may hang
}

// awaitEnd waits for a reason to stop or to restart, and does that.
func (n *node) awaitEnd(ctx context.Context) error {
	var removed <-chan struct{} // by other members
	var outdated <-chan error   // the peers show that the data directory is an old copy
	var differs <-chan struct{} // its state, from the right one
	if n.cluster != nil {
		removed, outdated = n.cluster.Removed(), n.cluster.Outdated()
		differs = n.group.Soundness.Differs()
	}

	var gone error
	select {
	case <-ctx.Done():
	case <-n.departure.asked:
	case <-removed:
		gone = errors.Join(errRemovedByPeer, identity.MarkLeft(n.dir))
	case gone = <-outdated:
	case gone = <-n.outside:
	case <-differs:
		return n.restartToRepair(ctx)
	case <-n.group.Failed():
		n.departure.decline()
		return n.groupFailed(ctx)
	}

	if gone != nil && n.isDisposable() {
		n.departure.decline()
		return n.rejoin(ctx, gone)
	}
	if gone != nil {
		n.saveEnd(gone)
	}
	return errors.Join(gone, n.shutDown())
}

// groupFailed restarts the node if that can help, and otherwise returns why it cannot continue.
func (n *node) groupFailed(ctx context.Context) error {
	err := n.group.Err()
	if errors.Is(err, raftfsm.ErrDisk) || errors.Is(err, raftfsm.ErrRestart) {
		return n.restart(ctx)
	}
	if errors.Is(err, datadir.ErrOvertaken) && n.isDisposable() {
		n.group.Halt()
		return n.rejoin(ctx, err) // its data is kept aside
	}

	// Nothing can be closed cleanly. The process exits, and its hosts exit with it.
	n.saveEnd(err)
	n.supervisor.tell("the node cannot continue: " + err.Error())
	return fmt.Errorf("the node cannot continue: %w", err)
}

// startFailed cleans up after a start that failed, and returns the result of Serve.
func (n *node) startFailed(ctx context.Context, err error) error {
	if ctx.Err() == nil {
		n.saveEnd(err)
		n.disposeDamaged(err)
	}
	var unclean error
	if n.group == nil || n.group.Err() == nil {
		limited, cancel := context.WithTimeout(context.Background(), n.cfg.Node.ShutdownTimeout)
		defer cancel()
		unclean = n.watchStop(limited, n.stop)
	} else {
		unclean = uncleanStop(n.group.Err())
	}

	if errors.Is(err, context.Canceled) && ctx.Err() != nil {
		return unclean // stopped while it waited for another node, or migrated
	}
	if errors.Is(err, errOutside) {
		n.log.Warn(rejoining, "reason", err)
		return n.reexec(ctx)
	}
	if n.group != nil && errors.Is(err, raftfsm.ErrRestart) && !raftfsm.Refused(err) {
		n.log.Error(err.Error())
		return n.reexec(ctx)
	}
	if os.Getenv(restartedEnv) != "" && raftfsm.Refused(err) {
		return n.retryStart(ctx, err)
	}
	return err
}
