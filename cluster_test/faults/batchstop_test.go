package faults_test

import (
	"encoding/binary"
	"encoding/json"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// TestStopCostsBatchesNoAttempt stops a follower without work_ahead, while a script works a backlog in batches. Jobs
// that are on their way to it must go back uncounted. POGOD_ROLLS times 5 is the number of stops.
func TestStopCostsBatchesNoAttempt(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, ""), nil)
	payloads := slices.Repeat(appendField(nil, "x"), 1000)
	for range 5 * harness.EnvInt(t, "POGOD_ROLLS", 1) {
		n := c.Nodes[(c.Leader()+1)%len(c.Nodes)]
		k := n.Caller(link.RolePHP, "")
		k.Call(link.Request(nil, link.PushMany).String(harness.QueueNow).Bytes(payloads).String(""))

		var script sync.WaitGroup
		var worked atomic.Bool
		script.Go(func() { // ended by the stop
			for ackBatch(t, k.C) {
				worked.Store(true)
			}
		})
		harness.Eventually(t, "a batch is done", worked.Load)
		n.Stop()
		script.Wait()
		n.Start()
		c.Whole()
	}
}

// ackBatch takes jobs and acks them; false means that the node leaves.
func ackBatch(t *testing.T, c *link.Client) bool {
	code, body, err := c.Call(link.Request(nil, link.ReserveMany).String(harness.QueueNow).Int(1000).Int(20))
	var batch []harness.Delivery
	if err != nil || code != 1 || json.Unmarshal(body, &batch) != nil {
		return false
	}

	number := func(n uint64) string { return string(binary.LittleEndian.AppendUint64(nil, n)) }
	var list []byte
	again := 0
	for _, d := range batch {
		again += min(d.Attempts-1, 1)
		for _, field := range []string{number(uint64(link.Ack)), d.Queue, d.ID, number(0), ""} {
			list = appendField(list, field)
		}
	}
	if again > 0 {
		t.Errorf("%d jobs of a batch of %d have lost an attempt", again, len(batch))
	}
	if code, body, err = c.Call(link.Request(nil, link.SettleMany).Bytes(list)); code != 1 && len(batch) > 0 {
		t.Errorf("the acks were answered %d %s: %v", code, body, err)
	}
	return err == nil
}

func appendField(b []byte, field string) []byte {
	return append(binary.LittleEndian.AppendUint32(b, uint32(len(field))), field...)
}
