//go:build php

package phpext

import (
	"encoding/json"
	"log/slog"
	"strings"
	"testing"
	"time"

	"pogod/internal/link"
)

func TestSlowWorkIsLoggedOnce(t *testing.T) {
	var logged strings.Builder
	var now work
	slow := &slowLog{
		limit: time.Minute, message: "slow", current: func() work { return now },
		log: slog.New(slog.NewTextHandler(&logged, nil)),
	}

	for i, step := range []struct {
		work  work
		again time.Duration
		lines int
	}{
		{work{}, time.Minute, 0},
		{work{id: 1, age: 20 * time.Second}, 40 * time.Second, 0},
		{work{id: 1, age: time.Minute}, 0, 1},
		{work{id: 1, age: time.Hour}, time.Minute, 1},
		{work{id: 2, age: time.Minute}, 0, 2},
	} {
		now = step.work
		if again := slow.look(); again != step.again || strings.Count(logged.String(), "\n") != step.lines {
			t.Errorf("step %d: it looks again in %s, and has logged:\n%s", i, again, &logged)
		}
	}
}

func TestStackIsOnlyThatOfItsAttempt(t *testing.T) {
	n := newNode(t)
	replies := make(chan link.StackReply, 1)
	n.onFrame(func(_ *link.Conn, op link.Op, f *link.Fields) (bool, error) {
		if op != link.Reply {
			return false, nil
		}
		var reply link.StackReply
		_ = f.Int()
		err := json.Unmarshal(f.Bytes(), &reply)
		replies <- reply
		return true, err
	})
	ask := func(lease int64) link.StackReply {
		n.mu.Lock()
		_ = n.hosts[0].Send(link.Request(nil, link.AskStack).Int(1).Int(lease))
		n.mu.Unlock()
		return receive(t, "a reply", replies)
	}

	startHost(t, n, worker(t, "ways.php"), nil)
	n.push("q", "forget")
	n.push("q", "sleep")
	n.printed(t, 2, "sleeping")

	if reply := ask(1); !reply.Ended || len(reply.Frames) != 0 {
		t.Errorf("the earlier attempt has %+v", reply)
	}
	if reply := ask(2); reply.Ended {
		t.Errorf("the running attempt has %+v", reply)
	}
}
