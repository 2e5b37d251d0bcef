package faults_test

import (
	"bytes"
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/internal/testseed"
)

// TestManyTaggedJobs has POGOD_TAGGED_JOBS jobs wait, 5,000 without, with two tags and a priority each.
// Beside steady pushes it says what a push with options, a list by tag and a look at one job take, and
// how long pushes wait while the nodes compare their states, and while a tenth of the jobs is deleted. It prints
// times and judges counts alone.
func TestManyTaggedJobs(t *testing.T) {
	t.Parallel()
	jobs := harness.EnvInt(t, "POGOD_TAGGED_JOBS", 5000)
	c := harness.NewCluster(t, harness.Build(t, ""), nil)
	lead := c.Leader()
	n := c.Nodes[lead]
	ids := pushTagged(n, jobs)

	measure := func(what string, times int, do func(call int)) {
		ctx, stop := context.WithCancel(t.Context())
		var pushes, took []time.Duration
		var pushing sync.WaitGroup
		pushing.Go(func() { pushes = pushesUntil(ctx, c, lead) }) // ended by stop
		for range times {
			begin := time.Now()
			do(testseed.N(len(ids)))
			took = append(took, time.Since(begin))
			harness.Pause(ctx, harness.PollPause)
		}
		stop()
		pushing.Wait()
		t.Logf("jobs=%d what=%s p50-us=%d p99-us=%d pushes=%d push-p99-us=%d push-max-us=%d",
			jobs, what, quantile(took, .5), quantile(took, .99), len(pushes), quantile(pushes,
				.99), quantile(pushes, 1))
	}
	ask := func(method, path, body, want string) {
		_, answer := n.Ask(method, "/api/v1/queues/"+harness.QueueNow+"/jobs"+path, body)
		if !strings.Contains(answer, want) {
			t.Errorf("%s %s: no %s in %.300s", method, path, want, answer)
		}
	}

	times, tenth := jobs/1000, fmt.Sprintf(`"count":%d}`, jobs/10)
	measure("push", times, func(call int) {
		ask("POST", "", fmt.Sprintf(`{"payload":"","priority":%d,"tags":["user:%d"]}`, call%10, call), `"id"`)
	})
	measure("list-by-tag", times, func(call int) { ask("GET", fmt.Sprint("?tag=user:", call), "", ids[call]) })
	measure("one-job", times, func(call int) { ask("GET", "/"+ids[call], "", `"state":"ready"`) })
	measure("nothing", 1, func(int) { harness.Pause(t.Context(), time.Duration(jobs)*10*time.Microsecond) })
	measure("compare", 1, func(int) { requireAllAgree(n) })
	measure("delete-by-tag", 1, func(int) { ask("DELETE", "?tag=shop:3", "", tenth) })
	measure("delete-by-text", 1, func(int) { ask("DELETE", "?text=shop-7", "", tenth) })
	requireSameState(c)
}

// pushTagged pushes jobs of 256 bytes, ten in a call, and returns the first id of each call. A call is
// one user's, of one of ten shops.
func pushTagged(n *harness.Node, jobs int) []string {
	const callers, perCall = 50, 10
	ids := make([]string, jobs/perCall)
	var all sync.WaitGroup
	for first := range callers {
		k := n.Caller(link.RoleTool, "test")
		all.Go(func() { // ended by the answers
			for call := first; call < len(ids); call += callers {
				field := fmt.Appendf(binary.LittleEndian.AppendUint32(nil, 256), "shop-%-251d", call%10)
				options := fmt.Sprintf(`{"priority":%d,"tags":["user:%d","shop:%d"]}`, testseed.N(10), call, call%10)
				_, body := k.Call(link.Request(nil, link.PushMany).String(harness.QueueNow).Bytes(bytes.Repeat(field,
					perCall)).String(options))

				var answer struct{ IDs []string }
				if json.Unmarshal(body, &answer) != nil || len(answer.IDs) != perCall {
					n.T.Errorf("a push was answered %s", body)
					return
				}
				ids[call] = answer.IDs[0]
			}
		})
	}
	all.Wait()
	return ids
}
