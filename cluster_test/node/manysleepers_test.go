package node_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// TestManySleepers measures the processor time of a node without jobs, and of one in which POGOD_SLEEPERS jobs have
// done a step, and then sleep or wait for a signal. It measures both at the same time.
func TestManySleepers(t *testing.T) {
	jobs := harness.EnvInt(t, "POGOD_SLEEPERS", 0)
	if jobs == 0 {
		t.Skip("a measurement: set POGOD_SLEEPERS")
	}

	bin := harness.Build(t, "")
	empty, full := harness.NewNode(t, bin, ""), harness.NewNode(t, bin, "")
	for _, n := range []*harness.Node{empty, full} {
		n.PHP = "[queue.sleepers]\nmax_messages = 0\nmax_bytes = 0\n"
		n.Up()
	}

	const callers = 200
	var last [callers]string
	var wg sync.WaitGroup
	begin := time.Now()
	for i := range callers {
		k := full.Caller(link.RoleTool, "test")
		wg.Go(func() {
			for range jobs / callers {
				last[i] = suspendOne(k, []link.Op{link.Sleep, link.WaitFor}[i%2])
			}
		})
	}
	wg.Wait()
	t.Logf("%d jobs were pushed, did a step and were suspended in %s", jobs, time.Since(begin))

	const settle, span = 30 * time.Second, time.Minute // the first lets the node write its file and its snapshot
	harness.Pause(t.Context(), settle)
	ofEmpty, ofFull := processorTime(empty), processorTime(full)
	harness.Pause(t.Context(), span)
	t.Logf("processor time in %s: %s without jobs, %s with them", span,
		processorTime(empty)-ofEmpty, processorTime(full)-ofFull)

	k := full.Caller(link.RoleTool, "test")
	_, status := k.Call(link.Request(nil, link.Status).String("sleepers"))
	if !strings.Contains(string(status), fmt.Sprintf(`"delayed":%d,`, jobs/callers*callers)) {
		t.Errorf("%s", status)
	}

	signal := link.Request(nil, link.Signal).String("sleepers").String(last[1]).String("").String("x").String("")
	begin = time.Now()
	_, answer := k.Call(signal)
	t.Logf("a signal took %s: %s", time.Since(begin), answer)
}

// suspendOne pushes a job, takes one, keeps a step of it, and suspends it for a day. It returns the id of that job.
func suspendOne(k *harness.Caller, how link.Op) string {
	k.MustPush("sleepers", strings.Repeat("x", 256))

	var d struct{ ID, Job string }
	for d.ID == "" {
		_, message := k.Call(link.Request(nil, link.Reserve).String("sleepers").Int(1000))
		if err := json.Unmarshal(message, &d); err != nil {
			k.T.Fatalf("%v: %s", err, message)
		}
	}

	for _, call := range []link.Builder{
		link.Request(nil, link.KeepStep).String("sleepers").String(d.ID).String("charge").String(`"ch_1"`).String(""),
		link.Request(nil, how).String("sleepers").String(d.ID).String("x").Int((24 * time.Hour).Milliseconds()),
	} {
		if code, answer := k.Call(call); code != 1 {
			k.T.Fatalf("%s", answer)
		}
	}
	return d.Job
}
