package traffic

// The routes that only Totals has.
const (
	unnamed = "(unnamed)" // all that are guessed
	others  = "(other)"   // all that came too late for a place; it has no method
)

// Totals are the figures for metrics. A counter must never fall, so a route keeps its place: the first MaxNamed get
// one. No visitor can choose a label, because guessed routes get none.
type Totals map[Route]Figures

// Merge adds the pages of a table.
func (t Totals) Merge(p Packed) {
	_ = p.each(func(route Route, f Figures) { // see Packed.Check
		if f.Requests == 0 {
			return
		}
		if route.Guessed {
			route = Route{Method: route.Method, Pattern: unnamed}
		}
		_, placed := t[route]
		if route == (Route{}) || (!placed && len(t) >= MaxNamed) {
			route = Route{Pattern: others}
		}

		sum := t[route]
		sum.Merge(&f)
		t[route.clone()] = sum
	})
}
