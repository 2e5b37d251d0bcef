package raftfsm

import (
	"log/slog"
	"strings"
	"syscall"
	"testing"

	"github.com/hashicorp/raft"
)

func TestASnapshotThatIsPutOffIsNoError(t *testing.T) {
	t.Parallel()
	for err, lines := range map[error]int{raft.ErrNothingNewToSnapshot: 0, syscall.EIO: 1} {
		var out strings.Builder
		log := LibraryLog(slog.New(slog.NewTextHandler(&out, nil)), "raft", slog.LevelError)
		log.Error("failed to take snapshot", "error", err, "members", []string{"a"})
		if strings.Count(out.String(), "level=ERROR") != lines {
			t.Errorf("%v is logged as %q", err, &out)
		}
	}
}
