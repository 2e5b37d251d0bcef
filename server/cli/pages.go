package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/url"
	"regexp"
	"time"

	"github.com/spf13/cobra"

	"pogod/server/api"
	"pogod/server/web/traffic"
)

// pagesCommand is "pogod pages".
type pagesCommand struct {
	since, route onceFlag
	limit        int
}

func (p *program) pages() *cobra.Command {
	var c pagesCommand
	cmd := &cobra.Command{
		Use:   "pages",
		Short: "Count the pages of each route, and show their latest errors",
		Long: `pages lists the routes of the whole cluster, those with most failures first. A page has
failed if its status is 5xx, or if a crash or a fatal error cut it off. Half of the pages
took at most P50, and 95% at most P95. A route with ~ was guessed from the path.

"--since reload" has exactly the pages of the code that each node runs now. Any other time
is rounded down to a step of the history, which keeps a week. "pogod history --pages"
plots the pages over time.`,
		Example: `  pogod pages --since reload
  pogod pages --route '/orders/{order}' --since 24h
  pogod pages --json | jq '.routes[] | select(.failed > 0)'`,
	}
	cmd.Flags().Var(sinceFlag{&c.since}, "since", `count from this time: "reload", an age or a local time (default 1h)`)
	cmd.Flags().Var(&c.route, "route", "only this `route`, with any method")
	cmd.Flags().IntVar(&c.limit, "limit", 20, "print at most this `number` of routes, and of errors; --json has all")

	return p.asking(cmd, nil, func(ctx context.Context, q *question, _ []string) error {
		if c.limit < 1 {
			return usage("--limit must be at least 1")
		}
		query := url.Values{"since": {cmp.Or(string(c.since), "1h")}}
		setRoute(query, string(c.route))
		return render(ctx, q, To(api.GetPages).With(query.Encode()).Expecting("total"), c.print)
	})
}

// asPrinted matches a route that was copied from a table, with its method and its mark.
var asPrinted = regexp.MustCompile(`^(?:[A-Z]+ )?(.*?)(?: ~)?$`)

// setRoute adds a route to a query, unless it is "".
func setRoute(query url.Values, route string) {
	if route != "" {
		query.Set("route", asPrinted.ReplaceAllString(route, "$1"))
	}
}

func (c *pagesCommand) print(w io.Writer, doc *traffic.PageList, now time.Time, p paint) {
	missingPages(w, doc.Missing, p)
	since := doc.Since.UTC().Format(time.RFC3339)
	if doc.Total.Requests == 0 {
		p.line(w, dim, "no page since %s", since)
		return
	}

	var rows [][]cell
	add := func(label cell, s *traffic.PageSums) {
		rows = append(rows, []cell{
			label, count(s.Requests, ""), count(s.Failed, red), pageTime(s.P50), pageTime(s.P95),
		})
	}
	for _, r := range doc.Routes[:min(len(doc.Routes), c.limit)] {
		add(routeCell(r.Route), &r.PageSums)
	}
	if doc.Other != nil {
		add(cell{"other", dim}, doc.Other)
	}
	add(cell{"all since " + since, dim}, &doc.Total)
	table(w, p, []string{"ROUTE", ">REQUESTS", ">FAILED", ">P50", ">P95"}, rows)
	if more := len(doc.Routes) - c.limit; more > 0 {
		p.line(w, dim, "--limit hides %s", counted(more, "route"))
	}

	if len(doc.Errors) > 0 {
		fmt.Fprintln(w)
		pageErrors(w, doc.Errors[:min(len(doc.Errors), c.limit)], now, p)
	}
}

func pageErrors(w io.Writer, all []traffic.Error, now time.Time, p paint) {
	var rows [][]cell
	for _, e := range all {
		rows = append(rows, []cell{
			plain(age(now, &e.At)), plain(e.Node), routeCell(e.Route), count(e.Status, red), plain(dash(e.Message)),
		})
	}
	table(w, p, []string{">AGO", "NODE", "ROUTE", "STATUS", "MESSAGE"}, rows)
}

func missingPages(w io.Writer, all []traffic.MissingNode, p paint) {
	for _, m := range all {
		p.line(w, yellow, "the pages of node %s are missing: %s", clean(m.Node), clean(m.Reason))
	}
}

func routeCell(r traffic.Route) cell {
	if r.Guessed {
		return plain(r.Method + " " + r.Pattern + " ~")
	}
	return plain(r.Method + " " + r.Pattern)
}

// pageTime is seconds for times that may be less than a millisecond.
func pageTime(s *float64) cell {
	if s != nil && *s < 0.001 {
		return plain("<1ms")
	}
	return seconds(s)
}

// pagePlots prints a history of pages for people.
func pagePlots(w io.Writer, doc *api.PageHistory, _ time.Time, p paint) {
	missingPages(w, doc.Missing, p)
	rows := newPlotRows(len(doc.Requests))
	rows.counts("requests", doc.Requests, "")
	rows.counts("failed", doc.Failed, red)
	rows.times("worst p50", doc.P50)
	rows.times("worst p95", doc.P95)
	rows.print(w, p, doc.From, doc.Step)
}
