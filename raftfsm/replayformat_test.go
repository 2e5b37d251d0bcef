//go:build !race

package raftfsm

import (
	"encoding/gob"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	"github.com/klauspost/compress/zstd"
	bolt "go.etcd.io/bbolt"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/storage"
)

// What a golden replay is, and how it is played. scripts/replays.sh compiles this file into a release, without any
// other test. So it may use only what all releases have.

// Replay is a log with its effects. It is stored as gob, so the names of its fields stay.
type Replay struct {
	Release string // the commit whose code has produced the effects
	Steps   []ReplayStep
	Effects []Effect // of each step
}

// ReplayStep is an entry of the log. A step without an entry is the restore of a backup.
type ReplayStep struct {
	Term  uint64
	Entry []byte
}

// Effect is what a step has answered and stored.
type Effect struct {
	Status          uint8
	Last            uint64
	Results, Leader []byte // of command.AppendResult

	Values uint32 // a checksum of the state's values
	File   uint32 // and of all that bbolt holds, which shows their layout; only before a restore and at the end
}

// ReplayDir is the name of the directory with a level's replays.
func ReplayDir(level uint64) string { return fmt.Sprint("level", level) }

// ReadReplay reads a file of Write.
func ReadReplay(path string) (*Replay, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()

	unpacked, err := zstd.NewReader(file)
	if err != nil {
		return nil, err
	}
	defer unpacked.Close()

	r := &Replay{}
	return r, gob.NewDecoder(unpacked).Decode(r)
}

// Write makes a new file. It never replaces one.
func (r *Replay) Write(path string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if err != nil {
		return err
	}
	packed, _ := zstd.NewWriter(file, zstd.WithEncoderLevel(zstd.SpeedBestCompression)) // only bad options fail
	return errors.Join(gob.NewEncoder(packed).Encode(r), packed.Close(), file.Close())
}

// Play takes the steps in an empty directory, and passes the effect of each to see, until that returns false.
func (r *Replay) Play(dir string, see func(step int, e Effect) bool) (err error) {
	// The clock stands in 1970, so a restore does not raise the counter.
	p := &player{path: filepath.Join(dir, stateFile), clock: clock.NewFake(time.UnixMilli(1000))}
	if p.fsm, err = openFile(p.path, p.clock); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, p.close()) }()

	for i, s := range r.Steps {
		e, err := p.take(s)
		if err == nil && (i+1 == len(r.Steps) || r.Steps[i+1].Entry == nil) {
			e.File, err = p.closeAndSum()
		}
		if err != nil {
			return fmt.Errorf("step %d: %w", i, err)
		}
		if !see(i, e) {
			break
		}
	}
	return nil
}

// player is a state machine that commits after each step.
type player struct {
	path  string
	clock clock.Clock
	fsm   *FSM // nil while the file is closed
	index uint64
}

func (p *player) take(s ReplayStep) (e Effect, err error) {
	if s.Entry == nil {
		err = p.restore()
	} else {
		e, err = p.apply(s)
	}
	if err != nil {
		return e, err
	}

	var sum checksum
	p.fsm.flush()
	err = p.fsm.View(func(tx *storage.Tx) error { return tx.Walk(sum.add) })
	e.Values = uint32(sum)
	return e, err
}

func (p *player) apply(s ReplayStep) (Effect, error) {
	p.index++
	l := &raft.Log{Index: p.index, Term: s.Term, Type: raft.LogCommand, Data: s.Entry}
	o := p.fsm.ApplyBatch([]*raft.Log{l})[0].(*Outcome)

	e := Effect{Status: uint8(o.Status), Last: o.Last}
	for _, r := range o.Results {
		e.Results = command.AppendResult(e.Results, r)
	}
	for _, r := range o.Leader {
		e.Leader = command.AppendResult(e.Leader, r)
	}
	return e, o.Err
}

// restore needs the file closed.
func (p *player) restore() (err error) {
	if _, err := rebase(p.path, p.clock); err != nil {
		return err
	}
	p.index = 0
	p.fsm, err = openFile(p.path, p.clock)
	return err
}

func (p *player) close() error {
	f := p.fsm
	if p.fsm = nil; f == nil {
		return nil
	}
	return f.Close()
}

// closeAndSum reads the file without package storage, which hides the format's version and where a value is.
func (p *player) closeAndSum() (uint32, error) {
	if err := p.close(); err != nil {
		return 0, err
	}
	db, err := bolt.Open(p.path, 0, &bolt.Options{ReadOnly: true})
	if err != nil {
		return 0, err
	}

	var sum checksum
	err = db.View(func(tx *bolt.Tx) error {
		return tx.ForEach(func(name []byte, b *bolt.Bucket) error { return sum.addBucket([][]byte{name}, b) })
	})
	return uint32(sum), errors.Join(err, db.Close())
}

// checksum is independent of Hash, which a later level may compute in another way.
type checksum uint32

// notCompared has a key for each of these buckets.
var notCompared = map[string]string{
	string(metaBucket): string(keyEpoch), // it is random
	"queue-settings":   "notices",        // the dead letters that wait at level 2, which its release has only in memory
}

func (c *checksum) add(path [][]byte, key, value []byte) {
	if len(path) == 1 && notCompared[string(path[0])] == string(key) {
		return
	}
	for _, name := range path {
		c.addBytes(name)
	}
	c.addBytes(key)
	c.addBytes(value)
}

// addBucket takes an empty bucket for a missing one, as every reader does. Releases differ in when they make one.
func (c *checksum) addBucket(path [][]byte, b *bolt.Bucket) error {
	return b.ForEach(func(key, value []byte) error {
		if nested := b.Bucket(key); nested != nil {
			return c.addBucket(append(path, key), nested)
		}
		c.add(path, key, value)
		return nil
	})
}

// addBytes uses another polynomial than storage does. A CRC over a value and its own CRC is the same for all values.
func (c *checksum) addBytes(p []byte) {
	*c = checksum(crc32.Update(uint32(*c)+uint32(len(p)), crc32.IEEETable, p))
}

// TestRecordEffects is the step of scripts/replays.sh that runs in a release. It takes the logs of its highest level.
func TestRecordEffects(t *testing.T) {
	from, to := os.Getenv("POGOD_REPLAY_LOGS"), os.Getenv("POGOD_REPLAYS")
	if to == "" {
		t.Skip("scripts/replays.sh runs it")
	}
	level := ReplayDir(command.MaxLevel())
	logs, err := filepath.Glob(filepath.Join(from, level, "*"))
	if err != nil {
		t.Fatal(err)
	}

	for _, log := range logs {
		path := filepath.Join(to, level, filepath.Base(log))
		if err := recordEffects(log, path, t.TempDir()); err != nil {
			t.Fatalf("%s: %v", path, err)
		}
		t.Log("made", path)
	}
}

func recordEffects(from, to, dir string) error {
	r, err := ReadReplay(from)
	if err != nil {
		return err
	}

	r.Release = os.Getenv("POGOD_REPLAY_RELEASE")
	err = r.Play(dir, func(_ int, e Effect) bool {
		r.Effects = append(r.Effects, e)
		return true
	})
	if err != nil {
		return err
	}
	return r.Write(to)
}
