package history

import (
	"maps"
	"unicode/utf8"
)

// NameTotal is what the jobs of a name have done since this node started, or since the name got its place.
type NameTotal struct {
	Subject                        // empty for all that have no place
	Pushed, Done, Failed, Released uint64

	Runs       uint64 // attempts whose time is known
	RunSeconds float64
	RunsWithin map[float64]uint64 // by seconds
}

// runLimits are those of NameTotal.RunsWithin, in milliseconds. A bucket begins at each.
var runLimits = [...]uint64{4, 16, 64, 256, 1024, 4096, 16_384, 65_536, 262_144}

// NameTotals returns at most MaxRows names, and one total of the others.
func (h *History) NameTotals() (all []NameTotal) {
	h.kept.Lock()
	defer h.kept.Unlock()

	for of, f := range h.totals {
		total := NameTotal{
			Subject: of, Pushed: f.pushed, Done: f.done, Failed: f.failed, Released: f.released,
			Runs: f.run.n, RunSeconds: float64(f.ran) / 1000, RunsWithin: map[float64]uint64{},
		}
		for _, limit := range runLimits {
			for _, n := range f.run.counts[:bucketOf(limit)] {
				total.RunsWithin[float64(limit)/1000] += n
			}
		}
		all = append(all, total)
	}
	return all
}

// nameTotals only ever rise, unlike the sums of a range.
type nameTotals map[Subject]*figures

func (n nameTotals) add(t *tally, who *roster) {
	for _, c := range t.cells {
		if kindOf(c.of.id) != ofName {
			continue
		}

		of := c.of.Subject
		if who.byID[c.of.id] == nil || !utf8.ValidString(of.Name) { // a metric's label must be valid
			of = Subject{}
		}
		if n[of] == nil {
			n[of] = &figures{}
		}
		n[of].merge(&c.figures)
	}
}

// dropUnplaced does not add them to the others, where their past would look like a burst of jobs.
func (n nameTotals) dropUnplaced(who *roster) {
	maps.DeleteFunc(n, func(of Subject, _ *figures) bool { return of != Subject{} && who.bySubject[ofName][of] == nil })
}
