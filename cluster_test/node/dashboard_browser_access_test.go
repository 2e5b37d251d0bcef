//go:build php && dashboard

package node_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// startWithTokens starts a site in production mode, and returns the files with the tokens of read and operate.
func startWithTokens(t *testing.T, settings string) (s *site, tokens map[string]string) {
	t.Helper()
	s = newDashboardSite(t, settings)
	tokens = addTokens(t, s)
	s.serve(t)
	return s, tokens
}

func addTokens(t *testing.T, s *site) map[string]string {
	t.Helper()
	tokens, entries := makeAdminTokens(t, s.Node)
	harness.WriteFile(t, s.config(), append(harness.ReadFile(t, s.config()), entries...))
	return tokens
}

// In production mode a job is seen only with a token or a link, and only an operator is offered changes.
func TestBrowserSignsIn(t *testing.T) {
	t.Parallel()
	const secret = "for members only"
	failed := view("#/jobs?state=failed", secret)
	start := func(t *testing.T) (s *site, tokens map[string]string, job []string) {
		s, tokens = startWithTokens(t, shopQueues(t)+harness.Schedule("nightly", "every = '24h'\nqueue = 'mail'"))
		id := s.pushPlan(t, "payments", plan{"name": secret, "tags": []string{secret}}, plan{"fail": secret})
		s.awaitJobs(t, "payments", "failed", 1)
		s.holdLock(t, plan{"name": secret, "owner": "test"})
		return s, tokens, view("#/job?"+query("queue", "payments", "id", id), secret)
	}

	t.Run("signed out", func(t *testing.T) {
		s, _, job := start(t)
		inBrowser(t, "signed-out", s.dashboardURL(),
			slices.Concat(view("#/"), failed, job, view("#/names"), view("#/workers"), []string{"--secret", secret})...)
		inBrowser(t, "views", s.dashboardURL(), view("#/sign-in", "Token")...)
	})

	t.Run("link", func(t *testing.T) {
		s, _, job := start(t)
		link := regexp.MustCompile(`http\S+`).FindString(s.Run("dashboard"))
		if !strings.HasPrefix(link, s.dashboardURL()+"#/sign-in?code=") {
			t.Fatalf("the link is %q", link)
		}
		inBrowser(t, "link", s.dashboardURL(), append(job, "--link", link)...)
		link = regexp.MustCompile(`http\S+`).FindString(s.Run("dashboard", "--url", s.dashboardURL()+job[1]))
		inBrowser(t, "link", s.dashboardURL(), append(job, "--link", link)...)
	})

	t.Run("roles", func(t *testing.T) {
		s, tokens, job := start(t)
		inBrowser(t, "roles", s.dashboardURL(), slices.Concat(
			[]string{"--token-file", tokens["operate"], "--reader-token-file", tokens["read"]},
			failed, job, view("#/queues", "payments"), view("#/schedules", "nightly"), view("#/schedule?name=nightly"),
			view("#/locks", secret),
		)...)
	})
}

// Under a name that is not loopback's, a browser without TLS sends no Sec-Fetch-Site. The page may still act.
func TestBrowserActsUnderAnotherName(t *testing.T) {
	s, tokens := startWithTokens(t, shopQueues(t))
	retryInBrowser(t, s, underName(s.dashboardURL(), "pogod.test"), "--token-file", tokens["operate"])
}

// Behind a proxy all of the page stays below the prefix.
func TestBrowserActsBehindAPrefix(t *testing.T) {
	s, tokens := startWithTokens(t, shopQueues(t))
	node := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: s.Admin})
	proxy := httptest.NewServer(http.StripPrefix("/tools/queues", node))
	defer proxy.Close()

	retryInBrowser(t, s, underName(proxy.URL, "proxy.test")+"/tools/queues/", "--token-file", tokens["operate"])
}

// A page of another origin changes nothing: not where the browser is signed in, and not where no token is needed.
func TestBrowserRefusesOtherOrigins(t *testing.T) {
	t.Parallel()
	other := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, `<!DOCTYPE html><title>Another site</title><link rel="icon" href="data:,">`)
	}))
	t.Cleanup(other.Close)

	check := func(t *testing.T, s *site, args ...string) {
		const route = "/api/v1/queues/mail/pause"
		inBrowser(t, "foreign", s.dashboardURL(),
			append(args, "--route", route, "--origin", other.URL, "--origin", underName(other.URL, "other.test"))...)

		paused := func() bool { return strings.Contains(s.Run("queue", "ls"), "mail (paused)") }
		if paused() {
			t.Error("another origin has paused the queue")
		}
		if status, body := s.Ask(http.MethodPost, route, ""); !paused() {
			t.Errorf("the route does not pause the queue for its owner either: %d %s", status, body)
		}
	}
	t.Run("production", func(t *testing.T) {
		s, tokens := startWithTokens(t, shopQueues(t))
		check(t, s, "--token-file", tokens["operate"])
	})
	t.Run("development", func(t *testing.T) {
		s := newDashboardSite(t, shopQueues(t), developmentMode)
		s.serve(t)
		check(t, s)
	})
}

// startThree starts a cluster. prepare gets each node before its start.
func startThree(t *testing.T, settings string, prepare func(*site), nodeKeys ...string) (sites []*site) {
	t.Helper()
	for i, name := range []string{"lisbon", "porto", "faro"} {
		address := harness.FreeAddress(t)
		s := dashboardNode(t, fmt.Sprintf("[cluster]\nlisten = %q\n", address)+settings,
			append(nodeKeys, "name = '"+name+"'")...)
		s.Addr = address
		prepare(s)
		if i == 0 {
			s.Run("cluster", "init")
		} else {
			sites[0].Lets(s.Node)
		}
		s.serve(t)
		sites = append(sites, s)
	}
	harness.Eventually(t, "all three vote", func() bool {
		return sites[2].countMembers(t, func(m harness.Member) bool { return m.Voter && m.Up }) == 3
	})
	return sites
}

// With one of three nodes killed, the page names it, and an action still works.
func TestBrowserWithANodeDown(t *testing.T) {
	t.Parallel()
	var tokens map[string]string
	sites := startThree(t, shopQueues(t), func(s *site) { tokens = addTokens(t, s) })
	first, last := sites[0], sites[2]

	first.Kill()
	harness.Eventually(t, "another node leads, and the first is missed", func() bool {
		return last.countMembers(t, func(m harness.Member) bool { return m.Up }) == 2 &&
			last.countMembers(t, func(m harness.Member) bool { return m.Up && m.Leader }) == 1
	})
	last.Insist("queue", "resume", "mail") // waits until changes are accepted again

	signIn := []string{"--token-file", tokens["operate"]}
	inBrowser(t, "views", last.dashboardURL(),
		slices.Concat(signIn, view("#/", "lisbon", "down"), view("#/cluster", "lisbon", "down", "porto"))...)
	retryInBrowser(t, last, last.dashboardURL(), signIn...)
}

func (s *site) countMembers(t *testing.T, counts func(harness.Member) bool) (count int) {
	t.Helper()
	_, body := s.Ask(http.MethodGet, "/api/v1/nodes", "")
	var answer struct{ Nodes []harness.Member }
	if err := json.Unmarshal([]byte(body), &answer); err != nil {
		t.Fatal(err, body)
	}
	for _, member := range answer.Nodes {
		if counts(member) {
			count++
		}
	}
	return count
}

// underName gives an address on loopback a name, which only the tests' browser knows.
func underName(address, name string) string { return strings.Replace(address, "127.0.0.1", name, 1) }
