package notices

import (
	"fmt"
	"strings"
	"testing"

	"pogod/server/api"
)

func TestTheTroubleOfAnOutbox(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.outboxes = []api.Outbox{{
		Name: "mysql/shop", Waiting: 12, Refused: 1, Refusal: "<!here>\nno queue", OldestAge: new(65.0),
		SweptAgo: new(1.0), Problem: "rows pile up", Advice: "mend it", Suspect: true,
	}}
	o := &w.outboxes[0]
	w.hears(minute)

	o.Trouble = api.PiledUp
	begun := w.hears(minute, "open outbox_trouble mysql/shop")[0]
	const want = "Outbox “mysql/shop”: rows pile up. It has 12 rows, and the oldest has waited for 65s. " +
		"Refused: 1, such as “&lt;!here&gt; no queue”. Mend it."
	if begun.Text != want {
		t.Error(begun.Text)
	}

	// The other trouble is the same incident.
	o.Trouble, o.Stale = api.Unswept, true
	o.SweptAgo = new(300.0)
	w.hears(5 * minute)
	if open := w.nodes[0].Open(); !strings.Contains(open[0].Text, "At its last sweep, 5m ago, it had 12 rows") {
		t.Error(open)
	}

	w.restart()
	o.Trouble = ""
	w.hears(5 * minute)
	w.outboxes = nil
	w.hears(3*minute, "over outbox_trouble mysql/shop")
}

func TestNoticesOfManyOutboxesStaySmall(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	for i := range 1000 {
		w.outboxes = append(w.outboxes, api.Outbox{
			Name: fmt.Sprint(i, strings.Repeat("\x01", 250)), Refused: 1, Refusal: strings.Repeat("\x01", 1000),
			SweptAgo: new(1.0), Trouble: api.PiledUp, Advice: "mend it", Suspect: true,
		})
	}

	w.pass(minute)
	size := len(encode(entry{w.nodes[0].Open()[0], w.nodes[0].own}))
	if len(w.heard) != maxNamed+1 || size > 3<<10 {
		t.Errorf("%d notices, with %d bytes", len(w.heard), size)
	}
}
