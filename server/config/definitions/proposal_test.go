package definitions

import (
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/server/config/configtest"
	"pogod/server/config/definitions/merge"
)

func TestAFirstProposalAfterTheLevelHasRisenBringsWhatWasHeldBack(t *testing.T) {
	t.Parallel()
	cfg := configtest.Load(t, t.TempDir(), `
		[queue]
		group_concurrency = 1
		retain_completed = "1h"
		[queue.api]
		rate = "10/s"
		[queue.theirs]
		rate = "10/s"`)
	file := Of(cfg)
	theirs := queue.Definition{MaxAttempts: 7, Limits: queue.Limits{Concurrency: 3}, Source: queue.FromTable}

	for _, foundedAt := range []uint64{1, command.Floor} {
		now := fileAt(cfg, foundedAt)
		now.Queues["theirs"] = theirs
		next := merge.File(now, beforeFirst(now, file, cfg), file)
		for name, want := range map[string]queue.Definition{
			"api": file.Queues["api"], "default": file.Queues["default"], "theirs": theirs,
		} {
			if got := next.Queues[name]; !got.Same(want) {
				t.Errorf("from level %d, %s has %+v, not %+v", foundedAt, name, got, want)
			}
		}
		if !next.Default.Same(file.Default) {
			t.Errorf("from level %d, the default has %+v", foundedAt, next.Default)
		}
	}
}
