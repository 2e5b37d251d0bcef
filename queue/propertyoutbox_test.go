package queue_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"pogod/internal/command"
	"pogod/queue"
)

// The pushes of rows meet all that can happen to a queue more often than in TestStateAgreesWithModel.
func TestOutboxesAgreeWithModel(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	rapid.Check(t, func(rt *rapid.T) {
		p := newPair(rt, dir, rapid.Uint64Range(3, command.MaxLevel()).Draw(rt, "level"))
		defer p.close()
		p.names = []string{"a", "a", "a", "a", "b", "b", "made", "a b"}
		p.redefine(rt)

		actions := map[string]func(*rapid.T){
			"": p.compare, "rows": p.pushRows, "rows2": p.pushRows, "rows3": p.pushRows, "crowd": p.crowdOfRows,
			"outbox": p.tendOutbox, "outbox2": p.tendOutbox, "lease": p.contendForOutbox,
			"stall": p.stallPusher, "rise": p.riseToLastLevel,
			"with": p.pushWith, "reserve": p.reserve, "settle": p.settle, "clear": p.clear, "remove": p.remove,
			"define": p.redefine, "tick": p.tick, "set": p.setTime, "restart": p.restart,
		}
		for range 2 {
			rt.Repeat(actions)
		}
		p.drain()
	})
}

// One name begins with another. The last one is refused.
var someOutboxes = []string{
	"o", "o", "o", "o", "o", "oo", "oo", "é\x00", strings.Repeat("n", 256), strings.Repeat("n", 257),
}

func someRowKey(intN func(int) int) string {
	if intN(15) == 14 {
		return oneOf(intN, "", strings.Repeat("k", 256), strings.Repeat("k", 257))
	}
	return fmt.Sprint("row ", intN(25))
}

// pushRows pushes a few rows, mostly in the present round. Some have been pushed before, with other contents.
func (p *pair) pushRows(t *rapid.T) {
	intN, now := drawer(t), p.model.outboxes.round
	outbox, round := oneOf(intN, someOutboxes...), oneOf(intN, now, now, now, now, now, now-1, now-2, now+1, 0)
	last := ""
	for range 1 + intN(4) {
		c := &command.Command{
			Op: command.Push, Queue: p.name(t), Payload: []byte(oneOf(intN, "", "x", "a payload of some length")),
			Delay: oneOf[uint64](intN, 0, 0, 50),
		}
		if intN(2) == 1 {
			with := *c
			withOptions(&with, intN)
			c.Options, c.Origin = with.Options, with.Origin
		}
		if intN(2) == 1 {
			inGroups(c, intN)
		}

		c.Outbox, c.Number = outbox, round
		c.Key, c.After = someRowKey(intN), oneOf(intN, "", "", last, last, someRowKey(intN))
		p.apply(c)
		last = c.Key
	}
}

// stallPusher lets a pusher read rows, and push them some rounds later. Meanwhile others push some of them, also under
// another name, and time is set to about where rounds are no longer remembered.
func (p *pair) stallPusher(t *rapid.T) {
	intN, readIn := drawer(t), p.model.outboxes.round
	push := func(key, after string, round uint64) {
		p.apply(&command.Command{
			Op: command.Push, Queue: "a", Outbox: oneOf(intN, "o", "oo"), Key: key, After: after, Number: round,
		})
	}

	keys := []string{someRowKey(intN), someRowKey(intN), someRowKey(intN)}
	for range 1 + intN(3) {
		push(oneOf(intN, keys[0], keys[1], "of another table"), "", p.model.outboxes.round)
		for _, outbox := range []string{"o", "oo"} {
			p.apply(&command.Command{Op: command.ForgetReceipts, Outbox: outbox, To: math.MaxUint64})
		}
		p.setTimeBy(oneOf[int64](intN, 0, 0, 1, modelRemembered-1, modelRemembered, -modelRemembered))
	}

	last := ""
	for _, key := range keys {
		push(key, last, readIn)
		last = key
	}
}

func (p *pair) riseToLastLevel(*rapid.T) {
	p.m.Level = command.MaxLevel()
	p.m.Apply(&command.Command{Op: command.Count}) // the first command of a level begins its indexes
	p.model.rise()
}

// crowdOfRows leaves more receipts than one command forgets. They share a unique key, so that there are few jobs.
func (p *pair) crowdOfRows(t *rapid.T) {
	if p.bursts > 0 || rapid.IntRange(0, 20).Draw(t, "crowds are rare") != 11 {
		t.Skip("none")
	}
	p.bursts++

	options := (&command.Options{UniqueKey: "crowd"}).Encode()
	for i := range rapid.IntRange(999, 1002).Draw(t, "rows") {
		p.apply(&command.Command{
			Op: command.Push, Queue: "a", Options: options,
			Outbox: "o", Key: fmt.Sprint("crowd ", i), Number: p.model.outboxes.round,
		})
	}
}

// tendOutbox does what a sweeper or an operator does.
func (p *pair) tendOutbox(t *rapid.T) {
	intN := drawer(t)
	c := &command.Command{Outbox: oneOf(intN, someOutboxes...)}
	c.Op = oneOf(intN, command.ForgetReceipts, command.ForgetReceipts, command.SweepOutbox, command.RemoveOutbox)

	switch c.Op {
	case command.SweepOutbox:
		report := queue.OutboxReport{Waiting: uint64(intN(3)), Refusal: oneOf(intN, "", "full")}
		c.Worker = oneOf(intN, "v", "v", "w", "w", "", strings.Repeat("w", 257))
		c.Payload = oneOf(intN, report.Encode(), report.Encode(), make([]byte, modelLongestReport+1))
	case command.ForgetReceipts:
		c.To = oneOf(intN, math.MaxUint64, p.m.Counter, 0)
		if old := p.oldReceipts(c.Outbox, 0); len(old) > 0 && intN(3) > 0 {
			c.To = oneOf(intN, old...).Place
		}
	}

	for range 1 + intN(2) { // its answer may be lost
		p.apply(c)
	}
}

// contendForOutbox lets two sweepers ask for an outbox, while time is set to about the ends of a lease.
func (p *pair) contendForOutbox(t *rapid.T) {
	intN := drawer(t)
	for range 3 {
		p.apply(&command.Command{Op: command.SweepOutbox, Outbox: "o", Worker: oneOf(intN, "v", "w")})
		p.setTimeBy(oneOf[int64](intN, 0, 1, 4999, 5000, 60_000, -1, -4999, -5000))
	}
}

func (p *pair) oldReceipts(outbox string, age int64) []queue.Receipt {
	old, err := queue.Outboxes{Tx: p.m.Tx()}.OldReceipts(outbox, p.m.Now, time.Duration(age)*time.Millisecond)
	p.m.OK(err)
	return old
}

func (p *pair) compareOutboxes() {
	store, model := queue.Outboxes{Tx: p.m.Tx()}, &p.model.outboxes
	round, err := store.Round()
	p.m.OK(err)
	all, err := store.All()
	p.m.OK(err)
	if round != model.round || len(all) != len(model.boxes) {
		p.Fatalf("%d outboxes in round %d, want %d in round %d", len(all), round, len(model.boxes), model.round)
	}

	for _, box := range all {
		w, report := model.find(box.Name), box.Report()
		if w == nil {
			p.Fatalf("outbox %q exists", box.Name)
			return
		}

		got := modelOutbox{box.Name, box.Sweeper, string(report.Encode()), box.CreatedAt, box.PushedAt, box.SweptAt}
		kept := uint64(len(model.receiptsOf(box.Name)))
		if got != *w || box.Receipts != kept || box.IsLeased(p.m.Now) != w.isLeased(p.m.Now) {
			p.Fatalf("at %d an outbox is %+v, want %+v with %d receipts", p.m.Now, box, *w, kept)
		}
		for _, age := range []int64{0, 1, 3000} {
			p.compareReceipts(box.Name, age)
		}
	}
}

func (p *pair) compareReceipts(outbox string, age int64) {
	got, want := p.oldReceipts(outbox, age), p.model.outboxes.old(outbox, p.m.Now, age)
	if len(got) != len(want) {
		p.Fatalf("%q has %d receipts of %d ms, want %d", outbox, len(got), age, len(want))
	}
	for i, w := range want {
		if r := got[i]; r.Key != w.key || r.At != w.at || r.Place < w.first || r.Place > w.last {
			p.Fatalf("receipt %d of %q is %+v, want %+v", i, outbox, r, w)
		}
	}
}
