package hosts

import (
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"pogod/internal/proctree"
)

// What jobs leave behind becomes the node's children, and no zombies when they end, however many
// there are.
func TestOrphansAreBuried(t *testing.T) {
	s := newStarter()
	defer s.close()
	const orphans = "for i in 1 2 3 4 5; do sh -c 'sleep 0.1; exit 3' >/dev/null 2>&1 & echo $!; done"
	out, err := exec.Command("/bin/sh", "-c", orphans).Output()
	if err != nil {
		t.Fatal(err)
	}
	var pids []int
	for word := range strings.FieldsSeq(string(out)) {
		pid, err := strconv.Atoi(word)
		if err != nil {
			t.Fatal(err)
		}
		pids = append(pids, pid)
	}

	var dead []int
	// They die after their parent.
	for late := time.Now().Add(patience); !within(pids, dead) && time.Now().Before(late); {
		dead = proctree.Reap(nil)
	}
	if !within(pids, dead) {
		t.Fatalf("%v are dead, want %v: somebody might still wait for them", dead, pids)
	}
	proctree.Reap(dead)
	for _, pid := range pids {
		if _, err := os.Stat("/proc/" + strconv.Itoa(pid)); err == nil {
			t.Error(pid, "is a zombie still")
		}
	}
}

func within(part, all []int) bool {
	return !slices.ContainsFunc(part, func(pid int) bool { return !slices.Contains(all, pid) })
}
