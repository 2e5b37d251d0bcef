package queue_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuetest"
)

// BenchmarkGroups measures a reservation with its ack among many groups, on a data file that is committed as raftfsm
// does it. Either all groups may run, or all but 64 are held. Pushes replace the jobs, outside of the measured time.
func BenchmarkGroups(b *testing.B) {
	for _, groups := range []int{1000, 10_000, 100_000, 1_000_000} {
		for _, runnable := range []string{"all", "few"} {
			b.Run(fmt.Sprintf("groups=%d/runnable=%s", groups, runnable), func(b *testing.B) {
				g := newGroupBench(b)
				for i := range groups {
					name := fmt.Sprintf("%016x", g.random.Uint64())
					if runnable == "few" && i >= benchBatch {
						g.apply(&command.Command{Op: command.Pause, Queue: "q", Key: name, Delay: 3_600_000})
					}
					g.served = append(g.served, name)
				}
				g.measure(b, map[string]int{"all": groups, "few": benchBatch}[runnable])
			})
		}
	}
}

// benchRound is how many jobs are reserved between two rounds of pushes. Their acks fill one commit.
const benchRound = benchCommit

type groupBench struct {
	*queuetest.Machine
	session  uint64
	random   *rand.Rand
	served   []string // the groups that get a job in the next round of pushes
	commands int
	commits  int
}

func newGroupBench(b *testing.B) *groupBench {
	m := queuetest.MachineOf(b,
		queue.Definition{VisibilityTimeout: time.Minute, Limits: queue.Limits{GroupConcurrency: 1}})
	return &groupBench{Machine: m, session: m.OpenSession(), random: rand.New(rand.NewPCG(1, 2))}
}

func (g *groupBench) apply(c *command.Command) {
	if r := g.Machine.Apply(c); r.Code != command.Accepted {
		g.T.Fatalf("%+v answers %+v", c, r)
	}
	if g.commands++; g.isCommitDue() {
		g.commit()
	}
}

func (g *groupBench) isCommitDue() bool {
	return g.commands >= benchCommit || g.Store.Written()+g.State.Unwritten() >= 8<<20
}

func (g *groupBench) commit() {
	g.Machine.Commit()
	g.commands = 0
	g.commits++
}

func (g *groupBench) pushTo(groups []string) {
	payload := make([]byte, 100)
	for _, name := range groups {
		o := command.Options{Group: name}
		g.apply(&command.Command{Op: command.Push, Queue: "q", Payload: payload, Options: o.Encode()})
	}
}

// measure serves the first groups. Each has more jobs than one round takes, so none leaves the line.
func (g *groupBench) measure(b *testing.B, runnable int) {
	g.pushTo(g.served)
	for range benchRound/runnable + 1 {
		g.pushTo(g.served[:runnable])
	}
	g.served = g.served[:0]
	g.commit()

	var held []queue.Delivery
	commits := 0
	b.ResetTimer()
	for left := b.N; left > 0; {
		before := g.commits
		for left > 0 && len(g.served) < benchRound {
			n := min(left, benchBatch)
			g.apply(&command.Command{Op: command.Reserve, Queue: "q", Session: g.session, Count: uint64(n)})
			if held = g.State.Reserved(held[:0], g.session); len(held) != n {
				b.Fatalf("%d of %d jobs were reserved", len(held), n)
			}
			for i := range held {
				g.served = append(g.served, held[i].Group)
				g.apply(queuetest.Settle(command.Ack, &held[i]))
			}
			left -= n
		}
		g.commit()
		commits += g.commits - before

		b.StopTimer()
		g.pushTo(g.served)
		g.served = g.served[:0]
		g.commit()
		b.StartTimer()
	}
	b.ReportMetric(float64(b.N)/float64(commits), "jobs/commit")
}
