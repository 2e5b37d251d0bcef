package scheduled

import "testing"

func TestATaskGoesOnUnderItsAlias(t *testing.T) {
	w := newWorld(t)
	inApril := func(r Report, want Counts) {
		t.Helper()
		r.Schedule = w.schedule
		r.SetAliases("day 30", []string{"day 28", "day 31"})
		leftOut, err := w.client.Report(t.Context(), r)
		if got := w.state.Counts("app"); err != nil || leftOut != 0 || got != want {
			t.Fatalf("%+v, %d left out, %v", got, leftOut, err)
		}
	}

	w.list(listed("day 31", start))
	w.report(w.ended(w.begun("day 31"), Failed, "no invoices"))
	inApril(Report{HasList: true, List: []Change{listed("day 30", tomorrow)}}, Counts{1, 1})
	inApril(Report{Events: []Change{w.ended(w.begun("day 30"), OK, "")}}, Counts{1, 0})

	// A key that is known goes before its aliases.
	w.list(listed("day 30", tomorrow), listed("day 31", tomorrow))
	inApril(Report{Events: []Change{w.ended(w.begun("day 30"), OK, "")}}, Counts{2, 0})
	if runs := w.history("day 31").Runs; runs != 2 {
		t.Errorf("the first task has %d runs", runs)
	}
}
