package copies

import (
	"context"
	"errors"
	"fmt"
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
	"pogod/raftfsm"
	"pogod/server/cluster/identity"
)

var quiet = slog.New(slog.DiscardHandler)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func openDir(t *testing.T, path string) *datadir.Dir {
	t.Helper()
	dir, err := datadir.Open(path)
	must(t, err)
	t.Cleanup(func() { _ = dir.Close() }) // it may be closed already
	return dir
}

// lead opens a group of one, and commits an entry in a new term. The caller closes the group.
func lead(t *testing.T, dir *datadir.Dir) *raftfsm.Group {
	t.Helper()
	return leadAt(t, dir, command.MaxLevel())
}

func leadAt(t *testing.T, dir *datadir.Dir, level uint64) *raftfsm.Group {
	t.Helper()
	g, err := raftfsm.Open(t.Context(), raftfsm.Config{Dir: dir, Clock: clock.System(), Log: quiet, LogBytes: 64 << 10})
	must(t, err)
	for g.Raft.State() != raft.Leader {
		select {
		case <-g.Raft.LeaderCh():
		case <-time.After(time.Minute):
			t.Fatal("the node does not lead")
		}
	}

	raise, err := (&command.Command{Op: command.SetLevel, Number: level}).Append(nil)
	must(t, err)
	must(t, g.Raft.Apply(command.AppendEntry(nil, command.Entry{Commands: raise}), 0).Error())
	return g
}

// leave gives the keeper a copy of a stopped node's directory, as a worker node leaves it.
func leave(t *testing.T, k *Keeper, name string, from *datadir.Dir) string {
	t.Helper()
	path := k.dir.File("left-" + name)
	must(t, os.CopyFS(path, os.DirFS(from.Path)))
	belong(t, path, ours)
	return path
}

const ours = "0123456789abcdef"

func belong(t *testing.T, path, cluster string) {
	t.Helper()
	must(t, os.MkdirAll(filepath.Join(path, "cluster"), 0o700))
	doc := fmt.Appendf(nil, `{"id":%q,"keyless":true}`, cluster)
	must(t, os.WriteFile(filepath.Join(path, "cluster", "cluster.json"), doc, 0o600))
}

// leaveForeign leaves a copy with a history of its own.
func leaveForeign(t *testing.T, k *Keeper, name string) string {
	t.Helper()
	dir := openDir(t, t.TempDir())
	must(t, lead(t, dir).Close())
	return leave(t, k, name, dir)
}

func TestOnlyAProvedCopyIsDeleted(t *testing.T) {
	t.Parallel()
	k, cluster := New(openDir(t, t.TempDir()), quiet), openDir(t, t.TempDir())
	must(t, lead(t, cluster).Close())
	leave(t, k, "proved", cluster)
	damaged := leave(t, k, "damaged", cluster)
	must(t, os.RemoveAll(filepath.Join(damaged, "log")))
	foreign := leaveForeign(t, k, "foreign")
	must(t, os.MkdirAll(k.dir.File(deletingFile+"/log"), 0o700)) // as after a crash

	if note, _ := k.Note(); note != "" {
		t.Error("before they are judged:", note)
	}
	g := lead(t, cluster)
	k.Run(t.Context(), Node{g.FSM.Applied, func() bool { return true }, g.Proof.Judge})
	must(t, g.Close())

	if got := identity.Copies(k.dir); !slices.Equal(got, []string{damaged, foreign}) {
		t.Error("it keeps", got)
	}
	if _, err := os.Stat(k.dir.File(deletingFile)); !errors.Is(err, os.ErrNotExist) {
		t.Error("half a copy stays:", err)
	}
	note, advice := k.Note()
	if !strings.Contains(note, damaged+" and "+foreign) || !strings.Contains(advice, "recover --data") {
		t.Error(note)
	}
	if note, _ := New(k.dir, quiet).Note(); !strings.Contains(note, foreign) {
		t.Error("after a restart:", note)
	}
}

func TestAStopBeforeCatchingUpJudgesNothing(t *testing.T) {
	t.Parallel()
	k := New(openDir(t, t.TempDir()), quiet)
	path := leaveForeign(t, k, "a")
	g, err := raftfsm.Open(t.Context(), raftfsm.Config{
		Dir: k.dir, Clock: clock.System(), Log: quiet, Joins: true, LogBytes: 64 << 10,
	})
	must(t, err)

	stopped, stop := context.WithCancel(t.Context())
	stop()
	k.Run(stopped, Node{g.FSM.Applied, func() bool { return false }, g.Proof.Judge})
	must(t, g.Close())
	if len(identity.Copies(k.dir)) != 1 || isKept(path) {
		t.Error("the copy is gone, or will never be proved")
	}
}

func TestRoomIsMadeOnlyOnProof(t *testing.T) {
	t.Parallel()
	k, cluster := New(openDir(t, t.TempDir()), quiet), openDir(t, t.TempDir())
	leave(t, k, "0-empty", cluster)
	must(t, lead(t, cluster).Close())
	leave(t, k, "1-older", cluster)
	must(t, lead(t, cluster).Close())
	leave(t, k, "2-equal", cluster)
	want := []string{leave(t, k, "3-newest", cluster)}
	for i := range MaxKept {
		want = append(want, leaveForeign(t, k, fmt.Sprint("foreign-", i)))
	}

	k.MakeRoom()
	if got := identity.Copies(k.dir); !slices.Equal(got, want) {
		t.Fatal("it keeps", got)
	}
	if err := k.CheckRoom(); err == nil || !strings.Contains(err.Error(), "move or delete one of "+want[0]) {
		t.Error(err)
	}
	must(t, os.RemoveAll(want[1]))
	must(t, k.CheckRoom())
}

const withoutMarks = 2

func TestOnlyTheNewestUnprovedCopyIsKept(t *testing.T) {
	t.Parallel()
	k, cluster := New(openDir(t, t.TempDir()), quiet), openDir(t, t.TempDir())
	belong(t, k.dir.Path, ours)
	must(t, leadAt(t, cluster, withoutMarks).Close())
	contradicted := leaveForeign(t, k, "0-contradicted")
	other := leave(t, k, "1-other", cluster)
	belong(t, other, "fedcba9876543210")

	// A copy of a later state judges as a node does whose leader has trimmed its log.
	for i := range MaxKept + 2 {
		newest := leave(t, k, fmt.Sprint("unproved-", i), cluster)
		must(t, leadAt(t, cluster, withoutMarks).Close())
		later, err := raftfsm.ReadCopy(cluster)
		must(t, err)
		judge := func(_ context.Context, c *raftfsm.Copy) (raftfsm.Verdict, error) { return later.Judge(c), nil }
		New(k.dir, quiet).Run(t.Context(), Node{later.Index, func() bool { return true }, judge})

		if got := identity.Copies(k.dir); !slices.Equal(got, []string{contradicted, other, newest}) {
			t.Fatal("it keeps", got)
		}
	}
}

func TestRoomIsMadeWithoutMarks(t *testing.T) {
	t.Parallel()
	k, cluster := New(openDir(t, t.TempDir()), quiet), openDir(t, t.TempDir())
	var all []string
	for i := range MaxKept + 1 {
		must(t, leadAt(t, cluster, withoutMarks).Close())
		all = append(all, leave(t, k, fmt.Sprint(i), cluster))
	}

	k.MakeRoom()
	if got := identity.Copies(k.dir); !slices.Equal(got, slices.Delete(all, MaxKept-1, MaxKept)) {
		t.Error("it keeps", got)
	}
}

func TestACopyWhoseStateDifferedIsKept(t *testing.T) {
	t.Parallel()
	k, cluster := New(openDir(t, t.TempDir()), quiet), openDir(t, t.TempDir())
	g := lead(t, cluster)
	result := fmt.Appendf(nil, `{"entry":2,"members":[{"id":%q,"verdict":"undecided","entry":2}]}`, cluster.NodeID())
	compared, err := (&command.Command{Op: command.Compared, Payload: result}).Append(nil)
	must(t, err)
	must(t, g.Raft.Apply(command.AppendEntry(nil, command.Entry{Commands: compared}), 0).Error())
	must(t, g.Close())
	path := leave(t, k, "odd", cluster)

	g = lead(t, cluster)
	k.Run(t.Context(), Node{g.FSM.Applied, func() bool { return true }, g.Proof.Judge})
	must(t, g.Close())
	if got := identity.Copies(k.dir); !slices.Equal(got, []string{path}) {
		t.Error("it keeps", got)
	}
}
