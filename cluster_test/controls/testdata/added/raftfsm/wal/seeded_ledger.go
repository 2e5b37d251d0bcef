package wal

import (
	"encoding/binary"
	"os"
	"sync"

	"github.com/hashicorp/raft"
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
	LedgerApplied = 'a' // the state machine was given an entry; sum is its CRC32C
	LedgerState   = 's' // the state after an entry; sum is the beginning of its SHA-256
	LedgerLeads   = 'l' // the node leads in a term if sum is 1; otherwise it has stopped leading
	LedgerStalls  = 'w' // raft's main goroutine begins to stall; see staller

	ledgerLine = 25
)

// Ledger returns the open file, or nil if no ledger was asked for.
var Ledger = sync.OnceValue(func() *os.File {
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
	if _, err := Ledger().Write(b); err != nil {
		panic(err) // with a line missing, a test could pass wrongly
	}
}

// LedgerNote writes one line, if there is a ledger.
func LedgerNote(kind byte, index, term, sum uint64) {
	if Ledger() != nil {
		ledgerWrite(ledgerAppend(nil, kind, index, term, sum))
	}
}

// noteOpened records that the log was opened.
func noteOpened() {
	LedgerNote(ledgerOpened, 0, 0, 0)
}

// noteHeld records that the log holds these entries.
func noteHeld(logs ...*raft.Log) {
	if Ledger() == nil {
		return
	}
	b := make([]byte, 0, ledgerLine*len(logs))
	for _, l := range logs {
		b = ledgerAppend(b, ledgerHeld, l.Index, l.Term, SumOf(l))
	}
	ledgerWrite(b)
}

// noteCut records that these entries were deleted from the log.
func noteCut(first, last uint64) {
	LedgerNote(ledgerCut, first, last, 0)
}

// SumOf returns the CRC32C of an entry.
func SumOf(l *raft.Log) uint64 { return uint64(binary.LittleEndian.Uint32(entrySum(l))) }
