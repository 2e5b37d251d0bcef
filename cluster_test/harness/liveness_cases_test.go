package harness

import (
	"slices"
	"testing"
)

// TestCheckerOfLiveness shows when a cluster must accept a push, and when a job may be reserved. Connection 1
// pushes to node 0. Times are in microseconds.
func TestCheckerOfLiveness(t *testing.T) {
	t.Parallel()
	const (
		begin    = "dial 10 1 0 0\ndial 10 9 0 0\ndial 10 8 1 0\n" + pushOne + gotOne
		acked    = begin + ackOne
		fails    = "push 15000000 1 2 now ack 0\npushed 25000000 1 2 -2 -\n"
		left     = begin + "left 310 9 10-1 2\n"
		reserved = "reserved 16000000 now 10-1 1\n"
		again    = "got 17000000 8 1 now 10-1 5 2 850\n" +
			"settle 17000010 8 ack 10-1 5 0\nsettled 17000020 8 ack 10-1 5 1\n"
		startsLate = "got 21000000 9 1 now 10-1 2 1 250\n" +
			"settle 21000010 9 ack 10-1 2 0\nsettled 21000020 9 ack 10-1 2 1\n"
	)
	for _, c := range []struct {
		name, record string
		want         []Kind
	}{
		{"all are up", acked + fails, []Kind{stalled}},
		{"two are up", acked + "fault 1000 1 kill 2\n" + fails, []Kind{stalled}},
		{"one of two needs the file", acked + "fault 1000 1 kill 2\nfault 1000 2 stream 1\n" + fails, []Kind{stalled}},
		{"one is up", acked + "fault 1000 1 kill 2\nfault 1000 2 pause 1\n" + fails, nil},
		{"two are up, not for long", acked + "fault 1000 1 kill 2\nfault 1000 2 kill 1\nheal 6000000 2\n" + fails, nil},
		{"two are up, and one is deaf", acked + "fault 1000 1 kill 2\nfault 1000 2 oneway 0>1\n" + fails, nil},
		{"the push went to the minority", acked + "fault 1000 1 alone 0>1,1>0,0>2,2>0\n" + fails, nil},
		{"the third disk is slow", acked + "fault 1000 1 slow 2\n" + fails, []Kind{stalled}},
		{"the third is starved", acked + "fault 1000 1 starve 2\n" + fails, []Kind{stalled, heldUp}},
		{"the third has just stalled", acked + "fault 9000000 1 stall 2\n" + fails, []Kind{stalled}},
		{"its own link is slow", acked + "fault 1000 1 link 0\n" + fails, nil},
		{"two disks stall", acked + "fault 1000 1 stall 2\nfault 1000 2 stall 1\n" + fails, nil},
		{"a job waits beside a slow node", pushOne + "fault 1000 1 throttle 2\n" + startsLate, []Kind{idle}},
		{"a job waits for a majority", pushOne + "fault 1000 1 kill 2\nfault 1000 2 stall 1\n" + startsLate, nil},
		{"nobody pushed", acked + "fault 25000000 1 kill 2\n", nil},
		{
			"another push was accepted", "dial 10 1 0 0\npush 100 1 1 now ack 0\npushed 6000000 1 1 1 10-1\n" +
				"got 6000010 9 1 now 10-1 2 1 250\n" + ackOne + fails, nil,
		},

		{"reserved after its attempt", left + reserved + again, []Kind{stranded}},
		{"reserved while it is given back", left + reserved + "abandoned 16000010 9 10-1 2\n" + again, nil},
		{"reserved after it was given back", left + "abandoned 320 9 10-1 2\n" + reserved + again, []Kind{stranded}},
		{
			"offered, and delivered much later",
			left + "reserved 11000000 now 10-1 2\n" + again,
			[]Kind{stranded},
		},
		{"reserved and never started", acked + "reserved 16000000 schedule/a 10-7 1\n", []Kind{stranded}},
		{
			"reserved while its handler works",
			begin + reserved + "settle 16000010 9 ack 10-1 2 0\nsettled 16000020 9 ack 10-1 2 1\n", nil,
		},
		{
			"reserved just after its attempt",
			begin + "settle 5000000 9 ack 10-1 2 0\nsettled 15000000 9 ack 10-1 2 5\n" + reserved + again, nil,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			h := newHistory(QueueRules)
			h.nodes, h.pushTimeout = 3, PushTimeout
			h.want(t, c.record, nil, c.want)
		})
	}
}

// TestCheckerOfReloads shows which change belongs in which row.
func TestCheckerOfReloads(t *testing.T) {
	t.Parallel()
	was := ReloadState{Failed: 5, Paused: true, Declared: 777}
	for is, want := range map[ReloadState][]Kind{
		was:                nil,
		{1, true, 777}:     {refusedChanged},
		{5, false, 777}:    {refusedChanged},
		{5, true, 1 << 20}: {needChanged},
		{1, true, 0}:       {refusedChanged, needChanged},
	} {
		var got []Kind
		for _, v := range is.Since(was) {
			got = append(got, v.Kind)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%+v: found %q, want %q", is, got, want)
		}
	}
}
