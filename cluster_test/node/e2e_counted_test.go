//go:build php

package node_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/server/api"
	"pogod/server/web/traffic"
)

// countedSite serves pages that fail as their parameters say.
func countedSite(t *testing.T, webKeys string, nodeKeys ...string) *site {
	t.Helper()
	s := newSite(t, inApp(t, "../counted"), "", nodeKeys...)
	s.rewrite(t, "[web]\n", "[web]\nprocesses = 1\n"+webKeys+"\n")
	s.serve(t)
	return s
}

// countedPages waits until "pogod pages" has so many pages. It returns each route with its failed and all pages.
func (s *site) countedPages(t *testing.T, since string, pages uint64) (routes []string, list traffic.PageList) {
	t.Helper()
	harness.Eventually(t, fmt.Sprint(pages, " pages are counted"), func() bool {
		out, err := s.cli(t, "pages", "--since", since, "--json")
		return err == nil && json.Unmarshal([]byte(out), &list) == nil && list.Total.Requests >= pages
	})
	for _, r := range list.Routes {
		routes = append(routes, fmt.Sprintf("%s %d/%d", r.Pattern, r.Failed, r.Requests))
	}
	slices.Sort(routes)
	return routes, list
}

func TestE2EPagesAreCounted(t *testing.T) {
	t.Parallel()
	for mode, webKeys := range map[string]string{"classic": "", "worker": `worker = "worker.php"`} {
		t.Run(mode, func(t *testing.T) {
			t.Parallel()
			testPagesAreCounted(t, countedSite(t, webKeys))
		})
	}
}

func testPagesAreCounted(t *testing.T, s *site) {
	for _, path := range []string{
		"/static.txt", "/?do=ignore", "/?route=/thrown&do=throw", "/orders/7?token=1", "/?route=/half&do=halfway",
		"/?route=/memory&do=memory", "/?route=/after&do=afterwards", "/?route=/handled&do=handled",
		"/?route=/user&do=give-up",
	} {
		if answer := s.raw(t, "GET "+path+" HTTP/1.0\r\n\r\n"); strings.Contains(answer, "handled") {
			t.Errorf("the visitor got %s", answer)
		}
	}

	routes, list := s.countedPages(t, "reload", 7)
	want := []string{
		"/after 0/1", "/half 1/1", "/handled 1/1", "/memory 1/1", "/orders/* 0/1", "/thrown 1/1", "/user 1/1",
	}
	requireEqual(t, "the routes", routes, want)
	for route, begins := range map[string]string{
		"/thrown": "500 LogicException: <b>no</b> database in /", "/half": "200 LogicException: ",
		"/memory": "500 Allowed memory size", "/handled": "503 a handled exception", "/user": "200 given up in /",
	} {
		if !slices.ContainsFunc(list.Errors, func(e traffic.Error) bool {
			text := fmt.Sprint(e.Status, " ", e.Message)
			return e.Pattern == route && strings.HasPrefix(text, begins) && !strings.Contains(text, "refuse(")
		}) {
			t.Errorf("%s has no error %q: %+v", route, begins, list.Errors)
		}
	}

	harness.Eventually(t, "doctor tells of the failed pages", func() bool {
		out, _ := exec.CommandContext(t.Context(), s.Bin, "doctor", "--config", s.config()).CombinedOutput()
		return strings.Contains(string(out), "5 of 7 pages failed")
	})
	s.AwaitVerdict("pages_failed", api.Warning)
	if _, status := s.Ask(http.MethodGet, "/status", ""); strings.Contains(status, "database") {
		t.Errorf("the status has a message: %s", status)
	}

	// The front has not sent this failure yet when the reload comes.
	s.page(t, "/?route=/old&do=throw")
	s.Run("php", "reload")
	s.page(t, "/?route=/new&do=throw")
	s.countedPages(t, "1h", 9)
	routes, _ = s.countedPages(t, "reload", 1)
	requireEqual(t, "the routes since the reload", routes, []string{"/new 1/1"})
}
