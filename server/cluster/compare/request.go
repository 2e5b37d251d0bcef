package compare

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"
)

// ErrRefused is wrapped by the errors with which Compare refuses to begin.
var ErrRefused = errors.New("the states were not compared")

// A request is repeated until it has its result, so it outlasts a lost answer and a change of the leader.
const (
	requestEvery  = time.Second
	requestWithin = 10 * time.Second // for a leader to hear it
)

// request asks for a comparison at a later entry than after.
type request struct {
	after   uint64
	trusted string
}

// isAnswered reports whether a result, which may be nil, is all that the request asks for.
func (q *request) isAnswered(r *Result) bool {
	if r == nil || r.Entry <= q.after {
		return false
	}
	return q.trusted == "" || q.trusted == r.Trusted || len(r.With(Undecided)) == 0
}

// Request has this node compare the states, if it leads, unless that has happened at a later entry than after. It does
// not wait.
func (c *Comparer) Request(after uint64, trusted string) { c.request.Store(&request{after, trusted}) }

// Compare has the states compared now, and waits for the result. If no majority agrees, the state of the trusted voter
// counts, which is an id or a name; "" is none.
func (c *Comparer) Compare(ctx context.Context, trusted string) (*Result, error) {
	q, err := c.newRequest(ctx, trusted)
	if err != nil {
		return nil, err
	}

	heard := time.Now()
	var asked time.Time
	for ticks := time.Tick(askEvery); ; {
		if time.Since(asked) >= requestEvery {
			asked = time.Now()
			if err := c.askLeader(ctx, q); err == nil {
				heard = asked
			} else if time.Since(heard) >= requestWithin {
				return nil, fmt.Errorf("no leader has compared the states: %w", err)
			}
		}

		var ended error
		select {
		case <-ticks:
		case <-ctx.Done():
			ended = fmt.Errorf("the comparison has not ended yet: %w", ctx.Err())
		case <-c.stopped: // perhaps to repair itself, because of this very result
			ended = errors.New("the node stops before the comparison has ended: ask another")
		}
		if last := c.Last(); q.isAnswered(last) {
			return last, nil
		}
		if ended != nil {
			return nil, ended
		}
	}
}

func (c *Comparer) newRequest(ctx context.Context, trusted string) (q *request, err error) {
	q = &request{}
	if trusted != "" {
		voters := slices.DeleteFunc(c.cfg.Members(), func(p Peer) bool {
			return !p.Voter || (p.ID != trusted && p.Name != trusted)
		})
		if len(voters) != 1 {
			return nil, fmt.Errorf(`%w: %d voters have the id or the name %q, and "pogod cluster members" lists them`,
				ErrRefused, len(voters), trusted)
		}
		q.trusted = voters[0].ID
	}

	ctx, cancel := context.WithTimeout(ctx, requestWithin)
	defer cancel()
	if q.after, err = c.cfg.Peers.ReadIndex(ctx); err != nil {
		return nil, fmt.Errorf("no leader has compared the states: %w", err)
	}
	return q, nil
}

func (c *Comparer) askLeader(ctx context.Context, q *request) error {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	return c.cfg.Peers.AskToCompare(ctx, q.after, q.trusted)
}
