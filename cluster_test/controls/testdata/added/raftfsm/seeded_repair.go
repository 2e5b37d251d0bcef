package raftfsm

import (
	"fmt"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"pogod/storage"
)

// repairDir has the files by which a test steers this node; see instruments/repairs.patch.
var repairDir = os.Getenv("POGOD_SEEDED_REPAIRS")

const repairLook = 10 * time.Millisecond

// HoldAt waits at a stage of a repair for as long as the test wants.
func (*Soundness) HoldAt(stage string) {
	hold := filepath.Join(repairDir, "hold-"+stage)
	if _, err := os.Stat(hold); repairDir == "" || err != nil {
		return
	}

	if err := os.WriteFile(filepath.Join(repairDir, "held"), nil, 0o600); err != nil {
		panic(err)
	}
	for _, err := os.Stat(hold); err == nil; _, err = os.Stat(hold) {
		time.Sleep(repairLook)
	}
}

// oddity is a value that this node alone stores, when it applies an entry.
type oddity struct {
	entry uint64
	value string
}

var (
	keyOddity  = []byte("seeded-oddity")
	nextOddity atomic.Pointer[oddity]
)

func init() {
	if repairDir == "" {
		return
	}
	readOddity()
	go func() { // ended with the process
		for range time.Tick(5 * repairLook) {
			readOddity()
		}
	}()
}

func readOddity() {
	text, _ := os.ReadFile(filepath.Join(repairDir, "oddity"))
	var o oddity
	if _, err := fmt.Sscanf(string(text), "%d %s\n", &o.entry, &o.value); err == nil {
		nextOddity.Store(&o)
	}
}

// storeOddity is called before an entry counts as applied. mu is held.
func (f *FSM) storeOddity(tx *storage.Tx, l *raft.Log) error {
	o := nextOddity.Load()
	if o == nil || o.entry <= f.applied.index || o.entry > l.Index {
		return nil
	}
	if err := os.WriteFile(filepath.Join(repairDir, "stored"), []byte(o.value), 0o600); err != nil {
		return err
	}
	return tx.Put(metaBucket, keyOddity, []byte(o.value))
}
