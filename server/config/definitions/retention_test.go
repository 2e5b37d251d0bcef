package definitions

import (
	"context"
	"math"
	"testing"
	"time"

	"pogod/queue"
	"pogod/server/config"
	"pogod/server/config/configtest"
)

type kept struct {
	jobs, bytes uint64
	age         time.Duration
}

func keptBy(d queue.Definition) kept {
	return kept{d.MaxCompleted, d.MaxCompletedBytes, d.RetainCompleted}
}

// catchingUp is a leader whose level a member learns when it asks for the read index.
type catchingUp struct {
	*group
	to uint64
}

func (c catchingUp) ReadIndex(ctx context.Context) (uint64, error) {
	c.level = c.to
	return c.group.ReadIndex(ctx)
}

func TestTheRetentionChangesOnceAtTheRiseToLevel7(t *testing.T) {
	t.Parallel()
	const week = 7 * 24 * time.Hour
	usual := kept{25_000, 32 << 20, week}
	for keys, want := range map[string]struct{ before, after kept }{
		"":                              {kept{1000, 0, 0}, usual},
		"retain_completed = '1s'":       {kept{1000, 0, 0}, kept{25_000, 32 << 20, time.Second}},
		"max_completed = 25_000":        {kept{25_000, 0, 0}, usual},
		"max_completed_bytes = 0":       {kept{1000, 0, 0}, kept{25_000, math.MaxInt64, week}},
		"max_completed_bytes = '32MiB'": {kept{1000, 32 << 20, week}, usual},
	} {
		text := "[queue]\n" + keys + "\n[queue.mail]\n[notices]\nwebhook_url = 'https://example.org/hook'\n"
		g := newGroup(queue.Definitions{})
		has := func(when string, want kept, changes int) {
			t.Helper()
			if all := g.inForce; keptBy(all.Default) != want || keptBy(all.Queues["mail"]) != want || g.changes != changes {
				t.Errorf("%q %s: %d changes, %+v", keys, when, g.changes, all)
			}
		}
		g.level = 6
		editor := &Editor{State: g}
		g.inForce = editor.File(configtest.Load(t, t.TempDir(), text))
		members := []*member{join(t, g, text), join(t, g, text)}
		has("at level 6", want.before, 0)

		g.level = 7
		for _, m := range members {
			must(t, m.ProposeCurrent(t.Context()))
			has("after the rise", want.after, 1)
		}
		if got := keptBy(g.inForce.Queues[config.NoticeQueue]); got != (kept{config.KeptNotices, math.MaxInt64, 0}) {
			t.Errorf("%q: the notices have %+v", keys, got)
		}

		g.level = 6
		members[0].start(text)
		members[0].cfg.Editor.Leader = catchingUp{g, 7}
		must(t, members[0].ProposeCurrent(t.Context()))
		has("after the start of a node that lags", want.after, 1)

		g.level = 1
		g.inForce, g.changes = editor.File(members[0].current), 0
		g.level = 7
		join(t, g, text)
		has("in a new cluster", want.after, 1)
	}
}
