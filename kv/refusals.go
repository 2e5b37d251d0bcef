package kv

import (
	"context"
	"time"

	"pogod/internal/command"
	"pogod/internal/numbered"
)

// A lock that is held, or a value that is there, refuses a call as a read would: without a commit.

// taken returns what the state machine would answer if a key is certainly in use. Otherwise the caller must propose.
func (c *Client) taken(ctx context.Context, in func(*State) *space, key string) (a Answer, isTaken bool) {
	// The log must know a numbered call, or a copy of it that a proxy has sent could still succeed. And a state that lacks
	// this node's last change mostly shows a lock that the caller has just released.
	if numbered.From(ctx) != nil || c.cfg.Reader.Applied() < c.cfg.Proposer.LastIndex() {
		return a, false
	}

	look := func(v View) error {
		r, err := v.live(in(v.State), key)
		isTaken = r != nil && v.Features.ReadsCountTries()
		if isTaken {
			a = Answer{Life: v.life(r), Fence: r.fence}
		}
		return err
	}
	if c.cfg.Reader.ViewKV(look) != nil || !isTaken {
		return a, false
	}
	age, ok := c.catchUp(ctx)
	if !ok || c.view(ctx, look) != nil {
		return a, false
	}
	return a, isTaken && a.isCertain(age)
}

func ofLocks(s *State) *space  { return &s.locks }
func ofValues(s *State) *space { return &s.values }

// countEvery is how often a node tells the cluster of the tries that it has refused itself.
const countEvery = time.Second

// countContended adds such a try to Totals.Contended, soon.
func (c *Client) countContended() {
	if c.contended.Add(1) > 1 {
		return
	}
	c.cfg.Clock.AfterFunc(countEvery, func() {
		count := &command.Command{Op: command.Read, Count: c.contended.Swap(0)}
		_, _ = c.cfg.Proposer.Propose(context.Background(), count) // it is only a figure
	})
}
