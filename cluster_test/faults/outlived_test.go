package faults_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// reserveNow returns nil if no job comes within that time.
func reserveNow(k *harness.Caller, wait time.Duration) (d *harness.Delivery) {
	_, body := k.Call(link.Request(nil, link.Reserve).String(harness.QueueNow).Int(wait.Milliseconds()))
	if err := json.Unmarshal(body, &d); err != nil {
		k.T.Fatalf("%v: %s", err, body)
	}
	return d
}

// The node is frozen until the others have ended its session. When it goes on, it finds that it has lost the lease.
func TestAScriptKeepsItsJobWhileItsNodeIsAway(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), nil)
	leader := c.Leader()
	other, away := c.Nodes[leader], c.Nodes[(leader+1)%len(c.Nodes)]
	script, rival := away.Caller(link.RolePHP, ""), other.Caller(link.RolePHP, "")
	script.MustPush(harness.QueueNow, "x")
	job := reserveNow(script, harness.DrainWithin/2)
	name := "script@" + away.ID()

	if err := away.Freeze(); err != nil {
		t.Fatal(err)
	}
	harness.Eventually(t, "the session has ended", func() bool {
		return strings.Contains(other.Run("queue", "workers"), name)
	})
	away.GoOn()
	c.Whole()

	if d := reserveNow(rival, 2*time.Second); d != nil {
		t.Fatalf("the job runs twice at once: %+v", d)
	}
	if code := script.Ack(job); code != 1 {
		t.Errorf("the ack was answered %d", code)
	}
}

// The session survives an outage of the others, so only the node can tell that the script has ended.
func TestAJobReturnsIfItsScriptEndsAfterAnOutage(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), nil)
	script := c.Nodes[0].Caller(link.RolePHP, "")
	script.MustPush(harness.QueueNow, "x")
	reserveNow(script, harness.DrainWithin/2)

	c.Nodes[1].Kill()
	c.Nodes[2].Kill()
	harness.Eventually(t, "the node has seen that its session is overdue", func() bool {
		age := c.Nodes[0].AwaitDocument().Read.AgeMS
		return age != nil && *age > 7000 // it lives for 6 s, and the node looks twice a second
	})
	c.Nodes[1].Up()
	rival := c.Nodes[1].Caller(link.RolePHP, "")
	if d := reserveNow(rival, time.Second); d != nil {
		t.Fatalf("the job runs twice at once: %+v", d)
	}

	script.C.Close()
	if reserveNow(rival, 20*time.Second) == nil {
		t.Error("the job waits for its time-out")
	}
}
