package faults_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/raftfsm/answers"
)

const (
	numberedClients = 3
	numberedPace    = 200 * time.Millisecond
)

func declareNumberedQueue(n *harness.Node) {
	n.PHP += fmt.Sprintf(stepSection+"max_messages = 0\n", harness.QueueNumbered)
}

// numberedLoad has clients that push jobs and increment counters. Each of their calls must take effect once.
type numberedLoad struct {
	c       *harness.Cluster
	clients sync.WaitGroup

	windDown context.CancelFunc // the clients finish their calls, so that no job comes after the verdict
	giveUp   context.CancelFunc

	counted, unknown atomic.Int64

	mu     sync.Mutex        // guards the rest
	pushed map[string]string // the ids that were answered, by payload
	found  []harness.Violation
}

// startNumberedLoad needs nodes with admitRemoteWorkers and declareNumberedQueue.
func startNumberedLoad(c *harness.Cluster) *numberedLoad {
	for _, n := range c.Nodes {
		hasAtLeast(n, answers.Level)
	}

	ctx, giveUp := context.WithCancel(c.T.Context())
	calling, windDown := context.WithCancel(ctx)
	l := &numberedLoad{c: c, windDown: windDown, giveUp: giveUp, pushed: map[string]string{}}
	c.T.Cleanup(l.clients.Wait)

	for id := range numberedClients {
		k := &numberedClient{load: l, id: id, caller: &remoteCaller{ctx: ctx, nodes: c.Nodes, via: atPort}}
		l.clients.Go(func() { // ended by windDown
			defer k.caller.close()
			for calling.Err() == nil {
				k.push()
				k.increment()
			}
		})
	}
	return l
}

func (l *numberedLoad) notePush(payload, id string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.pushed[payload] = id
}

func (l *numberedLoad) violate(kind harness.Kind, format string, args ...any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.found = append(l.found, harness.Violation{Kind: kind, Text: fmt.Sprintf(format, args...)})
}

func (l *numberedLoad) violations() []harness.Violation {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.found)
}

// finish follows windDown. It judges the jobs, and deletes them.
func (l *numberedLoad) finish() []harness.Violation {
	tooLong := time.AfterFunc(harness.DrainWithin, l.giveUp)
	defer tooLong.Stop()
	l.clients.Wait()

	n := l.c.Nodes[0]
	n.Figures(harness.QueueNumbered) // so the node has the last job
	jobs := readyJobsOf(n, harness.QueueNumbered)
	l.findDoubles(jobs)
	l.findLost(jobs)
	harness.Eventually(n.T, "the numbered jobs are deleted", func() bool {
		_, err := n.Try("queue", "clear", harness.QueueNumbered, "--yes")
		return err == nil
	})

	l.c.T.Logf("numbered calls: %d pushed, %d counted, %d unknown", len(l.pushed), l.counted.Load(), l.unknown.Load())
	if len(l.pushed) == 0 || l.counted.Load() == 0 {
		harness.Errorf(l.c.T, "the load of numbered calls was too thin")
	}
	return l.found
}

// findDoubles also judges the pushes whose outcome is unknown.
func (l *numberedLoad) findDoubles(jobs []readyJob) {
	ids := map[string]string{} // by payload
	for _, j := range jobs {
		if other, has := ids[j.Payload]; has {
			l.violate(harness.PushedTwice, "the numbered push %s made the jobs %s and %s", j.Payload, other, j.ID)
		}
		ids[j.Payload] = j.ID
	}
}

// findLost needs clients that have ended.
func (l *numberedLoad) findLost(jobs []readyJob) {
	for payload, id := range l.pushed {
		if !slices.Contains(jobs, readyJob{id, payload}) {
			l.violate(harness.LostJob, "the numbered push %s was answered with job %s, which is missing", payload, id)
		}
	}
}

// TestControlForgottenClient takes a node that forgets the answers to one client: its repeats must count twice, and
// push twice.
func TestControlForgottenClient(t *testing.T) {
	t.Parallel()
	l := startNumberedLoad(nodesForRemote(t, 1, "client-forgotten"))
	awaitViolation(t, harness.Miscounted, l.violations)

	harness.Eventually(t, "the calls of the other clients count once", func() bool { return l.counted.Load() > 0 })
	awaitViolation(t, harness.PushedTwice, func() []harness.Violation {
		l.findDoubles(readyJobsOf(l.c.Nodes[0], harness.QueueNumbered))
		return l.violations()
	})
}
