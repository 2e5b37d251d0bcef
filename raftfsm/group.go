package raftfsm

import (
	"errors"
	"fmt"
	"log/slog"
	"math"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
	"github.com/hashicorp/raft-wal/types"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/internal/wake"
	"pogod/raftfsm/disk"
	"pogod/raftfsm/election"
	"pogod/raftfsm/transport"
	"pogod/raftfsm/wal"
)

// Config of a node's member of the group.
type Config struct {
	Dir   *datadir.Dir // locked; holds state.db, snapshot.json and log/
	Clock clock.Clock
	Log   *slog.Logger

	// Transport connects to the other members, whose addresses are their ids. It is nil for a
	// single node, which never has other members. It must be a transport.Member.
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
// for six seconds, so it survives an election. The lease is as long as raft allows, to outlast the collector's pauses.
const (
	electionTimeout = election.Timeout
	leaderLease     = electionTimeout
	// commitTimeout is when raft tells idle followers that an entry is committed; the transport does it sooner.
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
	quit    chan struct{}  // closed when Close begins
	loops   sync.WaitGroup // snapshotLoop and scrubLoop
	closed  chan struct{}  // closed when Close has written its last

	campaign      *election.Campaign // nil on a single node
	tenure        *election.Tenure   // likewise
	reconfiguring sync.Mutex         // held from reading raft's settings until they are replaced
}

// The files in the data directory.
const (
	stateFile    = "state.db"
	damagedFile  = "state.db.damaged" // marks a data file that must not be used, and says why
	snapshotFile = "snapshot.json"
	logDir       = "log"
)

// raftConfig is raft's configuration for a member of a cluster.
func (g *Group) raftConfig() *raft.Config {
	c := raft.DefaultConfig()
	c.LocalID = raft.ServerID(g.cfg.Dir.NodeID())
	c.Logger = LibraryLog(g.cfg.Log, "raft", slog.LevelError)
	c.NoSnapshotRestoreOnStart = true // the data file is the state
	c.BatchApplyCh = true
	c.MaxAppendEntries = transport.RaftEntries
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
	log := wal.NewRecent(g.log)
	var running atomic.Pointer[raft.Raft]

	if peers == nil {
		_, peers = raft.NewInmemTransport(raft.ServerAddress(id))
		timeAsSingle(c)
	} else {
		g.FSM.syncTime = g.log.SyncTime
		g.FSM.isReplicated = func() bool { return len(Voters(membersOf(running.Load()))) > 1 }
		log.MayDefer = g.FSM.isReplicated
		m := g.electing(peers.(transport.Member))
		t := transport.Wrap(streamed{m, g.streams, g.FSM.Applied}, transport.Config{
			Clock: g.cfg.Clock, Term: g.log.Term, AfterSnapshot: g.snaps.afterSnapshot, Screen: g.screen,
			Load: log.LoadToSend, Synced: log.Synced, AwaitSync: log.AwaitSync,
			Stub:    func(index uint64) *raft.Log { return stubOf(running.Load(), log, index) },
			Members: func() []raft.Server { return membersOf(running.Load()) },
			Leads: func(term uint64) bool {
				r := running.Load() // nil: it has only just started
				resigned := g.Soundness.silenced.Load() || g.tenure.HasResigned(term) || g.log.Err() != nil
				return g.log.Term() == term && !resigned && (r == nil || r.State() == raft.Leader)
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
	if g.Raft, err = raft.NewRaft(c, loadingFSM{g.FSM, log}, log, g.log, g.snaps, peers); err != nil {
		return fmt.Errorf("start raft: %w", err)
	}
	running.Store(g.Raft)
	if g.cfg.Transport == nil {
		return electAtOnce(g.Raft)
	}
	g.observeElections()
	return nil
}

// reconfigure changes some settings of the running raft.
func (g *Group) reconfigure(change func(*raft.ReloadableConfig)) error {
	g.reconfiguring.Lock()
	defer g.reconfiguring.Unlock()
	c := g.Raft.ReloadableConfig()
	change(&c)
	return g.Raft.ReloadConfig(c)
}

// stubOf is transport.Config.Stub. The log may have an entry a moment before raft knows that.
func stubOf(r *raft.Raft, log *wal.Recent, index uint64) *raft.Log {
	var stub raft.Log
	if r == nil || index > r.LastIndex() || log.GetLog(index, &stub) != nil {
		return nil
	}
	return &stub
}

// screen is transport.Config.Screen.
func (g *Group) screen(request any) (again uint64, err error) {
	if err := g.Soundness.screen(request); err != nil {
		return 0, err
	}
	return g.Proof.screen(request)
}

// snapshotLoop takes a snapshot when the log has grown by enough bytes, so that the log stays
// bounded whatever the size of its entries.
func (g *Group) snapshotLoop() {
	for endAtStart := g.Raft.LastIndex(); ; {
		select {
		case <-g.quit:
			return
		case <-g.log.Full():
		}
		if !g.awaitReplay(endAtStart) {
			return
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

// awaitReplay waits until raft has handed the log to the state machine, up to an entry. An earlier snapshot would end
// where raft is by then, and leave the rest of the log to every later start. It returns false if the group is closed.
func (g *Group) awaitReplay(end uint64) bool {
	for g.Raft.AppliedIndex() < min(end, g.Raft.LastIndex()) { // a leader may have cut the end off
		if !clock.Sleep(g.cfg.Clock, replayLook, g.quit) {
			return false
		}
	}
	return true
}

const (
	snapshotPause = time.Second // before a snapshot that was not taken is tried again
	replayLook    = 50 * time.Millisecond
)

// Snapshot makes the data file the new beginning of the log. It fails with
// raft.ErrNothingNewToSnapshot when there is nothing to do, and while a member needs the
// log as it is.
func (g *Group) Snapshot() error {
	trailing := g.log.Trailing(g.log.Limit())
	if g.cfg.Transport == nil {
		trailing = g.log.Trailing(g.log.Limit() / 4)
	}
	if err := g.reconfigure(func(c *raft.ReloadableConfig) { c.TrailingLogs = trailing }); err != nil {
		return err
	}

	before := g.snaps.end()
	err := g.Raft.Snapshot().Error()
	if err != nil && g.snaps.end() > before { // a received file has overtaken it; raft does not wrap ErrStaleSnapshot
		return raft.ErrNothingNewToSnapshot
	}
	if err != nil {
		return err
	}
	g.log.SnapshotTaken()
	return nil
}

// Streams returns the running transfers of data files from or to this node, and how many files the
// node has completely sent and received since it started.
func (g *Group) Streams() (running []Stream, sent, received uint64) { return g.streams.all() }

// Syncs returns how long the syncs of the log take.
func (g *Group) Syncs() disk.SyncStats { return g.log.Syncs() }

// Failed returns a channel that is closed when the node must stop, because its log or its state
// machine has failed. Err says why.
func (g *Group) Failed() <-chan struct{} {
	c := make(chan struct{})
	go func() { // ended by the failure, or by Close
		select {
		case <-g.FSM.Failed():
		case <-g.log.Failed():
		case <-g.closed:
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

// Close stops raft, commits the data file and closes everything. Call it only once. It may never return if the group
// fails meanwhile, which Failed reports.
func (g *Group) Close() error {
	defer close(g.closed)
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
		if errors.Is(err, ErrDisk) {
			g.log.Fail(err) // the log must not record a clean stop, or the next start would skip resync
		}
		err = errors.Join(err, g.log.Close())
	}
	if g.Proof != nil {
		err = errors.Join(err, g.Proof.close())
	}
	return err
}
