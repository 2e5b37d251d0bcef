//go:build php && dashboard

package node_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// newBrowserShop makes the site that browser/shop.js stocks. Only the queue work1 has a worker.
func newBrowserShop(t *testing.T, settings string, nodeKeys ...string) *site {
	t.Helper()
	return newDashboardSite(t, "[queue]\nmax_attempts = 1\n[queue.idle1]\n[queue.idle2]\n[queue.remote1]\n"+
		fmt.Sprintf("[[worker]]\nname = 'shop'\nqueues = ['work1']\nscript = %q\nprocesses = 1\n",
			inApp(t, "../dashboard/kinds.php"))+
		harness.Schedule("daily1", "every = '24h'\nqueue = 'idle2'")+
		harness.Schedule("daily2", "every = '24h'\nqueue = 'idle2'")+settings, nodeKeys...)
}

// Each button of each screen changes at most one thing for one gesture, and that is the thing which it has shown.
func TestBrowserActsOnceForOneGesture(t *testing.T) {
	t.Parallel()
	for _, gesture := range []string{"double-click", "double-tap", "held-enter"} {
		t.Run(gesture, func(t *testing.T) {
			s := newBrowserShop(t, harness.Schedule("often1", "every = '1s'\nqueue = 'work1'\npayload = 'done'"),
				developmentMode)
			s.serve(t)
			missSlots(t, s, "often1")
			inBrowser(t, "gestures", s.dashboardURL(), "--name", gesture)
		})
	}
}

// missSlots stops the node for some slots of a schedule that fires each second.
func missSlots(t *testing.T, s *site, schedule string) {
	t.Helper()
	harness.Eventually(t, "the schedule has fired", func() bool { return len(s.History(t, schedule)) > 0 })
	s.Stop()
	time.Sleep(13 * time.Second) // a slot may be ten seconds late
	s.serve(t)

	harness.Eventually(t, "the schedule has missed slots", func() bool {
		_, body := s.Ask(http.MethodGet, "/api/v1/schedules/"+schedule+"/missed", "")
		return strings.Contains(body, `"slots":["`)
	})
}

// The row under a pointer or a finger stays there, and a button that is new at its place takes no click.
func TestBrowserMovesNothingUnderAHand(t *testing.T) {
	s := newBrowserShop(t, "", developmentMode)
	s.serve(t)
	inBrowser(t, "steady", s.dashboardURL(), "--screenshots", *screenshots)
}

// A time-out, a signal, a run and a deletion are refused if the job is no longer as the page has shown it.
func TestBrowserActsOnlyOnWhatItShowed(t *testing.T) {
	s := newBrowserShop(t, "", developmentMode)
	s.serve(t)
	inBrowser(t, "shown", s.dashboardURL(), "--screenshots", *screenshots)
}
