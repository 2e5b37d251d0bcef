package raftfsm

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"github.com/hashicorp/raft"

	"pogod/internal/datadir"
	"pogod/raftfsm/disk"
	"pogod/raftfsm/transport"
	"pogod/raftfsm/wal"
	"pogod/storage"
)

// ErrStaleSnapshot is returned for a snapshot that is older than the current one. It would move the
// node back.
var ErrStaleSnapshot = errors.New("raftfsm: a snapshot is older than the current one")

// ErrForeignStream is returned when a received data file is not what its sender says.
var ErrForeignStream = errors.New("raftfsm: the received data file does not match its sender's description")

// marker is all that a snapshot stores: it names what the data file held durably at that time. It is replaced
// atomically.
type marker struct {
	Meta  raft.SnapshotMeta `json:"meta"`
	Epoch []byte            `json:"epoch"`

	// FSMIndex is the last entry that the state machine saw. It may be below Meta.Index: no-ops and barriers never
	// reach the state machine.
	FSMIndex uint64 `json:"fsm_index"`
	// Received names the file that came from another node, until it is swapped in.
	Received string `json:"received,omitempty"`
	// KeptIn names the folder to which the old data file moves at that swap. If it is "", the old file is dropped.
	KeptIn string `json:"kept_in,omitempty"`
	// FileOrigin is that of the last received file. Later markers carry it on.
	FileOrigin FileOrigin `json:"pedigree,omitzero"`

	fetched bool // the file has come before raft runs, so it may end before the last snapshot
}

// snapshotStore implements raft.SnapshotStore with one marker, and the data file behind it.
type snapshotStore struct {
	dir     string
	fsm     *FSM     // set before raft runs
	log     *wal.Log // likewise; nil: there is none
	streams *streams

	mayInstall func(path string) error // fails if a received file must not replace the data; may be nil
	soundness  *Soundness              // nil: the node does not run

	mu  sync.Mutex // guards cur; held across the marker's fsync, only by raft's snapshot and main goroutines
	cur *marker

	writes disk.Pending // of the marker
}

func openSnapshotStore(dir string, s *streams) (*snapshotStore, error) {
	store := &snapshotStore{dir: dir, streams: s}
	b, err := os.ReadFile(store.path(snapshotFile))
	if errors.Is(err, os.ErrNotExist) {
		return store, nil
	}
	if err != nil {
		return nil, err
	}
	m := &marker{}
	if err := json.Unmarshal(b, m); err != nil {
		return store, fmt.Errorf("%w: %s is damaged: %w", ErrFileDamaged, store.path(snapshotFile), err)
	}
	store.cur = m
	return store, nil
}

func (s *snapshotStore) path(name string) string { return filepath.Join(s.dir, name) }

func (s *snapshotStore) marker() *marker {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.cur
}

func (s *snapshotStore) fileOrigin() FileOrigin {
	if m := s.marker(); m != nil {
		return m.FileOrigin
	}
	return FileOrigin{}
}

// keepOld moves the data file aside, if a received one that asks for that is about to replace it.
func (s *snapshotStore) keepOld() error {
	m := s.marker()
	if s.received() == "" || m.KeptIn == "" {
		return nil
	}
	if err := keepDataFile(s.dir, m.KeptIn); err != nil {
		return fmt.Errorf("keep the old data file: %w", err)
	}
	return nil
}

// received returns the path of a received file that is not swapped in yet, "" for none.
func (s *snapshotStore) received() string {
	m := s.marker()
	if m == nil || m.Received == "" {
		return ""
	}
	path := s.path(m.Received)
	if _, err := os.Lstat(path); err != nil {
		return ""
	}
	return path
}

// swap renames a received file to the data file, if a crash came before Restore did that. It also
// removes partly received files.
func (s *snapshotStore) swap() error {
	if err := s.keepOld(); err != nil {
		return err
	}
	if path := s.received(); path != "" {
		if err := replace(path, s.path(stateFile)); err != nil {
			return fmt.Errorf("swap in the received data file: %w", err)
		}
	}
	stray, err := filepath.Glob(s.path(receivedFiles))
	for _, path := range stray {
		err = errors.Join(err, os.Remove(path))
	}
	return err
}

// replace renames a file, durably.
func replace(from, to string) error {
	if err := os.Rename(from, to); err != nil {
		return err
	}
	return datadir.SyncDir(filepath.Dir(to))
}

// Create begins a snapshot. It becomes the snapshot when its sink is closed.
func (s *snapshotStore) Create(
	v raft.SnapshotVersion, index, term uint64, c raft.Configuration, ci uint64, _ raft.Transport,
) (raft.SnapshotSink, error) {
	return &sink{store: s, m: marker{Meta: raft.SnapshotMeta{
		Version: v, ID: fmt.Sprintf("%d-%d", term, index), Index: index, Term: term, Configuration: c,
		ConfigurationIndex: ci,
	}}}, nil
}

// List returns the snapshot, if there is one.
func (s *snapshotStore) List() ([]*raft.SnapshotMeta, error) {
	m := s.marker()
	if m == nil {
		return nil, nil
	}
	return []*raft.SnapshotMeta{new(m.Meta)}, nil
}

// Open returns the file that was just received, for Restore. Otherwise it streams the data file as it is now, with a
// meta that describes it. raft sends only what the meta says, so id need not match.
func (s *snapshotStore) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	if path, m := s.received(), s.marker(); path != "" && m.Meta.ID == id {
		f, err := os.Open(path)
		if err != nil {
			return nil, nil, err
		}
		meta := m.Meta
		if st, err := f.Stat(); err == nil {
			meta.Size = st.Size()
		}
		return &meta, &receivedFile{f}, nil
	}
	if s.soundness != nil && s.soundness.IsMarked() {
		return nil, nil, errDiffers
	}

	c, meta, err := s.copy()
	if err != nil {
		return nil, nil, err
	}
	return meta, s.streams.send(c), nil
}

// copy begins a copy of the data file. Its meta has the index, term and configuration of the copy itself. A stream that
// is ahead of its meta would put a member's state ahead of its log, which can lose an entry.
func (s *snapshotStore) copy() (*storage.Copy, *raft.SnapshotMeta, error) {
	m := s.marker() // before the copy begins: the file is never older than a published marker
	if m == nil {
		m = &marker{Meta: raft.SnapshotMeta{Version: raft.SnapshotVersionMax}}
	}
	c, err := s.fsm.copy()
	if err != nil {
		return nil, nil, err
	}

	meta := m.Meta
	h, err := holds(c)
	if err != nil {
		return nil, nil, errors.Join(err, c.Close())
	}
	if h.index < m.FSMIndex { // a received file is replacing it right now
		return nil, nil, errors.Join(errNotYet, c.Close())
	}

	if h.index > m.FSMIndex {
		meta.Index, meta.Term = h.index, h.term
		if h.configurationIndex > meta.ConfigurationIndex {
			meta.Configuration, meta.ConfigurationIndex = h.configuration, h.configurationIndex
		}
	}
	meta.ID, meta.Size = fmt.Sprintf("%d-%d", meta.Term, meta.Index), c.Size()
	return c, &meta, nil
}

func (s *snapshotStore) publish(m *marker) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	// raft may choose the index of a snapshot, and then install a received one that replaces the
	// state. The late marker of the first snapshot would move the node back.
	if s.cur != nil && m.Meta.Index < s.cur.Meta.Index && !m.fetched {
		return fmt.Errorf("%w: %d, and %d", ErrStaleSnapshot, m.Meta.Index, s.cur.Meta.Index)
	}
	if s.cur != nil && m.Received == "" {
		m.FileOrigin = s.cur.FileOrigin
	}

	b, err := json.Marshal(m)
	if err != nil {
		return err
	}
	err = s.writes.Do(func() error { return datadir.WriteFile(s.path(snapshotFile), append(b, '\n')) })
	if err != nil {
		return fmt.Errorf("write the snapshot's marker: %w", err)
	}
	s.cur = m
	return nil
}

// reference is a snapshot: the name of what the data file holds.
type reference struct {
	index uint64 // what the state machine saw last; raft's own may be greater
	epoch []byte
}

// Snapshot makes everything applied so far durable. raft then drops the log up to here; nothing is
// copied. It fails with raft.ErrNothingNewToSnapshot if nothing is new, or while the log must be
// kept (see streams).
func (f *FSM) Snapshot() (raft.FSMSnapshot, error) {
	if f.holdSnapshots != nil && f.holdSnapshots() {
		return nil, raft.ErrNothingNewToSnapshot
	}

	f.mu.Lock()
	defer f.mu.Unlock()
	if f.lastSnapshot != nil {
		if m := f.lastSnapshot(); m != nil && f.applied.index <= m.FSMIndex {
			return nil, raft.ErrNothingNewToSnapshot
		}
	}
	f.commitOrStop()
	if f.err != nil {
		return nil, f.err
	}
	return &reference{f.applied.index, f.epoch}, nil
}

// Persist hands the reference to the sink, which writes the marker when raft closes
// it.
func (r *reference) Persist(s raft.SnapshotSink) error {
	s.(*sink).ref = r
	return nil
}

// Release has nothing to free.
func (r *reference) Release() {}

// sink receives either a reference (see reference.Persist) or the stream of another node.
type sink struct {
	store *snapshotStore
	m     marker
	ref   *reference
	in    *incoming // nil before the first Write
	done  bool
}

func (k *sink) ID() string { return k.m.Meta.ID }

// Write takes the next bytes of a stream.
func (k *sink) Write(p []byte) (int, error) {
	if k.in == nil {
		// Only the log's disk is compared with the file. raft appends nothing meanwhile.
		if err := k.store.awaitSync(math.MaxUint64); err != nil {
			return 0, err
		}
		if k.store.has(&k.m.Meta) {
			return 0, transport.ErrHere
		}
		if err := k.store.giveUp(&k.m.Meta); err != nil {
			return 0, err
		}
		k.m.Received = receivedName()
		k.m.Meta.ID += "-received"
		var err error
		if k.in, err = k.store.streams.receive(k.store.path(k.m.Received)); err != nil {
			return 0, err
		}
	}
	return k.in.Write(p)
}

// receivedName returns a new random name, so that no marker can name a half-received file.
func receivedName() string { return strings.Replace(receivedFiles, "*", datadir.NewID(), 1) }

// Cancel drops what was received.
func (k *sink) Cancel() error {
	if k.done {
		return nil
	}
	k.done = true
	if k.in == nil {
		return nil
	}
	return k.in.drop(errCut)
}

// Close makes the snapshot durable and verifies it before the marker names it. After that, the next
// start finishes the swap if the node crashes at any point.
func (k *sink) Close() error {
	if k.done {
		return nil
	}
	if k.in != nil {
		if err := k.store.take(k.in, &k.m); err != nil {
			return errors.Join(err, k.Cancel())
		}
		k.done = true
		return k.store.beginAnew(&k.m.Meta)
	}

	k.done = true
	if k.ref == nil {
		return errors.New("raftfsm: an empty snapshot")
	}
	if err := k.store.awaitSync(k.m.Meta.Index); err != nil { // a barrier counts as applied without its sync
		return err
	}
	k.m.FSMIndex, k.m.Epoch = k.ref.index, k.ref.epoch
	return k.store.publish(&k.m)
}

// take checks a completely received file, and publishes it as m.
func (s *snapshotStore) take(in *incoming, m *marker) error {
	if err := in.Finish(); err != nil {
		return err
	}
	h, err := fileHolds(s.path(m.Received))
	if err != nil {
		return err
	}
	if h.index > m.Meta.Index || h.term > m.Meta.Term || len(h.epoch) == 0 {
		return fmt.Errorf("%w: it holds entry %d of term %d, and was sent as %d of term %d",
			ErrForeignStream, h.index, h.term, m.Meta.Index, m.Meta.Term)
	}

	if s.mayInstall != nil {
		if err := s.mayInstall(s.path(m.Received)); err != nil {
			return err
		}
	}
	if s.soundness != nil {
		if err := s.soundness.admit(m, h.comparison); err != nil {
			return err
		}
	}

	m.FSMIndex, m.Epoch = h.index, h.epoch
	if err := s.publish(m); err != nil {
		return err
	}
	in.finished()
	return nil
}
