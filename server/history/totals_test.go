package history

import (
	"fmt"
	"testing"
)

func TestTotalsAreBoundedAndNeverFall(t *testing.T) {
	t.Parallel()
	n, last := newNode(), map[Subject]uint64{}
	for round, jobs := range []int{1, 5, 20, 1} {
		for i := range 2 * MaxRows {
			n.jobs(jobs, "mail", fmt.Sprint(round, "-", i))
		}
		n.pass()

		all := n.NameTotals()
		if len(all) == 0 || len(all) > MaxRows+1 {
			t.Fatalf("%d totals", len(all))
		}
		for _, total := range all {
			isTimed := total.RunSeconds == float64(total.Done)/10 &&
				total.RunsWithin[0.064] == 0 && total.RunsWithin[0.256] == total.Done
			if !isTimed || total.Done < last[total.Subject] {
				t.Fatalf("%+v after %d", total, last[total.Subject])
			}
			last[total.Subject] = total.Done
		}
	}
}
