package raftfsm

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/internal/wake"
	"pogod/raftfsm/wal"
)

// A comparison judges states, but its result names nodes. A node's data file may have been replaced since, so each node
// works out which verdicts are about the file that it has now.

// Finding is what a result of the comparisons says about one node. Package compare reads it from the result.
type Finding struct {
	Open      bool   // a difference is not over, whoever has a part in it
	Disputed  bool   // this node has a part in it
	DoubtedAt uint64 // the last entry of a difference, if this node has not agreed since; 0: none
	AgreedAt  uint64 // the entry at which it last had the right state; 0: never

	// These are set only in the result that has found the node to differ from the right state.
	DiffersAt uint64   // the entry
	Sound     []string // the voters that had the right state there
}

// FileOrigin says where a data file comes from.
type FileOrigin struct {
	// ReceivedAt is where this node's data ended when the file came from another node. Comparisons up to that entry
	// have judged another file. It is 0 for a file that was made here.
	ReceivedAt uint64 `json:"received_at"`
	// AgreedAt is the last entry at which the state in this file was right, here or on its sender. 0: none is known.
	AgreedAt uint64 `json:"agreed_at"`
}

// errDiffers is why a node with a marked data file does not lead, and gives that file to nobody.
var errDiffers = errors.New("this node's state differs from the right one")

// Soundness knows whether this node's data file is right, and keeps one that is not from spreading.
type Soundness struct {
	dir   *datadir.Dir
	clock clock.Clock
	find  func(result []byte) Finding
	log   *wal.Log
	snaps *snapshotStore

	mark     atomic.Pointer[differing] // nil: the file is not marked
	differs  chan struct{}             // closed when a running node has marked it
	tell     func()                    // closes differs, once
	silenced atomic.Bool
}

func newSoundness(cfg Config, log *wal.Log, snaps *snapshotStore) *Soundness {
	s := &Soundness{dir: cfg.Dir, clock: cfg.Clock, find: cfg.Find, log: log, snaps: snaps, differs: make(chan struct{})}
	s.tell = sync.OnceFunc(func() { close(s.differs) })
	if s.find == nil {
		s.find = func([]byte) Finding { return Finding{} }
	}
	return s
}

// Differs is closed when this node's state differs from the right one, and its data file is marked. The node must then
// call Silence, stop, and start again. The next Open keeps the file aside, and fetches another.
//
// Until then the node stands in no election, and sends its file to nobody. It also takes no snapshot: the right file
// may be an old one, and only this node's log may have the entries after it.
func (s *Soundness) Differs() <-chan struct{} { return s.differs }

// IsMarked reports whether Differs is closed.
func (s *Soundness) IsMarked() bool { return wake.Closed(s.differs) }

// SoundVoters returns those that had the right state when this node was found to differ.
func (s *Soundness) SoundVoters() []string {
	if d := s.mark.Load(); d != nil {
		return d.Sound
	}
	return nil
}

// Silence makes this node send no more entries, in any term. So it stops leading also if it could not hand over.
func (s *Soundness) Silence() { s.silenced.Store(true) }

// FileOrigin returns that of the present data file.
func (s *Soundness) FileOrigin() FileOrigin {
	agreed := s.find(s.snaps.fsm.Comparison()).AgreedAt
	p := s.snaps.fileOrigin() // afterwards: a received file is in the marker before its result is loaded
	if agreed > p.ReceivedAt {
		p.AgreedAt = max(p.AgreedAt, agreed)
	}
	return p
}

// compared marks the data file if a result finds that it differs. That is a part of applying the result, so no kill
// comes between the two.
func (s *Soundness) compared(result []byte) error {
	found := s.find(result)
	if found.DiffersAt <= s.snaps.fileOrigin().ReceivedAt || s.IsMarked() {
		return nil
	}

	d := &differing{
		Log: s.dir.LogID(), Entry: found.DiffersAt, Sound: found.Sound, Folder: keptFolder(s.clock.Now(), found.DiffersAt),
	}
	if err := d.write(s.dir); err != nil {
		return wal.DiskFailed(fmt.Errorf("mark the data file, whose state differs from the others: %w", err))
	}
	s.mark.Store(d)
	s.tell()
	return nil
}

// admit completes the marker of a received file, which holds that result. It fails if the present file must be kept,
// and cannot be.
func (s *Soundness) admit(m *marker, result []byte) error {
	_, last, err := s.log.Indexes()
	if err != nil {
		return err
	}
	replaced := s.snaps.fileOrigin()
	m.FileOrigin.ReceivedAt = max(m.Meta.Index, last, replaced.ReceivedAt)

	switch d := s.mark.Load(); {
	case d != nil && d.Entry > replaced.ReceivedAt:
		m.KeptIn = d.Folder
	case s.mustKeep(s.find(result), last):
		m.KeptIn = keptFolder(s.clock.Now(), m.Meta.Index)
	default:
		return nil
	}
	return checkRoomToKeep(s.dir.Path, m.KeptIn)
}

// mustKeep reports whether the present file may have a state that no other has. newer is what the received file says,
// and last is the end of the log.
func (s *Soundness) mustKeep(newer Finding, last uint64) bool {
	doubted, fsm := newer.Open || newer.DoubtedAt > s.snaps.fileOrigin().ReceivedAt, s.snaps.fsm
	if fsm == nil { // the file is damaged, or the node is new
		return doubted && max(last, s.snaps.end()) > 0
	}
	return fsm.Applied() > 0 && (doubted || s.find(fsm.Comparison()).Disputed)
}

// screen refuses the leadership that another node hands over, if the data file is marked.
func (s *Soundness) screen(request any) error {
	if _, handsOver := request.(*raft.TimeoutNowRequest); handsOver && s.IsMarked() {
		return errDiffers
	}
	return nil
}
