package traffic

import (
	"cmp"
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
	if t.guessed >= 2*maxGuessed || len(t.rows)-t.guessed >= 2*MaxNamed {
		t.trim()
	}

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

// trim moves the least busy routes to "other", and returns the rest, the busiest first. Among equals, older ones stay.
func (t *Table) trim() (kept []*row) {
	all := make([]*row, 0, len(t.rows))
	for _, r := range t.rows {
		all = append(all, r)
	}
	slices.SortFunc(all, func(a, b *row) int { return cmp.Or(cmp.Compare(b.weight(), a.weight()), a.number-b.number) })

	kept, t.guessed = all[:0], 0
	for _, r := range all {
		switch {
		case r.Guessed && t.guessed < maxGuessed:
			t.guessed++
			kept = append(kept, r)
		case !r.Guessed && len(kept)-t.guessed < MaxNamed:
			kept = append(kept, r)
		default:
			t.other.Merge(&r.Figures)
			delete(t.rows, r.Route)
		}
	}
	return kept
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

// Pack trims the table, and returns its stored form.
func (t *Table) Pack() Packed {
	rows := t.trim()
	b := t.other.append(nil)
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
