package definitions

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/datadir"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/raftfsm/proposer"
	"pogod/server/config"
	"pogod/server/config/configtest"
)

// group is the state and the leader of a cluster, without raft. It applies a change at once.
type group struct {
	inForce queue.Definitions
	table   *queue.Table // stays empty
	level   uint64
	fail    error // what a change ends with instead
	changes int

	deadlines []time.Time // of the calls of ReadIndex
}

func newGroup(inForce queue.Definitions) *group {
	return &group{inForce: inForce, table: queue.NewState().Table(), level: command.MaxLevel()}
}

func (g *group) Definitions() (queue.Definitions, string) { return g.inForce, g.DefinitionsHash() }
func (g *group) Queues() *queue.Table                     { return g.table }
func (g *group) Level() uint64                            { return g.level }
func (g *group) Features() *command.Features              { return command.At(g.level) }
func (*group) WaitApplied(context.Context, uint64) error  { return nil }

func (g *group) ReadIndex(ctx context.Context) (uint64, error) {
	deadline, _ := ctx.Deadline()
	g.deadlines = append(g.deadlines, deadline)
	return 0, nil
}

func (g *group) DefinitionsHash() string {
	_, hash := g.inForce.Encode()
	return hash
}

func (g *group) Redefine(_ context.Context, encoded []byte, _, _ string) (err error) {
	if g.fail != nil {
		return g.fail
	}
	g.changes++
	g.inForce, err = queue.DecodeDefinitions(encoded)
	return err
}

// member is a node of a group, with only its Submitter.
type member struct {
	*Submitter
	t       *testing.T
	group   *group
	dir     *datadir.Dir
	current *config.Config
}

// found returns the first member of a new group, which has proposed its file.
func found(t *testing.T, text string) *member {
	t.Helper()
	g := newGroup(Of(configtest.Load(t, t.TempDir(), text)))
	return join(t, g, text)
}

func join(t *testing.T, g *group, text string) *member {
	t.Helper()
	dir, err := datadir.Open(filepath.Join(t.TempDir(), "data"))
	must(t, err)
	t.Cleanup(func() { _ = dir.Close() })

	m := &member{t: t, group: g, dir: dir}
	m.start(text)
	must(t, m.ProposeCurrent(t.Context()))
	return m
}

// start forgets all but the data directory.
func (m *member) start(text string) {
	m.current = configtest.Load(m.t, m.t.TempDir(), text)
	current := func() *config.Config { return m.current }
	editor := &Editor{State: m.group, Leader: m.group, Life: m.t.Context()}
	m.Submitter = NewSubmitter(Config{
		Editor: editor, Current: current, Dir: m.dir, Log: slog.New(slog.DiscardHandler),
		Differences: &Differences{Editor: editor, Current: current, Suspect: func() bool { return true }},
		SetOwn:      func([]byte, string) {}, Disposable: func() bool { return false }, AgreedLevel: command.MaxLevel(),
	})
	m.Load()
}

func (m *member) reload(text string, whole bool) (*Reload, error) {
	next := configtest.Load(m.t, m.t.TempDir(), text)
	r := m.Reload(next, whole)
	err := r.Commit(m.t.Context())
	if err == nil {
		m.current = next
	}
	return r, err
}

func (m *member) has(a, b uint64) {
	m.t.Helper()
	if q := m.group.inForce.Queues; q["a"].MaxAttempts != a || q["b"].MaxAttempts != b {
		m.t.Errorf("a and b have %d and %d attempts, not %d and %d", q["a"].MaxAttempts, q["b"].MaxAttempts, a, b)
	}
}

// attempts returns a file with the queues a and b.
func attempts(a, b int) string {
	return fmt.Sprintf("[queue.a]\nmax_attempts = %d\n[queue.b]\nmax_attempts = %d\n", a, b)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestANodeProposesOnlyWhatHasChangedInItsFile(t *testing.T) {
	t.Parallel()
	one := found(t, attempts(1, 1))
	two := join(t, one.group, attempts(1, 1))
	_, err := two.reload(attempts(1, 2), false)
	must(t, err)

	r, err := one.reload(attempts(3, 1), false)
	must(t, err)
	one.has(3, 2)
	if !strings.HasPrefix(r.Note(), "[queue.b] of the cluster differ") {
		t.Error(r.Note())
	}

	one.start(attempts(4, 1)) // the file has changed while the node was down
	must(t, one.ProposeCurrent(t.Context()))
	one.has(4, 2)

	r, err = one.reload(attempts(4, 1), true)
	must(t, err)
	one.has(4, 1)
	if r.Note() != "" || !slices.Equal(r.Resets(), []string{"[queue.b]"}) {
		t.Error(r.Note(), r.Resets())
	}
}

func TestOnlyAChangedFileNeedsTheLeader(t *testing.T) {
	t.Parallel()
	m := found(t, attempts(1, 1))
	m.group.fail = proposer.ErrNotSent
	if _, err := m.reload(attempts(1, 1), false); err != nil {
		t.Error("the same file:", err)
	}
	if _, err := m.reload(attempts(2, 1), false); !errors.Is(err, proposer.ErrNotSent) {
		t.Error("another file:", err)
	}
	m.has(1, 1)
}

func TestACommitHasAllOfItsReloadsTimeToFindTheLeader(t *testing.T) {
	t.Parallel()
	m := found(t, attempts(1, 1))
	m.group.deadlines = nil
	want := time.Now().Add(time.Hour)
	ctx, cancel := context.WithDeadline(t.Context(), want)
	defer cancel()

	must(t, m.Reload(configtest.Load(t, t.TempDir(), attempts(2, 1)), false).Commit(ctx))
	if got := m.group.deadlines[0]; !got.Equal(want) {
		t.Errorf("it waits until %s, not %s", got, want)
	}
}

func TestAnUnconfirmedChangeIsCompletedAfterARestart(t *testing.T) {
	t.Parallel()
	m := found(t, attempts(1, 1))
	m.group.fail = net.ErrClosed
	if r, err := m.reload(attempts(2, 1), false); err != nil || r.Note() != NoteUnsure {
		t.Fatal(r.Note(), err)
	}

	m.group.fail = nil
	m.start(attempts(2, 1))
	must(t, m.ProposeCurrent(t.Context()))
	m.has(2, 1)
}

func TestANewQueueIsCreatedEarlyOnlyWhileItIsOffered(t *testing.T) {
	t.Parallel()
	m := found(t, "")
	end := m.Reload(configtest.Load(t, t.TempDir(), attempts(1, 2)), false).OfferEarly(t.Context())
	m.CreateNamed(link.RolePHP, link.Status, fieldsOf("a"))
	m.CreateNamed(link.RolePHP, link.Next, fieldsOf("b")) // a worker's name
	m.CreateNamed(link.RolePHP, link.Status, fieldsOf("unknown"))
	end()
	m.CreateNamed(link.RolePHP, link.Status, fieldsOf("b"))

	m.has(1, 0)
	if m.group.changes != 1 {
		t.Errorf("%d changes", m.group.changes)
	}
}

// An empty node makes its proposal at the floor, and catches up with its cluster before it sends it.
func TestAFirstProposalFromBelowTheLevelTakesNothingBack(t *testing.T) {
	t.Parallel()
	const text = "[queue.a]\nmax_attempts = 1\n"
	atFloor := fileAt(configtest.Load(t, t.TempDir(), text), command.Floor)
	m := join(t, newGroup(atFloor), text)
	risen := m.group.inForce.Queues["a"]
	if risen.Same(atFloor.Queues["a"]) {
		t.Fatalf("the rise has changed nothing: %+v", risen)
	}

	m.last = nil
	must(t, m.proposeUnchanged(t.Context(), atFloor))
	if now := m.group.inForce.Queues["a"]; !now.Same(risen) {
		t.Errorf("the queue has %+v", now)
	}
}

// fieldsOf returns the fields of a call that names a queue.
func fieldsOf(name string) link.Fields {
	frame, _ := link.Request(nil, link.Status).String(name).Frame() // it is far below the limit
	return *link.NewFields(frame[5:])                               // after the length and the op
}
