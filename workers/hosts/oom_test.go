package hosts

import (
	"fmt"
	"os"
	"testing"
)

// When memory runs out, a host that was not forked goes before the node too.
func TestPlainHostGoesBeforeTheNode(t *testing.T) {
	t.Parallel()
	score := func(pid int) (n int) {
		text, err := os.ReadFile(fmt.Sprintf("/proc/%d/oom_score_adj", pid))
		check(err)
		_, err = fmt.Sscan(string(text), &n)
		check(err)
		return n
	}
	if n := score(newHostBench(t, "").ready(0)); n < 500 {
		t.Errorf("oom_score_adj is %d", n)
	}
}
