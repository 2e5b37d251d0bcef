package node

import (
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
	"time"

	"pogod/internal/datadir"
	"pogod/queue"
	"pogod/server/cluster"
	"pogod/server/cluster/identity"
	"pogod/server/config"
	"pogod/server/systemd"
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
	n := &node{
		cfg: cfg, log: slog.New(slog.DiscardHandler), logging: &logging{}, manager: &systemd.Notifier{},
		departure: newDeparture(), hangups: make(chan os.Signal, 1), rewatch: make(chan struct{}, 1),
		reread: func() (*config.Config, error) { return config.Load(config.Options{File: cfg.File}) },
	}
	n.current.Store(cfg)
	return n
}

func (f *founder) write() *config.Config {
	return configuration(f.t, f.home, "[admin]\nlisten = '127.0.0.1:0'\n[cluster]\nlisten = '127.0.0.1:0'\n"+
		"[node]\ndata_dir = 'data'\n"+f.nodeKeys+"\n"+f.tables)
}

func (f *founder) up() {
	f.t.Helper()
	f.node, f.isRunning = unstarted(f.write()), true
	if err := f.start(f.t.Context()); err != nil {
		f.t.Fatal(err)
	}
	f.until("it has its level", func() bool { return f.Ready() == nil && f.group.FSM.Level() == f.agreedLevel() })
	f.settle()
}

func (f *founder) down() {
	if f.isRunning {
		f.isRunning = false
		f.stop(context.Background())
	}
}

func (f *founder) until(what string, done func() bool) {
	f.t.Helper()
	for late := time.Now().Add(time.Minute); !done(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(late) {
			f.t.Fatal("not in time:", what)
		}
	}
}

// settle does what keepProposing would do soon.
func (f *founder) settle() {
	f.t.Helper()
	f.until("its file is proposed", func() bool { return f.turns.run(f.t.Context(), f.proposeCurrent) == nil })
}

func (f *founder) reload(tables string) (notes []string) {
	f.t.Helper()
	f.tables = tables
	f.write()
	done, err := f.Reconfigure(f.t.Context(), false)
	if err != nil {
		f.t.Fatal(err)
	}
	return done.Notes
}

// another changes the definitions as the reload of another member does.
func (f *founder) another(before, after string) {
	f.t.Helper()
	file := func(text string) queue.Definitions { return f.definitions(configuration(f.t, f.t.TempDir(), text)) }
	f.until("another member's change is made", func() bool {
		now, base := f.group.FSM.Definitions()
		next := f.replicated(now.Change(file(before), file(after)))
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
	for _, level := range []string{"feature_level = 1", ""} {
		t.Run(level, func(t *testing.T) {
			t.Parallel()
			f := newFounder(t, level, "")
			f.another("", table("mail", 9))
			if notes := f.reload(need); len(notes) > 0 || f.definitionsDoc().Differ {
				t.Errorf("it differs for a need: %q", notes)
			}
			f.has("with a need", "mail=9")
			f.until("it keeps its comparison", func() bool { // the node compares at the same time
				c := f.compare()
				return c == f.compare()
			})

			f.reload("[queue]\nmax_attempts = 5\n" + need)
			f.has("with other defaults", "mail=9")
			if now, _ := f.group.FSM.Definitions(); now.Queues["default"].MaxAttempts != 5 {
				t.Errorf("a queue without a table does not follow [queue]: %+v", now.Queues["default"])
			}
			saved, _, err := f.loadDefinitions(proposedFile)
			if err != nil || (saved.Queues["mail"].Origin == queue.Unmarked) != (level != "") {
				t.Errorf("it has saved %+v: %v", saved, err)
			}

			// The need ends while the node is down, and the level rises if it was held.
			f.down()
			f.nodeKeys, f.tables = "", ""
			f.up()
			f.has("without the need", "mail=9")
			if !f.definitionsDoc().Differ {
				t.Error("it does not say that its file lacks a declared queue")
			}
		})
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
			f := newFounder(t, "feature_level = 1", old)
			cut := &cutOff{Leader: f.toLeader, arrives: c.arrives}
			_ = f.turns.run(t.Context(), func(context.Context) error { f.toLeader = cut; return nil })
			if notes := f.reload(changed); !slices.Contains(notes, noteUnsure) {
				t.Errorf("%q", notes)
			}

			c.meanwhile(f)
			cut.back.Store(true)
			f.until("the node settles it by itself", func() bool {
				_, err := os.Stat(f.dir.File(sentFile))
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
		n := unstarted(configuration(t, dir, "[admin]\nlisten = '127.0.0.1:0'\n"+adminKeys+"\n"+tables))
		err = n.start(t.Context())
		defer n.stop(context.Background())
		return n.group.FSM.DefinitionsHash(), err
	}
	before, err := start("", table("a", 1))
	if err != nil {
		t.Fatal(err)
	}
	// It may not have applied its log yet.
	if after, err := start("socket = 'no/such/s'", table("a", 2)); err == nil || after != before && after != "" {
		t.Errorf("the definitions are %s, and were %s: %v", after, before, err)
	}
}

// A reload brings a removed queue back for a script that starts, and is refused. The node forgets that in a restart.
func TestNeedGivesAnEarlyQueueItsLimitsBack(t *testing.T) {
	t.Parallel()
	const need = "[[schedule]]\nname = 's'\nat = '2077-07-07 07:07'\nqueue = 'mail'\n"
	f := newFounder(t, "", table("mail", 1))
	f.reload("")
	file := f.definitions(configuration(t, t.TempDir(), need))
	_ = f.turns.run(t.Context(), func(ctx context.Context) error {
		early := f.offerEarly(ctx, file, false)
		defer early.close()
		early.create("mail")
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
		f := newFounder(t, "feature_level = 1", need)
		f.down()
		f.nodeKeys, f.tables = "", ""
		f.up()
		f.until("nothing differs", func() bool { return !f.definitionsDoc().Differ })
	})
}

// The leader answers again at once, and has not seen the change yet.
func TestChangeThatMayStillArriveIsNotRefused(t *testing.T) {
	t.Parallel()
	f := newFounder(t, "", table("a", 1))
	cut := &cutOff{Leader: f.toLeader, reads: true}
	_ = f.turns.run(t.Context(), func(context.Context) error { f.toLeader = cut; return nil })
	if notes := f.reload(table("a", 2)); !slices.Contains(notes, noteUnsure) {
		t.Errorf("%q", notes)
	}
	cut.back.Store(true)
	f.until("the node completes it", func() bool { return f.attempts() == "a=2" })
}
