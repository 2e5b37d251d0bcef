package traffic

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// How many routes a Table keeps. It may have twice as many for a while, so that a newcomer can earn its place.
const (
	MaxNamed   = 200
	maxGuessed = 50
)

// failureWeighs is how many pages a failed one is worth when places are given.
const failureWeighs = 10

// Table has figures by route. The zero value is empty.
type Table struct {
	rows    map[Route]*row
	guessed int // of the rows
	added   int // rows, ever
	other   Figures
}

type row struct {
	Route
	Figures
	number int // later rows have higher ones
}

func (r *row) weight() uint64 { return r.Requests + (failureWeighs-1)*r.Failed }

// of returns the figures of a route. They are valid until the next call.
func (t *Table) of(route Route) *Figures {
	if r := t.rows[route]; r != nil {
		return &r.Figures
	}
	if t.rows == nil {
		t.rows = map[Route]*row{}
	}
	t.makeRoom(route)

	route = route.clone()
	r := &row{Route: route, number: t.added}
	t.rows[route] = r
	t.added++
	if route.Guessed {
		t.guessed++
	}
	return &r.Figures
}

// clone lets go of the request or the step that the texts are a part of.
func (r Route) clone() Route {
	return Route{strings.Clone(r.Method), strings.Clone(r.Pattern), r.Guessed}
}

// rank returns the routes that have a place, the busiest first, and the rest. Among equals, older ones get the places.
func (t *Table) rank() (placed, rest []*row) {
	all := slices.SortedFunc(maps.Values(t.rows), func(a, b *row) int {
		return cmp.Or(cmp.Compare(b.weight(), a.weight()), a.number-b.number)
	})

	guessed := 0
	for _, r := range all {
		switch {
		case r.Guessed && guessed < maxGuessed:
			guessed++
			placed = append(placed, r)
		case !r.Guessed && len(placed)-guessed < MaxNamed:
			placed = append(placed, r)
		default:
			rest = append(rest, r)
		}
	}
	return placed, rest
}

// makeRoom moves the routes without a place to "other", if the table is full for a newcomer. Guessed routes come and
// go all the time, so they cost no named one the pages that it has gathered.
func (t *Table) makeRoom(newcomer Route) {
	full := len(t.rows)-t.guessed >= 2*MaxNamed
	if newcomer.Guessed {
		full = t.guessed >= 2*maxGuessed
	}
	if !full {
		return
	}

	_, rest := t.rank()
	for _, r := range rest {
		if r.Guessed != newcomer.Guessed {
			continue
		}
		t.other.Merge(&r.Figures)
		delete(t.rows, r.Route)
		if r.Guessed {
			t.guessed--
		}
	}
}

// shown returns the routes that have a place, the busiest first, and the figures of all other pages. It changes
// nothing: if each question made newcomers begin anew, they would never get a place.
func (t *Table) shown() (placed []*row, other Figures) {
	placed, rest := t.rank()
	other = t.other
	for _, r := range rest {
		other.Merge(&r.Figures)
	}
	return placed, other
}

// Total returns the figures of all pages.
func (t *Table) Total() Figures {
	total := t.other
	for _, r := range t.rows {
		total.Merge(&r.Figures)
	}
	return total
}

// Packed is the stored form of a Table: the figures of "other", and then each route with its figures.
type Packed string

// Pack returns the stored form. It has only the routes that have a place.
func (t *Table) Pack() Packed {
	rows, other := t.shown()
	b := other.append(nil)
	for _, r := range rows {
		b = r.Figures.append(r.Route.append(b))
	}
	return Packed(b)
}

// each calls f for each route. "other" has the zero Route. It fails with tagged.ErrMalformed.
func (p Packed) each(f func(Route, Figures)) error {
	r := reader{rest: string(p)}
	for route := (Route{}); r.rest != ""; route = r.route() {
		figures := r.figures()
		if r.err == nil {
			f(route, figures)
		}
		if r.rest == "" {
			break
		}
	}
	return r.err
}

// Check fails with tagged.ErrMalformed if Pack has not written p. The methods that read p skip what is malformed.
func (p Packed) Check() error { return p.each(func(Route, Figures) {}) }

// Merge adds the pages of a pattern, or all pages if that is "".
func (t *Table) Merge(p Packed, pattern string) {
	_ = p.each(func(route Route, f Figures) { // see Check
		switch {
		case pattern != "" && route.Pattern != pattern:
		case route == Route{}:
			t.other.Merge(&f)
		default:
			t.of(route).Merge(&f)
		}
	})
}

// Sum returns a table that has the pages of a pattern, or all pages if that is "", without their routes.
func (p Packed) Sum(pattern string) Packed {
	var sum Table
	_ = p.each(func(route Route, f Figures) { // see Check
		if pattern == "" || route.Pattern == pattern {
			sum.other.Merge(&f)
		}
	})
	return sum.Pack()
}
