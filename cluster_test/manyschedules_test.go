package cluster_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/link"
)

// TestManySchedules measures a node with 10,000 schedules, of which none or 1,000 are due each second:
// its processor's time, and how long pushes take. POGOD_MANY_SECONDS says for how long.
func TestManySchedules(t *testing.T) {
	span := time.Duration(envInt(t, "POGOD_MANY_SECONDS", 0)) * time.Second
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
			config.WriteString(schedule(fmt.Sprint("s", i), when+"\ntimezone = 'Europe/Lisbon'"))
		}
		n := newNode(t, build(t, ""), "")
		n.php = config.String()
		n.up()
		pause(t.Context(), 2*time.Second) // all are planned

		before := n.processorTime()
		pause(t.Context(), span)
		cost := (n.processorTime() - before) / (span / time.Second)

		var took []time.Duration
		k := n.caller(link.RoleTool, "test")
		for end := time.Now().Add(span); time.Now().Before(end); pause(t.Context(), 3*time.Millisecond) {
			begin := time.Now()
			k.mustPush(queueNow, "a job")
			took = append(took, time.Since(begin))
		}
		slices.Sort(took)
		t.Logf("%d due: %s of a processor each second; %d pushes: median %s, p99 %s, the longest %s",
			due, cost, len(took), took[len(took)/2], took[len(took)*99/100], took[len(took)-3:])
		n.stop()
	}
}

func (n *node) processorTime() time.Duration {
	stat := readFile(n.t, fmt.Sprintf("/proc/%d/stat", n.cmd.Process.Pid))
	var user, system time.Duration // ticks
	if _, err := fmt.Sscan(strings.Join(strings.Fields(string(stat))[13:], " "), &user, &system); err != nil {
		n.t.Fatal(err)
	}
	return (user + system) * 10 * time.Millisecond
}
