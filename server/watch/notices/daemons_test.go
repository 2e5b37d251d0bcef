package notices

import "testing"

func TestAFailingDaemonIsOneIncidentOnAllNodes(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.daemons = map[string][]string{"ssr": {"a", "b", "c"}}
	begun := w.hears(minute, "open daemon_failing ssr")[0]
	if begun.Text != `Daemon “ssr” keeps failing on node “a” and 2 others. There, "pogod status" says why.` {
		t.Error(begun.Text)
	}

	w.daemons = map[string][]string{"ssr": {"c"}}
	w.restart()
	w.hears(5 * minute)
	w.daemons = nil
	w.hears(3*minute, "over daemon_failing ssr")
}
