package node_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// TestManySchedules measures a node with 10,000 schedules, of which none or 1,000 are due each second:
// its processor's time, and how long pushes take. POGOD_MANY_SECONDS says for how long.
func TestManySchedules(t *testing.T) {
	span := time.Duration(harness.EnvInt(t, "POGOD_MANY_SECONDS", 0)) * time.Second
	if span == 0 {
		t.Skip("a measurement: set POGOD_MANY_SECONDS")
	}

	for _, due := range []int{0, 1000} {
		var config strings.Builder
		for i := range 10_000 {
			when := "cron = '0 3 1 1 *'"
			if i%10 == 0 && i/10 < due {
				when = "cron = '* * * * * *'"
			}
			config.WriteString(harness.Schedule(fmt.Sprint("s", i), when+"\ntimezone = 'Europe/Lisbon'"))
		}
		n := harness.NewNode(t, harness.Build(t, ""), "")
		n.PHP = config.String()
		n.Up()
		harness.Pause(t.Context(), 2*time.Second) // all are planned

		before := processorTime(n)
		harness.Pause(t.Context(), span)
		cost := (processorTime(n) - before) / (span / time.Second)

		var took []time.Duration
		k := n.Caller(link.RoleTool, "test")
		for end := time.Now().Add(span); time.Now().Before(end); harness.Pause(t.Context(), 3*time.Millisecond) {
			begin := time.Now()
			k.MustPush(harness.QueueNow, "a job")
			took = append(took, time.Since(begin))
		}
		slices.Sort(took)
		t.Logf("%d due: %s of a processor each second; %d pushes: median %s, p99 %s, the longest %s",
			due, cost, len(took), took[len(took)/2], took[len(took)*99/100], took[len(took)-3:])
		n.Stop()
	}
}

func processorTime(n *harness.Node) time.Duration {
	return harness.ProcessorTime(n.T, n.Cmd.Process.Pid)
}
