//go:build php

package phpext

import (
	"fmt"
	"os"
	"strconv"
	"syscall"
	"testing"
	"time"
)

// The test sends the signal that Go's runtime sends when it preempts a thread.
func TestPreemptionEndsNoSleep(t *testing.T) {
	n := newNode(t)
	pid := startHost(t, n, worker(t, "ways.php"), nil).cmd.Process.Pid
	n.push("q", "doze")
	n.printed(t, 1, "dozing")
	threads, err := os.ReadDir(fmt.Sprintf("/proc/%d/task", pid))
	if err != nil {
		t.Fatal(err)
	}

	again := time.Tick(5 * time.Millisecond) // the sleep may not have begun yet
	for range 20 {
		<-again
		for _, thread := range threads {
			id, _ := strconv.Atoi(thread.Name())
			_ = syscall.Tgkill(pid, id, syscall.SIGURG) // a thread may have ended
		}
	}
	n.event(t, "ack")
}
