package queue_test

import (
	"flag"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuetest"
)

var benchBacklog = flag.Int("backlog", 0,
	"also benchmark with so many jobs waiting; it takes a while to fill, 1000000 some 10 s")

// BenchmarkCycles counts push, reserve and ack of a job as one cycle. They come in
// batches of 64, as from a node's proposer, and are committed, synced, every 4,096
// commands. The log is left out.
func BenchmarkCycles(b *testing.B) {
	backlogs := []int{0}
	if *benchBacklog > 0 {
		backlogs = append(backlogs, *benchBacklog)
	}
	for _, backlog := range backlogs {
		for _, payload := range []int{100, 1000} {
			b.Run(fmt.Sprintf("backlog=%d/payload=%d", backlog, payload), func(b *testing.B) {
				benchmarkCycles(b, backlog, payload, 0, "")
			})
		}
	}
	b.Run("max_completed=1000/payload=100", func(b *testing.B) { benchmarkCycles(b, 0, 100, 1000, "") })

	page := client.ParseOrigin("page POST /orders/12/confirm").Encode()
	b.Run("origin=page/payload=100", func(b *testing.B) { benchmarkCycles(b, 0, 100, 0, page) })
}

const (
	benchBatch  = 64
	benchCommit = 4096
)

func benchmarkCycles(b *testing.B, backlog, payload int, completed uint64, origin string) {
	m := queuetest.NewMachine(b, filepath.Join(b.TempDir(), "data"))
	defer m.Close()
	m.Now = 1_763_849_472_123
	m.Define(&queue.Definitions{Queues: map[string]queue.Definition{
		"mail": {MaxAttempts: 3, VisibilityTimeout: time.Minute, MaxCompleted: completed},
	}})
	session := m.OpenSession()
	push := command.Command{Op: command.Push, Queue: "mail", Payload: make([]byte, payload), Origin: origin}
	reserve := command.Command{Op: command.Reserve, Queue: "mail", Session: session, Worker: "jobs", Count: benchBatch}
	ack := command.Command{Op: command.Ack, Queue: "mail"}
	commands := 0
	env := m.Env()
	apply := func(c *command.Command) {
		if commands++; commands%benchCommit == 0 {
			m.Commit()
			env.Tx = m.Tx()
		}
		env.Budget, env.Leased = queue.EntryBudget, 0
		if r, err := m.State.Apply(env, c); err != nil || r.Code != command.Accepted {
			b.Fatal(r, err)
		}
	}
	for range backlog {
		apply(&push)
	}
	m.Commit()
	env.Tx = m.Tx()
	var held []queue.Delivery
	b.ReportAllocs()
	b.ResetTimer()
	for n := 0; n < b.N; n += benchBatch {
		for range benchBatch {
			apply(&push)
		}
		apply(&reserve)
		held = m.State.Reserved(held[:0], session)
		for i := range held {
			ack.Job, ack.Lease = held[i].Job, held[i].Lease
			apply(&ack)
		}
	}
	m.Commit()
	b.StopTimer()
	b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "cycles/s")
	if st := m.Stats("mail"); st.Gauges.Ready != uint64(backlog) || st.Gauges.Reserved != 0 {
		b.Fatalf("%+v", st)
	}
}

// BenchmarkFlush measures a commit of a state with many reserved jobs.
func BenchmarkFlush(b *testing.B) {
	for _, reserved := range []int{0, 1000} {
		b.Run(fmt.Sprintf("reserved=%d", reserved), func(b *testing.B) {
			m := queuetest.NewMachine(b, filepath.Join(b.TempDir(), "data"))
			defer m.Close()
			m.Define(&queue.Definitions{Queues: map[string]queue.Definition{"mail": {VisibilityTimeout: time.Minute}}})
			session := m.OpenSession()
			for range reserved {
				m.Push("mail", "payload")
			}
			m.Reserve("mail", session, uint64(reserved))
			m.Commit()
			for b.Loop() {
				m.Apply(&command.Command{Op: command.Count, Queue: "mail", Backend: 1})
				m.Commit()
			}
		})
	}
}
