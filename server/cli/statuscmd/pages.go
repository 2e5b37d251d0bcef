package statuscmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/url"
	"regexp"
	"time"

	"github.com/spf13/cobra"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/ask"
	"pogod/server/cli/console"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
	"pogod/server/web/traffic"
)

// pagesFlags are the flags of "pogod pages".
type pagesFlags struct {
	since, route console.OnceFlag
	limit        int
}

// PagesCommand returns "pogod pages".
func PagesCommand(con *console.Console) *cobra.Command {
	var c pagesFlags
	cmd := &cobra.Command{
		Use:   "pages",
		Short: "Count the pages of each route, and show their latest errors",
		Long: `pages lists the routes of the whole cluster, those with most failures first. A page has
failed if its status is 5xx, or if a crash or a fatal error cut it off. Half of the pages
took at most P50, and 95% at most P95. A route with ~ was guessed from the path.

"--since reload" has exactly the pages of the code that each node runs now. Any other time
is rounded down to a step of the history, which keeps a week. "pogod history --pages"
plots the pages over time.

Static files, WebSockets, answers of rules and requests to /pogod are not counted. In
Laravel and Symfony, an exception after a streamed answer has begun is not counted as a
failure. A page's time includes its wait for a process, and ends at
fastcgi_finish_request, or when an event stream begins.

The 200 busiest named routes and 50 guessed ones are kept, and the rest count as
"other". For that choice, a failure counts as ten requests. A guess keeps at most three
parts of the path. The latest 100 errors are kept, at most 5 of one route. None of this
is in backups.`,
		Example: `  pogod pages --since reload
  pogod pages --route '/orders/{order}' --since 24h
  pogod pages --json | jq '.routes[] | select(.failed > 0)'`,
	}
	cmd.Flags().Var(console.SinceFlag{OnceFlag: &c.since}, "since",
		`count from this time: "reload", an age or a local time (default 1h)`)
	cmd.Flags().Var(&c.route, "route", "only this `route`, with any method")
	cmd.Flags().IntVar(&c.limit, "limit", 20, "print at most this `number` of routes, and of errors; --json has all")

	return ask.Command(con, cmd, nil, func(ctx context.Context, q *ask.Question, _ []string) error {
		if c.limit < 1 {
			return console.Usage("--limit must be at least 1")
		}
		query := url.Values{"since": {cmp.Or(string(c.since), "1h")}}
		setRoute(query, string(c.route))
		return ask.Render(ctx, q, remote.To(api.GetPages).With(query.Encode()).Expecting("total"), c.print)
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

func (c *pagesFlags) print(w io.Writer, doc *traffic.PageList, now time.Time, p view.Paint) {
	missingPages(w, doc.Missing, p)
	since := doc.Since.UTC().Format(time.RFC3339)
	if doc.Total.Requests == 0 {
		p.Line(w, view.Dim, "no page since %s", since)
		return
	}

	var rows [][]view.Cell
	add := func(label view.Cell, s *traffic.PageSums) {
		rows = append(rows, []view.Cell{
			label, view.Count(s.Requests, ""), view.Count(s.Failed, view.Red), pageTime(s.P50), pageTime(s.P95),
		})
	}
	for _, r := range doc.Routes[:min(len(doc.Routes), c.limit)] {
		add(routeCell(r.Route), &r.PageSums)
	}
	if doc.Other != nil {
		add(view.Styled("other", view.Dim), doc.Other)
	}
	add(view.Styled("all since "+since, view.Dim), &doc.Total)
	view.Table(w, p, []string{"ROUTE", ">REQUESTS", ">FAILED", ">P50", ">P95"}, rows)
	if more := len(doc.Routes) - c.limit; more > 0 {
		p.Line(w, view.Dim, "--limit hides %s", view.Counted(more, "route"))
	}

	if len(doc.Errors) > 0 {
		fmt.Fprintln(w)
		pageErrors(w, doc.Errors[:min(len(doc.Errors), c.limit)], now, p)
	}
}

func pageErrors(w io.Writer, all []traffic.Error, now time.Time, p view.Paint) {
	var rows [][]view.Cell
	for _, e := range all {
		rows = append(rows, []view.Cell{
			view.Plain(view.Age(now, &e.At)), view.Plain(e.Node), routeCell(e.Route), view.Count(e.Status, view.Red),
			view.Plain(view.Dash(e.Message)),
		})
	}
	view.Table(w, p, []string{">AGO", "NODE", "ROUTE", "STATUS", "MESSAGE"}, rows)
}

func missingPages(w io.Writer, all []traffic.MissingNode, p view.Paint) {
	for _, m := range all {
		p.Line(w, view.Yellow, "the pages of node %s are missing: %s", terminal.Line(m.Node), terminal.Line(m.Reason))
	}
}

func routeCell(r traffic.Route) view.Cell {
	if r.Guessed {
		return view.Plain(r.Method + " " + r.Pattern + " ~")
	}
	return view.Plain(r.Method + " " + r.Pattern)
}

// pageTime is seconds for times that may be less than a millisecond.
func pageTime(s *float64) view.Cell {
	if s != nil && *s < 0.001 {
		return view.Plain("<1ms")
	}
	return seconds(s)
}

// pagePlots prints a history of pages for people.
func pagePlots(w io.Writer, doc *api.PageHistory, _ time.Time, p view.Paint) {
	missingPages(w, doc.Missing, p)
	rows := newPlotRows(len(doc.Requests))
	rows.counts("requests", doc.Requests, "")
	rows.counts("failed", doc.Failed, view.Red)
	rows.times("worst p50", doc.P50)
	rows.times("worst p95", doc.P95)
	rows.print(w, p, doc.From, doc.Step)
}
