//go:build php && dashboard

package node_test

import (
	"testing"

	"pogod/cluster_test/harness"
)

// Figures say what they count, forms and messages use the page's own words, and the way to a cluster works.
func TestBrowserUsesTheRightWords(t *testing.T) {
	s := newBrowserShop(t, harness.Schedule("often1", "every = '1s'\nqueue = 'work1'\npayload = 'done'"),
		developmentMode)
	s.serve(t)
	missSlots(t, s, "often1")
	s.page(t, "/server.php")

	inBrowser(t, "words", s.dashboardURL(), "--screenshots", *screenshots)

	// As the cluster's screen has advised.
	s.Stop()
	s.Run("cluster", "init")
}
