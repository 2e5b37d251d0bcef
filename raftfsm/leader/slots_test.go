package leader

import (
	"reflect"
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
