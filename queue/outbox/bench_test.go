package outbox_test

import (
	"bytes"
	"fmt"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/outbox"
	"pogod/queue/queuetest"
)

// The node's work for 100 pushes that are like Laravel's, without the log.
func BenchmarkPushEach(b *testing.B) {
	node := &queuetest.Node{Machine: queuetest.MachineOf(b, queue.Definition{})}
	api := outbox.New(node.NewClient())
	pushes := make([]outbox.Push, 100)
	for i := range pushes {
		pushes[i] = outbox.Push{
			Queue:   "q",
			Payload: bytes.Repeat([]byte(`"key":"App\\Jobs\\Invoice",`), 20),
			Options: fmt.Appendf(nil, `{"delay":0,"name":"Invoice","tags":["Invoice","user:%d"],"max_attempts":0}`, i),
		}
	}

	b.ReportAllocs()
	for i := 0; b.Loop(); i++ {
		doc, err := api.AnswerPushes(b.Context(), pushes, command.Origin{})
		if err != nil || !doc.OK {
			b.Fatal(doc, err)
		}
		if i%10 == 9 {
			b.StopTimer()
			node.Commit()
			node.Proposed = nil
			b.StartTimer()
		}
	}
}
