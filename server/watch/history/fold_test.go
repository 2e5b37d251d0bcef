package history

import (
	"fmt"
	"testing"
)

func TestAStepThatIsTooLargeKeepsItsBusiestSeriesAndAllEvents(t *testing.T) {
	t.Parallel()
	const names, stepBytes = 100, 500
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
		has := func(name string) bool { return s.find(n.roster.bySubject[ofName][Subject{Name: name}].id) != nil }
		if len(s.cells) > stepBytes || ofNames.pushed != names*(names+1)/2 || !has("Job99") || has("Job0") {
			t.Errorf("%d bytes have %d pushes in %d series", len(s.cells), ofNames.pushed, len(s.starts))
		}
	}
}
