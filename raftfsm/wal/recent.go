package wal

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/command"
	"pogod/internal/wake"
	"pogod/raftfsm/disk"
)

// loadBytes is the size at which Load stops. It bounds an append to a member too, which must arrive, be synced and be
// answered within seconds.
const loadBytes = 4 << 20

// Recent is the log as raft sees it, with its last entries cached in memory.
//
// raft bounds only the number of the entries that it reads: 64 for each member that lags, and 8,192 that wait for the
// state machine. It never looks at their commands. So it gets a stub for each entry with commands, which has only
// index, term and type. Whoever sends or applies entries calls Load first.
type Recent struct {
	*Log // also provides IsMonotonic

	// MayDefer reports whether an append may return before its sync. It must be false unless a commit needs the answer
	// of another node. It is called on raft's main goroutine. If it is nil, every append waits.
	MayDefer func() bool

	cache   cache
	reading sync.Mutex // held while Load reads the disk, where raft-wal needs twice the entry's size
}

// NewRecent returns log with an empty cache.
func NewRecent(log *Log) *Recent { return &Recent{Log: log} }

// GetLog implements raft.LogStore. It returns a stub for an entry with commands.
func (r *Recent) GetLog(index uint64, l *raft.Log) error {
	if term, ok := r.outline.termOf(index); ok {
		*l = raft.Log{Index: index, Term: term, Type: raft.LogCommand}
		return nil
	}
	if found := r.cached(index); found != nil {
		*l = *found
		return nil
	}
	return r.Log.GetLog(index, l)
}

// Load returns the first of the entries, with whole ones in place of stubs. It stops after the entry that reaches
// loadBytes. The entries are shared, and must not be changed. It fails with ErrDamaged, or with raft.ErrLogNotFound if
// an entry was deleted or replaced after its stub was made.
func (r *Recent) Load(entries []*raft.Log) (loaded []*raft.Log, err error) {
	size := 0
	for _, l := range entries {
		if l.Type == raft.LogCommand && l.Data == nil {
			if l, err = r.whole(l); err != nil {
				return nil, err
			}
		}

		loaded = append(loaded, l)
		size += len(l.Data)
		if size >= loadBytes {
			break
		}
	}
	return loaded, nil
}

// withholdFor is how long LoadToSend waits at a time. The empty append that follows tells the member of commits.
const withholdFor = 50 * time.Millisecond

// LoadToSend is Load for an append. It leaves out the entries that are queued behind a stalled write: the next leader
// would commit them, with the jobs that they reserve for a node that cannot apply them. If that leaves none, it first
// waits for the end of that write, or for withholdFor.
func (r *Recent) LoadToSend(entries []*raft.Log) ([]*raft.Log, error) {
	writing := r.background.writing()
	if len(entries) == 0 || writing == 0 || r.Pending.Age() < disk.SlowSync {
		return r.Load(entries)
	}
	if first := entries[0].Index; first <= writing {
		return r.Load(entries[:min(writing-first+1, uint64(len(entries)))])
	}

	ctx, cancel := context.WithTimeout(r.writable, withholdFor)
	defer cancel()
	wake.Wait(ctx, r.Synced(writing))
	return nil, r.refuses()
}

// whole returns the entry that a stub stands for.
func (r *Recent) whole(stub *raft.Log) (l *raft.Log, err error) {
	l = r.cached(stub.Index)
	if l == nil {
		l, err = r.readShared(stub.Index)
	}
	if err == nil && l.Term != stub.Term {
		err = raft.ErrLogNotFound
	}
	if err != nil {
		return nil, fmt.Errorf("load entry %d of term %d: %w", stub.Index, stub.Term, err)
	}
	return l, nil
}

// cached returns an entry from memory, or nil. One that was damaged there must be read from the disk. Otherwise it
// would be sent again and again, and every follower would refuse it.
func (r *Recent) cached(index uint64) *raft.Log {
	l := r.cache.find(index)
	if l == nil || l.Type == raft.LogCommand && command.CheckEntry(l.Data) != nil {
		return nil
	}
	return l
}

// readShared reads an entry from the disk, unless another caller has just done so.
func (r *Recent) readShared(index uint64) (*raft.Log, error) {
	r.reading.Lock()
	defer r.reading.Unlock()
	if l := r.cached(index); l != nil {
		return l, nil
	}

	l := new(raft.Log)
	if err := r.Log.GetLog(index, l); err != nil {
		return nil, err
	}
	r.cache.share(l)
	return l, nil
}

// StoreLog implements raft.LogStore.
func (r *Recent) StoreLog(l *raft.Log) error { return r.StoreLogs([]*raft.Log{l}) }

// StoreLogs implements raft.LogStore. In a cluster it returns before the entries are synced. Until Synced says that
// they are, no answer may count them for a commit, and they must not be applied.
//
// Its error wraps nothing, because raft returns it for these entries, and nobody knows whether the disk has them.
func (r *Recent) StoreLogs(logs []*raft.Log) error {
	store := r.storeNow
	if r.MayDefer != nil && r.MayDefer() && !slices.ContainsFunc(logs, isConfiguration) {
		store = r.storeInBackground
	}
	if err := r.accept(logs, store); err != nil {
		return fmt.Errorf("store entries in the log: %v", err) //nolint:errorlint // see above
	}
	for _, l := range logs {
		r.cache.add(l)
	}
	return nil
}

// isConfiguration reports whether raft may commit an entry without an answer: it counts again right after a new
// configuration, in which the leader may be the only voter.
func isConfiguration(l *raft.Log) bool { return l.Type == raft.LogConfiguration }

// DeleteRange implements raft.LogStore.
func (r *Recent) DeleteRange(first, last uint64) error {
	err := r.Log.DeleteRange(first, last)

	r.reading.Lock() // a read that began before the cut must not share its entry afterwards
	defer r.reading.Unlock()
	r.cache.remove(first, last)
	return err
}
