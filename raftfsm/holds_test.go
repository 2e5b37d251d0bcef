package raftfsm

import (
	"log/slog"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
)

func TestTheLogIsKeptWhileAReceiverCatchesUp(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		sent []uint64 // up to which of 1000 entries, with two thirds of heldFor after each
		held bool
	}{
		"a pipeline is open": {nil, true},
		"it gains for long":  {[]uint64{100, 300, 500, 700, 900}, true},
		"it hardly gains":    {[]uint64{100, 101, 102}, false},
		"it has caught up":   {[]uint64{1001}, false},
	} {
		clk := clock.NewFake(time.UnixMilli(0))
		s := newStreams(clk, slog.New(slog.DiscardHandler))
		file := &stream{peer: "m", sending: true}
		s.begin(file)
		s.end(file, nil)

		_, own := raft.NewInmemTransport("leader")
		_, other := raft.NewInmemTransport("m")
		own.Connect("m", other)
		p, err := streamed{own, s, func() uint64 { return 1000 }}.AppendEntriesPipeline("m", "m")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = p.Close() })

		for _, last := range c.sent {
			args := &raft.AppendEntriesRequest{PrevLogEntry: last - 1, Entries: []*raft.Log{{Index: last}}}
			if _, err := p.AppendEntries(args, &raft.AppendEntriesResponse{}); err != nil {
				t.Fatal(err)
			}
			clk.Advance(heldFor * 2 / 3)
		}
		if s.holding() != c.held {
			t.Errorf("%s: the log is kept: %t", name, !c.held)
		}
	}
}

func TestTheLogIsNotKeptForAMemberThatMakesNoUseOfTheFile(t *testing.T) {
	t.Parallel()
	s := newStreams(clock.NewFake(time.UnixMilli(0)), slog.New(slog.DiscardHandler))
	for _, c := range []struct {
		name   string
		before func()
		held   bool
	}{
		{"it fetches the file", func() {}, true},
		{"it fetches it again", func() {}, false},
		{"it has taken entries since", func() { s.follows("m", 0) }, true},
		{"it refuses raft's file", func() { s.follows("m", 0); s.took("m", false) }, false},
		{"it accepts raft's file", func() { s.took("m", true) }, true},
	} {
		file := &stream{peer: "m", sending: true}
		s.begin(file)
		c.before()
		s.end(file, nil)
		if s.holding() != c.held {
			t.Errorf("%s: the log is kept: %t", c.name, !c.held)
		}
	}
}
