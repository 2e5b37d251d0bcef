package kv

import (
	"context"
	"fmt"
)

// tie has the ticket of each lock that an attempt has taken and not released, by name.
type tie map[string]uint64

// MaxTied bounds those of one attempt.
const MaxTied = 100_000

// roomToTie fails with ErrFull if an attempt may take no further lock. attempt may be nil.
func (c *Client) roomToTie(attempt any) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.ties[attempt]) >= MaxTied {
		return fmt.Errorf("%w: this attempt has %d tied locks that it has not released", ErrFull, MaxTied)
	}
	return nil
}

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
	left, _ := c.unlock(ctx, claims)
	c.owed.add(left...)
}
