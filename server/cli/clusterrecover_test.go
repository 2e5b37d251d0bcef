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
