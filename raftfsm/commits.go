package raftfsm

import "time"

// When the open transaction is committed. storage/DESIGN.md has the reasons. These methods need mu.

// The open transaction is committed when it reaches one of these limits.
const (
	commitCommands = 4096
	commitEntries  = 4096    // bounds the empty batches that a start applies again
	commitBytes    = 8 << 20 // of values
)

// heldBytes bounds the open transaction together with the next entry. A commit needs as much memory again, for pages.
const heldBytes = 2 * commitBytes

// A change is committed after shortestDelay, or as much later as keeps the lists of free pages to freeListRate.
const (
	shortestDelay = 100 * time.Millisecond
	freeListRate  = 128 << 10 // bytes per second
)

// It waits longer if it has changed many pages for little work, as in an index: later changes then share those pages.
// It has the time in which scatteredRate would write them. A commit of mostScattered is long enough for its callers.
const (
	usualPages       = 8 << 10 // bytes that any change may take
	pagesPerByte     = 8       // the bytes of pages that each byte of an entry pays for
	scatteredRate    = 128 << 10
	mostScattered    = 4 << 20
	longestScattered = 5 * time.Second
)

// A member of a cluster also waits for the time of so many syncs, because it starts no job while its state is old. A
// commit takes two, and nothing is applied meanwhile.
const (
	syncsBetweenCommits = 10
	longestForSyncs     = 10 * time.Second
)

// Beside other voters, a few pages wait for so many syncs, so that commits take a hundredth of the time.
const (
	replicatedSyncs   = 200
	longestReplicated = time.Second
)

// Many commands with payloads of some KiB are committed in portions, because all callers wait for a commit. Small ones
// reach commitCommands first. A few large ones would pay too many syncs.
const (
	portionCommands = 512
	portionBytes    = 1536 << 10 // of entries
)

// hasChanges reports whether the data file lacks more than empty batches, which only move sessions and time.
func (f *FSM) hasChanges() bool { return f.cmds > 0 || f.store.ChangedBytes() > 0 }

// uncommittedBytes is the size of the values that the next commit writes.
func (f *FSM) uncommittedBytes() int { return f.store.Written() + f.machines.unwritten() }

// isFull reports whether the open transaction has reached a limit.
func (f *FSM) isFull() bool {
	return f.cmds+f.inspected >= commitCommands ||
		f.applied.index-f.committed.Load() >= commitEntries ||
		f.uncommittedBytes() >= commitBytes
}

// commitDelay is how long the first change may wait. Changed pages pay for as much of the free list, so a command
// that deletes many jobs does not pile pages up in memory.
func (f *FSM) commitDelay() time.Duration {
	changed := f.store.ChangedBytes()
	delay := max(shortestDelay, time.Duration(f.store.FreeListBytes()-changed)*(time.Second/freeListRate))

	scattered := min(changed, f.store.ScatteredBytes()) // the pages that a deletion empties are not written
	if unpaid := scattered - usualPages - pagesPerByte*f.entryBytes; unpaid > 0 && changed < mostScattered {
		delay += min(time.Duration(unpaid)*(time.Second/scatteredRate), longestScattered)
	}
	if f.syncTime == nil {
		return delay
	}

	sync := f.syncTime()
	if changed < mostScattered && f.isReplicated() {
		delay = max(delay, min(replicatedSyncs*sync, longestReplicated))
	}
	return max(delay, min(syncsBetweenCommits*sync, longestForSyncs))
}

// startCommitTimer starts the timer at the first change.
func (f *FSM) startCommitTimer() {
	if f.commitTimer == nil && f.hasChanges() {
		f.commitTimer = f.clock.AfterFunc(f.commitDelay(), f.commitIfDue)
		f.changedAt = f.clock.Mono()
	}
}

// commitIfDue is the timer's function, and takes mu. Later changes may have lengthened the delay.
func (f *FSM) commitIfDue() {
	f.mu.Lock()
	defer f.mu.Unlock()
	switch {
	case f.commitTimer == nil || f.err != nil:
	case f.isNearlyDue():
		f.commitOrStop()
	default:
		f.commitTimer.Reset(f.changedAt + f.commitDelay() - f.clock.Mono())
	}
}

func (f *FSM) stopCommitTimer() {
	if f.commitTimer != nil {
		f.commitTimer.Stop()
		f.commitTimer = nil
	}
}

// hasPortion reports whether a portion is complete. The list of free pages must be a small part of its commit.
func (f *FSM) hasPortion() bool {
	return f.cmds >= portionCommands && f.entryBytes >= portionBytes && f.entryBytes >= 8*f.store.FreeListBytes()
}

func (f *FSM) isNearlyDue() bool {
	return f.cmds >= commitCommands*7/8 || f.clock.Mono()-f.changedAt >= f.commitDelay()*7/8 || f.hasPortion()
}

// hastenCommit lets a commit that is nearly due begin now. Nothing is applied during a commit, but right after an entry
// the state machine is idle anyway, until the next batch is gathered and synced.
func (f *FSM) hastenCommit() {
	if f.commitTimer == nil || !f.isNearlyDue() {
		return
	}
	if hadNotFired := f.commitTimer.Stop(); hadNotFired {
		f.commitTimer.Reset(0)
	}
}
