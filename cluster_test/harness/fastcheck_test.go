package harness

import (
	"fmt"
	"strings"
	"testing"
)

// TestCheckerOfTheFastWay has connection 9 consume on node 0, and 8 on node 1. Its times are milliseconds.
func TestCheckerOfTheFastWay(t *testing.T) {
	t.Parallel()
	line := func(what string, at int, rest ...any) string {
		return fmt.Sprintln(append([]any{what, 1000 * at}, rest...)...)
	}
	job := func(n int) string { return fmt.Sprint("10-", n) }
	push := func(queue string, n int) string {
		return line(evPush, 1, 1, n, queue, "ack 0") + line(evPushed, 1, 1, n, 1, job(n))
	}
	// A delivery, whose lease is its time, and its ack.
	acked := func(at, conn int, queue string, n, attempts, code int) string {
		return line(EvGot, at, conn, n, queue, job(n), at, attempts, 1000*at) +
			line(EvSettle, at, conn, "ack", job(n), at, 0) + line(EvSettled, at, conn, "ack", job(n), at, code)
	}
	fault := func(kind string, node, from, to int) string {
		text := line(EvFault, from, 1, kind, node)
		if kind == FaultKill || kind == FaultLeave {
			text += line(evCut, from, node, "1 0 0")
		}
		return text + line(evHeal, to, 1)
	}

	one := push(queueAhead, 1)
	owed, again := one+acked(10, 9, queueAhead, 1, 1, codeOwed), acked(70_000, 8, queueAhead, 1, 2, codeOwed)
	batch := func(first, second int) string {
		return push(queueBatched, 1) + push(queueBatched, 2) +
			"got 3000 9 1 batched 10-1 3 1 2000\ngot 3000 9 2 batched 10-2 4 1 2000\n" +
			"settle 3000 9 ack 10-1 3 0\nsettle 3000 9 ack 10-2 4 0\n" +
			line(EvSettled, 4, "9 ack 10-1 3", first) + line(EvSettled, 4, "9 ack 10-2 4", second)
	}
	died := "lost 5000 9 batch\n" + fault(FaultKill, 0, 20, 500)
	firstAgain, secondAgain := acked(600, 8, queueBatched, 1, 2, 1), acked(700, 8, queueBatched, 2, 2, 1)

	for name, c := range map[string]struct {
		record string
		want   Kind
	}{
		"async ack":               {owed, ""},
		"lost with its node":      {owed + fault(FaultKill, 0, 20, 500) + again, ""},
		"lost with its disk":      {owed + fault(FaultDisk, 0, 20, 500) + again, ""},
		"lost with its session":   {owed + fault(FaultPause, 0, 20, 8000) + again, ""},
		"lost until the time-out": {owed + again, Repeated},
		"lost with another node":  {owed + fault(FaultKill, 2, 20, 500) + again, Repeated},
		"lost in a graceful stop": {owed + "lost 15000 9 next\n" + fault(FaultLeave, 0, 20, 500) + again, Repeated},
		"lost in a short pause":   {owed + fault(FaultPause, 0, 20, 500) + again, Repeated},
		"lost long before a kill": {owed + fault(FaultKill, 0, 20_000, 28_000) + again, Repeated},
		"back before a kill":      {owed + acked(15, 8, queueAhead, 1, 2, 1) + fault(FaultKill, 0, 20, 50), Repeated},
		"lost though a later call was accepted": {
			push(queueAhead, 2) + owed + acked(15, 9, queueAhead, 2, 1, 1) + fault(FaultKill, 0, 20, 500) + again,
			Repeated,
		},
		"not sent, and gone": {one + acked(10, 9, queueAhead, 1, 1, codeNotSent), LostJob},

		"reserved for a node that died":  {one + fault(FaultKill, 2, 20, 500) + again, ""},
		"reserved for an ended session":  {one + fault(FaultPause, 2, 20, 8000) + again, ""},
		"reserved for a node that left":  {one + fault(FaultLeave, 2, 20, 500) + again, attemptUnseen},
		"given back, and counted":        {one + again, attemptUnseen},
		"counted before a node has died": {one + again + fault(FaultKill, 2, 80_000, 90_000), attemptUnseen},

		"batch":                          {batch(1, 1), ""},
		"batch of unknown outcome":       {batch(codeLost, codeLost) + died + firstAgain + secondAgain, ""},
		"batch held by a node that died": {batch(codeNotSent, codeNotSent) + died + firstAgain + secondAgain, ""},
		"a part of that is gone":         {batch(codeNotSent, codeNotSent) + died + secondAgain, LostJob},
		"a part of a batch comes again":  {batch(1, 1) + died + firstAgain, Repeated},
	} {
		t.Run(name, func(t *testing.T) {
			var want []Kind
			if c.want != "" {
				want = []Kind{c.want}
			}
			h := newHistory(allRules)
			h.nodes, h.pushTimeout = 3, PushTimeout
			h.want(t, "dial 0 9 0 0\ndial 0 8 1 0\n"+c.record, nil, want)
		})
	}

	t.Run("a single node", func(t *testing.T) {
		heard := "dial 0 9 0 0\n" + push(queueAhead, 2) + owed + acked(15, 9, queueAhead, 2, 1, codeOwed)
		killed := line(evCut, 20, "0 1 0 0")

		newHistory(allRules).want(t, heard+killed+acked(70_000, 8, queueAhead, 2, 2, 1), nil, nil)
		newHistory(allRules).want(t, heard+killed+again, nil, []Kind{Repeated})

		withoutPower := newHistory(allRules)
		withoutPower.dying = true
		withoutPower.want(t, heard+killed+again, nil, nil)
	})

	t.Run("counts", func(t *testing.T) {
		// Lease 15 exists before the first of these starts, which proves enough only for the fifth.
		record := batch(1, 1) + "got 5000 7 3 now 10-3 15 1 0\n"
		for _, n := range []int{10, 11, 12, 13, 14, 16} {
			record += push(queueAhead, n) + acked(n, 8, queueAhead, n, 1, codeOwed)
		}
		h := newHistory(allRules)
		if err := h.read(strings.NewReader(record)); err != nil {
			t.Fatal(err)
		}
		want := fastUse{asyncAcks: 6, reservedAhead: 1, batches: 1, batched: 2}
		if r := h.check(nil); r.use != want || r.Fast.acked != 8 || r.acked != 0 {
			t.Errorf("want %+v, apart from the other jobs\n%s", want, r)
		}
	})
}
