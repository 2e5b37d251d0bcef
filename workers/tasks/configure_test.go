package tasks

import (
	"testing"
	"time"

	"pogod/internal/link"
)

func TestConfigureDispatch(t *testing.T) {
	t.Parallel()
	b := newDispatchBench(t,
		TaskPool{Name: "stays", Size: 1, MaxWait: 30 * time.Second},
		TaskPool{Name: "goes", Size: 1, MaxWait: 30 * time.Second})
	script, stays, goes, idle := b.peer(), b.peer(), b.peer(), b.peer()
	first := goes.next("goes", 0, 0, "")
	script.dispatch(1, "goes", "runs")
	running := b.reply(first)
	script.dispatch(2, "goes", "waits")
	script.dispatch(3, "stays", "waits too")
	b.d.Configure([]TaskPool{
		{Name: "new", Size: 2, MaxWait: time.Second}, {Name: "stays", Size: 3, MaxWait: 30 * time.Second},
	}, 0)
	b.result(script.await(2, time.Minute), taskResult{2, link.Broke, `pool "goes" is no longer in the configuration`})
	if r := b.reply(goes.next("goes", running.number, link.Returned, "done")); r.code != 0 {
		t.Errorf("%+v", r)
	}
	b.result(script.await(1, time.Minute), taskResult{1, link.Returned, "done"})
	if r := b.reply(idle.next("goes", 0, 0, "")); r.code != 0 {
		t.Errorf("%+v", r)
	}
	if sizes := b.d.Sizes(); len(sizes) != 2 || sizes[0] != (link.PoolSize{Name: "new", Processes: 2}) ||
		sizes[1] != (link.PoolSize{Name: "stays", Processes: 3}) {
		t.Errorf("%+v", sizes)
	}
	if s := b.d.Status(); len(s) != 2 || s[1].Name != "stays" || s[1].Queued != 1 {
		t.Errorf("%+v", s)
	}
	waits := b.reply(stays.next("stays", 0, 0, ""))
	if waits.message != "waits too" {
		t.Errorf("%+v", waits)
	}
	// A shorter max_wait goes for what waits already, and a pool that has a runner waiting
	// lets it go when it is gone.
	script.dispatch(4, "stays", "behind it")
	b.d.Configure([]TaskPool{{Name: "stays", Size: 1, MaxWait: 2 * time.Second}}, 0)
	b.clock.Advance(0)
	answer := script.await(4, time.Minute)
	b.clock.Advance(2 * time.Second)
	b.result(answer, taskResult{4, link.Broke, `no process of pool "stays" was free within 2s (its max_wait)`})
	last := stays.next("stays", waits.number, link.Returned, "x")
	b.d.Configure(nil, 0)
	if r := b.reply(last); r.code != 0 {
		t.Errorf("%+v", r)
	}
}
