package raftfsm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	"github.com/hashicorp/raft-wal/types"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/internal/wake"
	"pogod/raftfsm/disk"
	"pogod/raftfsm/transport"
	"pogod/raftfsm/wal"
	"pogod/storage"
)

// Config of a node's member of the group.
type Config struct {
	Dir   *datadir.Dir // locked; holds state.db, snapshot.json and log/
	Clock clock.Clock
	Log   *slog.Logger

	// Transport connects to the other members, whose addresses are their ids. It is nil for a
	// single node, which never has other members.
	Transport raft.Transport
	// Joins makes a new node wait for the group that admitted it. Otherwise a new node starts a
	// group of one.
	Joins bool
	// Founders are the voters of a new group, if they are more than this node. All must have them in the same order.
	Founders []string
	// Peers supply a data file when this node's file cannot be used. If Peers is nil, Open fails in that case.
	Peers Peers
	// HeadStart makes a new node begin with a data file from Peers. It is only for one that never votes.
	HeadStart bool
	// Worker says that this node never votes, so that no election protects its entries. See Proof.
	Worker bool
	// Rebuilding is called during Open when a data file is fetched from Peers, with the reason and a function that
	// reports the progress. It may be nil.
	Rebuilding func(reason error, running func() []Stream)
	// Find reads what a result of the comparisons says about this node. It may be nil.
	Find func(result []byte) Finding
	// LogBytes is how much the log may grow before the next snapshot. The same amount is kept
	// before a snapshot, for members that were away. 0 means 64 MiB.
	LogBytes int64
	// Observer is told what happens to jobs. It may be nil.
	Observer Observer
	// Schedules returns those of this node's configuration, encoded, by id. A restored or recovered data file keeps no
	// others. If it is nil, all are kept.
	Schedules func() map[string]string
	// Appending is called before entries are written to the log. It may be nil.
	Appending func(first, last uint64)
	// OtherWrites are those of further files in Dir, by name. The node stops if one of them hangs.
	OtherWrites map[string]*disk.Pending

	logDisk  types.VFS     // for tests; nil: the log's directory
	diskLook time.Duration // for tests; 0: the constant diskLook
}

// The timing of a cluster. An election takes one to three times electionTimeout. A session lives
// for six seconds, so it survives an election.
const (
	electionTimeout = 500 * time.Millisecond
	leaderLease     = 250 * time.Millisecond
	// commitTimeout is when raft tells idle followers that an entry is committed; the
	// announcer does it sooner.
	commitTimeout = 50 * time.Millisecond
)

// Group is this node's member of the Raft group.
type Group struct {
	FSM   *FSM
	Raft  *raft.Raft
	Proof *Proof

	Soundness *Soundness

	cfg     Config
	log     *wal.Log
	snaps   *snapshotStore
	streams *streams
	scrub   scrub
	quit    chan struct{}
	loops   sync.WaitGroup // snapshotLoop, scrubLoop and watchDisk
}

// The files in the data directory.
const (
	stateFile    = "state.db"
	damagedFile  = "state.db.damaged" // marks a data file that must not be used, and says why
	snapshotFile = "snapshot.json"
	logDir       = "log"
)

// Open opens the data file, snapshot marker and log, checks that they belong together, and starts raft. A new node
// becomes a group of one. If the log is intact but the data file is not, Open waits for another node's file until ctx
// ends. It fails with ErrFileDamaged, storage.ErrCorrupt, ErrLogLost or ErrLogDamaged, and the error says what to do.
func Open(ctx context.Context, cfg Config) (*Group, error) {
	g := &Group{cfg: cfg, quit: make(chan struct{}), streams: newStreams(cfg.Clock, cfg.Log)}
	err := g.open(ctx)
	if err == nil {
		err = g.resync()
	}
	if err == nil {
		err = g.log.Opened()
	}
	if err == nil {
		err = g.fitInherited()
	}
	if err == nil {
		err = g.openProof()
	}
	if err == nil {
		err = g.start()
	}
	if err != nil {
		_ = g.closeFiles() // would often fail for the same reason
		return nil, g.advise(err)
	}

	g.loops.Go(g.snapshotLoop) // ended by Close
	g.loops.Go(g.scrubLoop)    // ended by Close
	g.loops.Go(g.watchDisk)    // ended by Close
	return g, nil
}

// advise adds advice for the operator to an error of the start.
func (g *Group) advise(err error) error {
	file := errors.Is(err, ErrFileDamaged) || errors.Is(err, storage.ErrCorrupt)
	log := errors.Is(err, ErrLogLost) || errors.Is(err, ErrLogDamaged)
	switch {
	case log && g.cfg.Transport != nil:
		return fmt.Errorf("%w. Node %s may have forgotten what it accepted, so it cannot return under its id. "+
			"Rejoin it with another data directory: run `pogod cluster token` on another node and "+
			"`pogod cluster join` here. Keep %s until you have checked that the other nodes have all jobs. "+
			"If those nodes are lost, `pogod cluster recover` can continue from this directory",
			err, g.cfg.Dir.NodeID(), g.cfg.Dir.Path)
	case log:
		return fmt.Errorf("%w; `pogod cluster recover` keeps the remaining data and reports what may be missing", err)
	case file && g.cfg.Peers == nil:
		return fmt.Errorf("%w; restore the last backup into another data directory with `pogod restore`. "+
			"Keep %s: it may hold jobs that were accepted after the backup", err, g.cfg.Dir.Path)
	}
	return err
}

func (g *Group) open(ctx context.Context) error {
	limit := cmp.Or(g.cfg.LogBytes, wal.DefaultBytes)
	var damage, err error
	if g.snaps, damage = openSnapshotStore(g.cfg.Dir.Path, g.streams); g.snaps == nil {
		return damage
	}
	files, logger := cmp.Or(g.cfg.logDisk, wal.Disk()), LibraryLog(g.cfg.Log, "log", slog.LevelError)
	if g.log, err = wal.OpenOn(files, g.cfg.Dir.File(logDir), limit, logger); err != nil {
		return err
	}
	g.log.Appending = g.cfg.Appending
	g.Soundness = newSoundness(g.cfg, g.log, g.snaps)
	g.snaps.soundness = g.Soundness

	after := g.snaps.end()
	if err := errors.Join(g.log.Belongs(g.cfg.Dir), g.snaps.swap()); err != nil {
		return err
	}
	if err := g.log.Check(after); err != nil {
		return err
	}

	if g.cfg.Worker { // until openProof
		g.snaps.mayInstall = (&Proof{dir: g.cfg.Dir, log: g.log, snaps: g.snaps}).mayRebuild
	}
	replaced, err := g.replaceDiffering(ctx)
	if err != nil {
		return err
	}
	if damage == nil || replaced {
		g.headStart(ctx)
		damage = g.openState()
	}
	if g.cfg.Peers != nil && (errors.Is(damage, ErrFileDamaged) || errors.Is(damage, storage.ErrCorrupt)) {
		if err := g.rebuild(ctx, damage, func() error { return g.fetch(ctx, anyFile) }); err != nil {
			return err
		}
		damage = g.openState()
	}
	return damage
}

// openState opens the data file, if it belongs to marker and log.
func (g *Group) openState() error {
	path := g.cfg.Dir.File(stateFile)
	if why, err := os.ReadFile(g.cfg.Dir.File(damagedFile)); !errors.Is(err, os.ErrNotExist) {
		return errors.Join(fmt.Errorf("%w: %s", ErrFileDamaged, strings.TrimSpace(string(why))), err)
	}
	st, err := os.Stat(path)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}

	f := found{marker: g.snaps.marker(), fresh: err != nil}
	if f.marker != nil {
		f.term = g.log.TermOf(f.marker.Meta.Index)
	}
	if f.first, f.last, err = g.log.Indexes(); err != nil {
		return fmt.Errorf("read the log: %w", err)
	}
	if f.fresh {
		// Check before the file is created, so that a refused directory stays unchanged.
		if _, err := f.fits(); err != nil {
			return err
		}
	} else if st.Size() <= storage.VerifiedWhole { // the scrubber verifies larger files
		if err := storage.VerifyFile(path); err != nil {
			return err
		}
	}

	if g.FSM, err = openFile(path, g.cfg.Clock); err != nil {
		return err
	}

	f.file, f.epoch = g.FSM.applied, g.FSM.epoch
	cut, err := f.fits()
	if err != nil {
		err = errors.Join(err, g.FSM.Close())
		g.FSM = nil
		return err
	}
	if cut {
		if err := g.log.DeleteRange(f.first, f.last); err != nil {
			return fmt.Errorf("empty the log: %w", err)
		}
	}

	g.snaps.fsm, g.snaps.log, g.log.SnapshotEnd = g.FSM, g.log, g.snaps.end
	g.FSM.holdSnapshots = func() bool { return g.streams.holding() || g.Soundness.IsMarked() }
	g.FSM.lastSnapshot, g.FSM.damaged, g.FSM.keepOld = g.snaps.marker, g.noteDamage, g.snaps.keepOld
	g.FSM.comparing.compared = func(result []byte) error {
		return g.FSM.disk.Do(func() error { return g.Soundness.compared(result) })
	}
	g.FSM.observing = observing{g.cfg.Observer, g.cfg.Dir.LogID()}
	g.FSM.reportLoaded(f.last)
	return nil
}

// noteDamage marks the data file as damaged, so that it is not used again.
func (g *Group) noteDamage(err error) {
	if err := datadir.WriteFile(g.cfg.Dir.File(damagedFile), []byte(err.Error()+"\n")); err != nil {
		g.cfg.Log.Error("could not mark the data file as damaged: do not start this node with that file again",
			"error", err)
	}
}

// raftConfig is raft's configuration for a member of a cluster.
func (g *Group) raftConfig() *raft.Config {
	c := raft.DefaultConfig()
	c.LocalID = raft.ServerID(g.cfg.Dir.NodeID())
	c.Logger = LibraryLog(g.cfg.Log, "raft", slog.LevelError)
	c.NoSnapshotRestoreOnStart = true // the data file is the state
	c.BatchApplyCh = true
	c.MaxAppendEntries = 64
	c.SnapshotThreshold = math.MaxUint64 // snapshotLoop decides, by bytes
	c.SnapshotInterval = time.Hour
	c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout = electionTimeout, electionTimeout, leaderLease
	c.CommitTimeout = commitTimeout
	return c
}

func (g *Group) start() (err error) {
	defer func() { // raft panics when it cannot read its log
		if r := recover(); r != nil {
			err = fmt.Errorf("start raft: %v", r)
		}
	}()

	c := g.raftConfig()
	id, peers := c.LocalID, g.cfg.Transport
	var running atomic.Pointer[raft.Raft]

	if peers == nil {
		_, peers = raft.NewInmemTransport(raft.ServerAddress(id))
		// There is nobody to wait for.
		const soon = 50 * time.Millisecond
		c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout, c.CommitTimeout = soon, soon, soon, soon
	} else if m, ok := peers.(transport.Member); ok {
		t := transport.Wrap(streamed{unelectable{m, g.Soundness}, g.streams, g.FSM.Applied}, transport.Config{
			Clock: g.cfg.Clock, Term: g.log.Term, AfterSnapshot: g.snaps.afterSnapshot, Screen: g.screen,
			Members: func() []raft.Server { return membersOf(running.Load()) },
			Leads: func(term uint64) bool {
				r := running.Load() // nil: it has only just started
				return g.log.Term() == term && !g.Soundness.resigned.Load() && (r == nil || r.State() == raft.Leader)
			},
		})
		defer func() {
			if err != nil {
				t.Stop()
			}
		}()
		peers, g.FSM.announce = t, t.Applied
	}

	term, err := g.log.LoadTerm()
	if err != nil {
		return err
	}

	exists, err := raft.HasExistingState(g.log, g.log, g.snaps)
	if err != nil {
		return fmt.Errorf("read the log: %w", err)
	}
	first := g.firstConfiguration()
	switch {
	case g.cfg.Joins: // the leader will send everything
	case exists:
		err = g.finishBootstrap(first, term)
	default:
		err = raft.BootstrapCluster(c, g.log, g.log, g.snaps, peers, first)
	}
	if err != nil {
		return fmt.Errorf("begin a new group: %w", err)
	}

	g.log.RaftStarts()
	if g.Raft, err = raft.NewRaft(c, g.FSM, wal.NewRecent(g.log), g.log, g.snaps, peers); err != nil {
		return fmt.Errorf("start raft: %w", err)
	}
	running.Store(g.Raft)
	return nil
}

// screen is transport.Config.Screen.
func (g *Group) screen(request any) (again uint64, err error) {
	if err := g.Soundness.screen(request); err != nil {
		return 0, err
	}
	return g.Proof.screen(request)
}

// membersOf returns raft's latest configuration, without waiting. It is empty while raft has not started.
func membersOf(r *raft.Raft) []raft.Server {
	if r == nil {
		return nil
	}
	return r.GetConfiguration().Configuration().Servers
}

// snapshotLoop takes a snapshot when the log has grown by enough bytes, so that the log stays
// bounded whatever the size of its entries.
func (g *Group) snapshotLoop() {
	for {
		select {
		case <-g.quit:
			return
		case <-g.log.Full():
		}
		err := g.Snapshot()
		if err == nil || errors.Is(err, raft.ErrRaftShutdown) {
			continue
		}
		if !errors.Is(err, raft.ErrNothingNewToSnapshot) {
			g.cfg.Log.Warn("snapshot failed, so the log keeps growing", "error", err)
		}
		if clock.Sleep(g.cfg.Clock, snapshotPause, g.quit) { // without a pause the next entry would ask at once
			wake.Signal(g.log.Full())
		}
	}
}

// snapshotPause is the pause before a snapshot that was not taken is tried again.
const snapshotPause = time.Second

// Snapshot makes the data file the new beginning of the log. It fails with
// raft.ErrNothingNewToSnapshot when there is nothing to do, and while a member needs the
// log as it is.
func (g *Group) Snapshot() error {
	c := g.Raft.ReloadableConfig()
	c.TrailingLogs = g.log.Trailing(g.log.Limit())
	if g.cfg.Transport == nil {
		c.TrailingLogs = g.log.Trailing(g.log.Limit() / 4)
	}
	if err := g.Raft.ReloadConfig(c); err != nil {
		return err
	}
	if err := g.Raft.Snapshot().Error(); err != nil {
		return err
	}
	g.log.SnapshotTaken()
	return nil
}

// Streams returns the running transfers of data files from or to this node, and how many files the
// node has completely sent and received since it started.
func (g *Group) Streams() (running []Stream, sent, received uint64) { return g.streams.all() }

// Syncs returns how long the syncs of the log take.
func (g *Group) Syncs() disk.SyncStanding { return g.log.Syncs() }

// Failed returns a channel that is closed when the node must stop, because its log or its state
// machine has failed. Err says why.
func (g *Group) Failed() <-chan struct{} {
	c := make(chan struct{})
	go func() { // ended by the failure, or by Close
		select {
		case <-g.FSM.Failed():
		case <-g.log.Failed():
		case <-g.quit:
			return
		}
		close(c)
	}()
	return c
}

// Err returns why the node must stop, or nil. Do not close a failed group: raft may wait forever
// for a failed disk. The process exits instead, and the next start continues from the log.
func (g *Group) Err() error { return errors.Join(g.FSM.Err(), g.log.Err()) }

// Reaches reports whether the log has all entries after applied, so that a member can catch up from it.
func (g *Group) Reaches(applied uint64) bool {
	first, _, err := g.log.Indexes()
	return err == nil && applied+1 >= first
}

// LogStats says how long the log is.
type LogStats struct {
	First, Last   uint64 // indexes of the entries it holds, 0 for none
	SnapshotIndex uint64 // where the snapshot ends
	Bytes         int64  // of the log's files
}

// LogStats returns the current size of the log.
func (g *Group) LogStats() (LogStats, error) {
	first, last, err := g.log.Indexes()
	st := LogStats{First: first, Last: last, SnapshotIndex: g.snaps.end()}
	files, err2 := filepath.Glob(filepath.Join(g.cfg.Dir.File(logDir), "*"))
	for _, f := range files {
		if fi, err := os.Stat(f); err == nil {
			st.Bytes += fi.Size()
		}
	}
	return st, errors.Join(err, err2)
}

// Close stops raft, commits the data file and closes everything. Call it only once.
func (g *Group) Close() error {
	close(g.quit)
	g.loops.Wait()
	return errors.Join(g.Raft.Shutdown().Error(), g.closeFiles())
}

func (g *Group) closeFiles() error {
	var err error
	if g.FSM != nil {
		err = g.FSM.Close()
	}
	if g.log != nil {
		err = errors.Join(err, g.log.Close())
	}
	if g.Proof != nil {
		err = errors.Join(err, g.Proof.close())
	}
	return err
}

// LibraryLog passes the log lines of a raft library to log. Errors get the level errorsAt. Everything else gets the
// debug level, because even a healthy start warns of an election.
func LibraryLog(log *slog.Logger, name string, errorsAt slog.Level) hclog.Logger {
	l := hclog.NewInterceptLogger(&hclog.LoggerOptions{Name: name, Level: hclog.Info, Output: io.Discard})
	l.RegisterSink(sinkAdapter{log, errorsAt})
	return l
}

type sinkAdapter struct {
	log      *slog.Logger
	errorsAt slog.Level
}

// unreached are prefixes of raft's errors about a member that is down or lags. raft logs many a second; package cluster
// and streams report the same once.
var unreached = []string{
	"failed to get log",
	"failed to appendEntries to", "failed to heartbeat to", "failed to make requestVote RPC",
	"failed to pipeline appendEntries", "failed to start pipeline replication to",
}

// Accept implements hclog.SinkAdapter.
func (s sinkAdapter) Accept(name string, level hclog.Level, msg string, args ...any) {
	known := slices.ContainsFunc(unreached, func(begin string) bool { return strings.HasPrefix(msg, begin) })
	at := slog.LevelDebug
	if level >= hclog.Error && !known {
		at = s.errorsAt
	}
	s.log.Log(context.Background(), at, name+": "+msg, args...)
}
