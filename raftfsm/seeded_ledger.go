//go:build seeded

package raftfsm

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"os"
	"sync"

	"github.com/hashicorp/raft"

	"pogod/storage"
)

// The ledger is a file, named by POGOD_SEEDED_LEDGER, in which a node writes down what its log
// holds and what its state machine was given, so that a test can compare running nodes at each
// entry. Each process goes on where the last one has stopped. A line has 25 bytes:
//
//	kind (1) | index (8) | term (8) | sum (8), little-endian
const (
	ledgerOpened  = 'o' // a process has opened the log, and holds what the following lines say
	ledgerHeld    = 'h' // the log holds an entry; sum is its CRC32C
	ledgerCut     = 'c' // the log holds the entries from index to term no more
	ledgerApplied = 'a' // the state machine was given an entry; sum is its CRC32C
	ledgerState   = 's' // the state behind an entry; sum is the beginning of its SHA-256
	ledgerLeads   = 'l' // the node leads in a term, if sum is 1; else it leads no more
	ledgerStalls  = 'w' // raft's main goroutine begins to stand still, see staller

	ledgerLine = 25
)

// stateEvery is how much cluster time lies between two entries that the state is written down
// for, in milliseconds. They are the same on all nodes, for that time is part of the state.
const stateEvery = 5000

// ledger is the open file; nil: nobody wants one.
var ledger = sync.OnceValue(func() *os.File {
	path := os.Getenv("POGOD_SEEDED_LEDGER")
	if path == "" {
		return nil
	}
	f, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		panic(err)
	}
	st, err := f.Stat()
	if err == nil {
		err = f.Truncate(st.Size() - st.Size()%ledgerLine) // the last process was killed in the middle of a line
	}
	if err != nil {
		panic(err)
	}
	return f
})

func ledgerAppend(b []byte, kind byte, index, term, sum uint64) []byte {
	b = binary.LittleEndian.AppendUint64(append(b, kind), index)
	return binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(b, term), sum)
}

func ledgerWrite(b []byte) {
	if _, err := ledger().Write(b); err != nil {
		panic(err) // a test that misses something would find nothing
	}
}

// ledgerNote writes one line, if there is a ledger.
func ledgerNote(kind byte, index, term, sum uint64) {
	if ledger() != nil {
		ledgerWrite(ledgerAppend(nil, kind, index, term, sum))
	}
}

// noteOpened says that the log was opened.
func noteOpened() {
	ledgerNote(ledgerOpened, 0, 0, 0)
}

// noteHeld says that the log holds these entries.
func noteHeld(logs ...*raft.Log) {
	if ledger() == nil {
		return
	}
	b := make([]byte, 0, ledgerLine*len(logs))
	for _, l := range logs {
		b = ledgerAppend(b, ledgerHeld, l.Index, l.Term, sumOf(l))
	}
	ledgerWrite(b)
}

// noteCut says that the log holds these entries no more.
func noteCut(first, last uint64) {
	ledgerNote(ledgerCut, first, last, 0)
}

func sumOf(l *raft.Log) uint64 { return uint64(binary.LittleEndian.Uint32(entrySum(l))) }

// noteLeader says whenever the node begins or ends to lead.
func noteLeader(r *raft.Raft) {
	if ledger() == nil {
		return
	}
	changes := make(chan raft.Observation, 64) // more are not seen; the next one tells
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
			ledgerNote(ledgerLeads, 0, r.CurrentTerm(), leads)
		}
	}()
}

// noteApplied says that the state machine was given an entry, and now and then what its state
// is then. before is cluster time before the entry. mu is held.
func (f *FSM) noteApplied(l *raft.Log, before int64) error {
	if ledger() == nil {
		return nil
	}
	ledgerNote(ledgerApplied, l.Index, l.Term, sumOf(l))
	if f.now/stateEvery == before/stateEvery {
		return nil
	}
	if err := f.commit(); err != nil {
		return err
	}

	store, index, term := f.store, l.Index, l.Term
	begun := make(chan struct{})
	go func() { // ended by the end of the data file; what is applied meanwhile it does not see
		begin := sync.OnceFunc(func() { close(begun) })
		defer begin()
		var sum [sha256.Size]byte
		err := storage.Guard(func() error {
			return store.View(func(tx *storage.Tx) (err error) {
				begin()
				sum, _, err = hashState(tx)
				return err
			})
		})
		if err == nil {
			ledgerNote(ledgerState, index, term, binary.BigEndian.Uint64(sum[:]))
		} else if !errors.Is(err, storage.ErrClosed) {
			f.report(store, err)
		}
	}()
	<-begun
	return nil
}
