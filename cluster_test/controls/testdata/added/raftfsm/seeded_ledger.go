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

// The ledger is a file, named by POGOD_SEEDED_LEDGER, in which a node records what its log holds
// and what its state machine was given. With it, a test can compare running nodes at each entry.
// Each process appends to the file of the previous one. A line has 25 bytes:
//
//	kind (1) | index (8) | term (8) | sum (8), little-endian
const (
	ledgerOpened  = 'o' // a process has opened the log, and holds what the following lines say
	ledgerHeld    = 'h' // the log holds an entry; sum is its CRC32C
	ledgerCut     = 'c' // the entries from index to term were deleted from the log
	ledgerApplied = 'a' // the state machine was given an entry; sum is its CRC32C
	ledgerState   = 's' // the state after an entry; sum is the beginning of its SHA-256
	ledgerLeads   = 'l' // the node leads in a term if sum is 1; otherwise it has stopped leading
	ledgerStalls  = 'w' // raft's main goroutine begins to stall; see staller

	ledgerLine = 25
)

// stateEvery is the cluster time between two records of the state, in milliseconds. All nodes
// record it at the same entries, because cluster time is part of the state.
const stateEvery = 5000

// ledger returns the open file, or nil if no ledger was asked for.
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
		panic(err) // with a line missing, a test could pass wrongly
	}
}

// ledgerNote writes one line, if there is a ledger.
func ledgerNote(kind byte, index, term, sum uint64) {
	if ledger() != nil {
		ledgerWrite(ledgerAppend(nil, kind, index, term, sum))
	}
}

// noteOpened records that the log was opened.
func noteOpened() {
	ledgerNote(ledgerOpened, 0, 0, 0)
}

// noteHeld records that the log holds these entries.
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

// noteCut records that these entries were deleted from the log.
func noteCut(first, last uint64) {
	ledgerNote(ledgerCut, first, last, 0)
}

func sumOf(l *raft.Log) uint64 { return uint64(binary.LittleEndian.Uint32(entrySum(l))) }

// noteLeader records each time that the node starts or stops leading.
func noteLeader(r *raft.Raft) {
	if ledger() == nil {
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
			ledgerNote(ledgerLeads, 0, r.CurrentTerm(), leads)
		}
	}()
}

// noteApplied records that the state machine was given an entry, and periodically the resulting
// state. before is the cluster time before the entry. mu is held.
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
	go func() { // ends when it has read the data file; it does not see what is applied meanwhile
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
