package functions

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/link"
	"pogod/queue"
	"pogod/queue/queuejson"
)

// A new field of the status must leave room for the most queues, each with the longest name and a million in every
// figure. JSON doubles a quote, and no valid character takes more.
func TestStatusOfTheMostQueuesFitsAnAnswer(t *testing.T) {
	t.Parallel()
	st := queue.Stats{Name: strings.Repeat(`"`, queue.MaxQueueName), OldestPending: time.UnixMilli(1763849472123)}
	one, err := json.Marshal(briefStatus{Status: queuejson.OfQueue(&st, false)})
	if err != nil {
		t.Fatal(err)
	}
	each := len(strings.ReplaceAll(string(one), ":0", ":1000000")) + len(",")
	if size := queue.MaxQueues*each + len(`{"ready":false,"queues":[]}`); size+4 > link.MaxFrame {
		t.Errorf("%d bytes for each queue, %d in all", each, size)
	}
}

func TestStatusLeavesOutLimitsThatDoNotFit(t *testing.T) {
	t.Parallel()
	b := newBench(t, true)
	st := queue.Stats{Name: strings.Repeat(`"`, queue.MaxQueueName), OldestPending: time.UnixMilli(1763849472123)}
	b.queue.stats = slices.Repeat([]queue.Stats{st}, queue.MaxQueues)

	code, body := b.call(request(link.Status, ""))
	if n := strings.Count(body, `"pending":`); code != 1 || n != queue.MaxQueues || strings.Contains(body, "limits") {
		t.Errorf("code %d with %d queues: %.1000s", code, n, body)
	}
}
