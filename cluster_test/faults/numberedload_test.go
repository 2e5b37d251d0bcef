package faults_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/raftfsm/answers"
)

const (
	numberedClients = 3
	numberedPace    = 200 * time.Millisecond

	// answersCompleteAfter is the time from the rise of the level in which a repeat may get "unknown".
	answersCompleteAfter = 10 * time.Second
)

// numberedLoad has clients that each count their own calls in the cluster. They repeat a call on any node until it is
// answered, and then once more. Each call must count once.
type numberedLoad struct {
	c       *harness.Cluster
	stop    context.CancelFunc
	clients sync.WaitGroup

	mu               sync.Mutex // guards the rest
	counted, unknown int
	found            []harness.Violation
}

// startNumberedLoad needs nodes with admitRemoteWorkers.
func startNumberedLoad(c *harness.Cluster) *numberedLoad {
	for _, n := range c.Nodes {
		hasAtLeast(n, answers.Level)
	}

	ctx, stop := context.WithCancel(c.T.Context())
	l := &numberedLoad{c: c, stop: stop}
	c.T.Cleanup(l.clients.Wait)
	for client := range numberedClients {
		l.clients.Go(func() { l.count(ctx, client) }) // ended by finish
	}
	return l
}

func (l *numberedLoad) count(ctx context.Context, client int) {
	k := &remoteCaller{ctx: ctx, nodes: l.c.Nodes, via: atPort}
	defer k.close()

	began := time.Now()
	before := 0 // the last call whose outcome is unknown; a new counter begins after it
	for number := 1; ctx.Err() == nil; number++ {
		r := posting(jsonObject{"key": fmt.Sprintf("numbered-%d-%d", client, before), "by": 1}, "kv", "increment")
		r.call = fmt.Sprintf("%032x %d", client, number)
		isEarly := time.Since(began) < answersCompleteAfter
		a := askAgain(k, r)

		var counter struct{ Count int }
		_ = json.Unmarshal([]byte(a.text), &counter) // otherwise the count is wrong
		l.mu.Lock()
		switch {
		case ctx.Err() != nil:
		case a.status == http.StatusConflict && isEarly:
			before = number
		case a.status == http.StatusConflict:
			l.c.T.Logf("the numbered call %v was answered %s", r, a)
			l.unknown++
			before = number
		case counter.Count != number-before:
			detail := fmt.Sprintf("the numbered call %v was answered %s", r, a)
			l.found = append(l.found, harness.Violation{Kind: harness.PushedTwice, Text: detail})
			before = number
		default:
			l.counted++
		}
		l.mu.Unlock()
	}
}

// askAgain takes the answer to the first try for lost, and returns that to a repeat.
func askAgain(k *remoteCaller, first remoteRequest) (a remoteAnswer) {
	sent := time.Now()
	k.try(first, answerWithin)

	repeat := first
	repeat.path = "/repeat" + first.path
	for !a.isFinal() && harness.Pause(k.ctx, numberedPace) {
		k.close()
		repeat.call = fmt.Sprint(first.call, " ", time.Since(sent).Milliseconds())
		a = k.try(repeat, answerWithin)
	}
	return a
}

func (l *numberedLoad) violations() []harness.Violation {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.found)
}

// finish allows each client one unknown outcome: a node that lags dates a first try too early.
func (l *numberedLoad) finish() []harness.Violation {
	l.stop()
	l.clients.Wait()

	l.c.T.Logf("numbered calls: %d counted once, %d unknown", l.counted, l.unknown)
	if l.counted == 0 || l.unknown > numberedClients {
		harness.Errorf(l.c.T, "of the numbered calls, %d have counted and %d are unknown", l.counted, l.unknown)
	}
	return l.found
}

// TestControlForgottenClient takes a node that forgets the answer to one client: its repeats must count twice.
func TestControlForgottenClient(t *testing.T) {
	t.Parallel()
	l := startNumberedLoad(nodesForRemote(t, 1, "client-forgotten"))
	awaitViolation(t, harness.PushedTwice, l.violations)

	harness.Eventually(t, "the calls of the other clients count once", func() bool {
		l.mu.Lock()
		defer l.mu.Unlock()
		return l.counted > 0
	})
}
