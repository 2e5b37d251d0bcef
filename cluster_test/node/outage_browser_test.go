//go:build php && dashboard

package node_test

import (
	"bytes"
	"fmt"
	"testing"

	"pogod/cluster_test/harness"
)

// outages are what a check may do to a node.
func outages(t *testing.T, s *site) map[string]func() {
	t.Helper()
	return map[string]func(){
		"freeze": func() {
			if err := s.Freeze(); err != nil {
				t.Fatal(err)
			}
		},
		"thaw":  s.GoOn,
		"stop":  s.Stop,
		"start": func() { s.serve(t) },
	}
}

// While the node that serves them is frozen or stopped, all screens say so, and none is green. They recover.
func TestBrowserKnowsNothingInAnOutage(t *testing.T) {
	t.Parallel()
	keepAddress := func(s *site) {
		fixed := fmt.Appendf(nil, "[admin]\nlisten = %q", harness.FreeAddress(t))
		text := harness.ReadFile(t, s.config())
		harness.WriteFile(t, s.config(), bytes.Replace(text, []byte("[admin]\nlisten = \"127.0.0.1:0\""), fixed, 1))
	}
	settings := shopQueues(t) + harness.Schedule("daily1", "every = '24h'\nqueue = 'mail'\npayload = '{}'")
	last := startThree(t, settings, keepAddress, developmentMode)[2]
	last.Insist("cron", "run", "daily1")
	last.awaitJobs(t, "mail", "completed", 1)

	inBrowserWith(t, outages(t, last), "outage", last.dashboardURL(), "--screenshots", *screenshots)
}

// An action on a frozen node ends, signing out works there, and a session that has ended says so.
func TestBrowserEndsActionsAndSessions(t *testing.T) {
	s := newBrowserShop(t, "")
	without := harness.ReadFile(t, s.config())
	tokens := addTokens(t, s)
	s.serve(t)

	deeds := outages(t, s)
	deeds["revoke"] = func() {
		harness.WriteFile(t, s.config(), without)
		s.Insist("config", "reload")
	}
	inBrowserWith(t, deeds, "frozen-session", s.dashboardURL(),
		"--token-file", tokens["operate"], "--screenshots", *screenshots)
}

// Verdicts, lists, counts of changed jobs, holds and pauses are what the node has said, or are called old or unknown.
func TestBrowserSaysOnlyWhatItKnows(t *testing.T) {
	s := newBrowserShop(t, "", developmentMode)
	s.serve(t)
	inBrowser(t, "knows", s.dashboardURL(), "--screenshots", *screenshots)
}
