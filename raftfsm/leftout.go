package raftfsm

import (
	"errors"

	"github.com/hashicorp/raft"

	"pogod/internal/command"
)

// LeftOut is an entry that this version cannot apply, and that Recover skips. The leader accepts no such entry, so it
// was damaged in memory or written by a newer version.
type LeftOut struct {
	Index uint64
	Why   error
	Held  string // what can still be read of it: its commands, with their queues
}

// readable checks that the state machine can read a whole entry of commands, and returns its batch.
func (f *FSM) readable(l *raft.Log) (b command.Batch, err error) {
	e, err := command.DecodeEntry(l.Data)
	if err != nil {
		return b, err
	}
	if len(e.Batch) > 0 {
		if b, err = command.DecodeBatch(e.Batch); err != nil {
			return b, err
		}
	}

	for _, rest := range [][]byte{b.Commands, e.Commands} {
		for len(rest) > 0 {
			var c command.Command
			if rest, err = c.Decode(rest); err != nil {
				return b, err
			}
			if c.Op == command.SetLevel {
				err = command.CheckLevel(c.Number)
			} else {
				err = f.machines.readable(&c)
			}
			if err != nil {
				return b, err
			}
		}
	}
	return b, nil
}

// passing applies the entries of a log, and skips those that cannot be read.
type passing struct {
	fsm  *FSM
	left []LeftOut
	gaps map[batchID]bool // the batches that were left out
}

type batchID struct{ session, number uint64 }

// errNoSession is why a batch after a left-out entry cannot be applied.
var errNoSession = errors.New("its session has ended, or was opened in or after an entry that is left out")

// stepsLeftOut is how far the counter of ids and leases advances for a left-out entry: further than
// any entry can advance it. Another node may have applied that entry, and given out ids and leases
// for it and for later entries. An ack of such a job must not settle a job that has the same id
// here.
const stepsLeftOut = 1 << 40

// apply applies an entry; applied is false when it was left out.
func (p *passing) apply(l *raft.Log) (applied bool, err error) {
	if l.Type == raft.LogCommand {
		b, why := p.fsm.readable(l)
		if why == nil && len(p.left) > 0 && b.Session != 0 && !p.opened(b.Session) {
			why = errNoSession // the counter differed when the session was opened, so its id differs too
		}
		if why != nil {
			return false, p.leaveOut(l, why)
		}
		p.fillGap(b)
	}
	return true, p.fsm.ApplyBatch([]*raft.Log{l})[0].(*Outcome).Err
}

func (p *passing) opened(session uint64) bool {
	p.fsm.mu.Lock()
	defer p.fsm.mu.Unlock()
	return p.fsm.sessions.live(session)
}

// fillGap lets a batch be applied although earlier batches were left out. Otherwise it would wait for them forever.
func (p *passing) fillGap(b command.Batch) {
	p.fsm.mu.Lock()
	defer p.fsm.mu.Unlock()
	s := p.fsm.sessions.byID[b.Session]
	for s != nil && s.last+1 < b.Number && p.gaps[batchID{b.Session, s.last + 1}] {
		s.last++
	}
}

func (p *passing) leaveOut(l *raft.Log, why error) error {
	batch, held := command.Describe(l.Data)
	p.left = append(p.left, LeftOut{l.Index, why, held})
	p.gaps[batchID{batch.Session, batch.Number}] = true

	p.fsm.mu.Lock()
	defer p.fsm.mu.Unlock()
	if _, err := p.fsm.store.Tx(); err != nil { // so that the changes below are committed
		return err
	}
	p.fsm.applied = position{l.Index, l.Term}
	p.fsm.counter += stepsLeftOut
	return nil
}
