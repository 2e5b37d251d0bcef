package node_test

import (
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// What operators do with a schedule, over a reload and a restart.
func TestCronCommands(t *testing.T) {
	n := harness.NewNode(t, harness.Build(t, ""), "")
	const yearly, often = "\n[[schedule]]\nname = \"report\"\ncron = \"0 9 1 1 *\"\ntimezone = \"Europe/Lisbon\"\n" +
		"queue = \"ticks\"\npayload = \"report\"\n",
		"\n[[schedule]]\nname = \"often\"\nevery = \"1s\"\nqueue = \"often\"\n"
	n.PHP = yearly
	n.Up()
	fired := func(name string) (fired uint64) {
		for _, s := range n.Schedules(t) {
			if s.Name == name {
				fired = s.Fired
			}
		}
		return fired
	}

	if out := n.Run("cron", "next", "report", "--limit", "2"); strings.Count(out, "-01-01T09:00:00Z\n") != 2 {
		t.Error(out)
	}
	id := strings.TrimSpace(n.Run("cron", "run", "report"))
	if out := n.Run("queue", "peek", "ticks"); !strings.Contains(out, id) || !strings.Contains(out, "report") {
		t.Errorf("no job %s: %s", id, out)
	}

	// One more, by a reload, which is paused and stays so.
	if applied, _, err := n.Reconfigured(t, func(text string) string { return text + often }); err != nil ||
		applied != `[queue.often], [[schedule]] "often"` {
		t.Fatal(applied, err)
	}
	n.PHP += often
	harness.Until(t, func() bool { return fired("often") > 1 }, func() string { return "it does not fire" })
	if out := n.Run("cron", "pause", "often"); out != "often is paused\n" {
		t.Error(out)
	}
	before := fired("often")
	n.Stop()
	harness.Pause(t.Context(), 2*time.Second)
	n.Up()
	if after := fired("often"); after != before {
		t.Errorf("%d jobs of a paused schedule, and %d before", after, before)
	}
	n.Run("cron", "resume", "often")
	harness.Until(t, func() bool { return fired("often") > before }, func() string { return "it does not fire again" })

	// And it is withdrawn.
	if _, _, err := n.Reconfigured(t,
		func(text string) string { return strings.Replace(text, often, "", 1) }); err != nil {
		t.Fatal(err)
	}
	if all := n.Schedules(t); len(all) != 1 || all[0].Name != "report" {
		t.Errorf("%+v", all)
	}
	n.Stop()
}
