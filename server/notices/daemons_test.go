package notices

import (
	"strings"
	"testing"
)

func TestAFailingDaemonIsOneIncidentOnAllNodes(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.daemons = map[string][]string{"ssr": {"a", "b", "c"}}
	begun := w.hears(minute, "open daemon_failing ssr")[0]
	if !strings.HasPrefix(begun.Text, `Daemon “ssr” keeps failing on node “a”, “b”, “c”. There, "pogod status"`) {
		t.Error(begun.Text)
	}

	w.daemons = map[string][]string{"ssr": {"c"}}
	w.restart()
	w.hears(5 * minute)
	w.daemons = nil
	w.hears(3*minute, "over daemon_failing ssr")
}

func TestAFailingWorkerIsOneIncidentUnderAllSupervisors(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.workers = map[string][]string{"mail": {"a", "b"}}
	begun := w.hears(minute, "open worker_failing mail")[0]
	if begun.Text != "Worker “mail” keeps crashing under supervisor “a”, “b”. The supervisor's output says why." {
		t.Error(begun.Text)
	}

	w.workers = nil
	w.hears(3*minute, "over worker_failing mail")
}
