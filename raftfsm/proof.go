package raftfsm

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/hashicorp/raft"

	"pogod/internal/datadir"
	"pogod/raftfsm/wal"
)

// errFileBehind is returned for a data file that ends before the state of this node. That proves nothing about the
// sender's log, so the node only refuses the file.
var errFileBehind = errors.New("raftfsm: the received data file is older than this node's")

// Proof decides whether data may be given up: the cluster must have its last committed entry, in the same history.
// It is asked before a leader's entries or file replace the data of this node, and before an old copy is deleted.
//
// The marks of the terms are a proof. So is the entry itself in the leader's log. A leader of any version sends that
// again when a member answers that its log ends before it.
type Proof struct {
	dir    *datadir.Dir
	fsm    *FSM
	log    *wal.Log
	snaps  *snapshotStore
	before uint64       // an entry that an earlier process has applied; see appliedFile
	note   *appliedNote // nil: this is not a worker node

	mu        sync.Mutex // guards the rest
	checked   uint64     // the last term whose leader has shown this node's last committed entry, or has sent a file
	questions []*question
}

// question asks for the last entry of a copy.
type question struct {
	of     *Copy
	asked  bool         // the leader was told to send the entry
	answer chan Verdict // holds one
}

// openProof has the log, the snapshots and the state machine consult the Proof. raft does not run yet.
func (g *Group) openProof() error {
	p := &Proof{dir: g.cfg.Dir, fsm: g.FSM, log: g.log, snaps: g.snaps}
	if g.cfg.Worker {
		_, last, err := g.log.Indexes()
		if err != nil {
			return err
		}
		if p.note, err = openAppliedNote(g.cfg.Dir); err != nil {
			return fmt.Errorf("open the note of the last applied entry: %w", err)
		}
		p.before = min(p.note.index, last)
		g.FSM.noteLast = p.note.raise
	}

	g.Proof = p
	g.log.GiveUp, g.snaps.mayInstall = p.mayTruncate, p.mayInstall
	return nil
}

func (p *Proof) close() error {
	if p.note == nil {
		return nil
	}
	return p.note.file.Close()
}

// Judge says whether the cluster has all that a copy has. The answer is final if this node has applied the copy's
// Index, or has caught up. It may wait for the leader, and fails only when ctx ends.
func (p *Proof) Judge(ctx context.Context, c *Copy) (Verdict, error) {
	own := Copy{extent: p.fsm.extent()}
	if v := own.Judge(c); v != Unproved {
		return v, nil
	}
	if l := p.committedEntry(c.index); l != nil {
		return c.judgeBy(l), nil
	}

	q := &question{of: c, answer: make(chan Verdict, 1)}
	p.mu.Lock()
	p.questions = append(p.questions, q)
	p.mu.Unlock()
	select {
	case v := <-q.answer:
		return v, nil
	case <-ctx.Done():
		p.mu.Lock()
		defer p.mu.Unlock()
		p.questions = slices.DeleteFunc(p.questions, func(other *question) bool { return other == q })
		return Contradicted, ctx.Err()
	}
}

// committed returns the last entry of which this node knows that it was committed.
func (p *Proof) committed() uint64 { return max(p.fsm.Applied(), p.before) }

// committedEntry reads an entry up to committed from the log. It returns nil if the log lacks it.
func (p *Proof) committedEntry(index uint64) *raft.Log {
	l := &raft.Log{}
	if p.log.GetLog(index, l) != nil {
		return nil
	}
	// Until raft empties it, the log below a received file may have entries that were never committed.
	if m := p.snaps.marker(); m != nil && m.Received != "" && index <= m.Meta.Index {
		return nil
	}
	return l
}

// overtaken marks the data directory, so that no later start gives up the data either. It returns why the node stops.
func (p *Proof) overtaken() error {
	if err := p.dir.RefuseOvertaken(); err != nil {
		err = fmt.Errorf("%w, and the data directory could not be marked: do not start this node again: %w",
			datadir.ErrOvertaken, err)
		return &datadir.Advised{Cause: datadir.ErrOvertaken, Err: err}
	}
	return p.dir.Refused()
}

// mayTruncate is called before a leader's entries replace the log from first on. If some of them were committed, that
// leader has lost them.
func (p *Proof) mayTruncate(first uint64) error {
	if first > p.committed() {
		return nil
	}
	return p.overtaken()
}

// mayInstall is called before the data file at path replaces the data file and the log. Where no proof is possible, the
// file is taken: a member that only lags has no other way to catch up.
func (p *Proof) mayInstall(path string) error {
	file, err := readDataFile(path)
	if err != nil {
		return err
	}
	own := p.fsm.extent()
	for i := own.index + 1; i <= p.before; i++ {
		if l := p.committedEntry(i); l != nil {
			own.add(l)
		}
	}

	switch {
	case file.index < own.index:
		return fmt.Errorf("%w: it ends at entry %d, and this node is at %d", errFileBehind, file.index, own.index)
	case file.judge(&own) != Contradicted:
		return nil
	}
	err = p.overtaken()
	p.log.Fail(err)
	return err
}

// mayRebuild is mayInstall for a worker node whose own data file cannot be used, so that only its log counts. It only
// refuses the file, because the sender may be any member, also one that is overtaken itself.
func (p *Proof) mayRebuild(path string) error {
	file, err := readDataFile(path)
	if err != nil {
		return err
	}
	_, last, err := p.log.Indexes()
	if err != nil {
		return err
	}

	l := p.committedEntry(min(readApplied(p.dir), last, file.index)) // the log keeps what follows the file
	if l == nil || !isApplied(l) || !file.contradicts(l, p.committedEntry) {
		return nil
	}
	return fmt.Errorf("its data file lacks entry %d, which this node has applied. If all members lack it, keep %s, "+
		"which may be the only copy of some jobs, and rejoin the node with another data directory", l.Index, p.dir.Path)
}

// screen is the Proof's part of transport.Config.Screen.
func (p *Proof) screen(request any) (again uint64, err error) {
	committed := p.committed() // before the term, which is then at least that of this entry
	switch r := request.(type) {
	case *raft.InstallSnapshotRequest:
		if r.Term >= p.log.Term() {
			p.fileComes(r.Term)
		}
	case *raft.AppendEntriesRequest:
		if r.Term < p.log.Term() {
			return 0, nil // raft refuses it
		}
		if err := p.compare(r, committed); err != nil {
			return 0, err
		}
		return p.wanted(r, committed), nil
	}
	return 0, nil
}

// compare stops the node if an append contradicts a committed entry. raft compares only the terms.
func (p *Proof) compare(a *raft.AppendEntriesRequest, committed uint64) error {
	theirs := entryAt(a, min(committed, a.PrevLogEntry+uint64(len(a.Entries))))
	if theirs == nil {
		return nil
	}
	if own := p.committedEntry(theirs.Index); own == nil || sameEntry(own, theirs) {
		return nil
	}
	err := p.overtaken()
	p.log.Fail(err)
	return err
}

// wanted answers the questions that an append can answer. It returns an earlier entry that the leader must send before
// the append is taken, or 0.
func (p *Proof) wanted(a *raft.AppendEntriesRequest, committed uint64) (index uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.questions = slices.DeleteFunc(p.questions, func(q *question) bool {
		l := entryAt(a, q.of.index)
		if l != nil {
			q.answer <- q.of.judgeBy(l)
		}
		return l != nil
	})

	// The voters may have been rolled back without a worker node, so it checks each new leader.
	if p.note != nil && p.checked != a.Term {
		switch {
		case entryAt(a, committed) != nil, p.committedEntry(committed) == nil:
			p.checked = a.Term
		case committed <= a.PrevLogEntry:
			return committed
		}
	}

	for _, q := range p.questions {
		if q.of.index <= a.PrevLogEntry {
			q.asked = true
			return q.of.index
		}
	}
	return 0
}

// fileComes notes that the leader sends its data file, because its log lacks the entries that were asked for.
func (p *Proof) fileComes(term uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.checked = term
	p.questions = slices.DeleteFunc(p.questions, func(q *question) bool {
		if q.asked {
			q.answer <- Unproved
		}
		return q.asked
	})
}

// entryAt returns an entry of an append, or nil.
func entryAt(a *raft.AppendEntriesRequest, index uint64) *raft.Log {
	if index <= a.PrevLogEntry || index-a.PrevLogEntry > uint64(len(a.Entries)) {
		return nil
	}
	return a.Entries[index-a.PrevLogEntry-1]
}
