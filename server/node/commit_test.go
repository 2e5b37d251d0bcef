package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"pogod/internal/command"
	"pogod/internal/datadir"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/cluster"
	"pogod/server/cluster/identity"
	"pogod/server/config"
	"pogod/server/config/configtest"
	"pogod/server/config/definitions"
	"pogod/server/config/definitions/merge"
)

// founder is the only member of a cluster, in this process. The test plays the reloads of other members.
type founder struct {
	*node
	t         *testing.T
	home      string
	nodeKeys  string
	tables    string
	isRunning bool
}

func newFounder(t *testing.T, nodeKeys, tables string) *founder {
	t.Helper()
	f := &founder{t: t, home: short(t), nodeKeys: nodeKeys, tables: tables}
	dir, err := datadir.Open(filepath.Join(f.home, "data"))
	if err != nil {
		t.Fatal(err)
	}
	_, err = identity.Init(dir)
	if err := errors.Join(err, dir.Close()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(f.down)
	f.up()
	return f
}

// unstarted returns a node with a configuration.
func unstarted(cfg *config.Config) *node {
	reread := func() (*config.Config, error) { return config.Load(config.Options{File: cfg.File}) }
	return newNode(Build{}, cfg, reread, slog.New(slog.DiscardHandler), &logging{})
}

func (f *founder) write() *config.Config {
	return configtest.Load(f.t, f.home, "[admin]\nlisten = '127.0.0.1:0'\n[cluster]\nlisten = '127.0.0.1:0'\n"+
		"[node]\ndata_dir = 'data'\n"+f.nodeKeys+"\n"+f.tables)
}

func (f *founder) up() {
	f.t.Helper()
	f.node, f.isRunning = unstarted(f.write()), true
	if err := f.start(f.t.Context()); err != nil {
		f.t.Fatal(err)
	}
	f.until("it has its level", f.hasItsLevel)
	f.until("it has taken over", f.leader.Leading) // that can be after it has defined its queues
	f.settle()
}

func (f *founder) hasItsLevel() bool {
	return f.status.Ready() == nil && f.group.FSM.Level() == agreedLevel(f.cfg)
}

// differs reports whether the status says that the definitions in force differ from the file.
func (f *founder) differs() bool {
	f.t.Helper()
	doc, err := f.status.Status(f.t.Context(), api.StatusOptions{})
	must(f.t, err)
	return doc.Defined.Differ
}

// lastProposed returns what the data directory says of the last proposal.
func (f *founder) lastProposed() (queue.Definitions, error) {
	b, err := os.ReadFile(f.dir.File("queues.read"))
	must(f.t, err)
	hash, encoded, _ := bytes.Cut(b, []byte("\n"))
	must(f.t, queue.CheckDefinitions(encoded, string(hash)))
	return queue.DecodeDefinitions(encoded)
}

func (f *founder) down() {
	if f.isRunning {
		f.isRunning = false
		_ = f.stop(context.Background())
	}
}

func (f *founder) until(what string, done func() bool) {
	f.t.Helper()
	until(f.t, what, done)
}

// settle does what the proposer of definitions would do soon.
func (f *founder) settle() {
	f.t.Helper()
	f.until("its file is proposed", func() bool {
		return f.reloadLock.Run(f.t.Context(), f.proposals.ProposeCurrent) == nil
	})
}

func (f *founder) reload(tables string) (notes []string) {
	f.t.Helper()
	f.tables = tables
	f.write()
	done, err := f.reloader.Reconfigure(f.t.Context(), false)
	if err != nil {
		f.t.Fatal(err)
	}
	return done.Notes
}

// another changes the definitions as the reload of another member does.
func (f *founder) another(before, after string) {
	f.t.Helper()
	file := func(text string) queue.Definitions { return f.editor.File(configtest.Load(f.t, f.t.TempDir(), text)) }
	f.until("another member's change is made", func() bool {
		now, base := f.group.FSM.Definitions()
		next := f.editor.Replicated(merge.File(now, file(before), file(after)))
		encoded, hash := next.Encode()
		return f.leader.Redefine(f.t.Context(), encoded, hash, base) == nil
	})
}

// attempts returns max_attempts of the queues in force, without "default".
func (f *founder) attempts() string {
	now, _ := f.group.FSM.Definitions()
	var all []string
	for name, q := range now.Queues {
		if name != "default" {
			all = append(all, fmt.Sprint(name, "=", q.MaxAttempts))
		}
	}
	slices.Sort(all)
	return strings.Join(all, " ")
}

func (f *founder) has(when, want string) {
	f.t.Helper()
	if got := f.attempts(); got != want {
		f.t.Errorf("%s: the queues are %q, not %q", when, got, want)
	}
}

func table(name string, attempts int) string {
	return fmt.Sprintf("[queue.%s]\nmax_attempts = %d\n", name, attempts)
}

func TestNeedsLeaveDeclaredQueuesAlone(t *testing.T) {
	t.Parallel()
	const need = "[[schedule]]\nname = 's'\nat = '2077-07-07 07:07'\nqueue = 'mail'\n"
	f := newFounder(t, "", "")
	f.another("", table("mail", 9))
	if notes := f.reload(need); len(notes) > 0 || f.differs() {
		t.Errorf("it differs for a need: %q", notes)
	}
	f.has("with a need", "mail=9")
	f.until("it keeps its comparison", func() bool { // the node compares at the same time
		c := f.differences.Compare()
		return c == f.differences.Compare()
	})

	f.reload("[queue]\nmax_attempts = 5\n" + need)
	f.has("with other defaults", "mail=9")
	if now, _ := f.group.FSM.Definitions(); now.Queues["default"].MaxAttempts != 5 {
		t.Errorf("a queue without a table does not follow [queue]: %+v", now.Queues["default"])
	}
	saved, err := f.lastProposed()
	if err != nil || saved.Queues["mail"].Source == queue.Unmarked {
		t.Errorf("it has saved %+v: %v", saved, err)
	}

	// The need ends while the node is down.
	f.down()
	f.tables = ""
	f.up()
	f.has("without the need", "mail=9")
	if !f.differs() {
		t.Error("it does not say that its file lacks a declared queue")
	}
}

// cutOff is a leader that is lost with the next change, until back is set. The change arrives or not.
type cutOff struct {
	cluster.Leader
	arrives    bool
	reads      bool // it is there for reads all the time
	lost, back atomic.Bool
}

func (c *cutOff) Redefine(ctx context.Context, definitions []byte, hash, base string) error {
	if c.back.Load() {
		return c.Leader.Redefine(ctx, definitions, hash, base)
	}
	c.lost.Store(true)
	if c.arrives {
		return errors.Join(net.ErrClosed, c.Leader.Redefine(ctx, definitions, hash, base))
	}
	return net.ErrClosed
}

func (c *cutOff) ReadIndex(ctx context.Context) (uint64, error) {
	if c.lost.Load() && !c.back.Load() && !c.reads {
		return 0, net.ErrClosed
	}
	return c.Leader.ReadIndex(ctx)
}

func TestChangeWithUnknownOutcome(t *testing.T) {
	t.Parallel()
	old, changed := table("a", 1)+table("b", 1), table("a", 2)+table("b", 2)
	later := func(f *founder) { f.another(table("a", 1), table("a", 7)) }
	for name, c := range map[string]struct {
		arrives   bool
		meanwhile func(f *founder)
		want      string
	}{
		"lost":                   {false, func(*founder) {}, "a=2 b=2"},
		"lost, and a restart":    {false, func(f *founder) { f.down(); f.up() }, "a=2 b=2"},
		"lost, and a later one":  {false, later, "a=7 b=2"},
		"made, and a later one":  {true, later, "a=7 b=2"},
		"made, later, a restart": {true, func(f *founder) { later(f); f.down(); f.up() }, "a=7 b=2"},
		"made, and taken back":   {true, func(f *founder) { f.another(changed, old) }, "a=1 b=1"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFounder(t, "feature_level = 6", old) // a rise would be another change
			cut := &cutOff{Leader: f.toLeader, arrives: c.arrives}
			_ = f.reloadLock.Run(t.Context(), func(context.Context) error { f.editor.Leader = cut; return nil })
			if notes := f.reload(changed); !slices.Contains(notes, definitions.NoteUnsure) {
				t.Errorf("%q", notes)
			}

			c.meanwhile(f)
			cut.back.Store(true)
			f.until("the node settles it by itself", func() bool {
				_, err := os.Stat(f.dir.File("queues.sent"))
				return err != nil
			})
			f.has("with a majority", c.want)
			f.reload(changed)
			f.has("after another reload", c.want)
		})
	}
}

func TestStartThatFailsDefinesNothing(t *testing.T) {
	t.Parallel()
	dir := short(t)
	start := func(adminKeys, tables string) (hash string, err error) {
		n := unstarted(configtest.Load(t, dir, "[admin]\nlisten = '127.0.0.1:0'\n"+adminKeys+"\n"+tables))
		err = n.start(t.Context())
		defer func() { _ = n.stop(context.Background()) }()
		return n.group.FSM.DefinitionsHash(), err
	}
	before, err := start("", table("a", 1))
	if err != nil {
		t.Fatal(err)
	}
	// It may not have applied its log yet.
	if after, err := start("socket = 'no/such/s'", table("a", 2)); err == nil || (after != before && after != "") {
		t.Errorf("the definitions are %s, and were %s: %v", after, before, err)
	}
}

// A reload brings a removed queue back for a script that starts, and is refused. The node forgets that in a restart.
func TestNeedGivesAnEarlyQueueItsLimitsBack(t *testing.T) {
	t.Parallel()
	const need = "[[schedule]]\nname = 's'\nat = '2077-07-07 07:07'\nqueue = 'mail'\n"
	f := newFounder(t, "", table("mail", 1))
	f.reload("")
	next := configtest.Load(t, t.TempDir(), need)
	file := f.editor.File(next)
	_ = f.reloadLock.Run(t.Context(), func(ctx context.Context) error {
		defer f.proposals.Reload(next, false).OfferEarly(ctx)()
		f.proposals.CreateNamed(link.RolePHP, link.Status, fieldsOf("mail"))
		return nil
	})

	f.down()
	f.tables = need
	f.up()
	if now, _ := f.group.FSM.Definitions(); !now.Queues["mail"].Same(file.Queues["mail"]) {
		t.Errorf("%+v", now.Queues["mail"])
	}
}

func TestQueuesThatOnlyOtherFilesNeed(t *testing.T) {
	t.Parallel()
	const need = "[[schedule]]\nname = 's'\nat = '2077-07-07 07:07'\nqueue = 'mail'\n"
	t.Run("follow the defaults", func(t *testing.T) {
		t.Parallel()
		f := newFounder(t, "", "")
		f.another("", need)
		f.reload("[queue]\nmax_attempts = 5\n")
		f.has("with other defaults", "mail=5")
	})

	t.Run("are no difference after an upgrade", func(t *testing.T) {
		t.Parallel()
		f := newFounder(t, "feature_level = 6", need)
		withoutSources := func(d queue.Definitions) queue.Definitions { return d.Within(command.At(1)) }
		if err := f.editor.Edit(t.Context(), withoutSources); err != nil {
			t.Fatal(err)
		}
		f.down()
		f.nodeKeys, f.tables = "", ""
		f.up()
		f.until("nothing differs", func() bool { return !f.differs() })
	})
}

// The leader answers again at once, and has not seen the change yet.
func TestChangeThatMayStillArriveIsNotRefused(t *testing.T) {
	t.Parallel()
	f := newFounder(t, "", table("a", 1))
	cut := &cutOff{Leader: f.toLeader, reads: true}
	_ = f.reloadLock.Run(t.Context(), func(context.Context) error { f.editor.Leader = cut; return nil })
	if notes := f.reload(table("a", 2)); !slices.Contains(notes, definitions.NoteUnsure) {
		t.Errorf("%q", notes)
	}
	cut.back.Store(true)
	f.until("the node completes it", func() bool { return f.attempts() == "a=2" })
}

// fieldsOf returns the fields of a call that names a queue.
func fieldsOf(name string) link.Fields {
	frame, _ := link.Request(nil, link.Status).String(name).Frame() // it is far below the limit
	return *link.NewFields(frame[5:])                               // after the length and the op
}
