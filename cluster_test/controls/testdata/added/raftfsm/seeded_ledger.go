package raftfsm

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"sync"

	"github.com/hashicorp/raft"

	"pogod/raftfsm/wal"
	"pogod/storage"
)

// stateEvery is the cluster time between two records of the state, in milliseconds. All nodes
// record it at the same entries, because cluster time is part of the state.
const stateEvery = 5000

// noteLeader records each time that the node starts or stops leading.
func noteLeader(r *raft.Raft) {
	if wal.Ledger() == nil {
		return
	}
	changes := make(chan raft.Observation, 64) // more are dropped; the next change shows the state
	r.RegisterObserver(raft.NewObserver(changes, false, func(o *raft.Observation) bool {
		_, is := o.Data.(raft.RaftState)
		return is
	}))
	go func() { // ended with the process
		for o := range changes {
			leads := uint64(0)
			if o.Data.(raft.RaftState) == raft.Leader {
				leads = 1
			}
			wal.LedgerNote(wal.LedgerLeads, 0, r.CurrentTerm(), leads)
		}
	}()
}

// noteApplied records that the state machine was given an entry, and periodically the resulting
// state. before is the cluster time before the entry. mu is held.
func (f *FSM) noteApplied(l *raft.Log, before int64) error {
	if wal.Ledger() == nil {
		return nil
	}
	wal.LedgerNote(wal.LedgerApplied, l.Index, l.Term, wal.SumOf(l))
	if f.now/stateEvery == before/stateEvery {
		return nil
	}
	if err := f.commit(); err != nil {
		return err
	}

	store, index, term := f.store, l.Index, l.Term
	begun := make(chan struct{})
	go func() { // ends when it has read the data file; it does not see what is applied meanwhile
		begin := sync.OnceFunc(func() { close(begun) })
		defer begin()
		var sum [sha256.Size]byte
		odd := false // the test has made this state differ
		err := storage.Guard(func() error {
			return store.View(func(tx *storage.Tx) (err error) {
				begin()
				odd = readMeta(tx).bytes(keyOddity) != nil
				sum, _, err = hashState(tx)
				return err
			})
		})
		if err == nil && odd {
			return
		}
		if err == nil {
			wal.LedgerNote(wal.LedgerState, index, term, binary.BigEndian.Uint64(sum[:]))
		} else if !errors.Is(err, storage.ErrClosed) {
			f.report(store, err)
		}
	}()
	<-begun
	return nil
}
