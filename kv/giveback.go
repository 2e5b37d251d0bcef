package kv

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/wake"
)

// The node frees a lock itself when the attempt that it is tied to has ended, or when its caller does not know that it
// has it. Such an Unlock names a ticket, so it may be repeated, and never frees a later holder's lock.

// unlockedAtOnce is how many claims are proposed together, so that they share log entries.
const unlockedAtOnce = 256

// unlock frees claims. After a failure it returns those that are left, and one of the errors.
func (c *Client) unlock(ctx context.Context, claims []claim) (left []claim, failure error) {
	var mu sync.Mutex // guards the results
	for len(claims) > 0 && failure == nil {
		var proposed sync.WaitGroup
		n := min(len(claims), unlockedAtOnce)
		for _, cl := range claims[:n] {
			proposed.Go(func() { // ended by the proposer's time-out
				_, err := c.cfg.Proposer.Propose(ctx, &command.Command{Op: command.Unlock, Key: cl.name, Number: cl.ticket})
				if err == nil {
					c.owed.remove(cl)
					return
				}
				mu.Lock()
				defer mu.Unlock()
				left, failure = append(left, cl), err
			})
		}
		proposed.Wait()
		claims = claims[n:]
	}
	return append(left, claims...), failure
}

// owed are the claims that the node has to free, until that is committed.
type owed struct {
	added chan struct{}  // holds one signal
	tries sync.WaitGroup // each may add a claim

	mu      sync.Mutex          // guards the rest
	tickets map[string][]uint64 // by the lock's name; none is empty
	closed  bool
}

// maxOwed bounds their names: beyond it the node takes no further lock.
const maxOwed = 100_000

func (o *owed) add(claims ...claim) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, cl := range claims {
		o.tickets[cl.name] = append(o.tickets[cl.name], cl.ticket)
		wake.Signal(o.added)
	}
}

func (o *owed) remove(cl claim) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if rest := slices.DeleteFunc(o.tickets[cl.name], func(t uint64) bool { return t == cl.ticket }); len(rest) > 0 {
		o.tickets[cl.name] = rest
	} else {
		delete(o.tickets, cl.name)
	}
}

func (o *owed) has(name string) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return len(o.tickets[name]) > 0
}

// appendOf appends the claims on one lock. mu is held.
func (o *owed) appendOf(claims []claim, name string) []claim {
	for _, ticket := range o.tickets[name] {
		claims = append(claims, claim{name, ticket})
	}
	return claims
}

func (o *owed) all() (claims []claim) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for name := range o.tickets {
		claims = o.appendOf(claims, name)
	}
	return claims
}

// beginTry returns the claims on a lock, or why none may be taken now. Without an error, call tries.Done afterwards.
func (o *owed) beginTry(name string) ([]claim, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	switch {
	case o.closed:
		return nil, command.ErrClosed
	case len(o.tickets) >= maxOwed:
		return nil, fmt.Errorf("%w: this node has to give back %d locks first", command.ErrNotAccepted, len(o.tickets))
	}
	o.tries.Add(1)
	return o.appendOf(nil, name), nil
}

// retryEvery is the pause after a round of Unlocks has failed.
const retryEvery = 100 * time.Millisecond

// Run frees what the node owes, until ctx ends.
func (c *Client) Run(ctx context.Context) {
	for wake.Wait(ctx, c.owed.added) {
		if _, err := c.unlock(ctx, c.owed.all()); err != nil && clock.Sleep(c.cfg.Clock, retryEvery, ctx.Done()) {
			wake.Signal(c.owed.added)
		}
	}
}

// Close takes no further lock, waits for the tries in progress, and tries a last time to free what the node owes. Call
// it after Run has ended, and before the proposer is closed.
func (c *Client) Close(ctx context.Context) {
	c.owed.mu.Lock()
	c.owed.closed = true
	c.owed.mu.Unlock()
	c.owed.tries.Wait()

	if left, err := c.unlock(ctx, c.owed.all()); err != nil {
		c.cfg.Log.Warn("locks may be held that nobody uses, because the node could not give them back; "+
			"see `pogod lock ls`", "locks", len(left), "first", left[0].name, "error", err)
	}
}
