package cluster

import (
	"context"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"

	"pogod/internal/clock"
)

// turnLasts is how long a turn keeps others waiting. Its node may have a slow connection, or may have died.
const turnLasts = 3 * time.Second

// turns lets the nodes wait for the leader before they number a large batch, while their small ones still pass. It is
// only advice: intake bounds the leader's memory, whatever arrives.
type turns struct {
	clock clock.Clock
	bytes *semaphore.Weighted

	mu     sync.Mutex       // guards byNode
	byNode map[string]*turn // held or awaited
}

type turn struct{ end context.CancelFunc }

func newTurns(c clock.Clock) *turns {
	return &turns{clock: c, bytes: semaphore.NewWeighted(intakeBytes), byNode: map[string]*turn{}}
}

// ask ends a node's last turn, and returns what waits for its next. The caller must call that once. A size of 0 only
// ends the last.
func (ts *turns) ask(life context.Context, node string, size int) (wait func() error) {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	if last := ts.byNode[node]; last != nil {
		last.end()
	}
	if size == 0 {
		return func() error { return nil }
	}

	ctx, end := context.WithCancel(life)
	t := &turn{end}
	ts.byNode[node] = t
	context.AfterFunc(ctx, func() { ts.forget(node, t) })

	return func() error {
		bytes := min(int64(size), intakeBytes)
		if err := ts.bytes.Acquire(ctx, bytes); err != nil {
			return err
		}
		expiry := ts.clock.AfterFunc(turnLasts, end)
		context.AfterFunc(ctx, func() {
			expiry.Stop()
			ts.bytes.Release(bytes)
		})
		return nil
	}
}

func (ts *turns) forget(node string, t *turn) {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	if ts.byNode[node] == t {
		delete(ts.byNode, node)
	}
}

// AwaitTurn implements proposer.Turns. A follower does not wait without a leader.
func (f *Forwarder) AwaitTurn(ctx context.Context, size int) (end func()) {
	local, pc, err := f.route()
	switch {
	case err != nil || size <= largeRequest:
		return func() {}
	case local:
		_ = f.turns.ask(ctx, f.self, size)() // see turns
		return func() { f.turns.ask(ctx, f.self, 0) }
	}

	request := func(size int) []byte { return appendUint(newFrame(opTurn, 8), uint64(size)) }
	_, _ = f.ask(pc, request(size)).wait(ctx) // see turns
	return func() { pc.post(request(0), 0) }
}
