package raftfsm

import (
	"bytes"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"pogod/cron"
	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/wake"
	"pogod/kv"
	"pogod/queue"
	"pogod/raftfsm/disk"
	"pogod/raftfsm/lastbackup"
	"pogod/storage"
)

// Status says what the state machine did with a batch.
type Status uint8

// The statuses.
const (
	Applied   Status = iota // now or earlier; Results are those of the first time
	Gap                     // an earlier batch is missing: send it first, from Last + 1
	Ended                   // the session is not live: nothing was applied
	Forgotten               // applied earlier; its results were dropped, because the node has received them
)

// Outcome is what one log entry did.
type Outcome struct {
	Index   uint64 // of the entry in the log
	Status  Status
	Last    uint64           // for Gap: the batch that was applied last
	Results []command.Result // of the batch's commands
	Leader  []command.Result // of the leader's own commands
	Err     error            // the node must stop
}

// ErrStopped is returned after an error that stops the state machine, other than ErrDisk.
// Err returns that error.
var ErrStopped = errors.New("the state machine has stopped")

// FSM is the replicated state: that of the machines (see machines.go), sessions, the counter, cluster time. It
// implements raft.BatchingFSM.
type FSM struct {
	clock clock.Clock
	disk  disk.Pending

	// mu guards the fields below, and writes to store. It is held across the commit's fsync, when nothing can be
	// applied anyway.
	mu          sync.Mutex
	store       *storage.Store
	machines    opened
	queue       *queue.State // set by its registration, for reads
	cron        *cron.State  // likewise
	kv          *kv.State    // likewise
	lockWatcher kv.Watcher   // nil: there is none
	backup      lastbackup.State
	call        numberedCall
	sessions    sessions
	counter     uint64
	now         int64 // cluster time of the last entry, unix milliseconds
	applied     position
	history     history
	epoch       []byte        // of the file's content: new when it is made or rebased
	confIdx     uint64        // of the last raft configuration
	cmds        int           // commands since the last commit
	entryBytes  int           // of the entries since then
	inspected   int           // buckets that Inspect opened since then; each counts like a command
	commitTimer clock.Timer   // commits after commitDelay; nil without changes
	changedAt   time.Duration // by Clock.Mono: when that timer was set
	err         error         // the first error that stops the state machine

	batchSession uint64         // whose batch is being applied; 0: nobody's
	waiting      waitingNodes   // for the entries since the last announce
	takenFrom    []string       // see DrainTakenFrom
	closing      sync.WaitGroup // closes the files that Restore replaced, and computes digests
	comparing    comparing

	// These are set before raft runs, and may be nil.
	announce      func(uint64, func(string) bool) // see transport.Transport.Applied
	noteLast      func(index uint64)              // the last entry that was applied
	holdSnapshots func() bool                     // reports that no snapshot may be taken now
	lastSnapshot  func() *marker                  // returns the current snapshot
	damaged       func(err error)                 // the data file is damaged
	keepOld       func() error                    // a received file is about to replace the data file
	syncTime      func() time.Duration            // of the log; nil on a single node
	isReplicated  func() bool                     // the group has several voters; set with syncTime
	observing     observing

	failed    chan struct{} // closed with err set
	halted    chan struct{} // closed by halt
	halting   sync.Once
	committed atomic.Uint64   // the index that the file holds durably
	lastIndex atomic.Uint64   // applied.index, without the lock
	hasRemote atomic.Bool     // a remote worker holds a delivery
	clockBase atomic.Int64    // now less the monotonic clock when it was set, milliseconds
	level     atomic.Uint64   // the cluster's feature level; written under mu
	env       queue.Env       // reused for every command, under mu
	command   command.Command // likewise: a local one would be allocated, because it is passed to hooks

	watchMu  sync.Mutex // guards watchers
	watchers []chan struct{}
}

// position names an entry of the log.
type position struct{ index, term uint64 }

var _ raft.BatchingFSM = (*FSM)(nil)

// OpenFSM reads the state that store holds, or creates an empty state.
func OpenFSM(store *storage.Store, c clock.Clock) (*FSM, error) {
	f := &FSM{clock: c, store: store, failed: make(chan struct{}), halted: make(chan struct{})}
	f.machines.open(f)
	if err := storage.Guard(f.load); err != nil {
		return nil, fmt.Errorf("read the data file: %w", err)
	}
	return f, nil
}

var errBatchFSM = errors.New("raftfsm: entries come through ApplyBatch")

// Apply is not used: raft calls ApplyBatch.
func (f *FSM) Apply(*raft.Log) any { return &Outcome{Err: errBatchFSM} }

// ApplyBatch applies entries that raft has committed, and returns an *Outcome for each. After the first error nothing
// more is applied, and every outcome carries that error. (The name is raft's: its "batch" is a run of entries, each of
// which may hold one batch of a node.)
func (f *FSM) ApplyBatch(logs []*raft.Log) []any {
	out := make([]any, len(logs))
	f.mu.Lock()
	before := f.now
	for i, l := range logs {
		o := &Outcome{Index: l.Index}
		if f.err == nil {
			f.stopOnError(storage.Guard(func() error { return f.applyEntry(l, o) }))
		}
		o.Err = f.err
		out[i] = o
	}

	if f.now != before {
		f.clockBase.Store(f.now - f.clock.Mono().Milliseconds())
	}
	f.showApplied()
	index, waiting := f.applied.index, f.waiting
	f.waiting = waitingNodes{}
	if waiting.isEmpty() { // otherwise those who deliver the jobs need the lock first
		f.hastenCommit()
	}
	f.mu.Unlock()

	// Outside the lock: wake this node's readers and, on the leader, tell the followers of the commit.
	if f.noteLast != nil {
		f.noteLast(index)
	}
	f.notify()
	if f.announce != nil {
		f.announce(index, waiting.has)
	}
	return out
}

// showApplied sets what is read without the lock. mu is held.
func (f *FSM) showApplied() {
	f.hasRemote.Store(f.queue.Remote().Len() > 0)
	f.lastIndex.Store(f.applied.index)
}

// applyEntry applies one entry to the open transaction, and commits that when it has grown large. mu is held.
func (f *FSM) applyEntry(l *raft.Log, o *Outcome) error {
	if l.Index <= f.applied.index {
		// The entry is replayed after a restart, and the file already has it. Terms never decrease
		// along a log, so a greater term means that entries which the file has applied were
		// rewritten.
		if l.Term > f.applied.term {
			return fmt.Errorf("the data file is at entry %d of term %d, but the log has term %d at %d: "+
				"the file and the log do not belong together",
				f.applied.index, f.applied.term, l.Term, l.Index)
		}
		return nil
	}

	if f.uncommittedBytes()+len(l.Data) > heldBytes {
		if err := f.commit(); err != nil {
			return err
		}
	}

	tx, err := f.store.Tx()
	if err != nil {
		return err
	}
	if f.Features().Follows(command.LargeValuesApart) {
		tx.StoreLargeApart()
	}

	switch l.Type {
	case raft.LogCommand:
		err = f.applyCommands(tx, l, o)
	case raft.LogConfiguration:
		f.confIdx = l.Index
		err = tx.Put(metaBucket, keyConf, bytes.Clone(l.Data))
	}
	switch {
	case errors.Is(err, command.ErrUnknown), errors.Is(err, command.ErrMalformed):
		return fmt.Errorf("apply entry %d: %w; see `pogod cluster recover --help`", l.Index, err)
	case err != nil:
		return fmt.Errorf("apply entry %d: %w", l.Index, err)
	}

	if err := f.markTerm(tx, l); err != nil {
		return err
	}
	f.applied = position{l.Index, l.Term}
	f.entryBytes += len(l.Data)
	if f.comparing.asked {
		return f.beginDigest()
	}
	if f.isFull() {
		return f.commit()
	}
	f.startCommitTimer()
	return nil
}

// applyCommands applies the two parts of an entry: a node's batch, then the leader's own commands.
func (f *FSM) applyCommands(tx *storage.Tx, l *raft.Log, o *Outcome) error {
	e, err := command.DecodeEntry(l.Data)
	if err != nil {
		return err
	}

	before := f.now
	f.now = max(f.now, e.Time)
	f.env.Tx, f.env.Now, f.env.Budget = tx, f.now, queue.EntryBudget
	f.env.Leased = 0
	if f.beginObserving(l.Index) {
		defer f.endObserving()
	}
	f.machines.beginEntry(e.Lag, l.Term, f.now-before)
	defer f.machines.endEntry(e.Lag)

	if len(e.Batch) > 0 {
		if err := f.applyNodeBatch(e.Batch, o); err != nil {
			return err
		}
	}
	f.env.ByLeader = true
	o.Leader, err = f.applyAll(e.Commands, nil)
	f.env.ByLeader = false
	return err
}

// applyNodeBatch applies a node's batch exactly once and in order, however often it was sent.
func (f *FSM) applyNodeBatch(p []byte, o *Outcome) error {
	b, err := command.DecodeBatch(p)
	if err != nil {
		return err
	}

	s := f.sessions.byID[b.Session]
	switch {
	case s == nil:
		o.Status = Ended
	case b.Number > s.last+1:
		o.Status, o.Last = Gap, s.last
	case b.Number <= s.last:
		var ok bool
		if o.Results, ok = s.stored(b.Number); !ok {
			o.Status = Forgotten
		}
	default:
		f.batchSession = b.Session
		o.Results, err = f.applyAll(b.Commands, make([]command.Result, 0, command.CountOf(b.Commands)))
		if f.batchSession = 0; err != nil {
			return err
		}
		s.done(b, o.Results)
	}
	return nil
}

func (f *FSM) applyAll(p []byte, results []command.Result) ([]command.Result, error) {
	c := &f.command
	defer func() { *c = command.Command{} }() // it would keep the entry in memory
	defer f.call.end()
	for len(p) > 0 {
		rest, err := c.Decode(p)
		if err != nil {
			return nil, err
		}
		r, err := f.call.apply(c)
		if err != nil {
			return nil, err
		}
		results = append(results, r)
		p = rest
		f.cmds += c.Jobs()
	}
	return results, nil
}

// applyOne applies a command, or passes it to the state machine that it is for.
func (f *FSM) applyOne(c *command.Command) (command.Result, error) {
	switch c.Op {
	case command.OpenSession:
		id, ok := f.sessions.open(c.Node, c.Number, func() uint64 { f.counter++; return f.counter })
		if !ok {
			return command.Result{Code: command.Failure}, nil
		}
		if f.Features().Follows(command.SessionsBounded) {
			if err := f.sessions.trim(f.env.Tx); err != nil {
				return command.Result{}, err
			}
		}
		// This has ended the node's earlier session, so what that held is freed.
		return command.Result{Code: command.Accepted, Session: id}, f.machines.endSession()
	case command.EndSession:
		if !f.sessions.end(c.Session) {
			return command.Result{Code: command.Failure}, nil
		}
		return command.Result{Code: command.Accepted}, f.machines.endSession()

	case command.Compare:
		f.comparing.asked = true
		return command.Result{Code: command.Accepted}, nil
	case command.Compared:
		return command.Result{Code: command.Accepted}, f.comparing.store(f.env.Tx, c.Payload)

	case command.SetLevel:
		return command.Result{Code: command.Accepted}, f.setLevel(c.Number)
	case command.SetTime:
		by := c.Time - f.now
		f.now, f.env.Now = c.Time, c.Time
		f.machines.timeSet(by)
		if f.env.Observer != nil {
			f.observing.SetTime(f.now, f.counter)
		}
		return command.Result{Code: command.Accepted}, nil
	}
	return f.machines.apply(c)
}

// stopOnError keeps the first error and closes failed. It does nothing for nil. mu is held.
func (f *FSM) stopOnError(err error) {
	if err != nil && f.err == nil {
		if f.err = err; !errors.Is(err, ErrDisk) {
			f.err = fmt.Errorf("%w: %w", ErrStopped, err)
		}
		if errors.Is(err, storage.ErrCorrupt) && f.damaged != nil {
			f.damaged(err)
		}
		close(f.failed)
	}
}

// Failed is closed when an error has stopped the state machine. Err returns that error.
func (f *FSM) Failed() <-chan struct{} { return f.failed }

// Err returns the error that stopped the state machine, nil while it runs. It does not wait for
// the lock, which a commit may hold for as long as the disk hangs.
func (f *FSM) Err() error {
	if wake.Closed(f.failed) {
		return f.err // it no longer changes
	}
	return nil
}

// halt notes that nothing more will be applied, so that reads stop waiting.
func (f *FSM) halt() { f.halting.Do(func() { close(f.halted) }) }

// Close commits the open transaction and closes the data file. It does not close a damaged file,
// because bbolt may still hold its locks.
func (f *FSM) Close() error {
	f.mu.Lock()
	f.commitOrStop()
	err := f.err
	if f.err == nil {
		f.err = ErrStopped // for later callers
	}
	f.comparing.drop()
	f.mu.Unlock()
	f.closing.Wait()
	if errors.Is(err, storage.ErrCorrupt) {
		return err
	}
	return errors.Join(err, f.store.Close())
}
