//go:build !race

package traffic

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestAScannerPushesNoRouteOut(t *testing.T) {
	t.Parallel()
	const addresses = 100_000
	var c Counter
	var node Table
	totals := Totals{}

	c.Count(&Page{Method: "GET", Named: "/rare/{id}", Status: 500, Error: "once"}, 1, time.Millisecond)
	for i := range addresses {
		c.Count(&Page{Method: "GET", Path: "/" + word(i), Status: []int{200, 404, 301}[i%3]}, 1, time.Millisecond)
		if i%20 == 0 {
			c.Count(&Page{Method: "GET", Path: "/shop/" + word(i), Status: 200}, 1, time.Millisecond)
		}
		if rows := len(c.tallies[0].table.rows); rows > 2*maxGuessed+2 {
			t.Fatalf("the front has %d rows", rows)
		}

		if i%1000 == 999 {
			tally := taken(t, &c)
			node.Merge(tally.Table, "")
			totals.Merge(tally.Table)
		}
	}

	list := Survey{{Answer: &Answer{Table: node.Pack()}}}.List()
	got := fmt.Sprint(list.Routes[0].Pattern, list.Routes[1].Pattern, list.Routes[2].Pattern, list.Routes[2].Requests)
	if got != "/rare/{id}(not found)/shop/*5000" || len(list.Routes) != maxGuessed+2 {
		t.Errorf("%d routes: %s", len(list.Routes), got)
	}
	if list.Total.Requests != addresses+addresses/20+1 || list.Other == nil {
		t.Errorf("total %+v, other %+v", list.Total, list.Other)
	}

	for route := range totals {
		if !slices.Contains([]string{"/rare/{id}", NotFound, unnamed, others}, route.Pattern) {
			t.Errorf("a visitor has chosen the label %q", route.Pattern)
		}
	}
}

func TestAScriptThatNamesEachAddressIsBounded(t *testing.T) {
	t.Parallel()
	const addresses = 5000
	var c Counter
	var node Table
	var latest Errors
	totals := Totals{}
	for i := range addresses {
		name := fmt.Sprintf("%0*d", MaxRoute, i)
		c.Count(&Page{Method: "OPTIONS", Named: name, Status: 500, Error: strings.Repeat("x", 5000)}, 1, 0)
		c.Count(&Page{Method: "OPTIONS", Named: name, Status: 200}, 1, time.Hour)
		if i%500 == 499 {
			tally := taken(t, &c)
			node.Merge(tally.Table, "")
			totals.Merge(tally.Table)
			latest = tally.Errors
		}
	}

	var failed uint64
	for _, f := range totals {
		failed += f.Failed
	}
	if len(totals) > MaxNamed+1 || failed != addresses || len(node.rows) > 2*MaxNamed || len(latest) != maxErrors {
		t.Errorf("%d series with %d failures, %d rows, %d errors", len(totals), failed, len(node.rows), len(latest))
	}
	if size := len((&Answer{Table: node.Pack(), Errors: latest}).Encode()); size > 200<<10 {
		t.Errorf("an answer has %d bytes", size)
	}
}
