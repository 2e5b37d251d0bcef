package functions

import (
	"fmt"
	"testing"

	"pogod/internal/command"
	"pogod/internal/link"
)

func postponing(delivery string, ms int64, hold string) link.Builder {
	return request(link.Postpone, "q").String(delivery).Int(ms).String(hold)
}

func TestPostpone(t *testing.T) {
	t.Parallel()
	b := newBench(t, true)
	if code, _ := b.call(postponing("1-2:3", 0, "node")); code != link.BadArgument || b.queue.last() != "" {
		t.Errorf("an unknown hold: %d, called %q", code, b.queue.last())
	}
	if code, _ := b.call(postponing("", 0, "")); code != 5 || b.queue.last() != "" {
		t.Errorf("no delivery: %d, called %q", code, b.queue.last())
	}
	for _, ms := range []int64{-1, maxDelay.Milliseconds() + 1, 1<<63 - 1} {
		b.refuses(fmt.Sprint("postponed for ", ms), postponing("1-2:3", ms, ""))
		b.refuses(fmt.Sprint("paused for ", ms), request(link.Pause, "q").Int(ms))
		b.refuses(fmt.Sprint("a name paused for ", ms), request(link.Pause, "q").Int(ms).String("Mail"))
	}

	for name, holds := range map[string]command.Holds{
		"": command.HoldsNothing, "group": command.HoldsGroup, "queue": command.HoldsQueue,
	} {
		for _, o := range outcomes {
			b.queue.err = o.err
			code, _ := b.call(postponing("1-2:3", 1500, name))
			if code != o.code || b.queue.last() != fmt.Sprint("postpone q 1-2:3 1.5s ", holds) {
				t.Errorf("hold %q with %v: %d, called %q", name, o.err, code, b.queue.last())
			}
		}
	}
}

func TestPauseWithAndWithoutTime(t *testing.T) {
	t.Parallel()
	b := newBench(t, true)
	for want, f := range map[string]link.Builder{
		"pause old":        request(link.Pause, "old"),
		"pause q":          request(link.Pause, "q").Int(0),
		"pause q for 1.5s": request(link.Pause, "q").Int(1500),

		"pause Mail of q for 0s":   request(link.Pause, "q").Int(0).String("Mail"),
		"pause Mail of q for 1.5s": request(link.Pause, "q").Int(1500).String("Mail"),
		"resume Mail of q":         request(link.Resume, "q").String("Mail"),
	} {
		if _, body := b.call(f); body != `{"ok":true,"count":1,"code":1}` || b.queue.last() != want {
			t.Errorf("%s, called %q, want %q", body, b.queue.last(), want)
		}
	}
}
