//go:build php && dashboard

package node_test

import (
	"slices"
	"strings"
	"testing"
)

// The overview leads to the route that fails, and a route stays text.
func TestBrowserShowsFailedPages(t *testing.T) {
	t.Parallel()
	s := countedSite(t, "", developmentMode)
	route := script("route") + strings.Repeat("Unbroken", 10)
	s.page(t, "/?do=throw&"+query("route", route))
	s.page(t, "/orders/7")
	s.countedPages(t, "reload", 2)

	inBrowser(t, "views", s.dashboardURL(), slices.Concat(
		view("#/", "1 of 2 pages failed", route),
		view("#/pages?since=reload", route, "LogicException: <b>no</b> database", "/orders/*"),
	)...)
}

// The page shows the numbers of the API.
func TestBrowserShowsTheFiguresOfTheAPI(t *testing.T) {
	t.Parallel()
	s := stillShop(t)
	s.awaitOverview(t)
	inBrowser(t, "figures", s.dashboardURL(), view("#/", "Schedule “paused” is paused", "2 of 9 pages failed")...)
}
