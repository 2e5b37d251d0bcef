package history

import (
	"fmt"
	"testing"
)

func TestAStepThatIsTooLargeKeepsItsBusiestSeriesAndAllEvents(t *testing.T) {
	t.Parallel()
	const names, stepBytes = 200, 2000
	for _, wasLoaded := range []bool{false, true} {
		n := newNode()
		for i := range names {
			n.jobs(i+1, "q", fmt.Sprint("Job", i))
		}
		n.Collect()

		r := &n.rings[Hour]
		if wasLoaded {
			r.close()
		}
		n.Keep((360 + 144 + 168) * stepBytes)
		r.pack()

		s, ofNames := r.at(r.open.number), figures{}
		for _, start := range s.starts {
			if id, packed := s.cellAt(start); kindOf(id) == ofName {
				ofNames.mergePacked(packed)
			}
		}
		if s.size() > stepBytes || ofNames.pushed != names*(names+1)/2 {
			t.Errorf("%d bytes have %d pushes in %d series", s.size(), ofNames.pushed, len(s.starts))
		}

		pushed := func(name string) *uint64 { all := n.plot(Query{Name: name}).Pushed; return all[len(all)-1] }
		if busiest, idlest := pushed("Job199"), pushed("Job0"); busiest == nil || *busiest != names || idlest != nil {
			t.Error("the idlest must be a gap, and no zero:", busiest, idlest)
		}
	}
}
