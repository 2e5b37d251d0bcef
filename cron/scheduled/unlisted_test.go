package scheduled

import (
	"fmt"
	"testing"
	"time"
)

func TestATaskWhoseKeyKeepsChangingKeepsItsFailure(t *testing.T) {
	w := newWorld(t)
	relist := func(when string, want Counts) (key string) {
		t.Helper()
		w.pass(10 * time.Minute)
		key = fmt.Sprint("dump ", w.now)
		w.list(listed("slow", tomorrow), listed(key, tomorrow))
		if got := w.state.Counts("app"); got != want {
			t.Fatalf("%s: %+v", when, got)
		}
		return key
	}

	w.list(listed("slow", start), listed("dump", start))
	slow := w.begun("slow")
	w.report(slow)
	relist("while it waits", Counts{3, 0})

	dump := w.begun("dump")
	w.report(w.ended(slow, OK, ""), dump)
	relist("while it runs", Counts{3, 0})

	w.report(w.ended(dump, Failed, "disk full"))
	key := relist("after its failure", Counts{3, 1})
	if h := w.history("dump"); h.Problem != "disk full" || h.Next != 0 {
		t.Errorf("%+v", h.Status)
	}

	next := w.begun(key)
	next.Run.Slot = w.now
	w.report(w.ended(next, OK, ""))
	relist("after its next run", Counts{2, 0})
}
