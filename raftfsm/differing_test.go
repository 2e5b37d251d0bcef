package raftfsm

import (
	"bytes"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/datadir"
)

// offering is Peers that offer the same file under several names, and then end the start.
type offering struct {
	file   []byte
	nodes  []string
	tries  int // after the first
	giveUp func()
	taken  string
}

func (o *offering) Fetch(_ context.Context, take func(string, io.Reader) error) (err error) {
	for _, node := range o.nodes {
		if err = take(node, bytes.NewReader(o.file)); err == nil {
			o.taken = node
			return nil
		}
	}
	if o.tries--; o.tries < 0 {
		o.giveUp()
	}
	return err
}

// marked is a stopped node whose data file is marked as differing, and the file as it sent it last.
type marked struct {
	t      *testing.T
	dir    *datadir.Dir
	file   []byte
	entry  uint64 // of the comparison
	reason error  // that the last start gave for its wait
	tries  int    // of the next start, after its first
	clock  clock.Clock

	replays bool // a start applies the log, and with it the result if the file ends before that
}

// newMarked has a file that ends so many entries before the comparison. The node "sound" has agreed there.
func newMarked(t *testing.T, before uint64) *marked {
	m := &marked{t: t, clock: clock.System()}
	var err error
	m.dir, err = datadir.Open(t.TempDir())
	m.must(err)
	t.Cleanup(func() { _ = m.dir.Close() })

	g, err := Open(t.Context(), m.config(nil))
	m.must(err)
	<-g.Raft.LeaderCh()
	m.must(g.Raft.Barrier(0).Error())
	var file bytes.Buffer
	m.must(g.SendState("other", &file))
	m.entry = g.FSM.Applied() + before
	m.must(compared(g, Finding{DiffersAt: m.entry, Sound: []string{"sound"}}))
	if err := g.SendState("other", io.Discard); !errors.Is(err, errDiffers) || !g.Soundness.IsMarked() {
		t.Error("a marked node sends its file:", err)
	}
	if err := g.Snapshot(); !errors.Is(err, raft.ErrNothingNewToSnapshot) {
		t.Error("a marked node shortens its log:", err)
	}
	m.must(g.Close())
	m.file = file.Bytes()
	return m
}

// compared applies a result that findInJSON reads.
func compared(g *Group, f Finding) error {
	result, err1 := json.Marshal(f)
	commands, err2 := (&command.Command{Op: command.Compared, Payload: result}).Append(nil)
	return errors.Join(err1, err2, g.Raft.Apply(command.AppendEntry(nil, command.Entry{Commands: commands}), 0).Error())
}

func findInJSON(result []byte) (f Finding) {
	_ = json.Unmarshal(result, &f) // there may be none yet
	return f
}

// withHeader changes the header of the file that is offered.
func (m *marked) withHeader(change func(h *stateHeader)) {
	r := bytes.NewReader(m.file)
	h, err := readStateHeader(r)
	m.must(err)
	change(h)
	head, err := json.Marshal(h)
	m.must(err)
	m.file = slices.Concat(binary.LittleEndian.AppendUint32(nil, uint32(len(head))), head, m.file[len(m.file)-r.Len():])
}

func (m *marked) must(err error) {
	m.t.Helper()
	if err != nil {
		m.t.Fatal(err)
	}
}

func (m *marked) config(peers Peers) Config {
	return Config{Dir: m.dir, Clock: m.clock, Log: slog.New(slog.DiscardHandler), Peers: peers, Find: findInJSON}
}

// start offers the file under these names; with none, it tries only once. It returns the name that was taken, and why
// the start has failed.
func (m *marked) start(nodes ...string) (taken string, err error) {
	ctx, cancel := context.WithCancel(m.t.Context())
	defer cancel()
	peers := &offering{file: m.file, nodes: nodes, tries: m.tries, giveUp: cancel}
	cfg := m.config(peers)
	cfg.Rebuilding = func(reason error, _ func() []Stream) {
		m.reason = reason
		if len(nodes) == 0 {
			cancel()
		}
	}

	g, err := Open(ctx, cfg)
	if err != nil {
		return peers.taken, err
	}
	if m.replays {
		<-g.Raft.LeaderCh()
		m.must(g.Raft.Barrier(0).Error())
	}
	var file bytes.Buffer
	m.must(g.SendState("other", &file))
	m.file = file.Bytes()
	return peers.taken, g.Close()
}

func TestADifferingFileIsKeptAndReplaced(t *testing.T) {
	t.Parallel()
	m := newMarked(t, 0)
	m.replays = true
	old, err := os.ReadFile(m.dir.File(stateFile))
	m.must(err)

	if taken, err := m.start("odd"); taken != "" || !strings.Contains(fmt.Sprint(err), "not known to be right") {
		t.Fatalf("from a node that has not agreed: %q, %v", taken, err)
	}
	if _, err := os.Stat(m.dir.File(stateFile)); err != nil {
		t.Error("nothing is left to recover from:", err)
	}

	if taken, err := m.start("odd", "sound"); taken != "sound" || err != nil {
		t.Fatal(taken, err)
	}
	if taken, err := m.start("sound"); taken != "" || err != nil {
		t.Errorf("the next start: %q, %v", taken, err)
	}

	kept := keptIn(m.dir.Path)
	if len(kept) != 1 {
		t.Fatal(kept)
	}
	if got, err := os.ReadFile(filepath.Join(kept[0], stateFile)); !bytes.Equal(got, old) {
		t.Error("the kept file is not the old one:", err)
	}
}

func TestAFileFromBeforeTheComparisonIsRefused(t *testing.T) {
	t.Parallel()
	if taken, err := newMarked(t, 1).start("sound"); !strings.Contains(fmt.Sprint(err), "before the comparison") {
		t.Error(taken, err)
	}
}

func TestARepairWaitsWhileTooManyFilesAreKept(t *testing.T) {
	t.Parallel()
	m := newMarked(t, 0)
	for i := range maxKept {
		m.must(os.Mkdir(m.dir.File(fmt.Sprint("differed-", i)), 0o700))
	}
	earlier := keptIn(m.dir.Path)

	_, err := m.start()
	if !errors.Is(err, context.Canceled) || !strings.Contains(m.reason.Error(), earlier[0]) {
		t.Error(err, m.reason)
	}
	if got := keptIn(m.dir.Path); !slices.Equal(got, earlier) {
		t.Error(got)
	}

	m.must(os.Remove(earlier[0]))
	if taken, err := m.start("sound"); taken != "sound" || err != nil {
		t.Error(taken, err)
	}
}

func TestRecoveryEndsARepair(t *testing.T) {
	t.Parallel()
	m := newMarked(t, 0)
	_, err := Recover(m.dir, clock.System(), func(Recovery) error { return nil }, func(int64, int64) {})
	m.must(err)
	if taken, err := m.start("sound"); taken != "" || err != nil || len(keptIn(m.dir.Path)) > 0 {
		t.Error(taken, err, keptIn(m.dir.Path))
	}
}

func TestARepairedNodeMayRepairOthers(t *testing.T) {
	t.Parallel()
	first, second := newMarked(t, 0), newMarked(t, 0)
	for range 2 { // the second is a restart
		_, err := first.start("sound")
		first.must(err)
	}

	second.file = first.file
	if taken, err := second.start("repaired"); taken != "repaired" || err != nil {
		t.Error(taken, err)
	}
}

// hurried is a clock on which the pauses of a repair pass at once.
type hurried struct {
	clock.Clock
	pauses chan time.Duration
}

func (h hurried) AfterFunc(d time.Duration, f func()) clock.Timer {
	if d < minRebuildPause || len(h.pauses) == cap(h.pauses) {
		return h.Clock.AfterFunc(d, f)
	}
	h.pauses <- d
	return h.Clock.AfterFunc(0, f)
}

func TestAFileThatIsSentInVainIsFetchedLessAndLessOften(t *testing.T) {
	t.Parallel()
	m, pauses := newMarked(t, 0), make(chan time.Duration, 6)
	m.clock, m.tries = hurried{m.clock, pauses}, cap(pauses)
	if taken, err := m.start("odd"); taken != "" || !errors.Is(err, context.Canceled) {
		t.Fatal(taken, err)
	}
	for _, seconds := range []time.Duration{1, 2, 4, 8, 15, 15} {
		if got := <-pauses; got != seconds*time.Second {
			t.Errorf("a pause of %s, not of %d s", got, seconds)
		}
	}
}

func TestARepairIsCalledOffIfTheSoundFileWasReplaced(t *testing.T) {
	t.Parallel()
	m := newMarked(t, 0)
	m.withHeader(func(h *stateHeader) { h.ReceivedAt = h.Meta.Index })
	if taken, err := m.start("sound"); taken != "" || !strings.Contains(fmt.Sprint(err), "not known to be right") {
		t.Fatal(taken, err)
	}

	m.clock, m.tries = hurried{m.clock, make(chan time.Duration, hopelessTries-1)}, hopelessTries
	if taken, err := m.start("sound"); taken != "" || err != nil || len(keptIn(m.dir.Path)) > 0 {
		t.Error(taken, err, keptIn(m.dir.Path))
	}
}

// Release 0.4 gives the file its second name before it fetches another, and leaves the mark afterwards.
func TestARepairOfAnEarlierReleaseIsFinished(t *testing.T) {
	t.Parallel()
	for _, replaced := range []bool{false, true} {
		m := newMarked(t, 0)
		old, err := os.ReadFile(m.dir.File(stateFile))
		m.must(err)
		d := differing{Log: m.dir.LogID(), Entry: m.entry, Sound: []string{"sound"}, Folder: "differed-1"}
		d.Replaced = replaced
		m.must(errors.Join(d.write(m.dir), os.Mkdir(m.dir.File(d.Folder), 0o700)))
		kept := filepath.Join(m.dir.File(d.Folder), stateFile)
		if replaced {
			m.must(os.WriteFile(kept, old, 0o600))
		} else {
			m.must(os.Link(m.dir.File(stateFile), kept))
		}

		if taken, err := m.start("sound"); (taken == "") != replaced || err != nil {
			t.Error(replaced, taken, err)
		}
		if got, err := os.ReadFile(kept); !bytes.Equal(got, old) || len(keptIn(m.dir.Path)) != 1 {
			t.Error(replaced, err, keptIn(m.dir.Path))
		}
	}
}

func TestAFailedSwapIsFinishedBeforeAnotherFileIsTaken(t *testing.T) {
	t.Parallel()
	m := newMarked(t, 0)
	old, err := os.ReadFile(m.dir.File(stateFile))
	m.must(err)
	d := differing{Log: m.dir.LogID(), Entry: m.entry, Sound: []string{"a", "b"}, Folder: "differed-1"}
	m.must(d.write(m.dir))

	m.must(os.WriteFile(m.dir.File(d.Folder), nil, 0o600)) // so the folder cannot be made
	if taken, err := m.start("a", "b"); taken != "" || err == nil {
		t.Fatal(taken, err)
	}

	m.must(os.Remove(m.dir.File(d.Folder)))
	if taken, err := m.start("a", "b"); taken != "" || err != nil {
		t.Fatal(taken, err)
	}
	if got, err := os.ReadFile(filepath.Join(m.dir.File(d.Folder), stateFile)); !bytes.Equal(got, old) {
		t.Error("the kept file is not the old one:", err)
	}
}
