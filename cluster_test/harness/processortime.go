package harness

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// ProcessorTime returns how much a process has used so far, to 10 ms.
func ProcessorTime(t *testing.T, pid int) time.Duration {
	t.Helper()
	stat := ReadFile(t, fmt.Sprintf("/proc/%d/stat", pid))
	var user, system time.Duration // ticks
	if _, err := fmt.Sscan(strings.Join(strings.Fields(string(stat))[13:], " "), &user, &system); err != nil {
		t.Fatal(err)
	}
	return (user + system) * 10 * time.Millisecond
}
