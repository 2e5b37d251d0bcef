package history

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"testing"
	"time"
)

func TestProcessesOverTime(t *testing.T) {
	t.Parallel()
	n, dir := newNode(), openDir(t)
	n.SampleProcesses([]Usage{{"worker/mail", 16, 9}, {"pages", 4, 0}})
	n.SampleProcesses([]Usage{{"worker/mail", 12, 12}})
	n.clock.Advance(2 * finestStep * time.Second)
	n.SampleProcesses([]Usage{{"worker/mail", 1, 0}})
	n.save(t, dir)
	n.restart(t, dir, "log", 0)

	hour := n.processPlots(Hour).Hosts
	equalJSON(t, []any{hour[0].Name, tail(hour[0].Processes, 3), tail(hour[1].Processes, 4), tail(hour[1].Busy, 4)},
		`["pages",[4,null,null],[null,16,null,1],[null,12,null,0]]`)

	// The same place in the ring, an hour later.
	n.clock.Advance(time.Hour)
	n.SampleProcesses([]Usage{{"pages", 2, 1}})
	if hour = n.processPlots(Hour).Hosts; len(hour) != 1 || hour[0].Processes[357] != nil {
		t.Errorf("%+v", hour)
	}
	equalJSON(t, tail(n.processPlots(Week).Hosts[1].Processes, 2), `[16,null]`)
}

func TestOnlyAHostThatIsGoneMakesWay(t *testing.T) {
	t.Parallel()
	n, all := newNode(), []Usage{}
	for i := range maxHosts + 1 {
		all = append(all, Usage{fmt.Sprint(i), 1, 1})
	}
	last := all[maxHosts].Host

	n.SampleProcesses(all)
	if len(n.hosts) != maxHosts || n.hosts[last] != nil {
		t.Error(len(n.hosts))
	}
	n.clock.Advance(time.Second)
	n.SampleProcesses(all[1:])
	if len(n.hosts) != maxHosts || n.hosts[last] == nil || n.hosts["0"] != nil {
		t.Error(len(n.hosts))
	}
}

// A pogod that knows no hosts writes the same file without them, and stops reading where they begin.
func TestHostsOnlyExtendTheFile(t *testing.T) {
	t.Parallel()
	n, dir := newNode(), openDir(t)
	n.save(t, dir)
	without, _ := os.ReadFile(dir.File(historyFile))
	n.SampleProcesses([]Usage{{"pages", 2, 1}})
	n.save(t, dir)
	with, _ := os.ReadFile(dir.File(historyFile))
	if !bytes.HasPrefix(with, without) || len(with) == len(without) {
		t.Fatalf("%q\n%q", without, with)
	}

	for size := len(without); size < len(with); size++ {
		err := New(n.clock).read(bytes.NewReader(with[:size]))
		if (err == nil) != (size == len(without)) || errors.Is(err, ErrNewer) {
			t.Errorf("%d of %d bytes: %v", size, len(with), err)
		}
	}
}
