package notices

import (
	"strings"
	"testing"
	"time"
)

func TestASlowDiskNamesItsNode(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.slowDisks = map[string]time.Duration{"b": 400 * time.Millisecond}
	w.hears(5 * minute)

	w.rules.SlowDisks, w.rules.DashboardURL = true, "https://a.example"
	begun := w.hears(minute, "open disk_slow b")[0]
	if !strings.HasPrefix(begun.Text, "The disk of node “b” is slow: a sync takes 400ms.") {
		t.Error(begun.Text)
	}
	if link := begun.Link; link != "https://a.example/#/cluster" {
		t.Error(link)
	}

	w.restart()
	w.hears(5 * minute)
	w.slowDisks = nil
	w.hears(3*minute, "over disk_slow b")
}
