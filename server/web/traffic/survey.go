package traffic

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// Survey is what the members of a cluster have answered to one Question. It makes the documents of the API.
type Survey []Reply

// Reply is the part of one member.
type Reply struct {
	Node   string  // its name
	Answer *Answer // nil: it is missing
	Why    string  // it is missing
}

// MissingNode is a member whose pages are not in a document.
type MissingNode struct {
	Node   string `json:"node"`
	Reason string `json:"reason"`
}

// PageSums are the figures of some pages, for people.
type PageSums struct {
	Requests uint64   `json:"requests"`
	Failed   uint64   `json:"failed"`
	P50      *float64 `json:"p50"` // seconds; null: there was no page
	P95      *float64 `json:"p95"` // seconds; null: there was no page
}

func (f *Figures) sums() PageSums {
	return PageSums{f.Requests, f.Failed, f.quantile(0.5), f.quantile(0.95)}
}

// PageList has the pages of a cluster by route and by node, and their latest errors.
type PageList struct {
	Since   time.Time     `json:"since"` // where the figures begin; the earliest of the nodes
	Total   PageSums      `json:"total"`
	Routes  []RouteSums   `json:"routes"` // those with most failures first, and then the busiest; at most 250
	Other   *PageSums     `json:"other"`  // all that has no row; null: there is nothing
	Errors  []Error       `json:"errors"` // the latest first; at most 100, and 5 of a route
	Nodes   []NodeSums    `json:"nodes"`
	Missing []MissingNode `json:"missing"` // the members whose pages are not counted here
}

// RouteSums are the pages of a route.
type RouteSums struct {
	Route
	PageSums
}

// NodeSums are the pages of a node.
type NodeSums struct {
	Node  string    `json:"node"`
	Since time.Time `json:"since"`
	PageSums
}

// split returns the replies that have an answer, and the members that gave none.
func (s Survey) split() (answered Survey, missing []MissingNode) {
	missing = []MissingNode{}
	for _, r := range s {
		if r.Answer == nil {
			missing = append(missing, MissingNode{r.Node, r.Why})
		} else {
			answered = append(answered, r)
		}
	}
	return answered, missing
}

func (p Packed) total() Figures {
	var t Table
	t.Merge(p, "")
	return t.Total()
}

// List adds up answers to ByRoute or SinceReload.
func (s Survey) List() *PageList {
	answered, missing := s.split()
	doc := &PageList{Routes: []RouteSums{}, Errors: []Error{}, Nodes: []NodeSums{}, Missing: missing}

	var all Table
	for _, r := range answered {
		all.Merge(r.Answer.Table, "")
		own, since := r.Answer.Table.total(), time.UnixMilli(r.Answer.Since).UTC()
		doc.Nodes = append(doc.Nodes, NodeSums{r.Node, since, own.sums()})
		if doc.Since.IsZero() || since.Before(doc.Since) {
			doc.Since = since
		}
	}

	total := all.Total()
	doc.Total = total.sums()
	rows, other := all.shown()
	for _, r := range rows {
		doc.Routes = append(doc.Routes, RouteSums{r.Route, r.sums()})
	}
	slices.SortStableFunc(doc.Routes, func(a, b RouteSums) int {
		return cmp.Or(cmp.Compare(b.Failed, a.Failed), cmp.Compare(b.Requests, a.Requests),
			strings.Compare(a.Pattern, b.Pattern), strings.Compare(a.Method, b.Method))
	})
	if other.Requests > 0 {
		doc.Other = new(other.sums())
	}

	doc.Errors = append(doc.Errors, answered.latestErrors()...)
	return doc
}

// latestErrors returns the errors of all members within the limits of one, the latest first.
func (s Survey) latestErrors() (latest Errors) {
	var all []Error
	for _, r := range s {
		for _, e := range r.Answer.Errors {
			e.Node = r.Node
			all = append(all, e)
		}
	}
	slices.SortStableFunc(all, func(a, b Error) int { return a.At.Compare(b.At) })

	for _, e := range all {
		latest.Add(e)
	}
	slices.Reverse(latest)
	return latest
}

// RecentPages sums up the last minutes of a cluster's pages.
type RecentPages struct {
	Seconds int64 `json:"seconds"` // how far the sums look back
	PageSums
	FailedSinceReload uint64        `json:"failed_since_reload"` // since the last reload of each node, however long ago
	Failing           uint64        `json:"failing"`             // the failed pages that are in both counts
	Worst             *Route        `json:"worst"`               // it has most of those; null: none is known
	Missing           []MissingNode `json:"missing"`             // the members whose pages are not counted here
}

// Recent adds up answers to InBrief for so many seconds.
func (s Survey) Recent(seconds int64) RecentPages {
	answered, missing := s.split()
	doc := RecentPages{Seconds: seconds, Missing: missing}

	var all, failing Table
	for _, r := range answered {
		a := r.Answer
		all.Merge(a.Table, "")
		doc.FailedSinceReload += a.FailedSinceReload
		doc.Failing += a.Failing
		failing.Merge(a.FailingRoutes, "")
	}
	if worst, _ := failing.rank(); len(worst) > 0 {
		doc.Worst = &worst[0].Route
	}

	total := all.Total()
	doc.PageSums = total.sums()
	return doc
}

// PagePlot has one value for each step of a range. The last step is not over yet. null means that no node that has
// answered ran then, or for a time that there was no page.
type PagePlot struct {
	From     int64         `json:"from"`     // the beginning of the first step, unix seconds
	Step     int64         `json:"step"`     // seconds
	Requests []*uint64     `json:"requests"` // null: no node that has answered ran then
	Failed   []*uint64     `json:"failed"`
	P50      []*float64    `json:"p50"` // seconds; null: there was no page
	P95      []*float64    `json:"p95"`
	Missing  []MissingNode `json:"missing"` // the members whose pages are not counted here
}

// Plot adds up answers to ByStep. It has the steps of the first answer. Another member may be a step ahead or behind.
func (s Survey) Plot() PagePlot {
	answered, missing := s.split()
	doc := PagePlot{Missing: missing}
	if len(answered) == 0 {
		return doc
	}

	first := answered[0].Answer
	doc.From, doc.Step = first.Since/1000, first.Step
	for i := range first.Steps {
		sums, known := answered.step(doc.From + int64(i)*doc.Step)
		requests, failed := &sums.Requests, &sums.Failed
		if !known {
			requests, failed = nil, nil
		}
		doc.Requests, doc.Failed = append(doc.Requests, requests), append(doc.Failed, failed)
		doc.P50, doc.P95 = append(doc.P50, sums.P50), append(doc.P95, sums.P95)
	}
	return doc
}

// step adds up the step that begins at a second.
func (s Survey) step(second int64) (_ PageSums, known bool) {
	var all Table
	for _, r := range s {
		a := r.Answer
		if i := (second - a.Since/1000) / max(a.Step, 1); i >= 0 && i < int64(len(a.Steps)) && a.Steps[i] != "" {
			all.Merge(a.Steps[i], "")
			known = true
		}
	}
	return all.other.sums(), known
}
