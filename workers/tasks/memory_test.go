package tasks

import (
	"strings"
	"testing"

	"pogod/internal/link"
)

func TestAllTasksShareOneMemory(t *testing.T) {
	t.Parallel()
	b := newDispatchBench(t)
	b.d.cfg.Memory = func() int64 { return 2 << 20 }
	first, second, runner := b.peer(), b.peer(), b.peer()
	mib := strings.Repeat("x", 1<<20)
	var r taskReply
	run := func(result string) {
		r = b.reply(runner.next("default", r.number, link.Returned, result))
	}
	for h := range int64(3) {
		first.dispatch(h, "default", "")
		b.reply(first.await(-1, 0))
		second.dispatch(h, "default", "")
		b.reply(second.await(-1, 0))
	}

	for _, result := range []string{"", mib[:1<<20-100], mib[:1<<20-100], mib, "small", "small"} {
		run(result)
	}
	const why = "the tasks and results that this node's scripts have not awaited take over 2 MiB: await them sooner"
	b.result(first.await(1, 0), taskResult{1, link.Broke, why})

	first.dispatch(3, "default", mib)
	b.result(first.await(3, 0), taskResult{3, link.Broke, `pool "default" is full: the tasks of this node take all of their 2 MiB`})
	b.result(second.await(1, 0), taskResult{1, link.Returned, "small"})

	b.d.mu.Lock()
	defer b.d.mu.Unlock()
	for _, caller := range b.d.callers {
		b.d.abandonLocked(caller, "")
	}
	b.d.stops = nil
	if b.d.kept != 0 {
		t.Errorf("%d bytes stay counted", b.d.kept)
	}
}
