package node_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/server/admin/admintest"
)

// The size of a crowded node.
const (
	crowdQueues    = 2000
	crowdSchedules = 300
	crowdWaiting   = 1_000_000
	crowdFailed    = 100_000
	crowdNames     = 40
)

func crowdQueue(i int) string { return fmt.Sprint("tenant-", i%crowdQueues) }

func crowdName(i int) string { return fmt.Sprint(`App\Jobs\SendInvoice`, i%crowdNames) }

// crowdPayload has some 300 bytes.
func crowdPayload(i int) string {
	return fmt.Sprintf(`{"displayName":%q,"data":{"order":%d,"command":%q}}`,
		crowdName(i), i, strings.Repeat(`s:5:"Value";`, 16))
}

func crowdReason(i int) string {
	kinds := []string{
		`ModelNotFoundException: No query results for model [App\Models\Order] %d`,
		`ConnectionException: cURL error 28: Operation timed out after %d milliseconds`,
		`QueryException: SQLSTATE[40001]: Deadlock found when trying to get lock %d`,
		`TypeError: total(): Argument #1 must be of type int, null given in /app/Jobs/Send.php:%d`,
		`RuntimeException: The card of customer %d was declined`,
	}
	return fmt.Sprintf(kinds[i%len(kinds)], i) +
		strings.Repeat("\n#1 /app/vendor/laravel/framework/src/Illuminate/Queue/Worker.php(441): fire()", 12)
}

// crowdedNode returns a node that has waiting and failed jobs in each of its many queues. dir is as for NewNode,
// and may have the data of an earlier run.
func crowdedNode(t *testing.T, dir string) *harness.Node {
	var config strings.Builder
	var queues []string
	for i := range crowdQueues {
		fmt.Fprintf(&config, "[queue.%s]\n", crowdQueue(i))
		queues = append(queues, crowdQueue(i))
	}
	fmt.Fprintf(&config, "[[worker]]\nname = 'crowd'\nqueues = %s\n", harness.Must(json.Marshal(queues)))
	for i := range crowdSchedules {
		config.WriteString(harness.Schedule(fmt.Sprint("s", i), fmt.Sprintf("cron = '*/%d * * * *'", 1+i%30)))
	}
	n := harness.NewNode(t, harness.Build(t, ""), dir)
	n.PHP = config.String()
	n.Up()
	if n.Figures(crowdQueue(0)).Pending > 0 {
		return n
	}

	pushToAll(n, crowdFailed)
	failAll(n)
	pushToAll(n, crowdWaiting)
	if t.Failed() {
		t.FailNow()
	}
	return n
}

// shareOut does so many steps in some goroutines. begin returns the step of one of them.
func shareOut(goroutines, steps int, begin func() func(i int)) {
	var next atomic.Int64
	var all sync.WaitGroup
	for range goroutines {
		step := begin()
		all.Go(func() { // ended by the last step
			for i := int(next.Add(1)); i <= steps; i = int(next.Add(1)) {
				step(i - 1)
			}
		})
	}
	all.Wait()
}

func pushToAll(n *harness.Node, jobs int) {
	push := func(q int) {
		payloads := make([]string, jobs/crowdQueues)
		for i := range payloads {
			payloads[i] = crowdPayload(q + i*crowdQueues)
		}
		batch := harness.Must(json.Marshal(map[string]any{"payloads": payloads, "name": crowdName(q)}))
		path := admintest.QueuePath(crowdQueue(q), "jobs", "batch")
		if status, body := n.Ask("POST", path, string(batch)); status != http.StatusOK {
			n.T.Error(body)
		}
	}
	shareOut(4, crowdQueues, func() func(int) { return push })
}

func failAll(n *harness.Node) {
	var workers []*harness.Caller
	shareOut(200, crowdFailed, func() func(int) {
		k := n.Caller(link.RoleWorker, "crowd")
		workers = append(workers, k)
		return func(i int) {
			_, frame := k.Call(link.Request(nil, link.Next).String("crowd"))
			var d harness.Delivery
			if _, doc, err := link.ParseDelivery(frame); err != nil || json.Unmarshal(doc, &d) != nil {
				n.T.Errorf("next was answered %q", frame)
			}
			k.Call(link.Request(nil, link.Fail).String(d.Queue).String(d.ID).String(crowdReason(i)))
		}
	})
	for _, k := range workers {
		k.C.Close()
	}
}

// steadyLoad keeps a crowded node changing.
type steadyLoad struct {
	mu     sync.Mutex
	pushes []time.Duration // how long each took
}

// startSteadyLoad pushes 20 jobs a second until the test ends. Half of them wait in one queue after the other. The rest
// are done at once, but for one in ten that fails.
func startSteadyLoad(n *harness.Node) *steadyLoad {
	l := &steadyLoad{}
	pusher, worker := n.Caller(link.RolePHP, ""), n.Caller(link.RoleWorker, harness.WorkerExt)
	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	n.T.Cleanup(func() { stop(); running.Wait() })

	running.Go(func() { // ended by stop
		for i := 0; harness.Pause(ctx, 100*time.Millisecond); i++ {
			for _, queue := range []string{crowdQueue(i), harness.QueueNow} {
				took := pusher.MustPush(queue, crowdPayload(i)).Took
				l.mu.Lock()
				l.pushes = append(l.pushes, took)
				l.mu.Unlock()
			}
			if i%10 == 0 {
				worker.FailNext(crowdPayload(i), crowdReason(i/10))
			} else {
				worker.Ack(worker.Next())
			}
		}
	})
	return l
}

// longestPush returns the longest since the last call.
func (l *steadyLoad) longestPush() time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	longest := slices.Max(append(l.pushes, 0))
	l.pushes = nil
	return longest.Round(time.Millisecond)
}
