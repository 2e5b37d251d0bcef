package kv

import (
	"context"
	"fmt"
	"sync"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/wake"
)

// The node frees a lock itself when the attempt that it is tied to has ended, or when its caller does not know that it
// has it. Such an Unlock names a ticket, so it may be repeated, and never frees a later holder's lock.

// tie has the ticket of each lock that an attempt holds, by name.
type tie map[string]uint64

// keep notes a lock that was taken. It returns false if the caller has gone. Checking that under mu makes sure that no
// lock is tied to an attempt after its Untie.
func (c *Client) keep(ctx context.Context, r *Request, cl claim) bool {
	if r.Tie == nil {
		return ctx.Err() == nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if ctx.Err() != nil {
		return false
	}

	if c.ties[r.Tie] == nil {
		c.ties[r.Tie] = tie{}
	}
	c.ties[r.Tie][cl.name] = cl.ticket
	return true
}

// forget notes that an attempt has released a lock, so that its end costs no commit.
func (c *Client) forget(attempt any, name string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.ties[attempt], name)
}

// Untie frees the locks that were taken with that Request.Tie. Cancel a waiting Acquire of the attempt first. It
// returns when they are free, or after the first failure; the client then keeps trying.
func (c *Client) Untie(ctx context.Context, attempt any) {
	c.mu.Lock()
	held := c.ties[attempt]
	delete(c.ties, attempt)
	c.mu.Unlock()

	var claims []claim
	for name, ticket := range held {
		claims = append(claims, claim{name, ticket})
	}
	c.owed.add(c.unlock(ctx, claims)...)
}

// unlockedAtOnce is how many claims are proposed together, so that they share log entries.
const unlockedAtOnce = 256

// unlock frees claims, and returns those that are left after the first failure.
func (c *Client) unlock(ctx context.Context, claims []claim) (left []claim) {
	var mu sync.Mutex // guards left
	for len(claims) > 0 && len(left) == 0 {
		var proposed sync.WaitGroup
		n := min(len(claims), unlockedAtOnce)
		for _, cl := range claims[:n] {
			proposed.Go(func() { // ended by the proposer's time-out
				_, err := c.cfg.Proposer.Propose(ctx, &command.Command{Op: command.Unlock, Key: cl.name, Number: cl.ticket})
				if err != nil {
					mu.Lock()
					defer mu.Unlock()
					left = append(left, cl)
				}
			})
		}
		proposed.Wait()
		claims = claims[n:]
	}
	return append(left, claims...)
}

// owed are the claims that the node still has to free.
type owed struct {
	mu     sync.Mutex // guards claims
	claims []claim
	added  chan struct{} // holds one signal
}

// maxOwed bounds them: beyond it the node takes no further lock.
const maxOwed = 100_000

func (o *owed) add(claims ...claim) {
	if len(claims) == 0 {
		return
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	o.claims = append(o.claims, claims...)
	wake.Signal(o.added)
}

func (o *owed) take() []claim {
	o.mu.Lock()
	defer o.mu.Unlock()
	claims := o.claims
	o.claims = nil
	return claims
}

func (o *owed) room() error {
	o.mu.Lock()
	defer o.mu.Unlock()
	if len(o.claims) >= maxOwed {
		return fmt.Errorf("%w: this node has to give back %d locks first", command.ErrNotAccepted, len(o.claims))
	}
	return nil
}

// retryEvery is the pause after a round of Unlocks has failed.
const retryEvery = 100 * time.Millisecond

// Run frees what the node owes, until ctx ends.
func (c *Client) Run(ctx context.Context) {
	for wake.Wait(ctx, c.owed.added) {
		left := c.unlock(ctx, c.owed.take())
		if c.owed.add(left...); len(left) > 0 {
			clock.Sleep(c.cfg.Clock, retryEvery, ctx.Done())
		}
	}
}

// Close tries a last time to free what the node owes. Call it after Run and all calls have ended, and before the
// proposer is closed.
func (c *Client) Close(ctx context.Context) {
	if left := c.unlock(ctx, c.owed.take()); len(left) > 0 {
		c.cfg.Log.Warn("locks may be held that nobody uses, because the node could not give them back; "+
			"see `pogod lock ls`", "locks", len(left), "first", left[0].name)
	}
}
