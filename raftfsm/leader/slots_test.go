package leader

import (
	"fmt"
	"reflect"
	"sync"
	"testing"
	"time"

	"pogod/cron"
	"pogod/internal/command"
)

// A schedule fires when it is due, and a free process gets the job in the same entry.
func TestASlotIsFiredWithItsReservation(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.credits(1, "q")
	due := cron.Due{
		ID: "a", Number: 40, Planned: true, Slot: begin + 8000,
		Definition: cron.Definition{Cron: "* * * * *", Queue: "q"},
	}
	b.state.set(func() { b.state.slots = []cron.Due{due} })
	b.quiet("it is not due")
	b.clock.Advance(8 * time.Second)
	e := b.entry()
	// the next full minute
	want := command.Command{Op: command.Fire, Number: 40, From: begin + 8000, To: begin + 48_000}
	if len(e.commands) != 2 || !reflect.DeepEqual(e.commands[0], want) || e.reserves()["p/q"] != 1 {
		t.Fatalf("%+v", e.commands)
	}
	if e.time != begin+8000 {
		t.Errorf("it was fired at %d", e.time-begin)
	}
	b.state.set(func() { b.state.slots = nil })
	b.answers(e, command.Result{Code: command.Accepted}, command.Result{Code: command.Accepted, Count: 1})
	b.quiet("it was fired")
}

// schedules gives the state real schedules, defined when the fake clock begins.
func (b *bench) schedules(all map[string]cron.Definition) {
	b.t.Helper()
	encoded := map[string]string{}
	for id, d := range all {
		encoded[id] = d.Encode()
	}
	s := cron.NewState()
	if err := s.Define(&cron.Env{Now: begin, Counter: new(uint64)}, encoded); err != nil {
		b.t.Fatal(err)
	}
	b.state.set(func() { b.state.cron = s })
}

// There are more of them than one plan looks at.
func TestWhatTheLeaderCannotComputeIsSetAside(t *testing.T) {
	t.Parallel()
	all := map[string]cron.Definition{"syntax": {Cron: "@fortnightly"}, "works": {Cron: "* * * * *"}}
	for i := range cron.MaxDue {
		all[fmt.Sprint(i)] = cron.Definition{Cron: "* * * * *", Timezone: "America/Newtown"}
	}
	b := newBench(t)
	b.schedules(all)
	b.lead()

	e := b.entry()
	if len(e.commands) != 1 || e.commands[0].To != begin+48_000 {
		t.Fatalf("%d commands, the first is %+v", len(e.commands), e.commands[0])
	}
	b.state.set(func() { _, _ = b.state.cron.Apply(&cron.Env{Now: begin}, &e.commands[0]) })
	b.apply(e)
	b.until("only the schedule that works is waited for", func() bool { return b.state.NextSlot() == begin+48_000 })
	b.quiet("nothing is due")
}

// Time has leapt a year ahead, and is set back while the leader plans the slots of that year.
func TestAPlanFromBeforeAResetIsDropped(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	b.schedules(map[string]cron.Definition{"a": {Cron: "@daily", Queue: "q", CatchUp: cron.CatchUpNone}})
	b.state.set(func() { b.state.now = begin + year.Milliseconds() })
	b.cfg.CheckSpace = sync.OnceValue(func() error { // it is called while the leader plans
		_, wait, err := b.proposeReset()
		if err != nil {
			t.Error(err)
			return nil
		}
		go func() { _, _ = wait() }() // ended by the entry's outcome
		return nil
	})
	b.lead()

	if reset := b.entry(); !reset.has(command.SetTime) {
		t.Fatalf("%+v", reset.commands)
	}
	for _, c := range b.entry().commands {
		if ahead := time.Duration(c.To-begin) * time.Millisecond; ahead > 24*time.Hour {
			t.Errorf("the next slot of a daily schedule is in %s", ahead)
		}
	}
}
