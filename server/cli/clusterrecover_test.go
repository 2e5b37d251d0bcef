package cli

import (
	"log/slog"
	"path/filepath"
	"strings"
	"testing"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/datadir"
	"pogod/raftfsm"
	"pogod/server/cli/clustercmd"
	"pogod/server/cli/local"
	"pogod/server/config"
)

// What is not to be recovered is left alone.
func TestRecoverRefuses(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "none")
	code, _, errs := run(Deps{}, "cluster", "recover", "--data", dir, "--yes")
	if code != 1 || !strings.Contains(errs, "there is no node to recover") {
		t.Errorf("%d %s", code, errs)
	}
	if names := files(t, filepath.Dir(dir)); len(names) > 0 {
		t.Errorf("it made %q", names)
	}

	code, _, errs = run(Deps{}, "restore", "nowhere", "--data", dir)
	if code != 1 || !strings.Contains(errs, "no such file") {
		t.Errorf("%d %s", code, errs)
	}

	// A node alone that has all it had.
	b := filepath.Join(t.TempDir(), "b")
	whole := aBackup(t)
	if code, _, errs := run(Deps{}, "backup", "--admin", withBackup(t, whole, len(whole)), b); code != 0 {
		t.Fatal(errs)
	}
	if code, _, errs := run(Deps{}, "restore", b, "--data", dir); code != 0 {
		t.Fatal(errs)
	}

	code, _, errs = run(Deps{}, "cluster", "recover", "--data", dir, "--yes")
	if code != 1 || !strings.Contains(errs, "is a single node, and has lost nothing") {
		t.Errorf("%d %s", code, errs)
	}

	code, _, errs = run(Deps{}, "restore", b, "--data", dir)
	if code != 1 || !strings.Contains(errs, "already holds a node's data") {
		t.Errorf("%d %s", code, errs)
	}
}

// The others of a cluster that is lost are not to run again. Those that have gone on without this
// node have jobs of their own, and are.
func TestRecoverSaysWhatBecomesOfTheOthers(t *testing.T) {
	t.Parallel()
	for overtaken, want := range map[bool][]string{
		false: {"up to entry 7 of term 3", "never start them again", "pogod cluster token"},
		true:  {"up to entry 7 of term 3", "leave them and their data as they are", "pogod serve --data /d"},
	} {
		var out strings.Builder
		l := &local.Node{Config: &config.Config{}, Console: newProgram(Deps{Stdout: &out}).Console}
		err := clustercmd.PrintRecovered(l, &clustercmd.Recovery{
			Node: "a", Cluster: "c", DataDir: "/d", Index: 7, Term: 3, LeftBehind: []string{"b"}, Overtaken: overtaken,
		})
		if err != nil {
			t.Fatal(err)
		}
		for _, text := range want {
			if !strings.Contains(out.String(), text) {
				t.Errorf("overtaken %v: no %q in %s", overtaken, text, out.String())
			}
		}
		if overtaken && strings.Contains(out.String(), "never start") {
			t.Error(out.String())
		}
	}
}

// An entry of the log that nobody can apply is left out when that is asked for, and at no other time.
func TestRecoverLeavesOutWhenAsked(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "node")
	dir, err := datadir.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	group, err := raftfsm.Open(t.Context(), raftfsm.Config{
		Dir: dir, Clock: clock.System(), Log: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		t.Fatal(err)
	}
	<-group.Raft.LeaderCh()
	err = group.Raft.Apply(command.AppendEntry(nil, command.Entry{Commands: []byte{200, 0}}), 0).Error()
	if err != nil {
		t.Fatal(err)
	}
	<-group.Failed()
	_ = group.Close() // its state machine has stopped
	if err := dir.Close(); err != nil {
		t.Fatal(err)
	}

	recoverIt := func(flags ...string) (int, string) {
		code, out, errs := run(Deps{}, append([]string{"cluster", "recover", "--data", path}, flags...)...)
		return code, out + errs
	}
	code, text := recoverIt("--yes")
	if code != 1 || !strings.Contains(text, "nothing was changed") || !strings.Contains(text, "--leave-out") ||
		!strings.Contains(text, "command 200") {
		t.Errorf("%d %s", code, text)
	}
	code, text = recoverIt("--dry-run")
	if code != 0 || !strings.Contains(text, "left out: entry 3, which held: 2 bytes that cannot be read") {
		t.Errorf("%d %s", code, text)
	}
	code, text = recoverIt("--yes", "--leave-out", "--json")
	if code != 0 || !strings.Contains(text, `"left_out":[{"index":3,`) {
		t.Errorf("%d %s", code, text)
	}
}
